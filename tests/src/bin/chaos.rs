//! `make chaos`: deploys stacks of many types under fault injection and compares them with the emulator.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "this program prints a report")]

use anyhow::{Result, ensure};
use tests::scenarios::chaos;

/// Creates, changes and destroys one stack per seed, concurrently.
#[derive(clap::Parser)]
struct Arguments {
    /// Number of types in a stack. Each has five resources.
    #[arg(long, default_value_t = 40, value_parser = clap::value_parser!(u16).range(1..))]
    count: u16,
    /// Emulator profile name or file.
    #[arg(long, default_value = "chaos")]
    profile: String,
    /// Comma-separated seeds, which determine the types and the faults.
    #[arg(long, value_delimiter = ',', default_value = "1,2,3,4")]
    seeds: Vec<u64>,
}

fn main() -> Result<()> {
    let Arguments { count, profile, seeds } = clap::Parser::parse();
    let passes = |seed: u64| {
        let result = chaos::run(count.into(), &profile, seed, &mut |phase| println!("seed {seed}, {phase}"));
        result.inspect_err(|error| eprintln!("seed {seed}, {error:#}")).is_ok()
    };
    let passed = std::thread::scope(|scope| {
        let runs: Vec<_> = seeds.iter().map(|seed| scope.spawn(|| passes(*seed))).collect();
        runs.into_iter().filter_map(|run| run.join().ok()).filter(|passed| *passed).count()
    });
    ensure!(passed == seeds.len(), "{passed} of {} seeds pass", seeds.len());
    println!("{passed} of {passed} seeds pass: each stack equals the cloud, and nothing is orphaned or duplicated");
    Ok(())
}
