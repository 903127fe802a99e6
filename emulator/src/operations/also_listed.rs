//! The items that AWS lists beside a type's own resources, from `also-lists` in the service data.

use serde_json::{Value, json};

use super::Call;
use crate::api::error::ApiError;
use crate::codec::json;
use crate::engine::store::{Resource, TableKey};
use crate::entropy::Entropy;
use crate::model::read;
use crate::schema::ResourceType;

/// Returns the identifier of each item, with the result of its read. `wanted` selects one item.
pub(super) fn items(
    call: &Call<'_>,
    resource: &ResourceType,
    wanted: Option<&str>,
) -> Vec<(String, Result<Value, ApiError>)> {
    let facts = call.core.service_data.for_type(&resource.name);
    let mut items = Vec::new();
    for rule in facts.also_lists.iter().filter(|_| call.core.options.profile.model_facts.is_some()) {
        let is_source = |key: &TableKey| {
            let is_local = key.region == call.scope.region;
            *key.type_name == *rule.each
                && key.account == call.scope.account
                && is_local != (rule.each == resource.name)
        };
        let identifier = |found: &Resource| match &rule.id_prefix {
            Some(prefix) => Entropy::derived_id(prefix, &found.identifier),
            None => found.identifier.to_string(),
        };

        let own = call.core.table_key(call.scope, &resource.name);
        let txn = call.txn();
        for found in txn.tables().filter(|(key, _)| is_source(key)).flat_map(|(_, resources)| resources) {
            let identifier = identifier(found);
            if wanted.is_none_or(|it| it == identifier) && txn.resource(&own, &identifier).is_none() {
                let failure = rule.read_fails.as_ref().map(|it| ApiError::new(it.code, &it.message));
                items.push((identifier, failure.map_or_else(|| Ok(shared_properties(resource, found)), Err)));
            }
        }
    }

    items.sort_by(|one, other| one.0.cmp(&other.0));
    items.dedup_by(|one, other| one.0 == other.0);
    items
}

/// Returns the item of a list, which has only its identifier.
pub(super) fn description(resource: &ResourceType, identifier: &str) -> Value {
    let key = resource.schema["primaryIdentifier"][0].as_str().and_then(|it| it.rsplit('/').next()).unwrap_or_default();
    json!({"Identifier": identifier, "Properties": json!({key: identifier}).to_string()})
}

fn shared_properties(resource: &ResourceType, found: &Resource) -> Value {
    let mut model = json::stored(&found.model);
    if let Value::Object(members) = &mut model {
        members.retain(|name, _| resource.schema["properties"].get(name).is_some());
    }
    read::visible(resource, &model)
}
