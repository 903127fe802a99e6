//! Traverses documents along possibly irregular property paths.

use cfn::{Segment, escape_token};
use serde_json::Value;

use crate::codec::json;

/// Collects every matching value with its concrete pointer.
pub(super) fn find_at<'v>(
    value: &'v Value,
    segments: &[Segment],
    at: &mut String,
    found: &mut Vec<(String, &'v Value)>,
) {
    let Some((segment, rest)) = segments.split_first() else {
        found.push((at.clone(), value));
        return;
    };

    let length = at.len();
    let mut descend = |key: &str, value: &'v Value, rest: &[Segment]| {
        at.push('/');
        at.push_str(&escape_token(key));
        find_at(value, rest, at, found);
        at.truncate(length);
    };

    match (value, segment) {
        (Value::Array(items), Segment::Each) => {
            items.iter().enumerate().for_each(|(index, item)| descend(&index.to_string(), item, rest));
        }
        // Assume a missing `*`.
        (Value::Array(items), Segment::Name(_)) => {
            items.iter().enumerate().for_each(|(index, item)| descend(&index.to_string(), item, segments));
        }
        (Value::Object(fields), Segment::Each) => fields.iter().for_each(|(key, field)| descend(key, field, rest)),
        (Value::Object(fields), Segment::Name(name)) => match fields.get(name) {
            Some(field) => descend(name, field, rest),
            None if is_keyword(name, fields) => find_at(value, rest, at, found),
            None => {}
        },
        (Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_), _) => {}
    }
}

/// Removes every matching value and prunes emptied properties. Returns whether anything was removed.
pub(super) fn remove_at(value: &mut Value, segments: &[Segment]) -> bool {
    let Some((segment, rest)) = segments.split_first() else { return false };
    match (value, segment) {
        (Value::Array(items), Segment::Each) => {
            if rest.is_empty() {
                let any = !items.is_empty();
                items.clear();
                return any;
            }
            remove_in_each(items, rest)
        }
        (Value::Array(items), Segment::Name(_)) => remove_in_each(items, segments),
        (Value::Object(fields), Segment::Each) => {
            let before = fields.len();
            let mut any = false;
            fields.retain(|_, field| {
                let removed = !rest.is_empty() && remove_at(field, rest);
                any |= removed;
                let is_emptied = removed && json::is_empty(field);
                !rest.is_empty() && !is_emptied
            });
            any || fields.len() != before
        }
        (Value::Object(fields), Segment::Name(name)) => {
            if rest.is_empty() {
                return fields.remove(name).is_some();
            }
            let Some(field) = fields.get_mut(name) else {
                return is_keyword(name, fields) && {
                    let mut whole = Value::Object(std::mem::take(fields));
                    let removed = remove_at(&mut whole, rest);
                    if let Value::Object(back) = whole {
                        *fields = back;
                    }
                    removed
                };
            };

            let removed = remove_at(field, rest);
            if removed && json::is_empty(field) {
                fields.remove(name);
            }
            removed
        }
        (Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_), _) => false,
    }
}

fn remove_in_each(items: &mut [Value], segments: &[Segment]) -> bool {
    let mut any = false;
    for item in items {
        any |= remove_at(item, segments);
    }
    any
}

/// Whether a segment is a stray schema keyword rather than a property of the object.
fn is_keyword(name: &str, fields: &serde_json::Map<String, Value>) -> bool {
    matches!(name, "properties" | "items" | "oneOf" | "anyOf" | "allOf") && !fields.contains_key(name)
}
