//! Model-based tests of whole stacks: random edits, faults and commands for up to five related resources, in the real engine.
//!
//! | Module | Purpose |
//! |---|---|
//! | `kind`, `program`, `history`, `generate` | resource types, programs, histories, and how they are drawn |
//! | `engine`, `pulumi`, `world`, `snapshot` | runs commands; what exists in the emulator and in the state |
//! | `session`, `user` | runs one history; follows the advice in error messages |
//! | `oracle`, `session::{recovery, refusals}` | the invariants of a run, of a revert, and of a refusal |
//! | `exception`, `report` | the exceptions to the invariants, and their totals and caps |
//!
//! Each history has a stack of its own, because one failure postpones every deletion of a run.
//!
//! A history has edits, faults, changes of region or account, and reverts. After a failure, a simulated user reverts
//! the program or runs it again, and literally follows the advice in the errors and in the manual's sections that they
//! point to. A change to such advice can therefore fail this check.
//!
//! `protectData` is unset. The history says whether the user answers a refusal with its consent, which then stays in the
//! config, or with the step that keeps the data. A consent counts for the resource in the emulator that the refusal
//! named, whatever its digest.
//!
//! Some outcomes are accepted exceptions, such as a resource that `retainOnDelete` leaves outside the state. Each has a
//! cap, as a percentage of the histories. The run prints how many needed each exception, and fails if that exceeds the
//! cap by more than three standard deviations.
//!
//! Under `--continue-on-error`, the engine deletes a resource that was renamed without an alias, even if the new one
//! fails (`docs/known-issues.md`). It skips the dependents, so the state then refers to a missing resource, and the
//! engine rejects that state. Such a history ends early, and another one takes its place.
//!
//! # Variables of `make stack-histories`
//!
//! - `PEER=DIR`: the Go provider previews each deployed stack, which must plan no replacement, and runs each history that
//!   needs an exception or fails. The report lists those in which it gets past the same step without that exception.
//! - `PEER_COUNT=N`: only the first N histories use the Go provider.
//! - `BASELINE=FILE`: the provider of an earlier release runs each history that fails. If it breaks the same invariant at
//!   the same step, the history is listed but does not fail the search, up to a cap. A hang or a crash always fails it.
//! - `SAVE=DIR`: writes each history that fails or is so listed, with its transcript. Without it,
//!   `target/debug/stacks --seed N --print NUMBER` prints a history again.
//! - `REPLAY=FILE`: runs a saved history and prints its transcript. With `SHRINK=1` it also shortens one that fails.
//!
//! # Saved histories
//!
//! The files in `tests/stacks/` are regression tests. Each lists how often it needs an exception, as in
//! `{"expect":["retained",2]}`, and fails on any other count or if it ends early. With the real CLI, none may need
//! `unchecked-run`, whatever it lists.
//!
//! Those in `tests/stacks/known-failures/` must break the invariant in their first line. To recognize a failure of a
//! search, shorten it and compare it with them. Move a file up one folder when its fault is fixed.

mod engine;
mod exception;
mod generate;
mod history;
mod kind;
mod oracle;
mod program;
mod pulumi;
mod report;
mod session;
mod snapshot;
mod user;
mod world;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};

use anyhow::{Context, Result};

use exception::Exception;
pub use generate::generate;
pub use history::History;
use session::Subject;

use crate::harness::cloud::Cloud;

/// Runs stack histories.
pub struct Runner<'a> {
    /// The provider executable under test.
    pub provider: PathBuf,
    /// The Go provider. It previews the last program that deployed, and runs each history that needs an exception or fails.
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
    /// The number of steps that have started. The final revert and destroy count too.
    steps: usize,
    commands: usize,
    /// Whether the commands started the real CLI.
    uses_cli: bool,
    /// The number of consents that the user has pasted.
    pub consents: usize,
    /// The number of reverts with which the user has answered a refusal.
    pub keeps: usize,
    /// Each with the number of its step.
    exceptions: Vec<(usize, Exception)>,
    /// The engine has written a state that it refuses to read.
    has_ended_early: bool,
    /// An earlier release breaks the same invariant at the same step.
    fails_on_baseline: bool,
    /// The same history on the Go provider.
    peer: Option<Box<Outcome>>,
}

/// The totals of a run.
pub struct Summary<'a>(pub &'a [Outcome]);

impl Runner<'_> {
    /// Runs the histories, and fails only if the harness cannot start one.
    pub fn run(&self, histories: &[History]) -> Result<Vec<Outcome>> {
        let next = AtomicUsize::new(0);
        let finished = Mutex::new(BTreeMap::new());
        let work = || -> Result<()> {
            let cloud = Cloud::start()?;
            while let number = next.fetch_add(1, Ordering::SeqCst)
                && let Some(history) = histories.get(number)
            {
                let outcome = self.run_one(history, &cloud).with_context(|| format!("history {number}:\n{history}"));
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

    /// Draws and runs histories until `count` have not ended early. The peer takes part in the first `peer_count`.
    pub fn search(&self, seed: u64, count: usize, peer_count: usize) -> Result<(Vec<History>, Vec<Outcome>)> {
        let mut histories = Vec::new();
        let mut outcomes: Vec<Outcome> = Vec::new();
        let peer_count = if self.peer.is_some() { peer_count.min(count) } else { 0 };
        for (runner, goal) in [(self, peer_count), (&self.without_peer(), count)] {
            // Twice as many draws are far above the cap of early ends.
            while let missing @ 1.. = goal.saturating_sub(outcomes.iter().filter(|it| !it.has_ended_early).count())
                && outcomes.len() < 2 * goal
            {
                let drawn = generate(histories.len() + missing, seed, runner.peer.is_none()).split_off(histories.len());
                outcomes.extend(runner.run(&drawn)?);
                histories.extend(drawn);
            }
        }
        Ok((histories, outcomes))
    }

    /// Runs each failed history on the provider of an earlier release, and marks those that are not regressions.
    pub fn compare_with_baseline(
        &self,
        baseline: &Path,
        histories: &[History],
        outcomes: &mut [Outcome],
    ) -> Result<()> {
        let cloud = Cloud::start()?;
        for (history, outcome) in histories.iter().zip(outcomes).filter(|(_, outcome)| outcome.violation.is_some()) {
            let earlier =
                session::run(history, &cloud, Subject::Tested { provider: baseline, peer: self.peer.as_deref() })?;
            outcome.fails_on_baseline = outcome.fails_like(&earlier);
        }
        Ok(())
    }

    /// Removes steps from a failed history for as long as it breaks the same invariant.
    pub fn shrink(&self, history: &History, outcome: &Outcome) -> Result<History> {
        let cloud = Cloud::start()?;
        let mut history = History(history.0.iter().copied().take(outcome.steps).collect());
        for at in (0..history.0.len()).rev() {
            let shorter = History([&history.0[..at], &history.0[at + 1..]].concat());
            if session::run(&shorter, &cloud, self.subject())?.violation == outcome.violation {
                history = shorter;
            }
        }
        Ok(history)
    }

    fn run_one(&self, history: &History, cloud: &Cloud) -> Result<Outcome> {
        let mut outcome = session::run(history, cloud, self.subject())?;
        let last_exception = outcome.exceptions.last().map(|(step, _)| *step);
        let steps = outcome.violation.is_some().then_some(outcome.steps).or(last_exception);
        if let Some((provider, steps)) = self.peer.as_deref().zip(steps).filter(|_| !outcome.has_ended_early) {
            let peer = session::run(history, cloud, Subject::Peer { provider, steps })?;
            outcome.transcript.push("With the Go provider:".to_owned());
            outcome.transcript.extend(peer.transcript.iter().chain(&peer.violation).cloned());
            outcome.peer = Some(Box::new(peer));
        }
        Ok(outcome)
    }

    fn subject(&self) -> Subject<'_> {
        Subject::Tested { provider: &self.provider, peer: self.peer.as_deref() }
    }

    fn without_peer(&self) -> Self {
        Self { provider: self.provider.clone(), peer: None, ..*self }
    }
}
