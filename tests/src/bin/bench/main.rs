//! `make bench`: benchmarks the provider and the generator, optionally against the Go implementation.
//!
//! It needs Linux and an otherwise idle machine, and measures for over 20 minutes. `--help` lists the parts, which `ONLY`
//! selects; one that fails does not stop the others. `CHART=FILE` draws the Pulumi commands as an SVG chart.
//!
//! Without `PEER`, only this provider is measured, and the targets that refer to Go are not checked. `PEER` is a directory
//! outside the repository, with these files of version 1.89.0 of pulumi/pulumi-aws-native, at commit ddb69ae2c5. Only the
//! part `generator` needs more than the first.
//!
//! | In `PEER` | Contents |
//! |---|---|
//! | `pulumi-resource-aws-native` | The Go provider |
//! | `pulumi-gen-aws-native` | Its generator |
//! | `src/` | Its source, including the schemas, `meta` and the overlay file. The benchmark writes to this folder |
//! | `aws-cloudformation-user-guide/doc_source` in `src/` | An empty folder |
//! | `CloudFormationDocumentation.json` in `src/aws-cloudformation-docs` | `{"Types":{}}` |
//!
//! The program also runs from a development build, and measures the provider in its own folder or the one that `--provider`
//! names. With another build of this provider in `PEER`, the ratios compare the two builds, and the targets that refer to Go
//! have no meaning.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "printing the tables is what this program is for")]

use std::io::IsTerminal as _;
use std::num::NonZeroUsize;
use std::process::ExitCode;
use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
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
mod large;
mod mistakes;
mod provider;
mod rounds;
mod targets;

const PROVIDER: &str = "pulumi-resource-aws-native";
const DEFAULT_RUNS: usize = 7;
const DEFAULT_LARGE_RUNS: usize = 3;

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    let Err(error) = run(Arguments::parse()).await else { return ExitCode::SUCCESS };
    eprintln!("bench: {error:#}");
    ExitCode::FAILURE
}

async fn run(arguments: Arguments) -> Result<()> {
    let Arguments { peer, provider: ours, runs, calls, only, rows: filters, chart } = arguments.checked()?;
    let [runs, large_runs] = [DEFAULT_RUNS, DEFAULT_LARGE_RUNS].map(|default| runs.map_or(default, NonZeroUsize::get));
    let calls = calls.get();
    let ours = ours.map_or_else(|| built(PROVIDER), Ok)?;
    let providers: Vec<_> = std::iter::once(ours).chain(peer.iter().map(|peer| peer.join(PROVIDER))).collect();
    let null_provider = built("null-provider")?;
    let mut commands = Commands { null_provider: &null_provider, providers: &providers, results: Vec::new() };
    let mut rows = Vec::new();
    let mut failed = Vec::new();
    println!("Pairs are ours / Go. The CPU of a command is the user and system time of its providers.");
    println!("The reference is Go, unless the metric names another after a slash.");
    println!("Rows with \"alone\" measure a provider without rules of its own, in place of ours.\n");
    // Each part prints its results when it ends, so that a later failure or a Ctrl-C does not lose them.
    for part in only {
        println!("## {part}\n");
        let started = Instant::now();
        let earlier_commands = commands.results.len();
        let measure = async {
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
                Part::Realistic => {
                    let table = report::table(&commands.realistic_stacks()?);
                    println!("The floor is the engine's time alone, without handlers or rate limits.\n\n{table}");
                    Vec::new()
                }
                Part::Providers => vec![commands.single("ten providers / floor (s)", Scenario::Providers(100))?],
                Part::Chain => vec![
                    commands.single("chain / floor (s)", Scenario::Chain(10))?,
                    commands.single("chain without RetryAfter / floor (s)", Scenario::ChainWithoutRetryAfter(10))?,
                ],
                Part::RateLimit => {
                    vec![commands.single("refresh under a rate limit / floor (s)", Scenario::RateLimit(1000))?]
                }
                Part::Parallel => commands::parallel(&providers[0])?,
                Part::Mistakes => {
                    let (rows, table) = mistakes::measure(&providers)?;
                    println!("{table}");
                    rows
                }
                Part::Large => large::measure(&providers, &large::selected(&filters), large_runs).await?,
            };
            targets::apply(part, &mut measured)?;
            anyhow::Ok(measured)
        };
        let outcome = measure.await;
        if commands.results.len() > earlier_commands {
            println!("{}", report::table(&commands.results[earlier_commands..]));
        }
        match outcome {
            Ok(measured) => {
                println!("{}\nThis part took {} s.\n", render(&measured), started.elapsed().as_secs());
                rows.extend(measured);
            }
            Err(error) => {
                eprintln!("bench: the part {part} failed: {error:#}\n");
                failed.push(part.to_string());
            }
        }
    }
    if let Some(path) = chart
        && !commands.results.is_empty()
    {
        std::fs::write(&path, report::chart(&commands.results))
            .with_context(|| format!("writing {}", path.display()))?;
    }
    ensure!(
        failed.is_empty(),
        "some parts failed; fix the errors above, then repeat them with ONLY={}",
        failed.join(",")
    );
    println!("{}", verdict(&rows)?);
    Ok(())
}

fn progress(subject: &str) {
    if std::io::stderr().is_terminal() {
        eprintln!("Measuring {subject}…");
    }
}
