//! `make interop`: migrates stacks from the Go provider and back.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "this program prints a report")]

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use tests::scenarios::interop::Interop;

/// Migrates stacks from the Go provider to this one and back.
#[derive(clap::Parser)]
struct Arguments {
    /// Directory with the Go provider's `pulumi-resource-aws-native`.
    #[arg(long)]
    peer: PathBuf,
    /// Save the initial stack state and emulator snapshot as test fixtures.
    #[arg(long)]
    record: bool,
}

fn main() -> ExitCode {
    let Arguments { peer, record } = <Arguments as clap::Parser>::parse();
    match run(&peer.join("pulumi-resource-aws-native"), record) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("interop: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Runs the three migration scenarios, each on its own emulator.
fn run(peer: &Path, record: bool) -> anyhow::Result<()> {
    let mut listener = |line: &str| println!("{line}");
    Interop::new(Some(peer), &mut listener)?.round_trip(record)?;
    Interop::new(Some(peer), &mut listener)?.back()?;
    Interop::new(Some(peer), &mut listener)?.after_refreshes()
}
