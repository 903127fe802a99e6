//! Creations whose result an engine received, but that no later call has shown to be in the state. Pure.
//!
//! They are never resumed: the state normally has the resource, so another create of the URN is a replacement. But an engine
//! also shuts down in an orderly way after it failed to save its state. A resource is therefore reported if its URN is
//! created again and no call of that run carries its identifier.

use std::collections::{BTreeMap, HashSet};

use super::Entry;
use super::cache::{Known, stack};

/// The answered creations of earlier runs.
#[derive(Debug, Default)]
pub(super) struct Answered {
    by_identifier: BTreeMap<String, Vec<Known>>,
    /// The URNs that the current run has tried to create.
    recreated: HashSet<String>,
}

impl Answered {
    pub(super) fn insert(&mut self, known: Known) {
        if let Some(identifier) = known.entry.identifier.clone() {
            self.by_identifier.entry(identifier).or_default().push(known);
        }
    }

    /// Removes the creations of a resource that the state has. An alias may have changed its name or parent since.
    pub(super) fn remove(&mut self, urn: &str, identifier: &str) -> Vec<Known> {
        let Some(list) = self.by_identifier.get_mut(identifier) else { return Vec::new() };
        let removed = list.extract_if(.., |known| stack_and_type(&known.entry.urn) == stack_and_type(urn)).collect();
        if list.is_empty() {
            self.by_identifier.remove(identifier);
        }
        removed
    }

    /// Records that the current run creates `urn`.
    pub(super) fn note_create(&mut self, urn: &str) {
        self.recreated.insert(urn.to_owned());
    }

    /// Ends the run, and returns the creations that it repeated without referring to their resources.
    pub(super) fn take_unrecorded(&mut self) -> Vec<Entry> {
        let recreated = std::mem::take(&mut self.recreated);
        self.iter().map(|known| &known.entry).filter(|entry| recreated.contains(&entry.urn)).cloned().collect()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Known> {
        self.by_identifier.values().flatten()
    }
}

fn stack_and_type(urn: &str) -> (Option<&str>, Option<&str>) {
    (stack(urn), urn.split("::").nth(2).and_then(|types| types.rsplit('$').next()))
}
