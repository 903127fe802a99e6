//! What the stack's rules pass from one call of the engine to a later one: one [`Step`] per URN, with a pure transition for
//! each call. `docs/dev/engine-steps.md` has the order of the calls.

use std::collections::{HashMap, HashSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use lifecycle::model::lookup;
use lifecycle::state::Predecessor;
use lifecycle::{CheckFailure, DiffKind, Namesake};
use metadata::view::Resource;
use value::{Map, Urn};

use super::record::Record;

#[derive(Default)]
pub(super) struct Step {
    /// Between a refresh's Read of a failed create and the Create of a forced replacement, which has no Diff: the resources
    /// that the failed one has replaced.
    pub(super) predecessors: Vec<Predecessor>,
    /// What the latest Check or Diff has shown of the current entry, for the Check that announces its replacement.
    pub(super) seen: Option<Seen>,
    /// Between a Check and its Diff: the new findings in the inputs.
    pub(super) findings: Vec<CheckFailure>,
    /// Whether this run has imported the resource. A preview does not store that record, so no consent can name it.
    pub(super) is_imported: bool,
    /// The id and the outputs that a failed Update has left.
    pub(super) failed_update: Option<(String, Map)>,
    /// The consent that the first refused Delete has printed.
    pub(super) printed_consent: Option<String>,
    /// Whether the latest Create, Update or import has not succeeded, or was a dry run.
    is_incomplete: bool,
    phase: Phase,
}

/// A resource option can replace a resource although no Diff has reported that. The only sign is a second Check.
pub(super) enum Seen {
    /// A Check has carried these old inputs. If no Diff follows, `replaceWith` or a similar option applies.
    Inputs(Map),
    /// Diff has planned an update, of which `replaceOnChanges` can make a replacement.
    Update(Box<Replacement>),
}

/// The replacement of a record, as a Diff has seen it.
pub(super) struct Replacement {
    pub(super) record: Record,
    /// The top-level inputs that cause it.
    pub(super) causes: Vec<String>,
    /// Whether values that a preview does not know may be its only cause.
    pub(super) is_uncertain: bool,
    /// If it deletes first: the reasons to expect that AWS rejects its create.
    pub(super) findings: Vec<String>,
}

#[derive(Default)]
enum Phase {
    #[default]
    Unplanned,
    Planned(Box<Planned>),
    /// A Create or an Update has left a resource. The id is that of the entry which it replaces.
    Written(Option<String>),
}

/// What Diff has found out about the current entry.
#[derive(Clone, Default)]
pub(crate) struct Planned {
    pub(super) id: String,
    /// Whether a replacement may follow, which `replaceOnChanges` can make of any change.
    pub(super) may_replace: bool,
    /// The error for such a replacement.
    pub(super) refusal: Option<String>,
    /// The entry itself, if a later revert may need it and it is not deleted first.
    pub(super) current: Option<Predecessor>,
    /// The resources that the entry has replaced, the latest first.
    pub(super) predecessors: Vec<Predecessor>,
    pub(super) ignore_changes: Vec<String>,
    /// Whether a Create may take one of the predecessors back, which a forced replacement must not.
    pub(super) may_revert: bool,
    pub(super) take_back: Option<Predecessor>,
    /// The ids of the originals in the entry's region that the program's inputs fit.
    pub(super) wanted: Vec<String>,
    /// Whether the entry stays in another region than the provider's.
    pub(super) is_elsewhere: bool,
}

impl Step {
    pub(super) fn checked(&mut self) {
        self.failed_update = None;
        self.is_incomplete = false;
    }

    pub(super) fn diffed(&mut self, kind: DiffKind) {
        self.seen = None;
        // A replacement that deletes first may follow, and the engine hangs if that Delete fails.
        if kind == DiffKind::Probe {
            self.is_incomplete = false;
        }
    }

    pub(super) fn planned(&mut self, plan: Planned) {
        self.phase = Phase::Planned(Box::new(plan));
    }

    /// Records the start of a Create, an Update or an import's Read, so that any early return counts as a failure.
    pub(super) fn started(&mut self) {
        self.seen = None;
        self.is_incomplete = true;
    }

    /// Records the success of that call. A dry run has none: if a Delete follows it, the engine has skipped the step.
    pub(super) fn succeeded(&mut self) {
        self.is_incomplete = false;
        self.failed_update = None;
    }

    pub(super) fn failed_outputs(&self, id: &str) -> Option<Map> {
        self.failed_update.as_ref().filter(|(own, _)| own == id).map(|(_, outputs)| outputs.clone())
    }

    /// Records a Create or an Update that left the resource `id`. Returns the id of the entry that it replaces.
    fn written(&mut self, id: &str, is_missing: bool) -> Option<String> {
        let replaced = match &self.phase {
            // The entry stays, and the deletion of its originals still depends on the plan.
            Phase::Planned(plan) if plan.id == id => return None,
            Phase::Planned(plan) => (plan.may_replace && !is_missing).then(|| plan.id.clone()),
            // After an error hook, the engine finishes a failed create with an Update.
            Phase::Written(replaced) => replaced.clone(),
            Phase::Unplanned => None,
        };
        self.phase = Phase::Written(replaced.clone());
        replaced
    }

    pub(super) fn deleted(&mut self, id: &str) {
        if let Phase::Planned(plan) = &mut self.phase {
            plan.current.take_if(|current| current.id == id);
        }
    }

    pub(super) fn plan(&self) -> Option<Planned> {
        if let Phase::Planned(plan) = &self.phase { Some(Planned::clone(plan)) } else { None }
    }

    /// Whether this run has shown that the entry `id` is no longer the current one.
    pub(super) fn is_replaced(&self, id: &str) -> bool {
        match &self.phase {
            Phase::Planned(plan) => plan.id != id,
            Phase::Written(_) => true,
            Phase::Unplanned => false,
        }
    }

    /// Whether a Delete of the entry `id` precedes the Create of a replacement that this process has checked.
    pub(super) fn is_deleted_first(&self, id: &str) -> bool {
        matches!(self.seen, Some(Seen::Inputs(_))) && !self.is_replaced(id)
    }

    pub(super) fn is_failed_or_skipped(&self) -> bool {
        self.is_incomplete
    }
}

/// The steps of one provider process.
#[derive(Default)]
pub(super) struct Steps {
    by_urn: lifecycle::Steps<Step>,
    table: Mutex<Table>,
}

/// Some facts are not found by URN: an alias changes that, and a name passes from one resource to another.
#[derive(Default)]
struct Table {
    /// The token and id of each resource whose replacement has failed but is in the state.
    half_replaced: HashSet<(String, String)>,
    namesakes: HashMap<(&'static str, String), Namesake>,
    /// The ids and ARNs of the originals that this run takes back.
    taken_back: HashSet<String>,
}

impl Steps {
    pub(super) fn with<T>(&self, urn: &str, call: impl FnOnce(&mut Step) -> T) -> T {
        self.by_urn.with(urn, call)
    }

    /// `is_missing` says that no read has found the resource which the write replaces.
    pub(super) fn written(&self, urn: &Urn, id: &str, has_failed: bool, is_missing: bool) {
        let Some(replaced) = self.with(urn.as_str(), |step| step.written(id, is_missing)) else { return };
        let replaced = (urn.type_token().to_owned(), replaced);
        match has_failed {
            true => self.table().half_replaced.insert(replaced),
            false => self.table().half_replaced.remove(&replaced),
        };
    }

    pub(super) fn is_half_replaced(&self, urn: &Urn, id: &str) -> bool {
        self.table().half_replaced.contains(&(urn.type_token().to_owned(), id.to_owned()))
    }

    pub(super) fn add_taken_back<'a>(&self, references: impl IntoIterator<Item = &'a str>) {
        self.table().taken_back.extend(references.into_iter().map(str::to_owned));
    }

    pub(super) fn is_taken_back(&self, reference: &str) -> bool {
        self.table().taken_back.contains(reference)
    }

    pub(super) fn add_namesake(&self, resource: Resource, inputs: &Map, namesake: Namesake) {
        self.table().namesakes.extend(name(resource, inputs).map(|name| (name, namesake)));
    }

    pub(super) fn namesake(&self, resource: Resource, inputs: &Map) -> Option<Namesake> {
        self.table().namesakes.get(&name(resource, inputs)?).cloned()
    }

    fn table(&self) -> MutexGuard<'_, Table> {
        self.table.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The type, and in lower case the name property or else the only part of the identifier.
fn name(resource: Resource, inputs: &Map) -> Option<(&'static str, String)> {
    let identifier = resource.primary_identifier();
    let path =
        resource.auto_name().map(|spec| spec.property).or(identifier.get(0).filter(|_| identifier.len() == 1))?;
    Some((resource.cfn_type(), lookup(inputs, path)?.unsecret().as_str()?.to_lowercase()))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests panic on failure")]
    use super::*;

    fn planned(id: &str) -> Planned {
        Planned { id: id.to_owned(), may_replace: true, ..Planned::default() }
    }

    #[test]
    fn failure_lasts_until_a_success_a_check_or_a_probe() {
        type Call = fn(&mut Step);
        let calls: [(Call, bool); 6] = [
            (|_| {}, true),
            (|step| step.diffed(DiffKind::Refresh), true),
            (|step| step.deleted("old"), true),
            (Step::succeeded, false),
            (Step::checked, false),
            (|step| step.diffed(DiffKind::Probe), false),
        ];
        for (index, (call, expected)) in calls.into_iter().enumerate() {
            let mut step = Step::default();
            step.started();
            call(&mut step);
            assert_eq!(step.is_failed_or_skipped(), expected, "{index}");
        }
    }

    #[test]
    fn original_is_half_replaced_until_its_replacement_succeeds() {
        let urn = |name| Urn::new("dev", "test", None, "aws-native:test:Thing", name).unwrap();
        let steps = Steps::default();
        steps.with(urn("new").as_str(), |step| step.planned(planned("old")));
        steps.written(&urn("new"), "copy", true, false);
        assert!(steps.is_half_replaced(&urn("alias"), "old") && !steps.is_half_replaced(&urn("new"), "copy"));
        steps.written(&urn("new"), "copy", false, false);
        assert!(!steps.is_half_replaced(&urn("alias"), "old"));

        steps.with(urn("updated").as_str(), |step| step.planned(planned("same")));
        steps.written(&urn("updated"), "same", true, false);
        assert!(!steps.is_half_replaced(&urn("updated"), "same"));
        assert!(steps.with(urn("updated").as_str(), |step| step.plan().is_some()));
    }
}
