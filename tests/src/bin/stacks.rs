//! `make stack-histories`: checks random or saved histories of whole stacks in the real engine.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "this program prints a report")]

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context, Result};
use indicatif::ProgressBar;
use tests::harness::binaries::built;
use tests::scenarios::stacks::{History, Runner, Summary, generate};

const PROVIDER: &str = "pulumi-resource-aws-native";

/// Checks that edits, faults and reverts of whole stacks keep the provider's invariants.
#[derive(clap::Parser)]
struct Arguments {
    /// Saved histories to run instead of random ones. Their transcripts are printed, and their exceptions compared.
    saved: Vec<PathBuf>,
    /// Number of random histories, apart from those that end early.
    #[arg(long, default_value_t = 100)]
    count: usize,
    /// Seed for the random histories.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Print these histories of the seed, as drawn without the Go provider, and run nothing.
    #[arg(long, value_delimiter = ',')]
    print: Vec<usize>,
    /// The provider executable to test, instead of the one that was built.
    #[arg(long)]
    provider: Option<PathBuf>,
    /// The provider executable of an earlier release. A random history that fails alike with it is only reported.
    #[arg(long, conflicts_with = "saved")]
    baseline: Option<PathBuf>,
    /// A directory with the Go provider. It previews each deployed stack, and runs the histories that need an exception or fail.
    #[arg(long)]
    peer: Option<PathBuf>,
    /// Use the Go provider only in this many random histories.
    #[arg(long, requires = "peer")]
    peer_count: Option<usize>,
    /// Shorten the first history of each of this many broken invariants.
    #[arg(long, default_value_t = 0)]
    shrink: usize,
    /// Write each history that fails, or needs an exception that the Go provider does not, to this directory.
    #[arg(long)]
    save: Option<PathBuf>,
    /// Number of histories that run at once.
    #[arg(long, default_value_t = 6)]
    jobs: usize,
}

fn main() -> ExitCode {
    match run(&<Arguments as clap::Parser>::parse()) {
        Ok(true) => return ExitCode::SUCCESS,
        Ok(false) => eprintln!(
            "stacks: failed; to examine a history, use `make stack-histories` with SAVE=DIR, then REPLAY=FILE"
        ),
        Err(error) => eprintln!("stacks: {error:#}"),
    }
    ExitCode::FAILURE
}

fn run(arguments: &Arguments) -> Result<bool> {
    if let Some(last) = arguments.print.iter().max() {
        let drawn = generate(last + 1, arguments.seed, true);
        arguments.print.iter().for_each(|number| println!("{}", drawn[*number]));
        return Ok(true);
    }
    let bar = ProgressBar::new(if arguments.saved.is_empty() { arguments.count as u64 } else { 0 });
    let runner = Runner {
        provider: arguments.provider.clone().map_or_else(|| built(PROVIDER), Ok)?,
        peer: arguments.peer.as_ref().map(|folder| folder.join(PROVIDER)),
        jobs: arguments.jobs,
        progress: &|| bar.inc(1),
    };
    if !arguments.saved.is_empty() {
        return replay(&Runner { progress: &|| {}, ..runner }, arguments);
    }
    let peer_count = arguments.peer_count.unwrap_or(arguments.count);
    let (histories, mut outcomes) = runner.search(arguments.seed, arguments.count, peer_count)?;
    if let Some(baseline) = &arguments.baseline {
        runner.compare_with_baseline(baseline, &histories, &mut outcomes)?;
    }
    bar.finish_and_clear();

    let mut shown = BTreeSet::new();
    for (number, (history, outcome)) in histories.iter().zip(&outcomes).enumerate() {
        let findings = Vec::from_iter(outcome.violation.clone().into_iter().chain(outcome.exceptions_beyond_peer()));
        if let Some(folder) = arguments.save.as_ref().filter(|_| !findings.is_empty()) {
            std::fs::create_dir_all(folder)?;
            let transcript = outcome.transcript.join("\n").replace('\n', "\n# ");
            let text = format!("# {}\n{history}\n# {transcript}\n", findings.join("; "));
            std::fs::write(folder.join(format!("seed{}-{number}.txt", arguments.seed)), text)?;
        }
        if let Some(violation) = outcome.violation.as_ref().filter(|violation| shown.insert(*violation)) {
            let example =
                if shown.len() <= arguments.shrink { runner.shrink(history, outcome)? } else { history.clone() };
            println!("# {violation}, for example in history {number}:\n{example}");
        }
    }
    print!("{}", Summary(&outcomes));
    Ok(Summary(&outcomes).has_passed())
}

fn replay(runner: &Runner<'_>, arguments: &Arguments) -> Result<bool> {
    let load = |path: &PathBuf| -> Result<History> { std::fs::read_to_string(path)?.parse() };
    let histories =
        arguments.saved.iter().map(|path| load(path).with_context(|| format!("reading {}", path.display())));
    let histories: Vec<History> = histories.collect::<Result<_>>()?;
    let mut has_passed = true;
    for ((path, history), outcome) in arguments.saved.iter().zip(&histories).zip(runner.run(&histories)?) {
        let mismatch = outcome.mismatch(history);
        println!("{}\n{}: {}", outcome.transcript.join("\n"), path.display(), mismatch.as_deref().unwrap_or("passed"));
        if outcome.violation.is_some() && arguments.shrink > 0 {
            println!("# Shortened:\n{}", runner.shrink(history, &outcome)?);
        }
        has_passed &= mismatch.is_none();
    }
    Ok(has_passed)
}
