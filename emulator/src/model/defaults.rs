//! Adds default values from schemas and service data to a model.

use serde_json::{Map, Value};

use crate::codec::json;
use crate::config::service_data::file::{DefaultRule, When};
use crate::schema::validate::Validator;
use crate::schema::{InstancePath, ResourceType};

/// Bounds the traversal of recursive definitions.
const MAX_DEPTH: usize = 12;

/// Adds schema defaults for the missing properties of existing objects.
///
/// Write-only and read-only properties are skipped. So are `oneOf` and similar branches, since the caller chooses among
/// them.
pub(crate) fn apply(resource: &ResourceType, model: &mut Value) {
    let mut location = Vec::new();
    apply_at(resource, &resource.schema, model, &mut location);
}

fn apply_at(resource: &ResourceType, node: &Value, value: &mut Value, location: &mut Vec<String>) {
    if location.len() > MAX_DEPTH {
        return;
    }
    match value {
        Value::Object(fields) => {
            if let Some(properties) = resource.keyword(node, "properties").and_then(Value::as_object) {
                apply_to_members(resource, properties, fields, location);
            }
        }
        Value::Array(items) => {
            if let Some(each) = resource.keyword(node, "items") {
                for (index, item) in items.iter_mut().enumerate() {
                    location.push(index.to_string());
                    apply_at(resource, each, item, location);
                    location.pop();
                }
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

fn apply_to_members(
    resource: &ResourceType,
    properties: &Map<String, Value>,
    fields: &mut Map<String, Value>,
    location: &mut Vec<String>,
) {
    for (name, node) in properties {
        location.push(name.clone());
        match fields.get_mut(name) {
            Some(field) => apply_at(resource, node, field, location),
            None => {
                let is_read_or_write_only =
                    || resource.read_only.iter().chain(&resource.write_only).any(|path| path.matches(location));
                if let Some(default) = resource.keyword(node, "default")
                    && !default.is_null()
                    && !is_read_or_write_only()
                {
                    fields.insert(name.clone(), default.clone());
                }
            }
        }
        location.pop();
    }
}

/// Adds defaults from service data. Skips identifiers, read-only and write-only properties, and defaults that would
/// invalidate the model.
pub(crate) fn apply_rules<'r>(
    resource: &ResourceType,
    validator: &Validator<'_>,
    rules: impl Iterator<Item = &'r DefaultRule> + Clone,
    model: &mut Value,
) {
    let mut complete = model.clone();
    rules.clone().for_each(|rule| apply_rule(resource, rule, &mut complete));
    if validator.model(&complete).is_ok() {
        *model = complete;
        return;
    }
    // Some default conflicts with the caller's input, so apply them one at a time.
    for rule in rules {
        let mut candidate = model.clone();
        apply_rule(resource, rule, &mut candidate);
        if validator.model(&candidate).is_ok() {
            *model = candidate;
        }
    }
}

fn apply_rule(resource: &ResourceType, rule: &DefaultRule, model: &mut Value) {
    let Some(path) = InstancePath::parse(&rule.path) else { return };
    let identifiers = resource.identifier_paths();
    let mut excluded = identifiers.chain(&resource.read_only).chain(&resource.write_only);
    let overlaps_excluded = excluded
        .any(|other| other.segments().starts_with(path.segments()) || path.segments().starts_with(other.segments()));
    if overlaps_excluded || rule.when.as_ref().is_some_and(|when| !holds(when, model)) {
        return;
    }
    let locations: Vec<String> = path
        .parent_objects(model)
        .into_iter()
        .filter(|(_, fields)| !fields.contains_key(path.short_name()))
        .map(|(pointer, _)| pointer)
        .collect();
    for pointer in locations {
        if let Some(Value::Object(fields)) = model.pointer_mut(&pointer) {
            fields.insert(path.short_name().to_owned(), rule.value.clone());
        }
    }
}

/// Whether a condition on another property holds. A list in `is` means any of its values.
pub(crate) fn holds(when: &When, model: &Value) -> bool {
    let Some(path) = InstancePath::parse(&when.path) else { return false };
    let found = path.find(model);
    let is_wanted = |wanted: &Value| {
        let any_of = wanted.as_array().map_or(std::slice::from_ref(wanted), Vec::as_slice);
        found.iter().any(|(_, value)| any_of.iter().any(|wanted| json::equal(value, wanted)))
    };
    when.is.as_ref().is_none_or(is_wanted) && (!when.present || !found.is_empty()) && (!when.absent || found.is_empty())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use serde_json::json;

    use super::*;

    #[test]
    fn rules_add_only_missing_and_valid_defaults() {
        let schema = json!({
            "properties": {
                "Id": {"type": "string"}, "Engine": {"type": "string"}, "Port": {"type": "integer", "minimum": 100}, "Secret": {"type": "string"},
                "Made": {"type": "string"}, "Inner": {"type": "object", "properties": {"On": {"type": "boolean"}}},
                "Rules": {"type": "array", "items": {"type": "object", "properties": {"On": {"type": "boolean"}}}},
                "A": {"type": "string"}, "B": {"type": "string"},
            },
            "oneOf": [{"not": {"required": ["B"]}}, {"not": {"required": ["A"]}, "required": ["B"]}],
            "primaryIdentifier": ["/properties/Id"],
            "writeOnlyProperties": ["/properties/Secret"],
            "readOnlyProperties": ["/properties/Made"],
        });
        let resource = ResourceType::new("T::T::T".to_owned(), schema);
        let patterns = crate::schema::patterns::Patterns::default();
        let validator = Validator::new(&resource, &patterns);
        let rules: Vec<DefaultRule> = serde_json::from_value(json!([
            {"path": "/properties/Id", "value": "i"},
            {"path": "/properties/Secret", "value": "s"},
            {"path": "/properties/Made", "value": "m"},
            {"path": "/properties/Port", "value": 3306, "when": {"path": "/properties/Engine", "is": "mysql"}},
            {"path": "/properties/Port", "value": 5, "when": {"path": "/properties/Engine", "is": "odd"}},
            {"path": "/properties/Inner/On", "value": true},
            {"path": "/properties/Rules/*/On", "value": false},
            {"path": "/properties/A", "value": "a", "when": {"path": "/properties/Engine", "present": true}},
            {"path": "/properties/Engine", "value": "none", "when": {"path": "/properties/Port", "absent": true}},
        ]))
        .unwrap();
        for (given, expected) in [
            (json!({}), json!({"Engine": "none"})),
            (json!({"Port": 200}), json!({"Port": 200})),
            (json!({"Engine": "mysql"}), json!({"Engine": "mysql", "Port": 3306, "A": "a"})),
            (json!({"Engine": "odd"}), json!({"Engine": "odd", "A": "a"})),
            (json!({"Engine": "odd", "B": "b"}), json!({"Engine": "odd", "B": "b"})),
            (
                json!({"Port": 200, "Inner": {}, "Rules": [{}, {"On": true}]}),
                json!({"Port": 200, "Inner": {"On": true}, "Rules": [{"On": false}, {"On": true}]}),
            ),
        ] {
            let mut model = given.clone();
            apply_rules(&resource, &validator, rules.iter(), &mut model);
            assert_eq!(model, expected, "{given}");
        }
    }

    #[test]
    fn missing_properties_get_their_default() {
        let resource = ResourceType::new(
            "T::T::T".to_owned(),
            json!({
                "properties": {
                    "Delay": {"type": "integer", "default": 5},
                    "Secret": {"type": "string", "default": "s"},
                    "Rule": {"$ref": "#/definitions/Rule"},
                    "Rules": {"type": "array", "items": {"$ref": "#/definitions/Rule"}},
                },
                "writeOnlyProperties": ["/properties/Secret"],
                "definitions": {"Rule": {"properties": {"On": {"type": "boolean", "default": true}, "Next": {"$ref": "#/definitions/Rule"}}}},
            }),
        );
        for (before, after) in [
            (json!({}), json!({"Delay": 5})),
            (json!({"Delay": 1, "Rule": {}}), json!({"Delay": 1, "Rule": {"On": true}})),
            (
                json!({"Delay": 1, "Rules": [{"On": false}, {}]}),
                json!({"Delay": 1, "Rules": [{"On": false}, {"On": true}]}),
            ),
        ] {
            let mut model = before.clone();
            apply(&resource, &mut model);
            assert_eq!(model, after, "{before}");
        }
    }
}
