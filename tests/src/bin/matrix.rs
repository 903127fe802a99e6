//! `make matrix`: runs the lifecycle of every resource type and prints the score.
#![allow(clippy::print_stdout, reason = "this program prints a report")]

use std::path::PathBuf;

use anyhow::{Result, ensure};
use indicatif::ProgressBar;
use tests::harness::binaries::built;
use tests::scenarios::matrix::{self, ReplacedBy};

const PROVIDER: &str = "pulumi-resource-aws-native";

/// Takes every resource type through its lifecycle on the emulator.
#[derive(clap::Parser)]
struct Arguments {
    /// This provider's executable [default: the one next to this program].
    #[arg(long)]
    provider: Option<PathBuf>,
    /// The emulator's executable [default: the one next to this program].
    #[arg(long)]
    emulator: Option<PathBuf>,
    /// Directory with the Go provider's `pulumi-resource-aws-native`, to score it instead.
    #[arg(long, conflicts_with = "provider")]
    peer: Option<PathBuf>,
    /// Comma-separated prefixes of CloudFormation type names.
    #[arg(long, default_value = "")]
    types: String,
    /// Size of a random sample of those types.
    #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u8).range(1..=100))]
    percent: u8,
    /// Seed for the sample.
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

fn main() -> Result<()> {
    let Arguments { provider, emulator, peer, types, percent, seed } = clap::Parser::parse();
    let provider = peer.as_ref().map(|peer| peer.join(PROVIDER)).or(provider).map_or_else(|| built(PROVIDER), Ok)?;
    let emulator = emulator.map_or_else(|| built("cloudcontrol-emulator"), Ok)?;
    let types = matrix::select(&Vec::from_iter(types.split(',')), percent.into(), seed);
    let progress = ProgressBar::new(types.len() as u64);
    let replaced_by = if peer.is_some() { ReplacedBy::Sdk } else { ReplacedBy::Provider };
    let report = matrix::run(&provider, replaced_by, &emulator, &types, &|| progress.inc(1))?;
    progress.finish_and_clear();
    print!("{report}");
    let unexpected = report.unexpected();
    ensure!(peer.is_some() || unexpected.is_empty(), "unexpected results:\n{}", unexpected.join("\n"));
    Ok(())
}
