//! Finds the resources that a run with targets skips.

use std::collections::BTreeSet;

use super::engine_event::Step;

/// The engine reports a skipped resource as unchanged, even if it does not exist or its change is still to come.
#[derive(Default)]
pub(crate) struct Targets {
    urns: BTreeSet<String>,
    skipped: BTreeSet<String>,
}

impl Targets {
    pub(crate) fn new(urns: &[String]) -> Self {
        Self { urns: urns.iter().cloned().collect(), skipped: BTreeSet::new() }
    }

    /// Returns whether the step is skipped, and records it if so.
    pub(super) fn skips(&mut self, step: &Step) -> bool {
        let is_skipped =
            step.op == "same" && !step.is_internal() && !self.urns.is_empty() && !self.urns.contains(&step.urn);
        self.skipped.extend(is_skipped.then(|| step.name().to_owned()));
        is_skipped
    }

    pub(super) fn message(&self) -> Option<String> {
        let names = Vec::from_iter(self.skipped.iter().map(String::as_str)).join(", ");
        (!names.is_empty()).then(|| format!("skipped, because they are not targets: {names}"))
    }
}
