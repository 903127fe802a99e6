//! Decides what an update does with one read of the resource: send a patch, or stop before the write.

use metadata::view::Operation;
use serde_json::Value as Json;
use value::Map;

use super::audit::{Audit, Overwritten, Reporter, Versions};
use super::conflict::Conflict;
use super::document::Patch;
use super::merge::Draft;
use super::prepare::carried::Carried;
use super::verify::PatchError;
use super::{Entries, Options, Preserved, Refusal, Resend, Retry, Update, build};
use crate::change::plan::Plan;
use crate::inputs::validate::Schema;
use crate::model::convert::{self, ConvertError};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::state::masks;
use crate::state::stored::{StoredState, Write};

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
    pub(crate) ignore_changes: &'a IgnoreChanges,
    pub(crate) retry: Option<&'a Retry>,
}

pub(crate) enum Decision {
    /// The patch may be empty. `preserved` has its inputs, if ignored values make them differ from the engine's.
    Send {
        patch: Box<Patch>,
        preserved: Option<Preserved>,
        overwritten: Overwritten,
    },
    Stop(Stop),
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
    NoUpdateHandler,
    /// The patch does not apply to the model that it was built on, which is a bug.
    Inapplicable(PatchError),
}

/// Runs the passes of an update on the live `model`. `refusal` is set for a second attempt.
pub(crate) fn decide(intent: Intent<'_>, model: &Json, refusal: Option<Refusal<'_>>) -> Result<Decision, ConvertError> {
    let Intent { resource_type, schema, state, plan, old, new, ignore_changes, retry } = intent;

    // 1. Give the ignored paths their live values.
    let live =
        if ignore_changes.is_empty() { None } else { Some(convert::from_cfn(model, resource_type.properties())?) };
    let write = live.as_ref().map(|live| Write { old, new, live });
    let preserved = write.and_then(|write| Preserved::of(resource_type, ignore_changes, state, write));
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
    if let Some(live) = &live {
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

    // 6. Check what the result does to the changes of others.
    Ok(match audit(intent, model, live, &patch)? {
        Ok(overwritten) => Decision::Send { patch, preserved, overwritten },
        Err(conflict) => Decision::Stop(Stop::Conflict(conflict)),
    })
}

/// Returns the changes in lists that the patch overwrites, or the first conflict with one.
///
/// `live` is the model under SDK names, if an earlier step has converted it.
fn audit(
    intent: Intent<'_>,
    model: &Json,
    live: Option<Map>,
    patch: &Patch,
) -> Result<Result<Overwritten, Conflict>, ConvertError> {
    let Intent { resource_type, state, old, new, ignore_changes, .. } = intent;
    let may_send_list = patch.operations().iter().any(|it| it["value"].is_array() || it["value"].is_object());
    let Some(patched) = may_send_list.then(|| patch.applied_to(model)).flatten() else {
        return Ok(Ok(Overwritten::default()));
    };

    let live = state.marked(live.map_or_else(|| convert::from_cfn(model, resource_type.properties()), Ok)?);
    let mut patched = convert::from_cfn(&patched, resource_type.properties())?;
    masks::fill(new, &mut patched, Object::of(resource_type));
    let origins = state.origins(&live, old);
    let drifted = state.with_certain_drift(old, &live);
    let versions = Versions { old, new, stored: state.outputs(), live: &live, patched: &patched, drifted: &drifted };
    let audit = Audit::of(resource_type, state, versions, &origins, ignore_changes);

    let reporter = Reporter { resource_type, known: &[old, new, state.outputs(), &live] };
    Ok(match patch.conflicts.iter().chain(&audit.conflicts).next() {
        Some(Conflict { kind, path }) => Err(Conflict { kind: *kind, path: reporter.printable(path) }),
        None => Ok(reporter.overwritten(&audit.losses, &audit.omissions)),
    })
}
