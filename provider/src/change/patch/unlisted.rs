//! Carries the [unlisted entries](crate::state::unlisted) through a patch.
//!
//! The patch is built on a model without them, so that no rule mistakes one for the program's. They are then put back as
//! they were read.

use std::borrow::Cow;
use std::collections::BTreeSet;

use serde_json::Value as Json;
use value::{Map, Segment};

use super::document::{Patch, child};
use super::verify;
use super::walk::{LiveObject, same_set};
use crate::model::convert::{self, ConvertError};
use crate::model::place::Object;
use crate::state::masks;
use crate::state::unlisted::{Entry, Fate, Unlisted};

/// Some entries of one list, for a message.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Entries {
    pub(crate) path: String,
    pub(crate) labels: Vec<String>,
}

impl Entries {
    pub(crate) fn of<'e>(list: &Unlisted, entries: impl IntoIterator<Item = &'e Entry>) -> Option<Self> {
        let labels: Vec<_> = entries.into_iter().map(|entry| entry.label.clone()).collect();
        (!labels.is_empty()).then(|| Self { path: list.path.clone(), labels })
    }
}

/// Returns the model without the list entries that must stay. Maps keep theirs, because they are patched by key.
pub(super) fn set_aside<'m>(found: &[Unlisted], model: &'m Json) -> Cow<'m, Json> {
    let mut base = Cow::Borrowed(model);
    // Inner lists come last. They go first, because a removal from an outer one shifts their positions.
    for list in found.iter().rev() {
        if let Some(Json::Array(items)) = base.to_mut().pointer_mut(&pointer(&list.cfn_steps)) {
            let staying: BTreeSet<_> = list.staying().map(|entry| &entry.at).collect();
            let mut index = 0..;
            items.retain(|_| index.next().is_none_or(|at| !staying.contains(&Segment::Index(at))));
        }
    }
    base
}

/// Converts a patch for `base`, which [`set_aside`] returned, to one for `model`.
pub(super) fn restore(
    patch: &mut Patch,
    found: &[Unlisted],
    object: Object,
    (base, model): (LiveObject<'_>, &Json),
    program: &Map,
) -> Result<(), ConvertError> {
    // The caller reports a patch that does not apply.
    let Ok(mut result) = verify::applied(base.model, patch.operations()) else { return Ok(()) };
    let patched = convert::from_cfn(&result, object.properties)?;
    let patched = masks::filled_plain(program, &patched, object);
    let mut sent = BTreeSet::new();
    for list in found.iter().rev().filter(|list| list.staying().next().is_some()) {
        let Some(steps) = list.follow(base.live, &patched, object) else {
            // The program removes the object around the list. Tags describe that object, and go with it.
            patch.blocking.extend(Entries::of(list, list.staying()).filter(|_| !list.are_tags));
            continue;
        };
        let Some(read) = model.pointer(&pointer(&list.cfn_steps)) else { continue };
        let current = result.pointer(&pointer(&steps));
        let is_changed = list.is_list_changed && patch.overlaps(&pointer(&steps));
        let is_blocked = is_changed && list.staying().any(|entry| entry.fate == Fate::Blocks);
        let Some(restored) = restored(current, read, list, is_changed).filter(|_| !is_blocked) else {
            patch.blocking.extend(Entries::of(list, list.staying()));
            continue;
        };
        // No operation may address an element, so the outermost list is sent whole.
        let is_list = |length: &usize| result.pointer(&pointer(&steps[..*length])).is_some_and(Json::is_array);
        let outermost = pointer(&steps[..(1..steps.len()).find(is_list).unwrap_or(steps.len())]);
        if current != Some(&restored) && patch.overlaps(&outermost) {
            patch.carried.extend(Entries::of(list, list.staying()).filter(|_| is_changed && !list.are_tags));
            sent.insert(outermost);
        }
        if let Some((name, parent)) = steps.split_last() {
            match result.pointer_mut(&pointer(parent)) {
                Some(Json::Object(members)) => _ = members.insert(name.clone(), restored),
                _ => result.pointer_mut(&pointer(&steps)).into_iter().for_each(|slot| *slot = restored.clone()),
            }
        }
    }
    for list in sent {
        if let Some(value) = result.pointer(&list) {
            patch.put(&list, value.clone(), model);
        }
    }
    Ok(())
}

/// The patched list or map with the unlisted entries of the read. Returns `None` if the program has changed its type.
fn restored(patched: Option<&Json>, read: &Json, list: &Unlisted, is_changed: bool) -> Option<Json> {
    let empty = if read.is_array() { Json::Array(Vec::new()) } else { Json::Object(serde_json::Map::new()) };
    let mut restored = patched.cloned().unwrap_or(empty);
    for entry in list.staying() {
        match (&mut restored, &entry.at) {
            (Json::Array(items), Segment::Index(at)) => {
                items.insert(if is_changed { items.len() } else { items.len().min(*at) }, read.get(at)?.clone());
            }
            (Json::Object(members), Segment::Key(key)) => _ = members.insert(key.clone(), read.get(key)?.clone()),
            _ => return None,
        }
    }
    // A changed list is unordered here, so the read's order makes an idle operation recognizable.
    let is_reordered = restored.as_array().zip(read.as_array()).is_some_and(|(one, other)| same_set(one, other));
    Some(if is_reordered { read.clone() } else { restored })
}

fn pointer(steps: &[String]) -> String {
    steps.iter().fold(String::new(), |pointer, step| child(&pointer, step))
}
