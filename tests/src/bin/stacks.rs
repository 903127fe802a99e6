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
    /// Saved histories to run instead of random ones. Their transcripts are printed.
    saved: Vec<PathBuf>,
    /// Number of random histories.
    #[arg(long, default_value_t = 100)]
    count: usize,
    /// Seed for the random histories.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// The provider executable to test, instead of the one that was built.
    #[arg(long)]
    provider: Option<PathBuf>,
    /// A directory with the Go provider. It previews each deployed stack, and runs the histories that fail.
    #[arg(long)]
    peer: Option<PathBuf>,
    /// Shorten the first history of each of this many broken invariants.
    #[arg(long, default_value_t = 0)]
    shrink: usize,
    /// Write each failed history to this directory, with its transcript as a comment.
    #[arg(long)]
    save: Option<PathBuf>,
    /// Number of histories that run at once.
    #[arg(long, default_value_t = 6)]
    jobs: usize,
}

fn main() -> ExitCode {
    match run(&<Arguments as clap::Parser>::parse()) {
        Ok(true) => return ExitCode::SUCCESS,
        Ok(false) => {
            eprintln!("stacks: an invariant was broken; save a history and run `make stack-histories REPLAY=FILE`")
        }
        Err(error) => eprintln!("stacks: {error:#}"),
    }
    ExitCode::FAILURE
}

fn run(arguments: &Arguments) -> Result<bool> {
    let load = |path: &PathBuf| -> Result<History> { std::fs::read_to_string(path)?.parse() };
    let histories = match arguments.saved.as_slice() {
        [] => generate(arguments.count, arguments.seed, arguments.peer.is_none()),
        paths => paths
            .iter()
            .map(|path| load(path).with_context(|| format!("reading {}", path.display())))
            .collect::<Result<_>>()?,
    };
    let bar = ProgressBar::new(histories.len() as u64);
    let provider = arguments.provider.clone().map_or_else(|| built(PROVIDER), Ok)?;
    let peer = arguments.peer.as_ref().map(|folder| folder.join(PROVIDER));
    let runner = Runner { provider, peer: peer.clone(), jobs: arguments.jobs, progress: &|| bar.inc(1) };
    let outcomes = runner.run(&histories)?;
    bar.finish_and_clear();
    let (mut shown, mut failed) = (BTreeSet::new(), Vec::new());
    for (number, (history, outcome)) in histories.iter().zip(&outcomes).enumerate() {
        let transcript = outcome.transcript.join("\n");
        if !arguments.saved.is_empty() {
            println!("{transcript}");
        }
        let Some(violation) = &outcome.violation else { continue };
        failed.push(history.clone());
        if let Some(folder) = &arguments.save {
            std::fs::create_dir_all(folder)?;
            let text = format!("# {violation}\n{history}\n# {}\n", transcript.replace('\n', "\n# "));
            std::fs::write(folder.join(format!("seed{}-{number}.txt", arguments.seed)), text)?;
        }
        if shown.insert(violation) {
            let example =
                if shown.len() <= arguments.shrink { runner.shrink(history, outcome)? } else { history.clone() };
            println!("# {violation}, for example in history {number}:\n{example}");
        }
    }
    print!("{}", Summary(&outcomes));
    if let Some(provider) = peer {
        let kept =
            Runner { provider, peer: None, ..runner }.run(&failed)?.iter().filter(|it| it.violation.is_none()).count();
        println!("The Go provider kept the invariants in {kept} of the {} histories that broke one.", failed.len());
    }
    Ok(failed.is_empty())
}
