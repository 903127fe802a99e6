//! Shortens failing histories. The candidates of all histories run together, in as few stacks as possible.

use anyhow::Result;

use super::history::{Command, Flag, History, Selection, Step};
use super::oracle::Violation;
use super::stack::MAX_HISTORIES;
use super::{Failure, Runner};

const MAX_ROUNDS: usize = 8;

/// A failing history and what is known about shortening it.
struct Search {
    history: History,
    violation: Violation,
    /// Changes that each keep the failure, to be tried together in the next round.
    harmless: Vec<Change>,
    is_done: bool,
}

/// Replaces or removes the step at a position.
type Change = (usize, Option<Step>);

/// Returns for each history the shortest one found that breaks the same invariant in the same way.
pub(super) fn shrink(runner: &Runner<'_>, failures: &[(&History, &Failure)]) -> Result<Vec<History>> {
    let mut searches = Vec::new();
    for (history, Failure { violation, steps }) in failures {
        let history = History { kind: history.kind, steps: history.steps[..*steps].to_vec() };
        searches.push(Search { history, violation: violation.clone(), harmless: Vec::new(), is_done: false });
    }
    for _ in 0..MAX_ROUNDS {
        let trials = Vec::from_iter(searches.iter().map(Search::trials));
        let mut candidates = Vec::new();
        for (search, trials) in searches.iter().zip(&trials) {
            candidates.extend(trials.iter().map(|changes| changed(&search.history, changes)));
        }
        let stacks = Vec::from_iter(candidates.chunks(MAX_HISTORIES).map(<[History]>::to_vec));
        let mut outcomes = runner.outcomes(&stacks)?.into_iter();
        for (search, mut trials) in searches.iter_mut().zip(trials) {
            trials.retain(|_| {
                let failure = outcomes.next().and_then(|outcome| outcome.failure);
                failure.is_some_and(|failure| failure.violation == search.violation)
            });
            search.learn(trials);
        }
    }
    Ok(searches
        .into_iter()
        .map(|search| changed(&search.history, &search.harmless[..search.harmless.len().min(1)]))
        .collect())
}

impl Search {
    /// Rounds alternate between every single change, and combinations of those that kept the failure.
    fn trials(&self) -> Vec<Vec<Change>> {
        let count = self.harmless.len();
        if self.is_done {
            return Vec::new();
        }
        if count == 0 {
            let steps = self.history.steps.iter().enumerate();
            let removals = steps.clone().map(|(at, _)| (at, None));
            let simpler = steps.filter_map(|(at, step)| Some((at, Some(simplified(step)?))));
            return simpler.chain(removals).map(|change| vec![change]).collect();
        }
        let mut trials = Vec::new();
        for at in 0..count {
            trials.push(self.harmless[..=at].to_vec());
            trials.push(self.harmless[at..].to_vec());
            trials.push([&self.harmless[..at], &self.harmless[at + 1..]].concat());
        }
        trials.sort();
        trials.dedup();
        trials
    }

    fn learn(&mut self, failing: Vec<Vec<Change>>) {
        if self.harmless.is_empty() {
            self.harmless = failing.concat();
            self.is_done = self.harmless.is_empty();
            return;
        }
        let shorter = failing.iter().map(|changes| changed(&self.history, changes));
        if let Some(history) = shorter.min_by_key(|history| (history.steps.len(), history.to_string().len())) {
            self.history = history;
        }
        self.harmless.clear();
    }
}

fn changed(history: &History, changes: &[Change]) -> History {
    let mut steps = Vec::from_iter(history.steps.iter().cloned().map(Some));
    for (at, step) in changes {
        steps[*at].clone_from(step);
    }
    History { kind: history.kind, steps: steps.into_iter().flatten().collect() }
}

/// The command without `--refresh`, `--run-program` and `(program-fails)` or, if it has none of them, without its
/// `--replace` or `--target`.
fn simplified(step: &Step) -> Option<Step> {
    let Step::Run(command, selection) = step else { return None };
    let mut flags = command.flags.clone();
    flags.retain(|flag| !matches!(flag, Flag::Refresh | Flag::RunProgram | Flag::ProgramFails));
    let selection = if flags == command.flags { Selection::Included } else { *selection };
    Some(Step::Run(Command::new(command.verb, &flags), selection)).filter(|simpler| simpler != step)
}
