//! Keeps a patch from removing [unlisted entries](crate::state::unlisted): it carries tags, and other entries block it.
//!
//! The patch is built on a model without those tags, so that no rule mistakes one for the program's. They are then put back
//! as they were read.

use std::borrow::Cow;
use std::collections::BTreeSet;

use serde_json::Value as Json;
use value::Segment;

use super::document::{Patch, child};
use super::edit::walk::same_set;
use super::merge::{Draft, Merge};
use super::operation::Operation;
use super::verify;
use crate::compare::encodings::are_encodings;
use crate::model::convert::{self, ConvertError};
use crate::state::masks;
use crate::state::unlisted::{Entry, Unlisted};

/// Some entries of one list, for a message.
pub struct Entries {
    pub(crate) path: String,
    pub(crate) labels: Vec<String>,
}

impl Entries {
    pub(crate) fn of<'e>(list: &Unlisted, entries: impl IntoIterator<Item = &'e Entry>) -> Option<Self> {
        let labels: Vec<_> = entries.into_iter().map(|entry| entry.label.clone()).collect();
        if labels.is_empty() {
            return None;
        }
        Some(Self { path: list.path.clone(), labels })
    }
}

/// Notes the entries that the patch would remove, and puts the tags back.
pub(super) fn protect(merge: &Merge<'_>, draft: &mut Draft) -> Result<(), ConvertError> {
    draft.blocking = blocking(&draft.patch, &draft.unlisted, merge.unmasked.model);
    if !draft.patch.is_empty() && draft.unlisted.iter().any(|list| list.are_tags) {
        draft.blocking.extend(restore(merge, &mut draft.patch, &draft.unlisted)?);
    }
    Ok(())
}

/// The entries that the patch would remove from `model` without a line in the plan.
fn blocking(patch: &Patch, found: &[Unlisted], model: &Json) -> Vec<Entries> {
    if found.iter().all(|list| list.are_tags) {
        return Vec::new();
    }
    let operations = Vec::from_iter(patch.operations().iter().filter(|it| !drops_an_encoding(it, model)).cloned());
    // The caller reports a patch that does not apply.
    let Ok(result) = verify::applied(model, &operations) else { return Vec::new() };

    let lists = found.iter().filter(|list| !list.are_tags);
    let removed = lists.filter_map(|list| {
        let [read, sent] = [model, &result].map(|model| model.pointer(&pointer(&list.cfn_steps))?.as_array());
        // A list that the program does not change may be sent too, for its write-only values.
        let is_removed = |entry: &&Entry| match (&entry.at, read.zip(sent)) {
            (Segment::Index(at), Some((read, sent))) if !list.is_outer_list_changed => {
                read.get(*at).is_some_and(|entry| !sent.contains(entry))
            }
            _ => true,
        };
        Entries::of(list, list.staying().filter(is_removed))
    });
    removed.collect()
}

/// Whether an operation removes one of two encodings of a string. The entry around it stays the same entry.
fn drops_an_encoding(operation: &Operation, model: &Json) -> bool {
    let Some((parent, name)) = operation.path().rsplit_once('/') else { return false };
    let siblings = model.pointer(parent).and_then(Json::as_object);
    operation.value().is_none() && siblings.is_some_and(|it| it.keys().any(|key| are_encodings(key, name)))
}

/// Returns the model without the unlisted tags of lists. Maps keep theirs, because they are patched by key.
pub(super) fn set_aside<'m>(found: &[Unlisted], model: &'m Json) -> Cow<'m, Json> {
    let mut base = Cow::Borrowed(model);
    for list in found.iter().filter(|list| list.are_tags) {
        if let Some(Json::Array(items)) = base.to_mut().pointer_mut(&pointer(&list.cfn_steps)) {
            let staying: BTreeSet<_> = list.staying().map(|entry| &entry.at).collect();
            let mut index = 0;
            items.retain(|_| {
                let is_set_aside = staying.contains(&Segment::Index(index));
                index += 1;
                !is_set_aside
            });
        }
    }
    base
}

/// Converts a patch for the model that [`set_aside`] returned to one for the read.
///
/// Returns the tags that cannot be put back.
fn restore(merge: &Merge<'_>, patch: &mut Patch, found: &[Unlisted]) -> Result<Vec<Entries>, ConvertError> {
    let (object, base, model) = (merge.object(), &merge.unmasked, merge.read.model);
    let Some(mut result) = patch.applied_to(base.model) else { return Ok(Vec::new()) };
    let patched = convert::from_cfn(&result, object.properties)?;
    let patched = masks::filled_plain(merge.new, &patched, object);

    let mut lost = Vec::new();
    let mut sent = BTreeSet::new();
    for list in found.iter().filter(|list| list.are_tags) {
        // Tags describe the object around them, and go with it.
        let Some(steps) = list.follow(base.live, &patched, object) else { continue };
        let Some(read) = model.pointer(&pointer(&list.cfn_steps)) else { continue };
        let current = result.pointer(&pointer(&steps));
        let Some(restored) = restored(current, read, list) else {
            lost.extend(Entries::of(list, list.staying()));
            continue;
        };

        // No operation may address an element, so the outermost list is sent whole.
        let is_list = |length: &usize| result.pointer(&pointer(&steps[..*length])).is_some_and(Json::is_array);
        let depth = (1..steps.len()).find(is_list).unwrap_or(steps.len());
        let outermost = pointer(&steps[..depth]);
        if current != Some(&restored) && patch.overlaps(&outermost) {
            sent.insert(outermost);
        }

        if let Some((name, parent)) = steps.split_last() {
            if let Some(Json::Object(members)) = result.pointer_mut(&pointer(parent)) {
                members.insert(name.clone(), restored);
            } else if let Some(slot) = result.pointer_mut(&pointer(&steps)) {
                *slot = restored;
            }
        }
    }

    for list in sent {
        if let Some(value) = result.pointer(&list) {
            patch.put(&list, value.clone(), model);
        }
    }
    Ok(lost)
}

/// The patched list or map with the unlisted tags of the read. Returns `None` if the program has changed its type.
fn restored(patched: Option<&Json>, read: &Json, list: &Unlisted) -> Option<Json> {
    let empty = if read.is_array() { Json::Array(Vec::new()) } else { Json::Object(serde_json::Map::new()) };
    let mut restored = patched.cloned().unwrap_or(empty);
    for entry in list.staying() {
        match (&mut restored, &entry.at) {
            (Json::Array(items), Segment::Index(at)) => items.push(read.get(at)?.clone()),
            (Json::Object(members), Segment::Key(key)) => _ = members.insert(key.clone(), read.get(key)?.clone()),
            _ => return None,
        }
    }
    // Tags are unordered, so the read's order makes an idle operation recognizable.
    let is_reordered = restored.as_array().zip(read.as_array()).is_some_and(|(one, other)| same_set(one, other));
    Some(if is_reordered { read.clone() } else { restored })
}

fn pointer(steps: &[String]) -> String {
    steps.iter().fold(String::new(), |pointer, step| child(&pointer, step))
}
