//! `make emulator-soak`: runs eight clients against the emulator under fault injection.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "this program prints a report")]

use std::process::ExitCode;
use std::time::Duration;

/// Runs clients against the emulator under fault injection, then verifies the final state.
#[derive(clap::Parser)]
struct Arguments {
    /// Duration in seconds.
    #[arg(long, default_value_t = 600)]
    seconds: u64,
    /// Seed for injected faults and client actions.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Emulator profile name or file.
    #[arg(long, default_value = "chaos")]
    profile: String,
}

fn main() -> ExitCode {
    let Arguments { seconds, seed, profile } = <Arguments as clap::Parser>::parse();
    match tests::scenarios::soak::soak(&profile, seed, 8, Duration::from_secs(seconds)) {
        Ok(outcome) => {
            println!("soak: {outcome}");
            ExitCode::SUCCESS
        }
        Err(error) => {
            eprintln!("soak: {error:#}");
            ExitCode::FAILURE
        }
    }
}
