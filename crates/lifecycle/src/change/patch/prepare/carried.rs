//! Carries the foreign entries of shared lists through a patch.
//!
//! The patch is built on a model without those entries, so no rule can change one or mistake it for the program's. They
//! are then appended as they were read. For example, a role reads `[logs, data]` and its program replaces `logs` with
//! `audit`. The patch for `[logs]` is `[audit]`, and `[audit, data]` is sent.

use std::borrow::Cow;
use std::collections::BTreeSet;

use serde_json::{Value as Json, json};
use value::{Map, Value};

use crate::change::patch::Update;
use crate::change::patch::document::Patch;
use crate::change::patch::operation::Operation;
use crate::change::patch::prune::repair;
use crate::change::patch::verify::{self, PatchError};
use crate::inputs::validate::Schema;
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::resource_type::ResourceType;
use crate::model::shared_lists::{self, SharedList};
use crate::state::shared_lists::Ownership;

/// A live model with its foreign entries set aside.
pub(crate) struct Carried<'a> {
    resource_type: ResourceType,
    live: &'a Json,
    /// The model to build the patch on.
    pub(crate) model: Cow<'a, Json>,
    lists: Vec<Foreign>,
}

/// The entries that were set aside from one list.
struct Foreign {
    list: &'static SharedList,
    pointer: String,
    entries: Vec<Json>,
    /// The ids of the program's entries that are among `entries`.
    ambiguous: BTreeSet<String>,
}

impl<'a> Carried<'a> {
    pub(crate) fn of(
        resource_type: ResourceType,
        ownership: &Ownership,
        olds: &Map,
        news: &Map,
        live: &'a Json,
    ) -> Self {
        let mut carried = Self { resource_type, live, model: Cow::Borrowed(live), lists: Vec::new() };
        for list in shared_lists::of(resource_type.cfn_type()) {
            let pointer = format!("/{}", list.path);
            let all = entries(live, &pointer);
            let Value::Object(read) = value::json::from_json(&nested(&pointer, all.into())) else { continue };
            let Some(split) = ownership.split(list, olds, news, &read).filter(|it| !it.carried.is_empty()) else {
                continue;
            };

            let select = |is_carried: bool| -> Vec<Json> {
                let selected = all.iter().enumerate().filter(|(at, _)| split.carried.contains(at) == is_carried);
                selected.map(|(_, entry)| entry.clone()).collect()
            };
            let own = select(false);
            let entries = select(true);
            if let Some((parent, name)) = pointer.rsplit_once('/')
                && let Some(Json::Object(parent)) = carried.model.to_mut().pointer_mut(parent)
            {
                if own.is_empty() {
                    parent.remove(name);
                } else {
                    parent.insert(name.to_owned(), own.into());
                }
            }
            carried.lists.push(Foreign { list, pointer, entries, ambiguous: split.ambiguous });
        }
        carried
    }

    /// Converts a patch for [`Self::model`] to one for the live model.
    pub(crate) fn restore(&self, patch: Patch, schema: Option<&Schema>) -> Result<Patch, PatchError> {
        if patch.is_empty() || self.lists.is_empty() {
            return Ok(patch);
        }

        // Operations on a shared list would lose its foreign entries, so the list is set as a whole instead.
        let mut operations = patch.operations().to_vec();
        let desired = verify::applied(&self.model, &operations)?;
        operations.retain(|operation| {
            let path = format!("{}/", operation.path());
            !self.lists.iter().any(|foreign| path.starts_with(&format!("{}/", foreign.pointer)))
        });

        for foreign in &self.lists {
            let pointer = foreign.pointer.as_str();
            let mut all = entries(&desired, pointer).to_vec();
            all.retain(|entry| !foreign.ambiguous.contains(foreign.list.key(&value::json::from_json(entry)).id()));
            let repaired = self.repaired(foreign, schema).unwrap_or_else(|| foreign.entries.clone());
            if all == entries(&self.model, pointer) && repaired == foreign.entries {
                // Nothing changes, so the list keeps its live order.
                all = entries(self.live, pointer).to_vec();
            } else {
                all.extend(repaired);
            }

            // An operation on an object around the list may have changed the list too.
            let current = verify::applied(self.live, &operations)?;
            if all != entries(&current, pointer) {
                operations.push(set(&current, pointer, all.into()));
            }
        }
        Ok(patch.with_operations(operations))
    }

    /// The entries without the values that a write rejects.
    fn repaired(&self, foreign: &Foreign, schema: Option<&Schema>) -> Option<Vec<Json>> {
        let model = nested(&foreign.pointer, foreign.entries.clone().into());
        let mut patch = Patch::default();
        let update = Update { old: None, new: &Map::new(), model: &model };
        repair::remove_invalid_values(&mut patch, self.resource_type, update, schema, &IgnoreChanges::default())
            .ok()?;
        Some(entries(&verify::applied(&model, patch.operations()).ok()?, &foreign.pointer).to_vec())
    }
}

fn entries<'j>(model: &'j Json, pointer: &str) -> &'j [Json] {
    model.pointer(pointer).and_then(Json::as_array).map_or(&[], Vec::as_slice)
}

/// An object with only `value`, at `pointer`.
fn nested(pointer: &str, value: Json) -> Json {
    pointer.rsplit('/').filter(|name| !name.is_empty()).fold(value, |value, name| json!({ name: value }))
}

/// The operation that sets a path, at its first missing ancestor if it has one.
fn set(model: &Json, pointer: &str, value: Json) -> Operation {
    match pointer.rsplit_once('/') {
        _ if model.pointer(pointer).is_some() => Operation::Replace { path: pointer.to_owned(), value },
        Some((parent, name)) if !model.pointer(parent).is_some_and(Json::is_object) => {
            set(model, parent, json!({ name: value }))
        }
        _ => Operation::Add { path: pointer.to_owned(), value },
    }
}
