//! The results of a run, grouped by what went wrong.

use std::collections::BTreeMap;
use std::fmt;

use anyhow::Result;

use super::history::{Fault, History};
use super::oracle::Violation;
use super::shrink::shrink;
use super::{Outcome, Runner};

/// The histories of a run with their outcomes.
pub struct Report {
    results: Vec<(History, Outcome)>,
    /// Shortened histories by their position in `results`.
    shrunk: BTreeMap<usize, History>,
}

impl Report {
    pub(super) fn new(histories: Vec<History>, outcomes: Vec<Outcome>) -> Self {
        Self { results: histories.into_iter().zip(outcomes).collect(), shrunk: BTreeMap::new() }
    }

    /// The positions of the histories that broke an invariant.
    #[must_use]
    pub fn failed(&self) -> Vec<usize> {
        (0..self.results.len()).filter(|position| self.results[*position].1.failure.is_some()).collect()
    }

    /// The number of different faults that a request met.
    #[must_use]
    pub fn kinds_of_faults(&self) -> usize {
        Fault::ALL.iter().filter(|fault| self.results.iter().any(|(_, outcome)| outcome.faults.contains(fault))).count()
    }

    /// The number of refusals that were answered with their consent, and by undoing the change.
    #[must_use]
    pub fn answers(&self) -> (usize, usize) {
        let outcomes = || self.results.iter().map(|(_, outcome)| outcome);
        (outcomes().map(|outcome| outcome.consents).sum(), outcomes().map(|outcome| outcome.keeps).sum())
    }

    /// One line on the history at `position`.
    #[must_use]
    pub fn verdict(&self, position: usize) -> String {
        match self.results.get(position).and_then(|(_, outcome)| outcome.failure.as_ref()) {
            Some(failure) => format!("broke \"{}\": {}", failure.violation.0.word(), failure.violation.1),
            None => "kept every invariant".to_owned(),
        }
    }

    /// The steps, AWS calls, messages and states of the history at `position`.
    #[must_use]
    pub fn transcript(&self, position: usize) -> String {
        self.results.get(position).map(|(_, outcome)| outcome.transcript.join("\n")).unwrap_or_default()
    }

    /// The history at `position`, without the steps after its failure, or its shrunk version if there is one.
    #[must_use]
    pub fn history(&self, position: usize) -> Option<History> {
        let (history, outcome) = self.results.get(position)?;
        let mut history = self.shrunk.get(&position).unwrap_or(history).clone();
        history.steps.truncate(outcome.failure.as_ref().map_or(usize::MAX, |failure| failure.steps));
        Some(history)
    }

    /// Shortens one history from each of at most `limit` groups of failures.
    pub fn shrink(&mut self, runner: &Runner<'_>, limit: usize) -> Result<()> {
        let examples = Vec::from_iter(self.groups().into_values().map(|positions| positions[0]).take(limit));
        let results = examples.iter().map(|position| &self.results[*position]);
        let failures =
            Vec::from_iter(results.filter_map(|(history, outcome)| Some((history, outcome.failure.as_ref()?))));
        let shrunk = shrink(runner, &failures)?;
        self.shrunk.extend(examples.into_iter().zip(shrunk));
        Ok(())
    }

    /// The failed positions, earliest failure first, by violation and by whether they are custom resources.
    fn groups(&self) -> BTreeMap<(&Violation, bool), Vec<usize>> {
        let mut groups = BTreeMap::<_, Vec<usize>>::new();
        let mut failed = self.failed();
        failed.sort_by_key(|position| self.results[*position].1.failure.as_ref().map(|failure| failure.steps));
        for position in failed {
            let (history, outcome) = &self.results[position];
            if let Some(failure) = &outcome.failure {
                groups.entry((&failure.violation, history.kind.is_custom())).or_default().push(position);
            }
        }
        groups
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for positions in self.groups().into_values() {
            let mut kinds = BTreeMap::<&str, usize>::new();
            for position in &positions {
                *kinds.entry(self.results[*position].0.kind.word()).or_default() += 1;
            }
            let kinds = Vec::from_iter(kinds.iter().map(|(kind, count)| format!("{count} {kind}"))).join(", ");
            writeln!(f, "# {} ({kinds}), for example history {}:", self.verdict(positions[0]), positions[0])?;
            self.history(positions[0]).iter().try_for_each(|history| writeln!(f, "{history}"))?;
        }
        let commands: usize = self.results.iter().map(|(_, outcome)| outcome.commands).sum();
        let faults: usize = self.results.iter().map(|(_, outcome)| outcome.faults.len()).sum();
        let (consents, keeps) = self.answers();
        writeln!(f, "The user answered {consents} refusals with their consent, and {keeps} by undoing the change.")?;
        let (count, failed) = (self.results.len(), self.failed().len());
        writeln!(f, "{count} histories, {commands} commands, {faults} faults: {failed} broke an invariant")
    }
}
