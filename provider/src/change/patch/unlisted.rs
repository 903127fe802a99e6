//! Puts back the [unlisted entries](crate::state::unlisted) that the operations so far would remove.

use serde_json::Value as Json;
use value::{Map, Segment};

use super::document::{Patch, child};
use super::verify;
use crate::model::convert::{self, ConvertError};
use crate::model::place::Object;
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

/// `live` is `model` under SDK names, and `found` has its unlisted entries.
pub(super) fn carry(
    patch: &mut Patch,
    found: &[Unlisted],
    object: Object,
    (model, live): (&Json, &Map),
) -> Result<(), ConvertError> {
    // Inner lists come last. They go first, while their outer lists have only the program's elements.
    for list in found.iter().rev() {
        // The caller reports a patch that does not apply.
        let Ok(patched) = verify::applied(model, patch.operations()) else { return Ok(()) };
        let result = convert::from_cfn(&patched, object.properties)?;
        let Some(located) = list.locate(live, &result, object) else { continue };
        let partners = located.partners(list.entries.iter(), list.are_tags);
        let lost = list.entries.iter().zip(partners).filter(|(_, partner)| partner.is_none());
        let lost: Vec<_> = lost.map(|(entry, _)| entry).filter(|entry| entry.fate != Fate::Named).collect();
        let Some(read) = model.pointer(&pointer(&located.live_steps)).filter(|_| !lost.is_empty()) else { continue };
        let Some(target) = located.other_steps.as_deref().map(pointer) else {
            // The program removes the object around the list. Tags describe that object, and go with it.
            patch.blocking.extend(Entries::of(list, lost).filter(|_| !list.are_tags));
            continue;
        };
        let restored = restored(patched.pointer(&target), read, &lost);
        match restored.filter(|_| lost.iter().all(|entry| entry.fate != Fate::Blocks)) {
            Some(restored) => {
                patch.put(&target, restored, model);
                patch.carried.extend(Entries::of(list, lost).filter(|_| !list.are_tags));
            }
            None => patch.blocking.extend(Entries::of(list, lost)),
        }
    }
    Ok(())
}

/// The patched list or map with the lost entries of the read. Returns `None` if the program has changed its type.
fn restored(patched: Option<&Json>, read: &Json, lost: &[&Entry]) -> Option<Json> {
    let empty = if read.is_array() { Json::Array(Vec::new()) } else { Json::Object(serde_json::Map::new()) };
    let mut restored = patched.cloned().unwrap_or(empty);
    for entry in lost {
        match (&mut restored, &entry.at) {
            (Json::Array(items), Segment::Index(at)) => items.push(read.get(at)?.clone()),
            (Json::Object(members), Segment::Key(key)) => _ = members.insert(key.clone(), read.get(key)?.clone()),
            _ => return None,
        }
    }
    // Only unordered lists have entries to restore, so the read's order makes an idle operation recognizable.
    let is_reordered =
        restored.as_array().zip(read.as_array()).is_some_and(|(one, other)| super::walk::same_set(one, other));
    Some(if is_reordered { read.clone() } else { restored })
}

fn pointer(steps: &[String]) -> String {
    steps.iter().fold(String::new(), |pointer, step| child(&pointer, step))
}
