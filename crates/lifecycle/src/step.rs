//! What one call of the engine passes to a later one for the same resource. All of it ends with the run.
//!
//! `docs/dev/engine-steps.md` has the order of the calls.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use value::{Map, Urn};

use crate::diagnostics::commands::Pulumi;
use crate::inputs::autoname::origin::CheckedName;

/// Why the engine sends a Diff.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DiffKind {
    /// After a Check, for the program's resource.
    Program,
    /// For a dependent of a resource that is about to be deleted first. A replacement follows without another Diff.
    Probe,
    /// After a Read, also of an entry that awaits its deletion. The engine only displays the result.
    Refresh,
}

impl DiffKind {
    /// The commands for a message of this Diff. Only the program's has a URN that surely names the stack.
    pub fn pulumi(self, urn: &Urn) -> Pulumi<'_> {
        match self {
            Self::Program => Pulumi::for_step(urn),
            Self::Probe | Self::Refresh => Pulumi::UNKNOWN_STACK,
        }
    }
}

#[derive(Default)]
pub struct Step {
    /// The name that the latest Check returned.
    pub name: Option<CheckedName>,
    /// Whether the latest Diff carried a resource that no read has found.
    pub is_missing: bool,
    /// Between a refresh's Read and its Diff, by id: the inputs with the drift of the stored outputs and of the new read.
    /// That Diff gets only the new outputs.
    pub(crate) drift: HashMap<String, [Map; 2]>,
    /// Between a Check and its Diff: whether an input is unknown as a whole.
    check: Option<bool>,
}

impl Step {
    pub fn checked(&mut self, inputs: &Map) {
        self.check = Some(has_unknown_input(inputs));
    }

    pub fn classify(&self, news: &Map) -> DiffKind {
        match (self.check, has_unknown_input(news)) {
            (Some(true), _) | (Some(false), false) => DiffKind::Program,
            (_, true) => DiffKind::Probe,
            (None, false) => DiffKind::Refresh,
        }
    }

    /// Records a Diff, after which the next one no longer follows a Check.
    pub fn diffed(&mut self) {
        self.check = None;
    }
}

fn has_unknown_input(inputs: &Map) -> bool {
    inputs.values().any(|input| input.unsecret().is_unknown())
}

/// The steps of one provider process, by URN.
#[derive(Default)]
pub struct Steps<T = Step>(Mutex<HashMap<String, T>>);

impl<T: Default> Steps<T> {
    pub fn with<R>(&self, urn: &str, call: impl FnOnce(&mut T) -> R) -> R {
        let mut steps = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        match steps.get_mut(urn) {
            Some(step) => call(step),
            None => call(steps.entry(urn.to_owned()).or_default()),
        }
    }
}

/// A step has secrets.
impl<T> std::fmt::Debug for Steps<T> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Steps").finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn diff_is_the_programs_only_directly_after_its_check() {
        let known = Map::new();
        let unknown = Map::from([("name".to_owned(), value::Unknown::String.into())]);
        for (checked, news, first, second) in [
            (None, &known, DiffKind::Refresh, DiffKind::Refresh),
            (None, &unknown, DiffKind::Probe, DiffKind::Probe),
            (Some(&known), &known, DiffKind::Program, DiffKind::Refresh),
            (Some(&known), &unknown, DiffKind::Probe, DiffKind::Probe),
            (Some(&unknown), &unknown, DiffKind::Program, DiffKind::Probe),
        ] {
            let mut step = Step::default();
            checked.into_iter().for_each(|inputs| step.checked(inputs));
            let before = step.classify(news);
            step.diffed();
            assert_eq!([before, step.classify(news)], [first, second], "{checked:?} {news:?}");
        }
    }
}
