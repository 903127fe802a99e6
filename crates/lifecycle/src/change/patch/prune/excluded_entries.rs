//! Removes the [entries that the handler rejects](crate::model::rejected_entries), unless the program lists them.

use serde_json::Value as Json;
use value::Segment;

use crate::change::patch::document::child;
use crate::change::patch::merge::{Draft, Merge};
use crate::model::rejected_entries;

/// Keeps those entries of the read from stopping the update. They are AWS's own, and only state that a feature is off.
pub(crate) fn exempt(merge: &Merge<'_>, draft: &mut Draft) {
    for selector in rejected_entries::excluded(merge.resource()) {
        let Some(value) = merge.read.live.get(selector.property.name()) else { continue };
        let excluded = selector.unwritten(value, merge.new);
        for list in draft.unlisted.iter_mut().filter(|list| list.cfn_steps == [selector.property.cfn_name()]) {
            list.entries.retain(|entry| !excluded.contains(&entry.at));
        }
    }
}

/// Adds the removals to a patch that is otherwise complete.
pub(crate) fn remove(merge: &Merge<'_>, draft: &mut Draft) {
    let (patch, model) = (&mut draft.patch, merge.read.model);
    for selector in rejected_entries::excluded(merge.resource()) {
        let Some(patched) = patch.applied_to(model) else { return };
        let pointer = child("", selector.property.cfn_name());
        let Some(json) = patched.pointer(&pointer) else { continue };
        let excluded = selector.unwritten(&value::json::from_json(json), merge.new);

        match json {
            // The list is sent whole, because Cloud Control patches its own read, which may have another order.
            Json::Array(items) if !excluded.is_empty() => {
                let rest = items.iter().enumerate().filter(|(at, _)| !excluded.contains(&Segment::Index(*at)));
                patch.put(&pointer, rest.map(|(_, item)| item.clone()).collect(), model);
            }
            Json::Object(members) => {
                for key in members.keys().filter(|key| excluded.contains(&key.as_str().into())) {
                    patch.discard(&child(&pointer, key));
                }
            }
            _ => {}
        }
    }
}
