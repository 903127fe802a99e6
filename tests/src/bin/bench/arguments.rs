//! The command line, which is checked before minutes of measurements start.

use std::num::{NonZeroU32, NonZeroUsize};
use std::path::PathBuf;

use anyhow::{Result, ensure};
use clap::{Parser, ValueEnum};

use crate::{PROVIDER, generator, large};

/// Measures the release binaries, and fails if one misses a target.
#[derive(Parser)]
pub(crate) struct Arguments {
    /// Directory with the Go `pulumi-resource-aws-native` and `pulumi-gen-aws-native`, and their checkout in `src/`.
    #[arg(long)]
    pub peer: Option<PathBuf>,
    /// The build of this provider to measure; the default is the one beside this program.
    #[arg(long, value_name = "FILE")]
    pub provider: Option<PathBuf>,
    /// Number of rounds in the parts that run no Pulumi command; the default is 7, and 3 in the part large.
    #[arg(long)]
    pub runs: Option<NonZeroUsize>,
    /// Number of sequential Check and Diff calls.
    #[arg(long, default_value = "3000")]
    pub calls: NonZeroU32,
    /// Comma-separated parts to run; the default is all.
    #[arg(long, value_delimiter = ',')]
    pub only: Vec<Part>,
    /// Comma-separated substrings that select rows of the part large, such as `ipv6-set/,reordered`.
    #[arg(long, value_delimiter = ',')]
    pub rows: Vec<String>,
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
    /// Pulumi commands on 20 and 1,000 resources, with handlers that take no time.
    Stacks,
    /// The same with realistic handler durations and rate limits, which has no target.
    Realistic,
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
    /// The CPU time for one large resource of each kind.
    Large,
}

impl std::fmt::Display for Part {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(self.to_possible_value().ok_or(std::fmt::Error)?.get_name())
    }
}

impl Arguments {
    /// Fills in the default parts, makes the providers' paths absolute, and fails if a part could not finish.
    pub(crate) fn checked(mut self) -> Result<Self> {
        if self.only.is_empty() {
            self.only = Part::value_variants().to_vec();
        }
        if let Some(peer) = &mut self.peer {
            *peer = std::path::absolute(&peer)?;
            let generator = generator::PEER_PATHS.iter().filter(|_| self.only.contains(&Part::Generator));
            for path in [PROVIDER].iter().chain(generator).map(|path| peer.join(path)) {
                ensure!(
                    path.exists(),
                    "{} is missing; see tests/src/bin/bench/main.rs for what PEER needs",
                    path.display()
                );
            }
        }
        if let Some(provider) = &mut self.provider {
            *provider = std::path::absolute(&provider)?;
            ensure!(provider.is_file(), "{} is not a file", provider.display());
        }
        for filter in &self.rows {
            ensure!(self.only.contains(&Part::Large), "--rows selects rows of the part large; add that part");
            ensure!(
                !large::selected(std::slice::from_ref(filter)).is_empty(),
                "no row contains `{filter}`; see tests/src/scenarios/bench/large/mod.rs for their names"
            );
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
            (["--provider", peer], "is not a file"),
            (["--only=start", "--rows=dashboard"], "add that part"),
            (["--rows", "dashboard,missing"], "no row contains `missing`"),
            (["--runs", "0"], "zero"),
            (["--calls", "0"], "zero"),
        ] {
            let error = check(&arguments).err().unwrap().to_string();
            assert!(error.contains(expected), "{error}");
        }
    }
}
