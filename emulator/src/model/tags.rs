//! Locates the tags of a model and handles system tags (`aws:*`), which callers cannot set or remove.

use serde_json::{Map, Value, json};

use crate::schema::{InstancePath, ResourceType};

const RESERVED_PREFIX: &str = "aws:";
/// The tag added by the `system-tags` switch. Its value is the token of the create request.
const SYSTEM_TAG: &str = "aws:cloudcontrol:request";

/// The handler's message when a caller sets a system tag.
pub(crate) const RESERVED_TAG_MESSAGE: &str =
    "Invalid request provided: aws: prefixed tag key names are not allowed for external use.";

pub(crate) fn location(resource: &ResourceType) -> Option<InstancePath> {
    let tagging = resource.schema.get("tagging");
    let pointer = tagging.and_then(|tagging| tagging.get("tagProperty")?.as_str()).unwrap_or("/properties/Tags");
    let path = InstancePath::parse(pointer)?;
    resource.node(&path).is_some().then_some(path)
}

fn supports_system_tags(resource: &ResourceType) -> bool {
    resource.schema.get("tagging").and_then(|tagging| tagging.get("cloudFormationSystemTags"))
        == Some(&Value::Bool(true))
}

fn is_reserved(name: &str) -> bool {
    name.get(..RESERVED_PREFIX.len()).is_some_and(|start| start.eq_ignore_ascii_case(RESERVED_PREFIX))
}

/// Extracts the system tags from a list or map of tags.
fn reserved(tags: &Value) -> Map<String, Value> {
    match tags {
        Value::Object(tags) => tags
            .iter()
            .filter(|(name, _)| is_reserved(name))
            .map(|(name, value)| (name.clone(), value.clone()))
            .collect(),
        Value::Array(tags) => {
            let named =
                tags.iter().filter_map(|tag| Some((tag.get("Key")?.as_str()?.to_owned(), tag.get("Value")?.clone())));
            named.filter(|(name, _)| is_reserved(name)).collect()
        }
        _ => Map::new(),
    }
}

/// Whether `model` adds or changes a system tag relative to `known`.
pub(crate) fn sets_reserved(resource: &ResourceType, known: &Value, model: &Value) -> bool {
    let Some(path) = location(resource) else { return false };
    let reserved_in = |model: &Value| path.get(model).map(reserved).unwrap_or_default();
    let known = reserved_in(known);
    reserved_in(model).iter().any(|(name, value)| known.get(name) != Some(value))
}

/// Adds the emulator's system tag, if the type supports system tags in a map or a list of `Key` and `Value`.
pub(crate) fn add_system_tag(resource: &ResourceType, model: &mut Value, request: &str) {
    let Some(path) = location(resource).filter(|_| supports_system_tags(resource)) else { return };
    let is_list = resource.node(&path).and_then(|node| resource.keyword(node, "type")) == Some(&json!("array"));
    if is_list && !has_key_and_value(resource, &path) {
        return;
    }
    let mut tags = path.get(model).cloned().unwrap_or_else(|| if is_list { json!([]) } else { json!({}) });
    match &mut tags {
        Value::Array(tags) => tags.push(json!({"Key": SYSTEM_TAG, "Value": request})),
        Value::Object(tags) => {
            tags.insert(SYSTEM_TAG.to_owned(), json!(request));
        }
        _ => return,
    }
    path.set(model, tags);
}

/// Whether the elements of the tag list have `Key` and `Value` properties.
fn has_key_and_value(resource: &ResourceType, path: &InstancePath) -> bool {
    let element = resource.node(path).and_then(|node| resource.keyword(node, "items"));
    let properties = element.and_then(|element| resource.keyword(element, "properties"));
    properties.is_some_and(|properties| properties.get("Key").is_some() && properties.get("Value").is_some())
}

/// Restores the system tags that an update omitted.
pub(crate) fn restore_reserved(resource: &ResourceType, current: &Value, updated: &mut Value) {
    let Some(path) = location(resource) else { return };
    let known = path.get(current).map(reserved).unwrap_or_default();
    let remaining = path.get(updated).map(reserved).unwrap_or_default();
    let missing: Vec<(String, Value)> = known.into_iter().filter(|(name, _)| !remaining.contains_key(name)).collect();
    if missing.is_empty() {
        return;
    }
    let is_list = path.get(current).is_some_and(Value::is_array);
    let mut tags = path.get(updated).cloned().unwrap_or_else(|| if is_list { json!([]) } else { json!({}) });
    for (name, value) in missing {
        match &mut tags {
            Value::Array(tags) => tags.push(json!({"Key": name, "Value": value})),
            Value::Object(tags) => {
                tags.insert(name, value);
            }
            _ => {}
        }
    }
    path.set(updated, tags);
}

/// Whether the updated model has an empty tag list.
pub(crate) fn is_empty_list(resource: &ResourceType, updated: &Value) -> bool {
    location(resource)
        .and_then(|path| path.get(updated).map(|tags| tags.as_array().is_some_and(Vec::is_empty)))
        .unwrap_or(false)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn resource(map: bool) -> ResourceType {
        let tag = json!({"type": "object", "properties": {"Key": {"type": "string"}, "Value": {"type": "string"}}});
        let tags = if map { json!({"type": "object"}) } else { json!({"type": "array", "items": tag}) };
        let schema = json!({
            "properties": {"TagList": tags},
            "tagging": {"tagProperty": "/properties/TagList", "cloudFormationSystemTags": true},
        });
        ResourceType::new("T::T::T".to_owned(), schema)
    }

    #[test]
    fn reserved_prefix_is_case_insensitive() {
        for (name, expected) in
            [("aws:a", true), ("AWS:a", true), ("Aws:", true), ("aws", false), ("awsa", false), ("é:aws:", false)]
        {
            assert_eq!(is_reserved(name), expected, "{name}");
            for (map, tags) in [(true, json!({name: "v"})), (false, json!([{"Key": name, "Value": "v"}]))] {
                let model = json!({"TagList": tags});
                assert_eq!(sets_reserved(&resource(map), &json!({}), &model), expected, "{name}");
            }
        }
    }

    #[test]
    fn system_tags_are_added_preserved_and_protected() {
        for (is_map, before, expected) in [
            (false, json!({}), json!({"TagList": [{"Key": SYSTEM_TAG, "Value": "r"}]})),
            (true, json!({"TagList": {"a": "b"}}), json!({"TagList": {"a": "b", SYSTEM_TAG: "r"}})),
        ] {
            let resource = resource(is_map);
            let mut model = before.clone();
            add_system_tag(&resource, &mut model, "r");
            assert_eq!(model, expected);
            assert!(sets_reserved(&resource, &before, &model) && !sets_reserved(&resource, &model, &model));
            let mut updated = json!({"Other": 1});
            restore_reserved(&resource, &model, &mut updated);
            assert!(
                !sets_reserved(&resource, &model, &updated) && sets_reserved(&resource, &json!({}), &updated),
                "{updated}"
            );
        }
        assert!(
            is_empty_list(&resource(false), &json!({"TagList": []})) && !is_empty_list(&resource(false), &json!({}))
        );
        let bare = ResourceType::new("T::T::T".to_owned(), json!({"properties": {}}));
        let mut model = json!({});
        add_system_tag(&bare, &mut model, "r");
        assert_eq!(model, json!({}));
    }
}
