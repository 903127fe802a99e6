//! Finds the overlay operations that affect an explanation.

use super::{ExplainedCorrection, Explanation};
use json_patch::PatchOperation;
use lowering::source::overlay::{Correction, Overlays};
use serde_json::Value;

pub(super) fn of(explanation: &Explanation, overlays: &Overlays) -> Vec<ExplainedCorrection> {
    let Some(cfn_type) = &explanation.cfn_type else { return Vec::new() };
    let nodes: Vec<&str> =
        explanation.steps.iter().map(|step| step.pointer.as_str()).chain(explanation.pointer.as_deref()).collect();
    let listed: Vec<&str> = explanation.marks.iter().filter_map(|mark| mark.pointer.as_deref()).collect();
    let cfn_name = explanation.cfn_name.as_deref();
    let is_resource = explanation.kind == "resource";
    let operations: Vec<Correction<'_>> = overlays.operations(cfn_type).collect();
    let is_relevant = |index: usize, correction: &Correction<'_>| {
        let path = correction.operation.path().to_string();
        is_resource
            || nodes.iter().any(|node| touches(&path, node))
            || listed.iter().any(|entry| touches(&path, entry))
            || cfn_name.is_some_and(|name| mentions(name, values(&operations, index)))
    };
    let chosen = operations.iter().enumerate().filter(|(index, correction)| is_relevant(*index, correction));
    chosen
        .map(|(_, Correction { place, operation, reason, link })| ExplainedCorrection {
            place: place.to_string(),
            operation: format!("{} {}", operation_name(operation), operation.path()),
            reason: (*reason).to_owned(),
            link: (*link).to_owned(),
        })
        .collect()
}

/// Whether an operation at `path` changes the node at `pointer`, an ancestor or a keyword, but not a child property.
fn touches(path: &str, pointer: &str) -> bool {
    let pointer = pointer.trim_start_matches('#');
    if let Some(inside) = path.strip_prefix(pointer) {
        return inside.is_empty() || (inside.starts_with('/') && !inside.split('/').any(|token| token == "properties"));
    }
    pointer.strip_prefix(path).is_some_and(|inside| inside.starts_with('/'))
}

/// Returns the value that an operation writes, and the value that a preceding test expects. Empty for an operation
/// inside `properties` or `definitions`.
fn values<'o>(operations: &[Correction<'o>], index: usize) -> Vec<&'o Value> {
    let Some(operation) = operations.get(index).map(|correction| correction.operation) else { return Vec::new() };
    let path = operation.path().to_string();
    if path.starts_with("/properties/") || path.starts_with("/definitions/") {
        return Vec::new();
    }
    let before = index.checked_sub(1).and_then(|before| operations.get(before)).map(|correction| correction.operation);
    let tested = match before {
        Some(PatchOperation::Test(test)) if test.path.as_str() == path => Some(&test.value),
        _ => None,
    };
    let written = match operation {
        PatchOperation::Add(add) => Some(&add.value),
        PatchOperation::Replace(replace) => Some(&replace.value),
        _ => None,
    };
    tested.into_iter().chain(written).collect()
}

/// Whether a list entry, alone or in a whole list, is a path that ends in `cfn_name`, at any depth.
fn mentions(cfn_name: &str, values: Vec<&Value>) -> bool {
    values.into_iter().any(|value| match value {
        Value::String(text) => cfn::path::strip(text) == cfn_name || text.ends_with(&format!("/{cfn_name}")),
        Value::Array(entries) => mentions(cfn_name, entries.iter().collect()),
        _ => false,
    })
}

fn operation_name(operation: &PatchOperation) -> &'static str {
    match operation {
        PatchOperation::Add(_) => "add",
        PatchOperation::Remove(_) => "remove",
        PatchOperation::Replace(_) => "replace",
        PatchOperation::Move(_) => "move",
        PatchOperation::Copy(_) => "copy",
        PatchOperation::Test(_) => "test",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn operation_affects_node_ancestors_and_keywords() {
        for (path, pointer, expected) in [
            ("/properties/A", "#/properties/A", true),
            ("/properties/A/type", "#/properties/A", true),
            ("/properties/A/items/type", "#/properties/A", true),
            ("/definitions/D", "#/definitions/D/properties/A", true),
            ("/definitions/D/properties/B", "#/definitions/D", false),
            ("/properties/AB", "#/properties/A", false),
            ("/properties/A", "#/properties/AB", false),
            ("/createOnlyProperties/1", "#/createOnlyProperties/1", true),
            ("/createOnlyProperties", "#/createOnlyProperties/1", true),
            ("/createOnlyProperties/2", "#/createOnlyProperties/1", false),
        ] {
            assert_eq!(touches(path, pointer), expected, "{path} {pointer}");
        }
    }

    #[test]
    fn entries_of_lists_name_properties() {
        for (value, expected) in [
            (json!("/properties/Name"), true),
            (json!("/properties/Rules/*/Name"), true),
            (json!("Name"), true),
            (json!("/properties/Names"), false),
            (json!(["A", "/properties/Name"]), true),
            (json!(1), false),
        ] {
            assert_eq!(mentions("Name", vec![&value]), expected, "{value}");
        }
    }
}
