//! Decides what an update does with one read of the resource: send a patch, or stop before the write.

use metadata::view::Operation;
use serde_json::Value as Json;
use value::{Map, PropertyPath};

use super::audit::{Audit, LiveChange, Reporter, Versions};
use super::conflict::{Conflict, ConflictKind};
use super::document::Patch;
use super::merge::Draft;
use super::prepare::carried::Carried;
use super::prepare::untouched::Untouched;
use super::verify::PatchError;
use super::{Entries, Options, Preserved, Refusal, Resend, Retry, Update, build};
use crate::change::plan::Plan;
use crate::inputs::validate::Schema;
use crate::model::convert::{self, ConvertError};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::state::stored::{StoredState, Write};
use crate::state::{masks, write_only};

/// The parts of an update that are the same in each attempt.
#[derive(Clone, Copy)]
pub(crate) struct Intent<'a> {
    pub(crate) resource_type: ResourceType,
    pub(crate) schema: Option<&'a Schema>,
    pub(crate) state: &'a StoredState,
    pub(crate) plan: &'a Plan,
    /// The inputs that are applied so far.
    pub(crate) old: &'a Map,
    pub(crate) new: &'a Map,
    /// The inputs from which the plan was made. `None` if an unfinished write may have changed the resource since.
    pub(crate) planned: Option<&'a Map>,
    pub(crate) ignore_changes: &'a IgnoreChanges,
    pub(crate) retry: Option<&'a Retry>,
}

pub(crate) enum Decision {
    /// The patch may be empty. `preserved` has its inputs, if ignored values or kept items make them differ from the engine's.
    Send {
        patch: Box<Patch>,
        preserved: Option<Preserved>,
        removals: Removals,
    },
    Stop(Stop),
}

/// The live values that a patch drops although no program has set them, and that do not stop it.
#[derive(Default)]
pub(crate) struct Removals {
    /// The printable paths of those that someone had set before the stored read. The plan shows them.
    pub(crate) foreign: Vec<PropertyPath>,
    /// Those in entries that no read tells apart.
    pub(crate) in_lookalikes: Vec<LiveChange>,
}

/// A reason to send nothing.
pub(crate) enum Stop {
    /// The patch would remove these entries, which no plan has shown.
    UnlistedEntries(Vec<Entries>),
    /// The patch might reset an ignored value in these lists.
    IgnoredValues(Vec<String>),
    /// The patch would add an entry to these shared lists whose key has a stale or copied ignored value.
    IgnoredKeys(Vec<String>),
    /// The patch would misplace or remove a value in a list that someone has changed. The path is printable.
    Conflict(Conflict),
    /// The patch would undo these changes, which no plan has shown.
    Overwrites(Vec<LiveChange>),
    /// The handler would get a placeholder for the secrets at these paths.
    GuessedSecrets(Vec<String>),
    NoUpdateHandler,
    /// The patch does not apply to the model that it was built on, which is a bug.
    Inapplicable(PatchError),
}

/// Runs the passes of an update on the live `model`. `refusal` is set for a second attempt.
pub(crate) fn decide(intent: Intent<'_>, model: &Json, refusal: Option<Refusal<'_>>) -> Result<Decision, ConvertError> {
    let Intent { resource_type, schema, state, plan, old, new, ignore_changes, retry, .. } = intent;

    // 1. Give the ignored paths their live values, and likewise the independent items that the program does not edit.
    let untouched = Untouched::of(resource_type, old, new);
    let needs_live = !ignore_changes.is_empty() || !untouched.is_empty();
    let live = needs_live.then(|| convert::from_cfn(model, resource_type.properties())).transpose()?;
    let write = live.as_ref().filter(|_| !ignore_changes.is_empty()).map(|live| Write { old, new, live });
    let preserved = write.and_then(|write| Preserved::of(resource_type, ignore_changes, state, write));
    let kept = live.as_ref().map(|live| untouched.changed_in(state, live)).unwrap_or_default();
    let audited = (kept.restate(old), kept.restate(new), intent.planned.map(|planned| kept.restate(planned)));
    let preserved = Preserved::with_items(preserved, kept, [old, new]);
    let old = preserved.as_ref().map_or(old, |it| &it.old);
    let new = preserved.as_ref().map_or(new, |it| &it.new);

    // 2. Set the foreign entries of shared lists aside.
    let carried = Carried::of(resource_type, state.ownership(), old, new, model);

    // 3. Merge the program into the rest.
    let resend = if state.has_unsent_values() { Resend::Always } else { Resend::WithChanges };
    let options = Options { resend, schema, ignore_changes, state: Some(state), refusal, retry };
    let update = Update { old: Some(old), new, model: &carried.model };
    let Draft { mut patch, blocking, .. } = build(resource_type, update, options)?;

    // 4. Stop if the patch does more than the user can expect, or cannot be sent.
    if !blocking.is_empty() {
        return Ok(Decision::Stop(Stop::UnlistedEntries(blocking)));
    }
    if let Some(Write { live, .. }) = write {
        let write = Write { old, new, live };
        let mut lists = state.observed(live).with_unreliable_keys(resource_type, write, ignore_changes.paths());
        lists.retain(|list| patch.overlaps(&format!("/{}", list.path)));
        if !lists.is_empty() {
            return Ok(Decision::Stop(Stop::IgnoredKeys(lists.iter().map(|list| list.name()).collect())));
        }
    }
    if let Some(preserved) = &preserved
        && !preserved.blocking.is_empty()
    {
        return Ok(Decision::Stop(Stop::IgnoredValues(preserved.blocking.clone())));
    }
    if !patch.is_empty() && resource_type.resource.handler(Operation::Update).is_none() {
        if !plan.detailed.is_empty() {
            return Ok(Decision::Stop(Stop::NoUpdateHandler));
        }
        // Without a planned change, values are only recorded, such as write-only ones after an import.
        patch = patch.with_operations(Vec::new());
    }

    // 5. Put the foreign entries back.
    let patch = match carried.restore(patch, schema) {
        Ok(patch) => Box::new(patch),
        Err(error) => return Ok(Decision::Stop(Stop::Inapplicable(error))),
    };

    // 6. Check what the result does to secrets, and to the changes of others.
    let intent = Intent { old: &audited.0, new: &audited.1, planned: audited.2.as_deref(), ..intent };
    Ok(match audit(intent, model, live, &patch)? {
        Ok(removals) => Decision::Send { patch, preserved, removals },
        Err(stop) => Decision::Stop(stop),
    })
}

/// `live` is the model under SDK names, if an earlier step has converted it.
fn audit(
    intent: Intent<'_>,
    model: &Json,
    live: Option<Map>,
    patch: &Patch,
) -> Result<Result<Removals, Stop>, ConvertError> {
    let Intent { resource_type, state, old, new, planned, ignore_changes, .. } = intent;
    let object = Object::of(resource_type);
    let may_be_whole = |value: &Json| {
        value.is_array()
            || value.is_object()
            || value.as_str().is_some_and(|it| it.trim_start().starts_with(['{', '[']))
    };
    let may_lose_anything = patch.operations().iter().any(|it| it.value().is_none_or(may_be_whole))
        || ((!patch.is_empty() || patch.must_be_sent) && (state.is_imported() || masks::is_in(model)));
    let Some(patched) = may_lose_anything.then(|| patch.applied_to(model)).flatten() else {
        return Ok(Ok(Removals::default()));
    };

    let live = state.marked(live.map_or_else(|| convert::from_cfn(model, resource_type.properties()), Ok)?);
    let mut patched = convert::from_cfn(&patched, resource_type.properties())?;
    let mut guessed = Vec::new();
    if patched.values().any(masks::may_have_any) {
        // The marks keep the keys of a secret map out of the paths.
        guessed = masks::unknown(new, &state.with_secret_marks(patched.clone()), object);
        masks::fill(new, &mut patched, object);
    }
    if state.is_imported() {
        guessed.extend(write_only::empty_credentials(&patched, object, &PropertyPath::new()));
    }
    if !guessed.is_empty() {
        return Ok(Err(Stop::GuessedSecrets(guessed)));
    }

    let old = planned.unwrap_or(old);
    let origins = state.origins(&live, old);
    let drifted = state.with_certain_drift(old, &live);
    let versions = Versions { old, new, stored: state.outputs(), live: &live, patched: &patched, drifted: &drifted };
    let may_be_ours = |name: &str| planned.is_none() && state.may_still_change(name);
    let audit = Audit::of(resource_type, may_be_ours, versions, &origins, ignore_changes);

    let reporter = Reporter { resource_type, known: &[old, new, state.outputs(), &live] };
    let refreshed = state.changed_beside_secret(new, &patched).into_iter().find(|path| ignore_changes.overlaps(path));
    let refreshed = refreshed.map(|path| Conflict { kind: ConflictKind::ChangedBesideSecret, path });
    Ok(match patch.conflicts.iter().chain(&audit.conflicts).chain(&refreshed).next() {
        Some(Conflict { kind, path }) => Err(Stop::Conflict(Conflict { kind: *kind, path: reporter.printable(path) })),
        None if !audit.losses.is_empty() => Err(Stop::Overwrites(reporter.changes(&audit.losses))),
        None => Ok(Removals {
            foreign: audit.foreign.iter().map(|path| reporter.printable(path)).collect(),
            in_lookalikes: reporter.changes(&audit.omissions),
        }),
    })
}
