//! What one call of a run passes to a later one. All of it comes from the state that the engine sends in that run.

use std::collections::{HashMap, HashSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use super::reverts::{Name, Namesake, Replaced};
use crate::aws::journal::claims::Key;
use crate::config::former_region::FormerRegion;

#[derive(Default)]
pub(crate) struct Memory(Mutex<Calls>);

#[derive(Default)]
pub(super) struct Calls {
    /// The URNs whose next Diff is for the program's resource.
    checked: HashSet<String>,
    last_checked: Option<String>,
    /// The URNs that a Diff carried, or whose resource was deleted.
    pub(super) seen: HashSet<String>,
    /// The URNs that are not in `seen` and whose create failed without leaving a resource.
    pub(super) unknown: HashSet<String>,
    /// By URN, the existing resource for which Diff has found a change.
    pub(super) changed: HashMap<String, Key>,
    /// The resources whose replacement has failed but is in the state.
    pub(super) half_replaced: HashSet<Key>,
    /// The region of this provider before the run.
    pub(super) former_region: Option<FormerRegion>,
    /// By URN, the region of the provider that a resource is leaving.
    pub(super) switches: HashMap<String, FormerRegion>,
    /// By URN, what a Create would replace.
    pub(super) replaced: HashMap<String, Replaced>,
    /// The names of replaced resources.
    pub(super) namesakes: HashMap<Name, Namesake>,
}

impl Memory {
    pub(crate) fn checked(&self, urn: &str) {
        let mut calls = self.calls();
        calls.checked.insert(urn.to_owned());
        calls.last_checked = Some(urn.to_owned());
    }

    /// Records the old side of a DiffConfig. The engine sends one for the provider itself before Configure, and one between
    /// the Check and the Diff of each resource that comes from another provider.
    pub(crate) fn compared_providers(&self, former: Option<FormerRegion>, is_configured: bool) {
        let calls = &mut *self.calls();
        match (is_configured, calls.last_checked.take()) {
            (false, _) => calls.former_region = former,
            (true, urn) => calls.switches.extend(urn.zip(former)),
        }
    }

    /// Records a Diff, and returns whether a Check preceded it.
    pub(super) fn compared(&self, urn: &str) -> bool {
        let mut calls = self.calls();
        calls.seen.insert(urn.to_owned());
        calls.checked.remove(urn)
    }

    /// Records a create that left no resource to record.
    pub(super) fn not_created(&self, urn: &str) {
        let mut calls = self.calls();
        if !calls.seen.contains(urn) {
            calls.unknown.insert(urn.to_owned());
        }
    }

    /// Records a create or an update that left the resource `new`.
    pub(super) fn written(&self, urn: &str, new: &Key, has_failed: bool) {
        let calls = &mut *self.calls();
        let Some(old) = calls.changed.get(urn).filter(|old| *old != new) else { return };
        // After an error hook, the engine finishes a failed create with an Update.
        match has_failed {
            true => calls.half_replaced.insert(old.clone()),
            false => calls.half_replaced.remove(old),
        };
    }

    pub(super) fn calls(&self) -> MutexGuard<'_, Calls> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
