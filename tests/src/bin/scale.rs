//! `make scale`: measures provider CPU and memory on a large stack.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "this program prints a report")]

use std::path::PathBuf;
use std::process::ExitCode;

use tests::scenarios::interop::GO_VERSION;
use tests::scenarios::scale::{Side, measure, table};

/// Measures this provider on a large stack, optionally against the Go provider.
#[derive(clap::Parser)]
struct Arguments {
    /// This provider's executable, built for release.
    #[arg(long)]
    provider: PathBuf,
    /// Directory with the Go provider's `pulumi-resource-aws-native`.
    #[arg(long)]
    peer: Option<PathBuf>,
    /// Number of resources.
    #[arg(long, default_value_t = 1000)]
    count: usize,
    /// Emulator profile name or file.
    #[arg(long, default_value = "test")]
    profile: String,
    /// Seed for the emulator.
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

fn main() -> ExitCode {
    match run(&<Arguments as clap::Parser>::parse()) {
        Ok(text) => {
            print!("{text}");
            ExitCode::SUCCESS
        }
        Err(error) => {
            eprintln!("scale: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &Arguments) -> anyhow::Result<String> {
    let Arguments { provider, peer, count, profile, seed } = arguments;
    let ours = Side { version: env!("CARGO_PKG_VERSION").to_owned(), binary: std::path::absolute(provider)? };
    let mut costs = vec![measure(&ours, *count, profile, *seed)?];
    if let Some(peer) = peer {
        let binary = std::path::absolute(peer.join("pulumi-resource-aws-native"))?;
        costs.push(measure(&Side { version: GO_VERSION.to_owned(), binary }, *count, profile, *seed)?);
    }
    Ok(table(*count, &costs))
}
