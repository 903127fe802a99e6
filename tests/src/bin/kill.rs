//! `make kill`: kills the provider and the engine at random points and checks for lost resources.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "this program prints a report")]

use std::process::ExitCode;

use tests::scenarios::kills::{self, tally::Outcome};

/// Kills the provider and the engine during creates, updates and deletes.
#[derive(clap::Parser)]
struct Arguments {
    /// Number of kills.
    #[arg(long, default_value_t = 210)]
    count: usize,
    /// Seed for the kill points.
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

fn main() -> ExitCode {
    let Arguments { count, seed } = <Arguments as clap::Parser>::parse();
    match kills::run(count, seed, &mut |line| eprintln!("{line}")) {
        Ok(tally) => {
            print!("{tally}");
            if tally.count(Outcome::Lost) + tally.lost + tally.doubled == 0 {
                return ExitCode::SUCCESS;
            }
            eprintln!("kill: a resource was lost or duplicated");
        }
        Err(error) => eprintln!("kill: {error:#}"),
    }
    ExitCode::FAILURE
}
