//! The command line, which is checked before minutes of measurements start.

use std::num::{NonZeroU32, NonZeroUsize};
use std::path::PathBuf;

use anyhow::{Result, ensure};
use clap::{Parser, ValueEnum};

use crate::{PROVIDER, generator};

/// Measures the release binaries, and fails if one misses a target.
#[derive(Parser)]
pub(crate) struct Arguments {
    /// Directory with the Go `pulumi-resource-aws-native` and `pulumi-gen-aws-native`, and their checkout in `src/`.
    #[arg(long)]
    pub peer: Option<PathBuf>,
    /// Number of rounds in the parts that run no Pulumi command.
    #[arg(long, default_value = "7")]
    pub runs: NonZeroUsize,
    /// Number of sequential Check and Diff calls.
    #[arg(long, default_value = "3000")]
    pub calls: NonZeroU32,
    /// Comma-separated parts to run; the default is all.
    #[arg(long, value_delimiter = ',')]
    pub only: Vec<Part>,
    /// SVG file for a chart of the Pulumi commands.
    #[arg(long)]
    pub chart: Option<PathBuf>,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
pub(crate) enum Part {
    /// Start time, idle memory, binary size, GetSchema and Parameterize.
    Start,
    /// Check and Diff.
    Calls,
    /// 1,000 and 10,000 lifecycles over gRPC.
    Throughput,
    /// The generator's time and memory.
    Generator,
    /// Pulumi commands on 100 and 1,000 resources.
    Stacks,
    /// `up` with ten providers, which has no target.
    Providers,
    /// `up` of a dependency chain.
    Chain,
    /// `refresh` under a rate limit.
    RateLimit,
    /// `up` with three values of `--parallel`, which has no target.
    Parallel,
    /// The time until a mistake's cause is shown, and until the run fails.
    Mistakes,
}

impl std::fmt::Display for Part {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(self.to_possible_value().ok_or(std::fmt::Error)?.get_name())
    }
}

impl Arguments {
    /// Fills in the default parts, makes the peer's path absolute, and fails if a part could not finish.
    pub(crate) fn checked(mut self) -> Result<Self> {
        if self.only.is_empty() {
            self.only = Part::value_variants().to_vec();
        }
        if let Some(peer) = &mut self.peer {
            *peer = std::path::absolute(&peer)?;
            let generator = generator::PEER_PATHS.iter().filter(|_| self.only.contains(&Part::Generator));
            for path in [PROVIDER].iter().chain(generator).map(|path| peer.join(path)) {
                ensure!(path.exists(), "{} is missing; see docs/dev/benchmarks.md for what PEER needs", path.display());
            }
        }
        if let Some(chart) = &self.chart {
            ensure!(
                self.only
                    .iter()
                    .any(|part| matches!(part, Part::Stacks | Part::Providers | Part::Chain | Part::RateLimit)),
                "the chart shows Pulumi commands; add the part stacks, providers, chain or rate-limit"
            );
            let has_folder = std::path::absolute(chart)?.parent().is_some_and(|folder| folder.is_dir());
            ensure!(
                has_folder && !chart.is_dir(),
                "{}: the chart must be a file in an existing folder",
                chart.display()
            );
        }
        Ok(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn run_that_cannot_finish_is_rejected_at_once() {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join(PROVIDER), "").unwrap();
        let peer = folder.path().to_str().unwrap();
        let check = |arguments: &[&str]| Arguments::try_parse_from(["bench"].iter().chain(arguments))?.checked();
        assert!(check(&["--peer", peer, "--only", "chain", "--chart", "chart.svg"]).is_ok());
        for (arguments, expected) in [
            (["--peer", peer], "pulumi-gen-aws-native is missing"),
            (["--only=start", "--chart=chart.svg"], "add the part stacks"),
            (["--chart", "missing/chart.svg"], "existing folder"),
            (["--runs", "0"], "zero"),
            (["--calls", "0"], "zero"),
        ] {
            let error = check(&arguments).err().unwrap().to_string();
            assert!(error.contains(expected), "{error}");
        }
    }
}
