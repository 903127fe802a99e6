//! `make bench`: benchmarks the provider and the generator, optionally against the Go implementation.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "printing the tables is what this program is for")]

use std::io::IsTerminal as _;
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Result, ensure};
use clap::{Parser, ValueEnum};
use tests::harness::binaries::built;
use tests::scenarios::bench::commands::Scenario;
use tests::scenarios::bench::report;
use tests::scenarios::bench::table::{render, verdict};

use commands::Commands;

mod commands;
mod generator;
mod provider;
mod rounds;
mod targets;

const PROVIDER: &str = "pulumi-resource-aws-native";

/// Measures the release binaries, and fails if one misses a target.
#[derive(Parser)]
struct Arguments {
    /// Directory with the Go `pulumi-resource-aws-native` and `pulumi-gen-aws-native`, and their schemas in `src/`.
    #[arg(long)]
    peer: Option<PathBuf>,
    /// Number of rounds in the parts that run no Pulumi command.
    #[arg(long, default_value_t = 7)]
    runs: usize,
    /// Number of sequential Check and Diff calls.
    #[arg(long, default_value_t = 3000)]
    calls: u32,
    /// Comma-separated parts to run; the default is all.
    #[arg(long, value_delimiter = ',')]
    only: Vec<Part>,
    /// SVG file for a chart of the Pulumi commands.
    #[arg(long)]
    chart: Option<PathBuf>,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Part {
    Start,
    Calls,
    Throughput,
    Generator,
    Stacks,
    Providers,
    Chain,
    RateLimit,
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    let Err(error) = run(Arguments::parse()).await else { return ExitCode::SUCCESS };
    eprintln!("bench: {error:#}");
    ExitCode::FAILURE
}

async fn run(Arguments { peer, runs, calls, only, chart }: Arguments) -> Result<()> {
    let providers: Vec<_> =
        std::iter::once(built(PROVIDER)?).chain(peer.iter().map(|peer| peer.join(PROVIDER))).collect();
    let null_provider = built("null-provider")?;
    for binary in &providers {
        ensure!(binary.is_file(), "{} is missing; see docs/user/performance.md for what PEER needs", binary.display());
    }
    let mut commands = Commands { null_provider: &null_provider, providers: &providers, results: Vec::new() };
    let mut rows = Vec::new();
    let parts = async {
        for part in if only.is_empty() { Part::value_variants() } else { &only } {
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
        println!("CPU is user and system time of the provider. Pairs are ours / Go.\n");
    }
    println!("{}", render(&rows));
    println!("The reference is Go, unless the metric names another after a slash.");
    outcome?;
    if let Some(path) = chart {
        std::fs::write(path, report::chart(&commands.results))?;
    }
    println!("{}", verdict(&rows)?);
    Ok(())
}

fn progress(subject: &str) {
    if std::io::stderr().is_terminal() {
        eprintln!("Measuring {subject}…");
    }
}
