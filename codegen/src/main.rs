//! The `pulumi-gen-aws-native` binary. The commands read and write the checkout; the library fetches and converts.

mod commands;

use std::process::ExitCode;

use clap::Parser;

/// A run makes millions of small allocations; mimalloc saves a quarter of the time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    let cli = commands::Cli::parse();
    match cli.run() {
        Ok(commands::Outcome::Done) => ExitCode::SUCCESS,
        Ok(commands::Outcome::Rejected) => ExitCode::from(2),
        Err(error) => {
            commands::report_error(&error);
            ExitCode::FAILURE
        }
    }
}
