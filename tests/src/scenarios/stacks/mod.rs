//! Model-based tests of whole stacks: random edits, faults and commands for up to five related resources, in the real engine.
//!
//! | Module | Purpose |
//! |---|---|
//! | `kind`, `program`, `history`, `generate` | resource types, programs, histories, and how they are drawn |
//! | `engine`, `pulumi`, `world` | runs commands; what exists in the emulator |
//! | `session`, `user` | runs one history; follows the advice in error messages |
//! | `oracle` | the invariants and their exceptions |
//!
//! Each history has a stack of its own, because one failure postpones every deletion of a run.

mod engine;
mod generate;
mod history;
mod kind;
mod oracle;
mod program;
mod pulumi;
mod session;
mod user;
mod world;

use std::collections::BTreeMap;
use std::fmt;
use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};

use anyhow::{Context, Result};

pub use generate::generate;
pub use history::History;

use crate::harness::cloud::Cloud;

/// Runs stack histories.
pub struct Runner<'a> {
    /// The provider executable under test.
    pub provider: PathBuf,
    /// The Go provider. After each history, it previews the last program that deployed.
    pub peer: Option<PathBuf>,
    /// The number of histories that run at once.
    pub jobs: usize,
    /// Called after each history.
    pub progress: &'a (dyn Fn() + Sync),
}

/// What came of one history.
#[derive(Default)]
pub struct Outcome {
    /// The first broken invariant.
    pub violation: Option<String>,
    /// The steps, plans and messages.
    pub transcript: Vec<String>,
    /// The number of steps up to the violation.
    steps: usize,
    commands: usize,
    exceptions: Vec<&'static str>,
}

/// The totals of a run.
pub struct Summary<'a>(pub &'a [Outcome]);

impl Runner<'_> {
    /// Runs the histories, and fails only if the harness does.
    pub fn run(&self, histories: &[History]) -> Result<Vec<Outcome>> {
        let (next, finished) = (AtomicUsize::new(0), Mutex::new(BTreeMap::new()));
        let work = || -> Result<()> {
            let cloud = Cloud::start()?;
            while let number = next.fetch_add(1, Ordering::SeqCst)
                && let Some(history) = histories.get(number)
            {
                let outcome =
                    session::run(history, &cloud, self).with_context(|| format!("history {number}:\n{history}"));
                finished.lock().unwrap_or_else(PoisonError::into_inner).insert(number, outcome);
                (self.progress)();
            }
            Ok(())
        };
        std::thread::scope(|scope| {
            let workers = Vec::from_iter((0..self.jobs.clamp(1, histories.len().max(1))).map(|_| scope.spawn(work)));
            workers
                .into_iter()
                .try_for_each(|worker| worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
        })?;
        finished.into_inner().unwrap_or_else(PoisonError::into_inner).into_values().collect()
    }

    /// Removes steps from a failed history for as long as it breaks the same invariant.
    pub fn shrink(&self, history: &History, outcome: &Outcome) -> Result<History> {
        let mut history = History(history.0[..outcome.steps].to_vec());
        for at in (0..history.0.len()).rev() {
            let shorter = History([&history.0[..at], &history.0[at + 1..]].concat());
            if self.run(std::slice::from_ref(&shorter))?.iter().all(|found| found.violation == outcome.violation) {
                history = shorter;
            }
        }
        Ok(history)
    }
}

impl fmt::Display for Summary<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut counts = BTreeMap::<String, usize>::new();
        for outcome in self.0 {
            let exceptions = outcome.exceptions.iter().map(|exception| format!("exception: {exception}"));
            for line in exceptions.chain(outcome.violation.iter().map(|violation| format!("broken: {violation}"))) {
                *counts.entry(line).or_default() += 1;
            }
        }
        counts.iter().try_for_each(|(line, count)| writeln!(f, "{count:6}  {line}"))?;
        let commands: usize = self.0.iter().map(|outcome| outcome.commands).sum();
        let failed = self.0.iter().filter(|outcome| outcome.violation.is_some()).count();
        writeln!(f, "{} stack histories, {commands} commands: {failed} broke an invariant", self.0.len())
    }
}
