//! Facts that one call of a step passes to the next. They live in memory, and no plan of a later run depends on them.

use std::collections::HashSet;
use std::sync::{Mutex, MutexGuard, PoisonError};

use value::Map;

#[derive(Debug, Default)]
pub(crate) struct Steps(Mutex<Urns>);

#[derive(Debug, Default)]
struct Urns {
    /// The resources for which the latest Check returned an input that is unknown as a whole.
    checked_with_unknowns: HashSet<String>,
    /// The resources that Diff plans to create again, because no read has found them.
    missing: HashSet<String>,
}

impl Steps {
    /// Records the result of a Check.
    pub(crate) fn checked(&self, urn: &str, inputs: &Map) {
        set(&mut self.urns().checked_with_unknowns, urn, has_unknown_input(inputs));
    }

    /// Whether a Diff is the engine's probe of a dependent: it has an unknown input that no Check returned.
    pub(crate) fn is_probe(&self, urn: &str, news: &Map) -> bool {
        has_unknown_input(news) && !self.urns().checked_with_unknowns.contains(urn)
    }

    /// Records whether the state that Diff compared is of a resource that no read has found.
    pub(crate) fn compared(&self, urn: &str, is_missing: bool) {
        set(&mut self.urns().missing, urn, is_missing);
    }

    /// Whether a Create replaces a resource that no read has found.
    pub(crate) fn replaces_missing(&self, urn: &str) -> bool {
        self.urns().missing.contains(urn)
    }

    fn urns(&self) -> MutexGuard<'_, Urns> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn has_unknown_input(inputs: &Map) -> bool {
    inputs.values().any(|input| input.unsecret().is_unknown())
}

fn set(urns: &mut HashSet<String>, urn: &str, is_member: bool) {
    match is_member {
        true => urns.insert(urn.to_owned()),
        false => urns.remove(urn),
    };
}
