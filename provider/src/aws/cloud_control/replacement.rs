//! Protects a new resource that has the identifier of the resource it replaces.
//!
//! Create handlers that overwrite (`Put…` APIs) return the old identifier. The engine then deletes the "old" resource, which
//! is the only one. A deployment never means to delete what it has just created, so there every created resource is
//! protected; this covers `--replace` and renamed resources, for which the engine calls no Diff. Other callers may create
//! and delete in one session, so for them a Diff must have carried the identifier before the create.
//!
//! If that run fails, a later one deletes the old resource. The new state therefore records the time of its create. The
//! engine compares the new state before it deletes the old one, and a state with an earlier time or none is not deleted.
//!
//! A forced replacement skips that comparison. If its create fails, `--continue-on-error` still deletes the old states, and
//! nothing shows whether one of them has the current identifier. Such a delete fails, so that the next run decides.
//!
//! For types that are known to overwrite, `name_check` usually rejects a deployment's create first.

use std::collections::{HashMap, HashSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use uuid::Uuid;

/// The resources that the current run has compared and created.
#[derive(Debug, Default)]
pub(crate) struct Replacements(Mutex<Run>);

#[derive(Debug, Default)]
struct Run {
    is_deployment: bool,
    /// Outside a deployment, URN and identifier of the resources that a Diff carried.
    existing: HashSet<(String, String)>,
    /// Type name and identifier of new resources that must not be deleted.
    protected: HashSet<(String, String)>,
    /// By type name and identifier, the latest creation time in the states that the engine has compared.
    creation_times: HashMap<(String, String), f64>,
    /// The URNs that a Diff carried, or whose resource was deleted.
    seen: HashSet<String>,
    /// The URNs that are not in `seen` and whose create failed without leaving a resource.
    unknown: HashSet<String>,
    /// Type name and identifier of deleted resources, which a stale read may still return.
    freed: HashSet<(String, String)>,
}

impl Replacements {
    /// Starts a run. A deployment is recognized by the UUID that the engine assigns to the provider resource.
    pub(crate) fn begin_run(&self, provider_id: Option<&str>) {
        *self.run() =
            Run { is_deployment: provider_id.is_some_and(|id| Uuid::parse_str(id).is_ok()), ..Run::default() };
    }

    /// Records that a Diff carried this identifier.
    pub(crate) fn compared(&self, urn: &str, identifier: &str) {
        let mut run = self.run();
        match run.is_deployment {
            true => run.seen.insert(urn.to_owned()),
            false => run.existing.insert(key(urn, identifier)),
        };
    }

    /// Records a create that left no resource to record.
    pub(crate) fn not_created(&self, urn: &str) {
        let mut run = self.run();
        if run.is_deployment && !run.seen.contains(urn) {
            run.unknown.insert(urn.to_owned());
        }
    }

    /// Whether the state may have a current resource under this URN that this run has not seen.
    pub(crate) fn is_current_unknown(&self, urn: &str) -> bool {
        self.run().unknown.contains(urn)
    }

    /// Records that a create returned this identifier.
    pub(crate) fn created(&self, urn: &str, type_name: &str, identifier: &str) {
        let mut run = self.run();
        if run.is_deployment || run.existing.remove(&key(urn, identifier)) {
            run.protected.insert(key(type_name, identifier));
        }
    }

    /// Records that the resource under this URN was deleted.
    pub(crate) fn deleted(&self, urn: &str, identifier: &str) {
        let mut run = self.run();
        run.existing.remove(&key(urn, identifier));
        run.seen.insert(urn.to_owned());
    }

    /// Whether this deletion must be skipped. Outside a deployment that applies once: the next one is for the new resource.
    pub(crate) fn retains(&self, type_name: &str, identifier: &str) -> bool {
        let (mut run, key) = (self.run(), key(type_name, identifier));
        if run.is_deployment { run.protected.contains(&key) } else { run.protected.remove(&key) }
    }

    pub(super) fn is_deployment(&self) -> bool {
        self.run().is_deployment
    }

    /// Records the creation time of a state that a Diff carried.
    pub(crate) fn note_creation_time(&self, type_name: &str, identifier: &str, created_at: f64) {
        let mut run = self.run();
        let latest = run.creation_times.entry(key(type_name, identifier)).or_insert(created_at);
        *latest = latest.max(created_at);
    }

    /// Whether another state has this identifier from a later create.
    pub(super) fn is_superseded(&self, type_name: &str, identifier: &str, created_at: Option<f64>) -> bool {
        let latest = self.run().creation_times.get(&key(type_name, identifier)).copied();
        // `None` sorts first, so a state without a time is superseded by any state with one.
        latest > created_at
    }

    /// Records that the resource no longer exists, whichever URN it had.
    pub(super) fn freed(&self, type_name: &str, identifier: &str) {
        self.run().freed.insert(key(type_name, identifier));
    }

    /// Whether a resource that a read finds must not be overwritten. Only a deployment can import it instead.
    pub(super) fn protects(&self, type_name: &str, identifier: &str) -> bool {
        self.is_deployment() && !self.was_freed(type_name, identifier)
    }

    pub(super) fn was_freed(&self, type_name: &str, identifier: &str) -> bool {
        self.run().freed.contains(&key(type_name, identifier))
    }

    fn run(&self) -> MutexGuard<'_, Run> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn key(scope: &str, identifier: &str) -> (String, String) {
    (scope.to_owned(), identifier.to_owned())
}
