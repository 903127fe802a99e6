//! `make bench`: benchmarks the provider and the generator, optionally against the Go implementation.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "printing the tables is what this program is for")]

use std::io::IsTerminal as _;
use std::process::ExitCode;

use anyhow::{Context as _, Result};
use clap::Parser as _;
use tests::harness::binaries::built;
use tests::scenarios::bench::commands::Scenario;
use tests::scenarios::bench::report;
use tests::scenarios::bench::table::{render, verdict};

use arguments::{Arguments, Part};
use commands::Commands;

mod arguments;
mod commands;
mod generator;
mod provider;
mod rounds;
mod targets;

const PROVIDER: &str = "pulumi-resource-aws-native";

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    let Err(error) = run(Arguments::parse()).await else { return ExitCode::SUCCESS };
    eprintln!("bench: {error:#}");
    ExitCode::FAILURE
}

async fn run(arguments: Arguments) -> Result<()> {
    let Arguments { peer, runs, calls, only, chart } = arguments.checked()?;
    let (runs, calls) = (runs.get(), calls.get());
    let providers: Vec<_> =
        std::iter::once(built(PROVIDER)?).chain(peer.iter().map(|peer| peer.join(PROVIDER))).collect();
    let null_provider = built("null-provider")?;
    let mut commands = Commands { null_provider: &null_provider, providers: &providers, results: Vec::new() };
    let mut rows = Vec::new();
    let parts = async {
        for part in &only {
            let mut measured = match part {
                Part::Start => provider::start(&providers, runs).await?,
                Part::Calls => provider::calls(&null_provider, &providers, runs, calls).await?,
                Part::Throughput => provider::throughput(&null_provider, &providers, runs).await?,
                Part::Generator => {
                    let (rows, stages) = generator::measure(peer.as_deref(), runs)?;
                    println!("Stages of our generator:\n{stages}");
                    rows
                }
                Part::Stacks => commands.stacks()?,
                Part::Providers => vec![commands.single("ten providers / floor (s)", Scenario::Providers(100))?],
                Part::Chain => vec![
                    commands.single("chain / floor (s)", Scenario::Chain(10))?,
                    commands.single("chain without RetryAfter / floor (s)", Scenario::ChainWithoutRetryAfter(10))?,
                ],
                Part::RateLimit => {
                    vec![commands.single("refresh under a rate limit / floor (s)", Scenario::RateLimit(1000))?]
                }
            };
            targets::apply(*part, &mut measured)?;
            rows.extend(measured);
        }
        anyhow::Ok(())
    };
    // If a part fails, the results of the earlier ones are still printed.
    let outcome = parts.await;
    if !commands.results.is_empty() {
        println!("{}", report::table(&commands.results));
        let pairs = if peer.is_some() { " Pairs are ours / Go." } else { "" };
        println!("CPU is user and system time of the provider.{pairs}\n");
    }
    if !rows.is_empty() {
        println!("{}", render(&rows));
        println!("The reference is Go, unless the metric names another after a slash.");
        println!("Rows with \"alone\" measure a provider without rules of its own, in place of ours.");
    }
    outcome?;
    if let Some(path) = chart {
        std::fs::write(&path, report::chart(&commands.results))
            .with_context(|| format!("writing {}", path.display()))?;
    }
    println!("{}", verdict(&rows)?);
    Ok(())
}

fn progress(subject: &str) {
    if std::io::stderr().is_terminal() {
        eprintln!("Measuring {subject}…");
    }
}
