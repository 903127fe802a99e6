//! Repeats the edit of an update that AWS stored and then failed, so that the handler runs again.
//!
//! The read already has the program's values, so the patch sets each to what it is. That keeps whatever AWS or others have
//! added to it, and the handler gets the same model as without these operations. A removal cannot be repeated, so another
//! value stands in for it. If there is none, the patch is sent empty, as the Go provider would send it.
//!
//! The write-only values of any other update go with the patch, but no other input does.

use metadata::view::Operation;
use value::{Map, Value};

use super::restate_one;
use crate::change::patch::document::Patch;
use crate::change::patch::live::LiveObject;
use crate::change::patch::merge::{Draft, Merge};
use crate::compare::is_equivalent;
use crate::model::marks::Mark;
use crate::model::place::{Object, Shape, present};

/// The top-level inputs in which the program repeats the edit of a failed update.
pub(crate) struct Retry {
    /// Their values before that update. An input that it added is null.
    pub(crate) before: Map,
}

impl Retry {
    /// Returns `None` unless the program changes one of the inputs that the update has `sent`.
    pub(crate) fn of(object: Object, olds: &Map, news: &Map, sent: impl Fn(&str) -> bool) -> Option<Self> {
        let names = olds.keys().chain(news.keys()).filter(|name| sent(name) && differs(object, name, olds, news));
        let before: Map = names.map(|name| (name.clone(), olds.get(name).cloned().unwrap_or(Value::Null))).collect();
        (!before.is_empty()).then_some(Self { before })
    }
}

/// Completes a patch for the read itself, with its unlisted tags.
pub(in crate::change::patch) fn add(merge: &Merge<'_>, draft: &mut Draft) {
    let Some(retry) = merge.options.retry else { return };
    draft.patch.must_be_sent = merge.resource().handler(Operation::Update).is_some();

    let mut new = merge.new.clone();
    new.retain(|name, _| retry.before.contains_key(name));
    members(&mut draft.patch, merge.object(), (&retry.before, &new), merge.read.root());
    if draft.patch.is_empty() {
        restate_one(merge.object(), merge.read.model, &mut draft.patch);
    }
}

/// Restates the edited properties of an object, except where the patch already has an operation.
fn members(patch: &mut Patch, object: Object, (old, new): (&Map, &Map), actual: LiveObject<'_>) {
    let none = Map::new();
    for (name, value) in new.iter().filter(|(name, _)| differs(object, name, old, new)) {
        let (Some(property), place) = object.member(name) else { continue };
        let Some(found) = actual.get(property.cfn_name(), name) else { continue };
        if place.marks.covered(Mark::CreateOnly) || place.is_write_only() {
            continue;
        }

        let value = value.unsecret();
        patch.at(property.cfn_name(), |patch| match (value, place.shape(value), LiveObject::object(Some(found))) {
            (Value::Object(new), Shape::Declared(object), Some(below)) => {
                let old = old.get(name).and_then(|old| old.unsecret().as_object()).unwrap_or(&none);
                members(patch, object, (old, new), below);
            }
            _ if patch.overlaps(patch.pointer()) => {}
            _ => patch.replace(found.model.clone()),
        });
    }
}

fn differs(object: Object, name: &str, old: &Map, new: &Map) -> bool {
    match (present(old.get(name)), present(new.get(name))) {
        (Some(old), Some(new)) => !is_equivalent(old, new, object.member(name).1),
        (old, new) => old.is_some() != new.is_some(),
    }
}
