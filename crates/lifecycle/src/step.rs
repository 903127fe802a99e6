//! What one call of the engine passes to a later one: one [`Step`] per URN, with a pure transition for each call.
//!
//! `docs/dev/engine-steps.md` has the order of the calls. All of this comes from the requests of one run and ends with it.

use std::collections::{HashMap, HashSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use metadata::view::Resource;
use value::{Map, Urn};

use crate::diagnostics::commands::Pulumi;
use crate::inputs::autoname::origin::CheckedName;
use crate::model::existence::{self, Class};
use crate::model::place::lookup;
use crate::model::requests::CheckFailure;
use crate::model::writes;
use crate::state::stored::StoredState;
use crate::state::stored::annotations::Predecessor;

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
    pub(crate) is_missing: bool,
    /// Between a refresh's Read and its Diff, by id: the inputs with the drift of the stored outputs and of the new read.
    /// That Diff gets only the new outputs.
    pub(crate) drift: HashMap<String, [Map; 2]>,
    /// Between a refresh's Read of a failed create and the Create of a forced replacement, which has no Diff: the resources
    /// that the failed one has replaced.
    pub originals: Vec<Predecessor>,
    /// What the latest Check or Diff has shown of the current entry, for the Check that announces its replacement.
    pub seen: Option<Seen>,
    /// Between a Check and its Diff: the new findings in the inputs.
    pub findings: Vec<CheckFailure>,
    /// Whether this run has imported the resource. A preview does not store that record, so no consent can name it.
    pub is_imported: bool,
    /// The id and the outputs that a failed Update has left.
    pub failed_update: Option<(String, Map)>,
    /// The consent that the first refused Delete has printed.
    pub printed_consent: Option<String>,
    /// Between a Check and its Diff: whether an input is unknown as a whole.
    check: Option<bool>,
    /// Whether the latest Create, Update or import has not succeeded, or was a dry run.
    is_incomplete: bool,
    phase: Phase,
}

/// A resource option can replace a resource although no Diff has reported that. The only sign is a second Check.
pub enum Seen {
    /// A Check has carried these old inputs. If no Diff follows, `replaceWith` or a similar option applies.
    Inputs(Map),
    /// Diff has planned an update, of which `replaceOnChanges` can make a replacement.
    Update(Box<Replacement>),
}

/// The replacement of a record, as a Diff has seen it.
pub struct Replacement {
    pub record: Record,
    /// The top-level inputs that cause it.
    pub causes: Vec<String>,
    /// Whether values that a preview does not know may be its only cause.
    pub is_uncertain: bool,
    /// If it deletes first: the reasons to expect that AWS rejects its create.
    pub findings: Vec<String>,
}

/// The facts about a Cloud Control resource in the state that decide whether it may be lost.
pub struct Record {
    pub type_name: String,
    pub id: String,
    pub region: String,
    pub created_at: Option<f64>,
    /// When the stack got it, in Unix milliseconds. Unlike `created_at`, this is no part of a consent.
    pub since: Option<f64>,
    pub class: Option<Class>,
    /// Whether its create never finished, so that the engine has given it to no dependent.
    pub is_unfinished: bool,
    pub missing_snapshot: Option<MissingSnapshot>,
}

/// A final snapshot that the inputs ask for, and that Cloud Control does not take.
#[derive(Debug, Clone, Copy)]
pub struct MissingSnapshot {
    /// The SDK name of the input that asks for it.
    pub input: &'static str,
    pub advice: &'static str,
}

impl Record {
    pub fn new(type_name: &str, id: &str, region: &str, inputs: &Map, outputs: &Map) -> Self {
        Self {
            type_name: type_name.to_owned(),
            id: id.to_owned(),
            region: region.to_owned(),
            created_at: StoredState::creation_time(outputs),
            since: StoredState::creation_time(outputs),
            class: existence::class(type_name, inputs),
            is_unfinished: StoredState::has_unfinished_create(outputs),
            missing_snapshot: missing_snapshot(type_name, inputs),
        }
    }
}

/// The value of [`Record::missing_snapshot`]. RDS takes a final snapshot unasked, so its inputs do not count.
pub fn missing_snapshot(type_name: &str, inputs: &Map) -> Option<MissingSnapshot> {
    // An extension resource has its properties in one input.
    let nested = inputs.get("properties").and_then(|properties| properties.unsecret().as_object());
    let mut ignored = writes::delete_only(type_name, nested.unwrap_or(inputs)).into_iter();
    ignored.find(|row| row.snapshot).map(|row| MissingSnapshot { input: row.property, advice: row.advice })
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
pub struct Planned {
    pub id: String,
    /// Whether a replacement may follow, which `replaceOnChanges` can make of any change.
    pub may_replace: bool,
    /// The error for such a replacement.
    pub refusal: Option<String>,
    /// The entry itself, if a later revert may need it and it is not deleted first.
    pub current: Option<Predecessor>,
    /// The resources that the entry has replaced, the latest first.
    pub earlier: Vec<Predecessor>,
    pub ignore_changes: Vec<String>,
    /// Whether a Create may take one of `earlier` back, which a forced replacement must not.
    pub may_revert: bool,
    pub take_back: Option<Predecessor>,
    /// The ids of the originals in the entry's region that the program's inputs fit.
    pub wanted: Vec<String>,
    /// Whether the entry stays in another region than the provider's.
    pub is_elsewhere: bool,
}

impl Step {
    pub fn checked(&mut self, inputs: &Map) {
        self.check = Some(has_unknown_input(inputs));
        self.failed_update = None;
        self.is_incomplete = false;
    }

    pub fn classify(&self, news: &Map) -> DiffKind {
        match (self.check, has_unknown_input(news)) {
            (Some(true), _) | (Some(false), false) => DiffKind::Program,
            (_, true) => DiffKind::Probe,
            (None, false) => DiffKind::Refresh,
        }
    }

    /// Records a Diff, and returns its kind.
    pub fn diffed(&mut self, news: &Map) -> DiffKind {
        let kind = self.classify(news);
        self.check = None;
        self.seen = None;
        // A replacement that deletes first may follow, and the engine hangs if that Delete fails.
        if kind == DiffKind::Probe {
            self.is_incomplete = false;
        }
        kind
    }

    pub fn planned(&mut self, plan: Planned) {
        self.phase = Phase::Planned(Box::new(plan));
    }

    /// Records the start of a Create, an Update or an import's Read, so that any early return counts as a failure.
    pub fn started(&mut self) {
        self.seen = None;
        self.is_incomplete = true;
    }

    /// Records the success of that call. A dry run has none: if a Delete follows it, the engine has skipped the step.
    pub fn succeeded(&mut self) {
        self.is_incomplete = false;
        self.failed_update = None;
    }

    pub fn failed_outputs(&self, id: &str) -> Option<Map> {
        self.failed_update.as_ref().filter(|(own, _)| own == id).map(|(_, outputs)| outputs.clone())
    }

    /// Records a Create or an Update that left the resource `id`. Returns the id of the entry that it replaces.
    fn written(&mut self, id: &str) -> Option<String> {
        let replaced = match &self.phase {
            // The entry stays, and the deletion of its originals still depends on the plan.
            Phase::Planned(plan) if plan.id == id => return None,
            Phase::Planned(plan) => (plan.may_replace && !self.is_missing).then(|| plan.id.clone()),
            // After an error hook, the engine finishes a failed create with an Update.
            Phase::Written(replaced) => replaced.clone(),
            Phase::Unplanned => None,
        };
        self.phase = Phase::Written(replaced.clone());
        replaced
    }

    pub fn deleted(&mut self, id: &str) {
        if let Phase::Planned(plan) = &mut self.phase {
            plan.current.take_if(|current| current.id == id);
        }
    }

    pub fn plan(&self) -> Option<Planned> {
        if let Phase::Planned(plan) = &self.phase { Some(Planned::clone(plan)) } else { None }
    }

    /// Whether this run has shown that the entry `id` is no longer the current one.
    pub fn is_replaced(&self, id: &str) -> bool {
        match &self.phase {
            Phase::Planned(plan) => plan.id != id,
            Phase::Written(_) => true,
            Phase::Unplanned => false,
        }
    }

    /// Whether a Delete of the entry `id` precedes the Create of a replacement that this process has checked.
    pub fn is_deleted_first(&self, id: &str) -> bool {
        matches!(self.seen, Some(Seen::Inputs(_))) && !self.is_replaced(id)
    }

    pub fn is_failed_or_skipped(&self) -> bool {
        self.is_incomplete
    }
}

fn has_unknown_input(inputs: &Map) -> bool {
    inputs.values().any(|input| input.unsecret().is_unknown())
}

/// A replaced resource that may still have its name.
#[derive(Clone)]
pub struct Namesake {
    pub urn: Urn,
    pub id: String,
    /// The id of the current entry, or `None` if this run replaces the resource.
    pub replaced_by: Option<String>,
}

/// The steps of one provider process.
#[derive(Default)]
pub struct Steps(Mutex<Table>);

/// Some facts are not found by URN: an alias changes that, and a name passes from one resource to another.
#[derive(Default)]
struct Table {
    steps: HashMap<String, Step>,
    /// The token and id of each resource whose replacement has failed but is in the state.
    half_replaced: HashSet<(String, String)>,
    namesakes: HashMap<(&'static str, String), Namesake>,
    /// The ids and ARNs of the originals that this run takes back.
    taken_back: HashSet<String>,
}

impl Steps {
    pub fn with<T>(&self, urn: &str, call: impl FnOnce(&mut Step) -> T) -> T {
        call(self.table().steps.entry(urn.to_owned()).or_default())
    }

    pub fn written(&self, urn: &Urn, id: &str, has_failed: bool) {
        let Some(replaced) = self.with(urn.as_str(), |step| step.written(id)) else { return };
        let replaced = (urn.type_token().to_owned(), replaced);
        match has_failed {
            true => self.table().half_replaced.insert(replaced),
            false => self.table().half_replaced.remove(&replaced),
        };
    }

    pub fn is_half_replaced(&self, urn: &Urn, id: &str) -> bool {
        self.table().half_replaced.contains(&(urn.type_token().to_owned(), id.to_owned()))
    }

    pub fn add_taken_back<'a>(&self, references: impl IntoIterator<Item = &'a str>) {
        self.table().taken_back.extend(references.into_iter().map(str::to_owned));
    }

    pub fn is_taken_back(&self, reference: &str) -> bool {
        self.table().taken_back.contains(reference)
    }

    pub fn add_namesake(&self, resource: Resource, inputs: &Map, namesake: Namesake) {
        self.table().namesakes.extend(name(resource, inputs).map(|name| (name, namesake)));
    }

    pub(crate) fn namesake(&self, resource: Resource, inputs: &Map) -> Option<Namesake> {
        self.table().namesakes.get(&name(resource, inputs)?).cloned()
    }

    fn table(&self) -> MutexGuard<'_, Table> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Earlier states contain secrets.
impl std::fmt::Debug for Steps {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Steps").finish_non_exhaustive()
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
    use super::*;

    fn planned(id: &str) -> Planned {
        Planned { id: id.to_owned(), may_replace: true, ..Planned::default() }
    }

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
            assert_eq!([step.diffed(news), step.diffed(news)], [first, second], "{checked:?} {news:?}");
        }
    }

    #[test]
    fn failure_lasts_until_a_success_a_check_or_a_probe() {
        type Call = fn(&mut Step);
        let calls: [(Call, bool); 6] = [
            (|_| {}, true),
            (|step| _ = step.diffed(&Map::new()), true),
            (|step| step.deleted("old"), true),
            (Step::succeeded, false),
            (|step| step.checked(&Map::new()), false),
            (|step| _ = step.diffed(&Map::from([("name".to_owned(), value::Unknown::String.into())])), false),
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
        steps.written(&urn("new"), "copy", true);
        assert!(steps.is_half_replaced(&urn("alias"), "old") && !steps.is_half_replaced(&urn("new"), "copy"));
        steps.written(&urn("new"), "copy", false);
        assert!(!steps.is_half_replaced(&urn("alias"), "old"));

        steps.with(urn("updated").as_str(), |step| step.planned(planned("same")));
        steps.written(&urn("updated"), "same", true);
        assert!(!steps.is_half_replaced(&urn("updated"), "same"));
        assert!(steps.with(urn("updated").as_str(), |step| step.plan().is_some()));
    }
}
