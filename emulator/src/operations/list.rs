//! ListResources.

use serde_json::{Map, Value, json};

use super::get::visible_model;
use super::pagination::Paginator;
use super::types::resource_type;
use super::{Call, also_listed};
use crate::api::error::{ApiError, Code};
use crate::api::members::Members;
use crate::clock::unix_millis;
use crate::codec::json;
use crate::engine::core::Core;
use crate::engine::injection::ReadFault;
use crate::engine::store::Resource;
use crate::engine::{index_keys, injection};
use crate::model::read;
use crate::schema::validate::Validator;
use crate::schema::{Handler, ResourceType};

/// The maximum number of resources scanned per transaction.
const SCAN_BATCH_SIZE: usize = 200;
/// Lambda accepts a function's name or its ARN here, so a permission that was created with one is listed by the other.
const NAME_OR_ARN: &str = "FunctionName";
/// Of this many types without service data, one lists only its identifiers.
const SPARSE_ONE_IN: u32 = 2;

struct Page {
    /// The identifier and the visible model of each resource.
    items: Vec<(String, Value)>,
    /// The sequence number after which the next page starts, if there is one.
    next_after: Option<u64>,
}

pub(super) fn list(call: &Call<'_>, members: &Members<'_>) -> Result<Value, ApiError> {
    let core = call.core;
    let resource = resource_type(call, members, Handler::List)?;
    let subject = call.subject(&resource.name, None, members.text("ResourceModel"));
    if let Some(error) = injection::handler(&mut call.txn(), &subject) {
        return Err(error);
    }

    let filters = effective_filters(&resource, inputs(core, &resource, members.optional("ResourceModel"))?);
    let filter = Value::Object(filters.clone()).to_string();
    let paginator = Paginator { operation: call.operation, type_name: &resource.name, filter: &filter };
    let now = unix_millis(core.now());
    let after = match members.optional("NextToken") {
        Some(token) => paginator.read(call, token, now)?,
        None => 0,
    };

    let switches = &core.options.switches;
    let page_size = members.max_results().filter(|_| switches.honour_max_results).unwrap_or(switches.page_size).max(1);
    let page = scan_page(call, &resource, &filters, after, page_size);

    let next_token = page.next_after.map(|last| paginator.token(call, last, now));
    Ok(respond(call, &resource, &filters, page.items, next_token))
}

/// Returns the first `page_size` visible resources that match `filters`, after the sequence number `after`.
fn scan_page(
    call: &Call<'_>,
    resource: &ResourceType,
    filters: &Map<String, Value>,
    after: u64,
    page_size: usize,
) -> Page {
    // One more resource than fits shows whether another page follows.
    let batch_size = SCAN_BATCH_SIZE.min(page_size + 1);
    let mut items = Vec::new();
    let (mut last_returned, mut last_scanned) = (after, after);

    loop {
        let batch = read_batch(call, resource, filters, last_scanned, batch_size);
        for (found, read_fault) in &batch {
            last_scanned = found.sequence;
            let Some(visible) = visible_model(call.core, resource, found, read_fault) else { continue };
            if !matches_inputs(call.core, resource, filters, found) {
                continue;
            }

            if items.len() == page_size {
                return Page { items, next_after: Some(last_returned) };
            }
            last_returned = found.sequence;
            items.push((found.identifier.to_string(), visible));
        }

        if batch.len() < batch_size {
            return Page { items, next_after: None };
        }
    }
}

/// Reads up to `size` candidates and their injected faults in one transaction.
fn read_batch(
    call: &Call<'_>,
    resource: &ResourceType,
    filters: &Map<String, Value>,
    after: u64,
    size: usize,
) -> Vec<(Resource, ReadFault)> {
    let table = call.core.table_key(call.scope, &resource.name);
    let list_key = index_keys::list_key(resource, filters).filter(|_| !filters.contains_key(NAME_OR_ARN));
    let mut txn = call.txn();
    let candidates: Vec<Resource> = txn.after(&table, after, list_key).take(size).cloned().collect();

    let mut batch = Vec::with_capacity(candidates.len());
    for found in candidates {
        let subject = call.subject(&resource.name, Some(&found.identifier), "");
        let read_fault = injection::read_fault(&mut txn, &subject, &found);
        batch.push((found, read_fault));
    }
    batch
}

/// Builds the response. The last page of an unfiltered list ends with the items of [`also_listed`].
fn respond(
    call: &Call<'_>,
    resource: &ResourceType,
    filters: &Map<String, Value>,
    items: Vec<(String, Value)>,
    next_token: Option<String>,
) -> Value {
    let known = call.core.service_data.for_type(&resource.name).list;
    let is_full = call.core.options.switches.list_model.is_full(&resource.name, known, SPARSE_ONE_IN);
    let mut descriptions = Vec::new();
    for (identifier, visible) in items {
        let shown = if is_full { visible } else { read::identifier_only(resource, &visible) };
        descriptions.push(json!({"Identifier": identifier, "Properties": shown.to_string()}));
    }

    if next_token.is_none() && filters.is_empty() {
        let others = also_listed::items(call, resource, None);
        descriptions.extend(others.iter().map(|(identifier, _)| also_listed::description(resource, identifier)));
    }

    let mut response = json!({"TypeName": resource.name, "ResourceDescriptions": descriptions});
    if let Some(token) = next_token {
        response["NextToken"] = token.into();
    }
    response
}

/// Parses `ResourceModel` and validates it against the list handler's schema.
fn inputs(core: &Core, resource: &ResourceType, given: Option<&str>) -> Result<Map<String, Value>, ApiError> {
    let invalid = |reason: String| ApiError::new(Code::InvalidRequest, reason);
    let given = match given {
        Some(text) => json::parse(text).map_err(|error| ApiError::validation(format!("ResourceModel is {error}")))?,
        None => Value::Object(Map::new()),
    };

    if let Some(schema) = resource.list_schema()
        && let Some(problems) = Validator::new(resource, &core.patterns).against(schema, &given)
    {
        return Err(invalid(format!(
            "Missing or invalid ResourceModel property in {} list handler request input.Required property: ({problems})",
            resource.name
        )));
    }

    match given {
        Value::Object(members) => Ok(members),
        _ => Err(ApiError::validation("ResourceModel is not an object")),
    }
}

/// Whether the list handler requires an input, typically the parent's identifier.
fn is_required(resource: &ResourceType, name: &str) -> bool {
    json::strings(resource.list_schema().and_then(|schema| schema.get("required"))).any(|required| required == name)
}

/// Drops optional inputs that are null or write-only. Filtering by the latter would let a caller guess their values.
fn effective_filters(resource: &ResourceType, filters: Map<String, Value>) -> Map<String, Value> {
    let (mut retained, mut others) = (Map::new(), Map::new());
    for (name, value) in filters {
        if is_required(resource, &name) {
            retained.insert(name, value)
        } else {
            others.insert(name, value)
        };
    }
    if let Value::Object(visible) = read::visible(resource, &Value::Object(others)) {
        retained.extend(visible);
    }
    retained
}

/// Whether a resource matches the list inputs.
///
/// An input that is not a property applies only if service data or a `$ref` maps it to one. An array then matches any
/// of its elements.
fn matches_inputs(core: &Core, resource: &ResourceType, filters: &Map<String, Value>, found: &Resource) -> bool {
    if filters.is_empty() {
        return true;
    }

    let model = json::stored(&found.model);
    let visible = read::visible(resource, &model);
    let facts = core.service_data.for_type(&resource.name);
    filters.iter().all(|(name, value)| {
        if resource.is_own_list_input(name) {
            let shown = if is_required(resource, name) { &model } else { &visible };
            let is_same_function = |own: &Value| name == NAME_OR_ARN && function_name(own) == function_name(value);
            return shown.get(name).is_some_and(|own| matches_filter(own, value) || is_same_function(own));
        }
        let mapped = facts.list_inputs.get(name).map(String::as_str).or_else(|| resource.list_input(name));
        let mapped = mapped.filter(|property| is_required(resource, name) || !is_write_only(resource, property));
        let Some(own) = mapped.map(|property| model.get(property)) else { return true };
        match value {
            Value::Array(any) => own.is_some_and(|own| any.iter().any(|value| json::equal(own, value))),
            value => own.is_some_and(|own| json::equal(own, value)),
        }
    })
}

/// Returns the name and qualifier in the ARN of a function, or else the value itself.
fn function_name(value: &Value) -> Option<&str> {
    value.as_str()?.rsplit(":function:").next()
}

/// An object filter constrains only the fields that it has, because a handler may accept fewer than the property.
fn matches_filter(own: &Value, filter: &Value) -> bool {
    match filter {
        Value::Object(fields) => fields.iter().all(|(name, field)| json::equal(&own[name], field)),
        _ => json::equal(own, filter),
    }
}

/// Whether all or part of a property is write-only.
fn is_write_only(resource: &ResourceType, property: &str) -> bool {
    let top_level_names = resource.write_only.iter().filter_map(|path| path.segments().first()?.name());
    top_level_names.into_iter().any(|name| name == property)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn write_only_inputs_apply_only_if_required() {
        let schema = json!({
            "properties": {"Name": {}, "Secret": {}, "Parent": {}, "Login": {}},
            "primaryIdentifier": ["/properties/Name"],
            "writeOnlyProperties": ["/properties/Secret", "/properties/Parent", "/properties/Login/Password"],
            "handlers": {"list": {"handlerSchema": {"required": ["Parent"]}}},
        });
        let resource = ResourceType::new("T::T::T".to_owned(), schema);
        for (given, expected) in [
            (json!({"Name": "n", "Secret": "guess"}), json!({"Name": "n"})),
            (json!({"Parent": "p", "Secret": "guess"}), json!({"Parent": "p"})),
            (json!({"Login": {"User": "u", "Password": "guess"}}), json!({"Login": {"User": "u"}})),
            (json!({"Login": {"Password": "guess"}}), json!({})),
            (json!({"Other": 1}), json!({"Other": 1})),
        ] {
            let filters = given.as_object().cloned().unwrap_or_default();
            assert_eq!(Value::Object(effective_filters(&resource, filters)), expected, "{given}");
        }
        assert!(is_write_only(&resource, "Login") && !is_write_only(&resource, "Name"));
    }
}
