//! Removes the strings that AWS adds to a list and refuses to take back: the `rejected-items` of `updates.yaml`.

use metadata::view::Resource;
use serde_json::Value as Json;
use value::Segment;

use crate::change::patch::merge::{Draft, Merge};
use crate::model::updates::{self, REJECTED_ITEMS, Row};

/// Each row's list, as a JSON pointer.
fn lists(resource: Resource) -> impl Iterator<Item = (&'static Row, String)> {
    updates::rows(&REJECTED_ITEMS, resource).flat_map(|row| row.paths.iter().map(move |path| (row, format!("/{path}"))))
}

fn is_rejected(row: &Row, item: &Json) -> bool {
    item.as_str().is_some_and(|item| row.items.iter().any(|rejected| rejected.eq_ignore_ascii_case(item)))
}

/// Whether any list of the type has a row with this item.
pub(crate) fn has(resource: Resource, item: &str) -> bool {
    lists(resource).any(|(row, _)| is_rejected(row, &item.into()))
}

/// Keeps those items of the read from stopping the update. AWS adds them again.
pub(crate) fn exempt(merge: &Merge<'_>, draft: &mut Draft) {
    for (row, pointer) in lists(merge.resource()) {
        let Some(items) = merge.read.model.pointer(&pointer).and_then(Json::as_array) else { continue };
        let is_exempt = |at: &Segment| matches!(at, Segment::Index(at) if items.get(*at).is_some_and(|item| is_rejected(row, item)));
        for list in draft.unlisted.iter_mut().filter(|list| pointer.split('/').skip(1).eq(&list.cfn_steps)) {
            list.entries.retain(|entry| !is_exempt(&entry.at));
        }
    }
}

/// Adds the removals to a patch that is otherwise complete.
pub(crate) fn remove(merge: &Merge<'_>, draft: &mut Draft) {
    let (patch, model) = (&mut draft.patch, merge.read.model);
    for (row, pointer) in lists(merge.resource()) {
        let Some(patched) = patch.applied_to(model) else { return };
        let Some(items) = patched.pointer(&pointer).and_then(Json::as_array) else { continue };
        let rest = Vec::from_iter(items.iter().filter(|item| !is_rejected(row, item)).cloned());
        if rest.len() == items.len() {
            continue;
        }

        match rest.is_empty() {
            // The service requires at least one item.
            true => patch.discard(outermost_emptied(&patched, &pointer)),
            false => patch.put(&pointer, rest.into(), model),
        }
    }
}

/// The pointer of the outermost property that contains nothing but the value at `pointer`.
fn outermost_emptied<'p>(model: &Json, mut pointer: &'p str) -> &'p str {
    while let Some((parent, _)) = pointer.rsplit_once('/')
        && !parent.is_empty()
        && model.pointer(parent).and_then(Json::as_object).is_some_and(|members| members.len() == 1)
    {
        pointer = parent;
    }
    pointer
}
