//! Computes the partial effects of faulty operations. Unlike most code, this parses models inside a transaction.

use std::sync::Arc;

use serde_json::{Map, Value};

use super::plan::Effect;
use crate::codec::json;
use crate::engine::core::Core;
use crate::engine::store::{NewResource, TableKey, Token};
use crate::entropy::Entropy;
use crate::schema::{InstancePath, ResourceType};

/// Drops the given properties from an effect: a create omits them and an update keeps their old values.
///
/// Old values inside arrays or under `*` are removed rather than kept.
pub(super) fn without(core: &Core, table: &TableKey, effect: Effect, paths: &[String]) -> Effect {
    let paths: Vec<InstancePath> = paths.iter().filter_map(|pointer| InstancePath::parse(pointer)).collect();
    match effect {
        Effect::Create { resource, everywhere } => {
            let resource = edit_model(core, table, resource, |_, model| {
                paths.iter().for_each(|path| path.remove(model));
            });
            Effect::Create { resource, everywhere }
        }
        Effect::Update { resource, before } => {
            let old = json::stored(&before);
            let resource = edit_model(core, table, resource, |_, model| {
                for path in &paths {
                    path.remove(model);
                    if let Some(value) = path.get(&old) {
                        path.set(model, value.clone());
                    }
                }
            });
            Effect::Update { resource, before }
        }
        Effect::Delete => Effect::Delete,
    }
}

/// Reduces an effect to a fraction of the top-level properties that it changes, selected by the token.
///
/// A create always includes identifiers and top-level read-only properties. Returns `None` for a delete.
pub(super) fn part(
    core: &Core,
    table: &TableKey,
    effect: Effect,
    fraction: f64,
    status: Option<&str>,
    token: Token,
) -> Option<Effect> {
    let entropy = Entropy::new(&["part", &token.to_string()]);
    match effect {
        Effect::Create { resource, everywhere } => {
            let resource = edit_model(core, table, resource, |schema, model| {
                let Some(fields) = model.as_object_mut() else { return };
                let optional: Vec<String> =
                    fields.keys().filter(|name| !is_always_applied(schema, name)).cloned().collect();
                // `fraction` is the share that is applied, so the rest is selected for removal.
                for name in selected(&optional, 1.0 - fraction, &entropy) {
                    fields.remove(&name);
                }
                set_status_property(schema, fields, status);
            });
            Some(Effect::Create { resource, everywhere })
        }
        Effect::Update { resource, before } => {
            let old = json::stored(&before);
            let resource = edit_model(core, table, resource, |schema, model| {
                let Some(fields) = model.as_object_mut() else { return };
                let names = fields.keys().chain(old.as_object().into_iter().flat_map(Map::keys));
                let mut changed: Vec<String> =
                    names.filter(|name| fields.get(*name) != old.get(*name)).cloned().collect();
                changed.sort();
                changed.dedup();
                for name in selected(&changed, 1.0 - fraction, &entropy) {
                    match old.get(&name) {
                        Some(value) => fields.insert(name, value.clone()),
                        None => fields.remove(&name),
                    };
                }
                set_status_property(schema, fields, status);
            });
            Some(Effect::Update { resource, before })
        }
        Effect::Delete => None,
    }
}

/// Edits the model of a record. Does nothing if the type is no longer loaded.
fn edit_model(
    core: &Core,
    table: &TableKey,
    resource: NewResource,
    change: impl FnOnce(&ResourceType, &mut Value),
) -> NewResource {
    let schema: Option<Arc<ResourceType>> = core.library().get(&table.type_name);
    let Some(schema) = schema else { return resource };
    let mut model = json::stored(&resource.model);
    change(&schema, &mut model);
    match core.record(&schema, &model) {
        Ok(changed) if changed.identifier == resource.identifier => {
            NewResource { read_lag: resource.read_lag, ..changed }
        }
        // Discard an edit that would change the identifier.
        Ok(_) | Err(_) => resource,
    }
}

/// Whether a top-level property is read-only or part of an identifier.
fn is_always_applied(schema: &ResourceType, name: &str) -> bool {
    let identifiers = schema.identifier_paths();
    let paths = identifiers.chain(schema.read_only.iter().filter(|path| path.segments().len() == 1));
    paths.into_iter().any(|path| path.segments().first().and_then(|segment| segment.name()) == Some(name))
}

/// Selects a random fraction of the names, rounded up.
fn selected(names: &[String], fraction: f64, entropy: &Entropy) -> Vec<String> {
    let count = (names.len() as f64 * fraction.clamp(0.0, 1.0)).ceil() as usize;
    let mut ranked: Vec<(String, &String)> = names.iter().map(|name| (entropy.within(name).hex(8), name)).collect();
    ranked.sort();
    ranked.into_iter().take(count).map(|(_, name)| name.clone()).collect()
}

/// Sets the type's read-only status property, if it has one.
fn set_status_property(schema: &ResourceType, fields: &mut Map<String, Value>, status: Option<&str>) {
    let Some(status) = status else { return };
    let kind = schema.name.rsplit("::").next().unwrap_or_default();
    let names = ["Status".to_owned(), "State".to_owned(), format!("{kind}Status"), format!("{kind}State")];
    let is_read_only =
        |name: &String| schema.read_only.iter().any(|path| path.segments().len() == 1 && path.short_name() == *name);
    if let Some(name) = names.into_iter().find(is_read_only) {
        fields.insert(name, Value::from(status));
    }
}
