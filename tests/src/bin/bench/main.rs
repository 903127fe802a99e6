//! `make bench`: benchmarks the provider and the generator, optionally against the Go implementation.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "printing the tables is what this program is for")]

use std::io::IsTerminal as _;
use std::path::PathBuf;

use anyhow::Result;
use clap::{Parser, ValueEnum};
use tests::harness::binaries::built;
use tests::scenarios::bench::commands::Scenario;
use tests::scenarios::bench::report;
use tests::scenarios::bench::table::render;

mod generator;
mod provider;

const PROVIDER: &str = "pulumi-resource-aws-native";

/// Measures the release binaries.
#[derive(Parser)]
struct Arguments {
    /// Directory with the Go `pulumi-resource-aws-native` and `pulumi-gen-aws-native`, and their schemas in `src/`.
    #[arg(long)]
    peer: Option<PathBuf>,
    /// Number of runs per startup, GetSchema, Check, Diff and generator measurement.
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

#[derive(Clone, Copy, ValueEnum)]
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
async fn main() -> Result<()> {
    let Arguments { peer, runs, calls, only, chart } = Arguments::parse();
    let providers: Vec<_> =
        std::iter::once(built(PROVIDER)?).chain(peer.iter().map(|peer| peer.join(PROVIDER))).collect();
    let null_provider = built("null-provider")?;
    let mut scenarios = Vec::new();
    for part in if only.is_empty() { Part::value_variants() } else { &only } {
        match part {
            Part::Start => println!("{}", render(&provider::start(&providers, runs).await?)),
            Part::Calls => println!("{}", render(&provider::calls(&null_provider, &providers, runs, calls).await?)),
            Part::Throughput => println!("{}", render(&provider::throughput(&null_provider, &providers).await?)),
            Part::Generator => println!("{}", generator::report(peer.as_deref(), runs)?),
            Part::Stacks => scenarios.extend([100, 1000].map(Scenario::Lifecycle)),
            Part::Providers => scenarios.push(Scenario::Providers(100)),
            Part::Chain => scenarios.extend([Scenario::Chain(10), Scenario::ChainWithoutRetryAfter(10)]),
            Part::RateLimit => scenarios.push(Scenario::RateLimit(1000)),
        }
    }
    let mut commands = Vec::new();
    for scenario in scenarios {
        progress(&scenario.to_string());
        commands.extend(scenario.compare(&null_provider, &providers)?);
    }
    if !commands.is_empty() {
        println!("{}", report::table(&commands));
    }
    if let Some(path) = chart {
        std::fs::write(path, report::chart(&commands))?;
    }
    println!("CPU is user and system time of the provider. Pairs and targets are Rust / Go.");
    Ok(())
}

fn progress(subject: &str) {
    if std::io::stderr().is_terminal() {
        eprintln!("Measuring {subject}…");
    }
}
