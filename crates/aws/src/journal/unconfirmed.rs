//! Creates whose result was returned to the engine, which has not yet confirmed that the state has it.
//!
//! They are never resumed: the state normally has the resource, so another create of the URN is a replacement. But an
//! engine can fail or be killed before it saves its state. A resource is therefore reported if its URN is
//! created again and no call of that run carries its identifier.
//!
//! `pulumi do --stateless` never confirms a create, so its second create of a type advises an import of the first
//! resource. It needs `PULUMI_AWS_NATIVE_JOURNAL=off`.

use std::collections::{BTreeMap, HashSet};

use super::Entry;
use super::cache::{Tracked, stack};

#[derive(Debug, Default)]
pub(super) struct Unconfirmed {
    by_identifier: BTreeMap<String, Vec<Tracked>>,
    /// The identifiers that earlier runs have answered, by URN. Some may have been confirmed since.
    inherited: BTreeMap<String, Vec<String>>,
    /// The URNs that the current run has tried to create.
    attempted: HashSet<String>,
}

impl Unconfirmed {
    pub(super) fn insert(&mut self, tracked: Tracked) {
        if let Some(identifier) = tracked.entry.identifier.clone() {
            if tracked.inherited {
                self.inherited.entry(tracked.entry.urn.clone()).or_default().push(identifier.clone());
            }
            self.by_identifier.entry(identifier).or_default().push(tracked);
        }
    }

    /// The identifiers that earlier runs have answered for `urn`.
    pub(super) fn earlier(&self, urn: &str) -> Vec<String> {
        let is_inherited = |identifier: &&String| {
            self.by_identifier.get(*identifier).is_some_and(|all| all.iter().any(|it| it.inherited))
        };
        self.inherited.get(urn).into_iter().flatten().filter(is_inherited).cloned().collect()
    }

    /// Removes the creates of a resource that the state has. An alias may have changed its name or parent since.
    pub(super) fn remove(&mut self, urn: &str, identifier: &str) -> Vec<Tracked> {
        let Some(list) = self.by_identifier.get_mut(identifier) else { return Vec::new() };
        let removed =
            list.extract_if(.., |tracked| stack_and_type(&tracked.entry.urn) == stack_and_type(urn)).collect();
        if list.is_empty() {
            self.by_identifier.remove(identifier);
        }
        removed
    }

    /// Records that the current run creates `urn`.
    pub(super) fn note_create(&mut self, urn: &str) {
        self.attempted.insert(urn.to_owned());
    }

    /// Starts another run in the same process.
    pub(super) fn begin_run(&mut self) {
        self.inherited.clear();
        for tracked in std::mem::take(&mut self.by_identifier).into_values().flatten() {
            self.insert(Tracked { inherited: true, ..tracked });
        }
    }

    /// The earlier creates that this run has repeated without referring to their resources.
    pub(super) fn unrecorded(&self) -> Vec<Entry> {
        let earlier = self.iter().filter(|tracked| tracked.inherited).map(|tracked| &tracked.entry);
        earlier.filter(|entry| self.attempted.contains(&entry.urn)).cloned().collect()
    }

    /// Ends the run, and returns [`Self::unrecorded`].
    pub(super) fn take_unrecorded(&mut self) -> Vec<Entry> {
        let unrecorded = self.unrecorded();
        self.attempted.clear();
        unrecorded
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Tracked> {
        self.by_identifier.values().flatten()
    }
}

fn stack_and_type(urn: &str) -> (Option<&str>, Option<&str>) {
    (stack(urn), urn.split("::").nth(2).and_then(|types| types.rsplit('$').next()))
}
