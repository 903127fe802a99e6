//! `make demo`: takes a stack from `pulumi up` to `pulumi destroy` on the emulator.
//!
//! The scenario and its harness belong to the `tests` crate. Only their files are compiled here, so that a first run
//! does not wait for the rest of that crate and its dependencies.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "printing progress is what this program is for")]

use std::process::ExitCode;
use std::time::Instant;

#[path = "../../src/harness"]
#[allow(dead_code, reason = "the tests use the rest")]
mod harness {
    pub mod binaries;
    pub mod cloud;
    pub mod endpoint;
    pub mod http;
    pub mod plan;
    pub mod sandbox;
}

#[path = "../../src/scenarios"]
#[allow(dead_code, reason = "the tests use the rest")]
mod scenarios {
    pub mod demo;
    pub mod refusal;
}

/// Deploys, updates and destroys an example stack on the Cloud Control emulator.
#[derive(clap::Parser)]
struct Arguments {
    /// Emulator profile: test, fast, realistic, chaos, or a profile file.
    #[arg(long, default_value = "test")]
    profile: String,
    /// Seed for injected faults and generated values.
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

fn main() -> ExitCode {
    let Arguments { profile, seed } = <Arguments as clap::Parser>::parse();
    let started = Instant::now();
    println!("Running examples/first-steps with the Pulumi CLI against the Cloud Control emulator.");
    if profile != "test" {
        println!("Emulator profile: {profile}, seed {seed}.");
    }
    match scenarios::demo::run_with_profile(&profile, seed, &mut |line| println!("{line}")) {
        Ok(_) => {
            println!(
                "\nDemo passed in {} s. To deploy to an AWS account, see examples/README.md.",
                started.elapsed().as_secs()
            );
            ExitCode::SUCCESS
        }
        Err(error) => {
            eprintln!("\ndemo failed: {error:#}");
            ExitCode::FAILURE
        }
    }
}
