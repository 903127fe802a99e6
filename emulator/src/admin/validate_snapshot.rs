//! Validates the scopes, types, models and identifiers in a snapshot.

use std::collections::HashSet;

use serde_json::Value;

use super::snapshot::{ResourceEntry, Snapshot};
use crate::api::scope;
use crate::codec::json;
use crate::engine::core::Core;
use crate::engine::lifecycle::plan::Effect;
use crate::engine::store::{NewResource, ReadLag, Request, TableKey};

/// Validates a snapshot and recomputes its index keys. Errors include no property values but identifiers.
pub(super) fn check(core: &Core, snapshot: &mut Snapshot) -> Result<(), String> {
    let mut taken = HashSet::new();
    for ResourceEntry { location, resource } in &mut snapshot.resources {
        let with_context =
            |reason: String| format!("resource {:?} of {}: {reason}", resource.identifier, location.type_name);
        check_table_key(core, location).map_err(with_context)?;
        let record = record(core, location, &resource.identifier, &resource.model).map_err(with_context)?;
        check_read_lag(resource.read_lag.as_deref()).map_err(with_context)?;
        for key in unique_keys(core, location, &record) {
            if !taken.insert(key) {
                return Err(with_context("another resource has the same identifier".to_owned()));
            }
        }

        resource.model = record.model;
        resource.additional = record.additional;
        resource.list_key = record.list_key;
    }

    let mut tokens = HashSet::new();
    for request in &mut snapshot.requests {
        let token = request.token;
        let is_new = tokens.insert(token);
        let checked =
            check_request(core, request).and(if is_new { Ok(()) } else { Err("duplicate request token".to_owned()) });
        checked.map_err(|reason| format!("request {token}: {reason}"))?;
    }

    for token_entry in &snapshot.client_tokens {
        scope::check(&token_entry.scope.account, &token_entry.scope.region)
            .map_err(|reason| format!("client token: {reason}"))?;
    }
    Ok(())
}

/// Checks that the type exists and that the key has a region unless the type is global.
fn check_table_key(core: &Core, location: &TableKey) -> Result<(), String> {
    if core.library().get(&location.type_name).is_none() {
        return Err("unknown resource type".to_owned());
    }
    match core.service_data.is_global(&location.type_name) {
        true if location.region.is_empty() => scope::check(&location.account, &core.options.region),
        true => Err(format!("a global type cannot have the region {:?}", location.region)),
        false => scope::check(&location.account, &location.region),
    }
}

/// Rebuilds the record of a model and checks that its identifier matches.
fn record(core: &Core, location: &TableKey, identifier: &str, model: &str) -> Result<NewResource, String> {
    let schema = core.library().get(&location.type_name).ok_or("unknown resource type")?;
    let record = core.record(&schema, &object(model)?)?;
    if *record.identifier == *identifier {
        Ok(record)
    } else {
        Err(format!("its model has the identifier {:?}", record.identifier))
    }
}

fn object(text: &str) -> Result<Value, String> {
    match json::parse(text) {
        Ok(model @ Value::Object(_)) => Ok(model),
        Ok(_) => Err("a model is not an object".to_owned()),
        Err(error) => Err(format!("a model is {error}")),
    }
}

/// Returns the keys that must be unique among resources.
fn unique_keys(core: &Core, location: &TableKey, record: &NewResource) -> Vec<(Option<TableKey>, String)> {
    let is_globally_unique = core.service_data.is_globally_unique(&location.type_name);
    let type_wide = is_globally_unique.then(|| (None, format!("{} {}", location.type_name, record.identifier)));
    // The unique key after the schema's identifiers may repeat: the snapshot may come from a profile that allows it.
    let declared = core.library().get(&location.type_name).map_or(0, |schema| schema.additional_identifiers.len());
    let additional = record.additional.iter().take(declared).enumerate();
    let additional = additional.filter_map(|(index, digest)| Some(format!("{index} {}", (*digest)?)));
    let in_table = std::iter::once(format!("primary {}", record.identifier)).chain(additional);
    in_table.map(|name| (Some(location.clone()), name)).chain(type_wide).collect()
}

fn check_read_lag(read_lag: Option<&ReadLag>) -> Result<(), String> {
    read_lag.and_then(|read_lag| read_lag.stale.as_deref()).map_or(Ok(()), |stale| object(stale).map(|_| ()))
}

fn check_request(core: &Core, request: &mut Request) -> Result<(), String> {
    scope::check(&request.scope.account, &request.scope.region)?;
    check_table_key(core, &request.table)?;
    if let Some(event_model) = &request.event_model {
        object(event_model)?;
    }
    check_read_lag(request.plan.read_lag.as_ref())?;

    let table = request.table.clone();
    let rebuild = |resource: &mut NewResource| -> Result<(), String> {
        check_read_lag(resource.read_lag.as_deref())?;
        let record = record(core, &table, &resource.identifier, &resource.model)?;
        *resource = NewResource { read_lag: resource.read_lag.take(), ..record };
        Ok(())
    };
    match &mut request.effect {
        Some(Effect::Create { resource, everywhere }) => {
            *everywhere = core.service_data.is_globally_unique(&request.table.type_name);
            rebuild(resource)
        }
        Some(Effect::Update { resource, before }) => {
            object(before)?;
            rebuild(resource)
        }
        Some(Effect::Delete) | None => Ok(()),
    }
}
