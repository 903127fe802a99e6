//! Masks write-only values in models and patches for the call log and the admin API's resource views.

pub(crate) mod request;

use cfn::Segment;
use serde_json::Value;

use crate::model::patch;
use crate::schema::{InstancePath, ResourceType};

pub(crate) const MASK: &str = "***";

/// Masks the write-only values of a model, or the whole model if its type is unknown.
pub(crate) fn model(resource: Option<&ResourceType>, model: &mut Value) {
    let Some(resource) = resource else {
        *model = Value::from(MASK);
        return;
    };
    for path in &resource.write_only {
        mask_path(path, model);
    }
}

fn mask_path(path: &InstancePath, document: &mut Value) {
    let found: Vec<String> = path.find(document).into_iter().map(|(pointer, _)| pointer).collect();
    for pointer in found {
        if let Some(value) = document.pointer_mut(&pointer) {
            *value = Value::from(MASK);
        }
    }
}

/// Masks a client-supplied model, including unknown properties that could be misspelled write-only ones.
pub(crate) fn client_model(resource: Option<&ResourceType>, document: &mut Value) {
    if let Some(resource) = resource {
        // Check the top level even if the type has no write-only properties.
        mask_unknown(resource, Some(&resource.schema), &[Segment::Name(String::new())], document);
        for path in &resource.write_only {
            mask_unknown(resource, Some(&resource.schema), path.segments(), document);
        }
    }
    model(resource, document);
}

/// Masks unknown properties along the path to a write-only value. `node` is the schema of `value`.
fn mask_unknown(resource: &ResourceType, node: Option<&Value>, segments: &[Segment], value: &mut Value) {
    let Some((segment, rest)) = segments.split_first() else { return };
    match (value, segment) {
        (Value::Object(fields), Segment::Each) => {
            let each = node.and_then(|node| resource.child(node, None));
            fields.values_mut().for_each(|field| mask_unknown(resource, each, rest, field));
        }
        (Value::Object(fields), Segment::Name(name)) => {
            // Skip a schema keyword that appears in the path by mistake.
            if matches!(name.as_str(), "properties" | "items") && !fields.contains_key(name) {
                let mut whole = Value::Object(std::mem::take(fields));
                mask_unknown(resource, node, rest, &mut whole);
                if let Value::Object(back) = whole {
                    *fields = back;
                }
                return;
            }

            for (key, field) in fields {
                let field_schema = node.and_then(|node| member_node(resource, node, key, 0));
                if field_schema.is_none() {
                    *field = Value::from(MASK);
                } else if key == name {
                    mask_unknown(resource, field_schema, rest, field);
                }
            }
        }
        (Value::Array(items), _) => {
            let each = node.and_then(|node| resource.child(node, None));
            let rest = if *segment == Segment::Each { rest } else { segments };
            items.iter_mut().for_each(|item| mask_unknown(resource, each, rest, item));
        }
        // A scalar where a container is expected could be a misplaced secret.
        (value, _) => *value = Value::from(MASK),
    }
}

/// Finds the schema of a property, also searching `oneOf`, `anyOf` and `allOf`.
fn member_node<'n>(resource: &'n ResourceType, node: &'n Value, name: &str, depth: usize) -> Option<&'n Value> {
    if depth > 8 {
        return None;
    }
    let branches =
        ["oneOf", "anyOf", "allOf"].into_iter().filter_map(|keyword| resource.keyword(node, keyword)?.as_array());
    let own = resource.keyword(node, "properties").and_then(|properties| properties.get(name));
    own.or_else(|| branches.flatten().find_map(|branch| member_node(resource, branch, name, depth + 1)))
}

/// Masks write-only values and unknown fields in a patch. Masks all of it if it is not an array or the resource type is
/// unknown.
pub(crate) fn document(resource: Option<&ResourceType>, document: &mut Value) {
    let (Some(resource), Value::Array(operations)) = (resource, &mut *document) else {
        *document = Value::from(MASK);
        return;
    };
    for operation in operations {
        let path = operation.get("path").and_then(Value::as_str).map(str::to_owned);
        let Value::Object(fields) = operation else {
            *operation = Value::from(MASK);
            continue;
        };
        for (name, field) in fields {
            match (name.as_str(), &path) {
                ("op" | "path" | "from", _) if field.is_string() => {}
                ("value", Some(path)) => mask_patch_value(resource, path, field),
                _ => *field = Value::from(MASK),
            }
        }
    }
}

/// Masks the value of a patch operation: entirely at or below a write-only path, otherwise property by property.
fn mask_patch_value(resource: &ResourceType, path: &str, value: &mut Value) {
    let steps: Vec<String> = patch::steps(path);
    if steps.is_empty() {
        return client_model(Some(resource), value);
    }

    // Wrap the value in a minimal model, so that the rules for models apply.
    let mut whole = std::mem::take(value);
    for step in steps.iter().rev() {
        whole = match step.parse::<usize>().is_ok() || step == "-" {
            true => Value::Array(vec![whole]),
            false => Value::Object([(step.clone(), whole)].into_iter().collect()),
        };
    }

    let is_below = |write_only: &&InstancePath| {
        (1..steps.len()).any(|count| write_only.matches(steps.get(..count).unwrap_or_default()))
    };
    if resource.write_only.iter().any(|path| is_below(&path)) {
        *value = Value::from(MASK);
        return;
    }

    client_model(Some(resource), &mut whole);
    for step in &steps {
        whole = match whole {
            Value::Array(mut elements) => elements.pop().unwrap_or_default(),
            Value::Object(mut fields) => fields.remove(step).unwrap_or_default(),
            other => other,
        };
    }
    *value = whole;
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn write_only_values_are_masked_in_models_and_patches() {
        let key = json!({"properties": {"Key": {"type": "string"}, "Id": {"type": "integer"}}});
        let schema = json!({
            "primaryIdentifier": ["/properties/Name"],
            "properties": {
                "Name": {"type": "string"},
                "Secret": {"type": "object"},
                "Code": {"oneOf": [{"properties": {"Zip": {}}}, {"properties": {"Size": {}}}]},
                "Rules": {"type": "array", "items": key},
            },
            "writeOnlyProperties": ["/properties/Secret", "/properties/Code/Zip", "/properties/Rules/*/Key"],
        });
        let resource = ResourceType::new("T::T::T".to_owned(), schema);
        for (mut shown, expected) in [
            (json!({"Name": "n", "Secret": {"a": 1}}), json!({"Name": "n", "Secret": "***"})),
            (json!({"Code": {"Zip": "z", "Size": 1}}), json!({"Code": {"Zip": "***", "Size": 1}})),
            (json!({"Rules": [{"Key": "k"}, {"Id": 1}]}), json!({"Rules": [{"Key": "***"}, {"Id": 1}]})),
        ] {
            model(Some(&resource), &mut shown);
            assert_eq!(shown, expected);
        }
        for (mut shown, expected) in [
            (json!({"Name": "n", "secret": "s"}), json!({"Name": "n", "secret": "***"})),
            (json!({"Properties": {"Secret": "s"}}), json!({"Properties": "***"})),
            (json!({"Code": {"zip": "z", "Size": 1}}), json!({"Code": {"zip": "***", "Size": 1}})),
            (
                json!({"Code": "z", "Rules": [["k"], {"key": "k", "Id": 1}]}),
                json!({"Code": "***", "Rules": [["***"], {"key": "***", "Id": 1}]}),
            ),
            (json!(["s"]), json!(["***"])),
            (json!("s"), json!("***")),
        ] {
            client_model(Some(&resource), &mut shown);
            assert_eq!(shown, expected);
        }
        for (path, value, expected) in [
            ("/Name", json!("n"), json!("n")),
            ("/properties/Secret", json!("s"), json!("***")),
            ("//Secret", json!("s"), json!("***")),
            ("/Properties", json!({"Secret": "s"}), json!("***")),
            ("/Code", json!({"zip": "z"}), json!({"zip": "***"})),
            ("/0", json!("s"), json!("***")),
            ("", json!("s"), json!("***")),
            ("/Secret", json!("s"), json!("***")),
            ("Secret", json!("s"), json!("***")),
            ("/Secret/Part", json!("s"), json!("***")),
            ("/Code", json!({"Zip": "z", "Size": 1}), json!({"Zip": "***", "Size": 1})),
            ("/Code/Zip", json!("z"), json!("***")),
            ("/Rules/0", json!({"Key": "k", "Id": 1}), json!({"Key": "***", "Id": 1})),
            ("/Rules/-", json!({"Key": "k"}), json!({"Key": "***"})),
            ("/Rules/3/Key", json!("k"), json!("***")),
            ("", json!({"Secret": "s"}), json!({"Secret": "***"})),
        ] {
            let mut shown = json!([{"op": "add", "path": path, "value": value}, {"op": "remove", "path": path}]);
            document(Some(&resource), &mut shown);
            assert_eq!(shown, json!([{"op": "add", "path": path, "value": expected}, {"op": "remove", "path": path}]));
        }
        for (mut shown, expected) in [
            (
                json!([{"op": "add", "Path": "/Secret", "value": "s"}]),
                json!([{"op": "add", "Path": "***", "value": "***"}]),
            ),
            (json!([{"path": "/Secret", "Value": "s"}]), json!([{"path": "/Secret", "Value": "***"}])),
            (json!([{"op": ["s"], "path": {"a": "s"}}, "s"]), json!([{"op": "***", "path": "***"}, "***"])),
        ] {
            document(Some(&resource), &mut shown);
            assert_eq!(shown, expected);
        }
        for mut shown in [json!("no patch"), json!({"Secret": "s"})] {
            document(Some(&resource), &mut shown);
            assert_eq!(shown, "***");
        }
        let mut unknown = json!({"A": 1});
        model(None, &mut unknown);
        assert_eq!(unknown, "***");
    }
}
