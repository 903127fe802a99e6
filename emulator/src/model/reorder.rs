//! Reorders unordered arrays to expose clients that depend on their order.

use std::cmp::Ordering;

use serde_json::Value;

use super::tags;
use crate::config::service_data::ordered_lists;
use crate::entropy::digest_hex;
use crate::schema::{InstancePath, ResourceType};

/// Bounds the traversal of recursive definitions.
const MAX_DEPTH: usize = 16;

/// Sorts tags by key and other unordered arrays by a seeded hash of their elements.
///
/// An array is unordered if it is listed in `unordered`, or has `insertionOrder: false` and is not known to be ordered.
/// If hashing preserves the input order, the array is rotated by one. Arrays that are unchanged from `before` are
/// skipped, unless they are inside a changed array.
pub(crate) fn apply(
    resource: &ResourceType,
    unordered: &[InstancePath],
    seed: u64,
    before: Option<&Value>,
    model: &mut Value,
) {
    let tags = tags::location(resource).map(|path| {
        let names = path.segments().iter().map(|segment| segment.name().unwrap_or("*").to_owned());
        names.collect()
    });
    let walk = Walk { resource, unordered, seed: seed.to_string(), tags };
    walk.at(&resource.schema, before, model, &mut Vec::new());
}

struct Walk<'w> {
    resource: &'w ResourceType,
    unordered: &'w [InstancePath],
    seed: String,
    /// The path to the tags.
    tags: Option<Vec<String>>,
}

impl Walk<'_> {
    fn at(&self, node: &Value, before: Option<&Value>, value: &mut Value, location: &mut Vec<String>) {
        if location.len() > MAX_DEPTH {
            return;
        }

        match value {
            Value::Object(fields) => {
                for (name, field) in fields {
                    if let Some(node) = self.resource.child(node, Some(name)) {
                        location.push(name.clone());
                        self.at(node, before.and_then(|before| before.get(name)), field, location);
                        location.pop();
                    }
                }
            }
            Value::Array(items) => {
                if before.and_then(Value::as_array) == Some(items) {
                    return;
                }
                if let Some(node) = self.resource.keyword(node, "items") {
                    location.push("*".to_owned());
                    items.iter_mut().for_each(|item| self.at(node, None, item, location));
                    location.pop();
                }
                if self.tags.as_ref() == Some(location) && items.iter().all(|item| item.get("Key").is_some()) {
                    items.sort_by(by_key);
                } else if self.is_unordered(node, location) {
                    self.shuffle(items);
                }
            }
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
        }
    }

    fn is_unordered(&self, node: &Value, location: &[String]) -> bool {
        let is_declared = self.resource.keyword(node, "insertionOrder") == Some(&Value::Bool(false));
        (is_declared && !ordered_lists::contains(&self.resource.name, location))
            || self.unordered.iter().any(|path| path.matches(location))
    }

    fn shuffle(&self, items: &mut [Value]) {
        let given = items.to_vec();
        items.sort_by_cached_key(|item| digest_hex(&[&self.seed, &item.to_string()]));
        if items.len() > 1 && *items == *given {
            items.rotate_left(1);
        }
    }
}

fn by_key(left: &Value, right: &Value) -> Ordering {
    let key = |tag: &Value| tag.get("Key").and_then(Value::as_str).map(str::to_owned);
    key(left).cmp(&key(right))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn unordered_arrays_are_reordered_consistently() {
        let text = json!({"type": "string"});
        let schema = json!({
            "properties": {
                "List": {"type": "array", "items": text},
                "Set": {"type": "array", "insertionOrder": false, "items": text},
                "Inner": {"$ref": "#/definitions/Inner"},
                "Tags": {"type": "array", "items": {"type": "object", "properties": {"Key": text, "Value": text}}},
            },
            "definitions": {"Inner": {"type": "object", "properties": {"Set": {"type": "array", "insertionOrder": false, "items": text}}}},
            "tagging": {"tagProperty": "/properties/Tags"},
        });
        let resource = ResourceType::new("A::B::C".to_owned(), schema);
        let ordered = |before: Option<&Value>, given: &Value| {
            let mut model = given.clone();
            apply(&resource, &[], 1, before, &mut model);
            model
        };
        let given = json!({
            "List": ["a", "b", "c"], "Set": ["a", "b", "c"], "Inner": {"Set": ["x", "y"]},
            "Tags": [{"Key": "b", "Value": "1"}, {"Key": "a", "Value": "2"}],
        });
        let first = ordered(None, &given);
        assert_eq!(first["List"], given["List"]);
        assert_eq!(first["Tags"], json!([{"Key": "a", "Value": "2"}, {"Key": "b", "Value": "1"}]));
        assert_ne!(first["Set"], given["Set"]);
        assert_eq!(first["Inner"]["Set"], json!(["y", "x"]));
        let sorted = |value: &Value| {
            let mut items: Vec<String> = value.as_array().into_iter().flatten().map(Value::to_string).collect();
            items.sort();
            items
        };
        assert_eq!(sorted(&first["Set"]), sorted(&given["Set"]));
        assert_eq!(ordered(None, &given), first);
        // An unchanged array is not rotated again. Every non-canonical order becomes the canonical one.
        assert_eq!(ordered(Some(&first), &first), first);
        let orders: Vec<Value> = [["a", "b", "c"], ["b", "c", "a"], ["c", "a", "b"], ["c", "b", "a"]]
            .iter()
            .map(|set| ordered(None, &json!({"Set": set}))["Set"].clone())
            .collect();
        let same_as_first = orders.iter().filter(|order| **order == orders[0]).count();
        assert!(same_as_first >= 3 || orders.iter().filter(|order| **order == orders[1]).count() >= 3, "{orders:?}");
        assert_eq!(ordered(None, &json!({"Set": ["a"]})), json!({"Set": ["a"]}));
        assert_eq!(ordered(None, &json!({"Set": ["a", "a"]})), json!({"Set": ["a", "a"]}));
    }
}
