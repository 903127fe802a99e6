//! `make histories`: checks random or saved sequences of commands, edits and faults in the real engine.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "this program prints a report")]

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::Result;
use indicatif::ProgressBar;
use tests::harness::binaries::built;
use tests::scenarios::histories::{History, Providers, Report, Runner, generate, load};

const PROVIDER: &str = "pulumi-resource-aws-native";
const SAVED_PER_STACK: usize = 100;

/// Checks that sequences of commands keep the provider's invariants.
#[derive(clap::Parser)]
struct Arguments {
    /// Saved histories, or folders of them, to run instead of random ones.
    saved: Vec<PathBuf>,
    /// Number of random histories.
    #[arg(long, default_value_t = 500)]
    count: usize,
    /// Seed for the random histories.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// The provider executable to test, instead of the one that was built.
    #[arg(long)]
    provider: Option<PathBuf>,
    /// A directory with the Go provider. It runs the same histories, and takes turns in additional ones.
    #[arg(long)]
    peer: Option<PathBuf>,
    /// Shorten one history from each of this many groups of failures.
    #[arg(long, default_value_t = 0)]
    shrink: usize,
    /// Print the AWS calls, messages and states of each saved history.
    #[arg(long)]
    verbose: bool,
    /// Write each failed history to this directory, with its transcript as a comment.
    #[arg(long)]
    save: Option<PathBuf>,
    /// Number of stacks that run at once.
    #[arg(long, default_value_t = 3)]
    jobs: usize,
}

fn main() -> ExitCode {
    match run(&<Arguments as clap::Parser>::parse()) {
        Ok(true) => return ExitCode::SUCCESS,
        Ok(false) => eprintln!(
            "histories: an invariant was broken; save a history to a file and run `make histories REPLAY=FILE`"
        ),
        Err(error) => eprintln!("histories: {error:#}"),
    }
    ExitCode::FAILURE
}

fn run(arguments: &Arguments) -> Result<bool> {
    let saved = arguments.saved.iter().map(|path| load(path)).collect::<Result<Vec<_>>>()?.concat();
    let (names, saved): (Vec<String>, Vec<History>) = saved.into_iter().unzip();
    let peer = arguments.peer.as_ref().map(|folder| folder.join(PROVIDER));
    let mut stacks = Vec::from_iter(saved.chunks(SAVED_PER_STACK).map(<[History]>::to_vec));
    let mut switching = Vec::new();
    if arguments.saved.is_empty() {
        stacks = generate(arguments.count, arguments.seed, false);
        switching = generate(if peer.is_some() { arguments.count / 2 } else { 0 }, !arguments.seed, true);
    }
    let all = [stacks.clone(), switching].concat();
    let bar = ProgressBar::new(all.concat().len() as u64);
    let progress = |count| bar.inc(count as u64);
    let tested = arguments.provider.clone().map_or_else(|| built(PROVIDER), Ok)?;
    let runner =
        Runner { providers: Providers { tested, peer: peer.clone() }, jobs: arguments.jobs, progress: &progress };
    let mut report = runner.run(&all)?;
    for (position, name) in names.iter().enumerate() {
        if arguments.verbose {
            println!("{}", report.transcript(position));
        }
        println!("{name}: {}", report.verdict(position));
    }
    if let Some(folder) = &arguments.save {
        save(&report, folder, arguments.seed)?;
    }
    report.shrink(&runner, arguments.shrink)?;
    print!("{report}");
    if let Some(tested) = peer.filter(|_| names.is_empty()) {
        bar.inc_length(stacks.concat().len() as u64);
        let theirs = Runner { providers: Providers { tested, peer: None }, ..runner }.run(&stacks)?.failed();
        let count = stacks.concat().len();
        let mut ours = report.failed();
        ours.retain(|position| *position < count && !theirs.contains(position));
        println!("The Go provider broke an invariant in {} of {count} histories.", theirs.len());
        println!("It kept the invariants in {} histories in which this provider did not: {ours:?}", ours.len());
    }
    bar.finish_and_clear();
    Ok(report.failed().is_empty())
}

fn save(report: &Report, folder: &Path, seed: u64) -> Result<()> {
    std::fs::create_dir_all(folder)?;
    for position in report.failed() {
        let Some(history) = report.history(position) else { continue };
        let transcript = report.transcript(position).replace('\n', "\n# ");
        let text = format!("# {}\n{history}\n# {transcript}\n", report.verdict(position));
        std::fs::write(folder.join(format!("seed{seed}-{position}.txt")), text)?;
    }
    Ok(())
}
