//! Removes the [entries that the handler rejects](crate::model::rejected_entries), unless the program lists them.

use metadata::view::Resource;
use serde_json::Value as Json;
use value::{Map, Segment};

use crate::change::patch::document::{Patch, child};
use crate::change::patch::{Update, verify};
use crate::model::rejected_entries;
use crate::state::unlisted::Unlisted;

/// Keeps those entries of `live` from stopping the update. They are AWS's own, and only state that a feature is off.
pub(crate) fn exempt(unlisted: &mut [Unlisted], resource: Resource, live: &Map, program: &Map) {
    for selector in rejected_entries::excluded(resource) {
        let Some(value) = live.get(selector.property.name()) else { continue };
        let excluded = selector.unwritten(value, program);
        for list in unlisted.iter_mut().filter(|list| list.cfn_steps == [selector.property.cfn_name()]) {
            list.entries.retain(|entry| !excluded.contains(&entry.at));
        }
    }
}

/// Adds the removals to a patch that is otherwise complete.
pub(crate) fn remove(patch: &mut Patch, resource: Resource, update: Update<'_>) {
    for selector in rejected_entries::excluded(resource) {
        // The caller reports a patch that does not apply.
        let Ok(patched) = verify::applied(update.model, patch.operations()) else { return };
        let pointer = child("", selector.property.cfn_name());
        let Some(json) = patched.pointer(&pointer) else { continue };
        let excluded = selector.unwritten(&value::json::from_json(json), update.new);

        match json {
            // The list is sent whole, because Cloud Control patches its own read, which may have another order.
            Json::Array(items) if !excluded.is_empty() => {
                let rest = items.iter().enumerate().filter(|(at, _)| !excluded.contains(&Segment::Index(*at)));
                patch.put(&pointer, rest.map(|(_, item)| item.clone()).collect(), update.model);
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
