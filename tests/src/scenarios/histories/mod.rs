//! Model-based tests: random sequences of commands, edits and faults for one resource, in the real engine.
//!
//! | Module | Purpose |
//! |---|---|
//! | `history`, `kind`, `generate` | histories, their text form, and how they are drawn |
//! | `stack`, `case`, `program`, `pulumi` | runs many histories with each command |
//! | `gateway`, `ledger` | injects faults and records the truth about the cloud |
//! | `observation`, `oracle` | what the user sees, and the invariants |
//! | `shrink`, `report` | presents failures |
//!
//! A history is ten commands for one resource, with edits, drift and faults between them. The report prints each
//! failure as a shortened history, in the text form of `history`. Save one in `tests/histories/` to make it a
//! regression test. `make histories REPLAY=FILE` runs one and prints its AWS calls, messages and states.
//!
//! `protectData` is unset. The history says whether the user answers a refusal with its consent, which then stays in the
//! config, or by undoing the change.
//!
//! Requires Linux, because processes are found through `/proc`.

mod case;
mod gateway;
mod generate;
mod history;
mod kind;
mod ledger;
mod observation;
mod oracle;
mod program;
mod pulumi;
mod report;
mod shrink;
mod stack;

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};

use anyhow::{Context, Result, ensure};

pub use generate::generate;
pub use history::History;
pub use report::Report;

/// The provider executables.
pub struct Providers {
    /// The provider under test.
    pub tested: PathBuf,
    /// The Go provider, for commands marked `(peer)`. Without it, the tested provider runs them.
    pub peer: Option<PathBuf>,
}

/// Runs histories.
pub struct Runner<'a> {
    /// The providers to use.
    pub providers: Providers,
    /// The number of stacks that run at once. A stack often waits for a timeout or an interruption.
    pub jobs: usize,
    /// Called with the number of histories in each finished stack.
    pub progress: &'a (dyn Fn(usize) + Sync),
}

#[derive(Default)]
struct Outcome {
    failure: Option<Failure>,
    /// The commands that included the resource, with those of the recovery.
    commands: usize,
    faults: Vec<history::Fault>,
    /// The number of refusals that the user has answered with their consent.
    consents: usize,
    /// The number of refusals that the user has answered by undoing the change.
    keeps: usize,
    transcript: Vec<String>,
}

struct Failure {
    violation: oracle::Violation,
    /// The number of steps up to the failure.
    steps: usize,
}

impl Runner<'_> {
    /// Runs each list of histories in a stack of its own.
    ///
    /// # Errors
    ///
    /// Fails if the harness fails. Broken invariants are in the report instead.
    pub fn run(&self, stacks: &[Vec<History>]) -> Result<Report> {
        Ok(Report::new(stacks.concat(), self.outcomes(stacks)?))
    }

    fn outcomes(&self, stacks: &[Vec<History>]) -> Result<Vec<Outcome>> {
        ensure!(cfg!(target_os = "linux"), "histories require Linux, because processes are found through /proc");
        let (next, finished) = (AtomicUsize::new(0), Mutex::new(Vec::new()));
        std::thread::scope(|scope| {
            for _ in 0..self.jobs.max(1) {
                scope.spawn(|| {
                    while let number = next.fetch_add(1, Ordering::SeqCst)
                        && let Some(histories) = stacks.get(number)
                    {
                        let outcomes =
                            stack::run(histories, &self.providers).with_context(|| format!("stack {number}"));
                        finished.lock().unwrap_or_else(PoisonError::into_inner).push((number, outcomes));
                        (self.progress)(histories.len());
                    }
                });
            }
        });
        let mut finished = finished.into_inner().unwrap_or_else(PoisonError::into_inner);
        finished.sort_by_key(|(number, _)| *number);
        let stacks = finished.into_iter().map(|(_, outcomes)| outcomes).collect::<Result<Vec<_>>>()?;
        Ok(stacks.into_iter().flatten().collect())
    }
}

/// Reads a saved history, or all in a folder, with their file names.
pub fn load(path: &Path) -> Result<Vec<(String, History)>> {
    let place = format!("reading {}", path.display());
    if path.is_dir() {
        let mut paths =
            std::fs::read_dir(path).context(place)?.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
        paths.sort();
        return Ok(paths.iter().map(|path| load(path)).collect::<Result<Vec<_>>>()?.concat());
    }
    let history = std::fs::read_to_string(path).context(place.clone())?.parse().context(place)?;
    Ok(vec![(path.file_name().unwrap_or_default().to_string_lossy().into_owned(), history)])
}
