//! Copies an ID from a nested input to the top-level read-only property of the same name.

use serde_json::Value;

use crate::schema::{InstancePath, ResourceType};

const MAX_DEPTH: usize = 4;

/// Returns the nested value for a reference such as `VpcId`, if it is unambiguous. The resource's own ID is excluded.
pub(super) fn find(resource: &ResourceType, path: &InstancePath, model: &Value) -> Option<Value> {
    let name = path.short_name();
    let is_reference = name.len() > 2 && name.ends_with("Id");
    if path.segments().len() != 1 || !is_reference {
        return None;
    }
    let kind = resource.name.rsplit("::").next().unwrap_or_default();
    if name.strip_suffix("Id").is_some_and(|stem| stem.eq_ignore_ascii_case(kind)) {
        return None;
    }
    let mut found = Vec::new();
    collect(model, name, 0, &mut found);
    found.dedup();
    match found.as_slice() {
        [one] => Some((*one).clone()),
        _ => None,
    }
}

fn collect<'m>(value: &'m Value, name: &str, depth: usize, found: &mut Vec<&'m Value>) {
    if depth > MAX_DEPTH {
        return;
    }
    match value {
        Value::Object(fields) => {
            for (key, field) in fields {
                if key == name && field.is_string() {
                    found.push(field);
                }
                collect(field, name, depth + 1, found);
            }
        }
        Value::Array(items) => items.iter().for_each(|item| collect(item, name, depth + 1, found)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use serde_json::json;

    use super::*;

    #[test]
    fn nested_ids_are_copied_to_the_top_level() {
        let resource = ResourceType::new("A::B::Cluster".to_owned(), json!({}));
        let model = json!({"Network": {"VpcId": "vpc-1", "SubnetIds": ["s"]}, "Items": [{"HostId": "a"}, {"HostId": "b"}],
            "Nested": {"ClusterId": "c"}});
        let check = |pointer: &str| find(&resource, &InstancePath::parse(pointer).unwrap(), &model);
        assert_eq!(check("/properties/VpcId"), Some(json!("vpc-1")));
        assert_eq!(check("/properties/HostId"), None, "two values say nothing");
        assert_eq!(check("/properties/ClusterId"), None, "that is its own id");
        assert_eq!(check("/properties/OtherId"), None);
    }
}
