//! Validates the schema keywords that constrain a single value.

use std::collections::HashMap;

use serde_json::Value as Json;

use super::combinations::Validity;
use super::instance::{Instance, Members, Shape};
use super::messages::{Bound, DisplayValue, Range, Violation};
use super::schema::{Node, names};

/// Whether the value satisfies the `type` keyword.
pub(super) fn has_type(node: Node<'_>, instance: &Instance<'_>) -> bool {
    let is = |kind: &str| match (&instance.shape, kind) {
        (Shape::Unknown, _) => true,
        (Shape::Bool(_), kind) => kind == "boolean",
        (Shape::Number(number), "integer") => number.fract() == 0.0,
        (Shape::Number(_), kind) => kind == "number",
        (Shape::String(_), kind) => kind == "string",
        (Shape::Items(_), kind) => kind == "array",
        (Shape::Members(_), kind) => kind == "object",
    };
    match node.get("type") {
        Some(Json::String(kind)) => is(kind),
        kinds @ Some(Json::Array(_)) => names(kinds).any(is),
        _ => true,
    }
}

pub(super) fn type_mismatch<'v>(node: Node<'v>, instance: &Instance<'_>) -> Violation<'v> {
    let found = match &instance.shape {
        Shape::Unknown => "an unknown",
        Shape::Bool(_) => "a boolean",
        Shape::Number(_) => "a number",
        Shape::String(_) => "a string",
        Shape::Items(_) => "an array",
        Shape::Members(_) => "an object",
    };
    let kinds = node.get("type");
    Violation::Kind { found, allowed: kinds.and_then(Json::as_str).into_iter().chain(names(kinds)).collect() }
}

/// Appends the value's own violations to `found`. `type`, required properties, combinators and the schemas of children
/// are left to the caller.
pub(super) fn check<'v>(node: Node<'v>, instance: &Instance<'v>, found: &mut Vec<Violation<'v>>) -> Validity {
    let before = found.len();
    let mut undecided = false;
    match &instance.shape {
        Shape::Unknown => undecided = true,
        Shape::Bool(boolean) => check_enum(node, DisplayValue::Bool(*boolean), instance, found),
        Shape::Number(number) => {
            check_enum(node, DisplayValue::Number(*number), instance, found);
            check_bounds(node, *number, instance, found);
        }
        Shape::String(text) => {
            check_enum(node, DisplayValue::String(text), instance, found);
            undecided = check_string(node, text, instance, found);
        }
        Shape::Items(items) => undecided = check_array(node, items, found),
        Shape::Members(members) => undecided = check_object(node, members, instance, found),
    }
    match found.len() > before {
        true => Validity::No,
        false if undecided => Validity::Unknown,
        false => Validity::Yes,
    }
}

pub(super) fn display_value<'v>(value: DisplayValue<'v>, instance: &Instance<'_>) -> DisplayValue<'v> {
    if instance.secret { DisplayValue::Secret } else { value }
}

fn check_enum<'v>(node: Node<'v>, value: DisplayValue<'v>, instance: &Instance<'_>, found: &mut Vec<Violation<'v>>) {
    let equals = |json: &Json| match value {
        DisplayValue::String(text) => json.as_str() == Some(text),
        DisplayValue::Number(number) => json.as_f64() == Some(number),
        DisplayValue::Bool(boolean) => json.as_bool() == Some(boolean),
        DisplayValue::Secret => true,
    };
    let equals_ignoring_case = |json: &Json| match (value, json.as_str()) {
        (DisplayValue::String(text), Some(allowed)) => text.eq_ignore_ascii_case(allowed),
        _ => equals(json),
    };
    let listed = |keyword| node.get(keyword).and_then(Json::as_array).map(Vec::as_slice).filter(|all| !all.is_empty());
    let unmet = listed("enum")
        .or_else(|| node.get("const").map(std::slice::from_ref))
        .filter(|allowed| !allowed.iter().any(equals))
        .or_else(|| listed("enumCaseInsensitive").filter(|allowed| !allowed.iter().any(equals_ignoring_case)));
    if let Some(allowed) = unmet {
        found.push(Violation::NotInEnum { value: display_value(value, instance), allowed: allowed.iter().collect() });
    }
}

fn check_bounds<'v>(node: Node<'v>, number: f64, instance: &Instance<'_>, found: &mut Vec<Violation<'v>>) {
    // Depending on the schema draft, an exclusive bound is a number or a boolean.
    let bound = |keyword: &str, exclusive_keyword: &str| match node.number(exclusive_keyword) {
        Some(value) => Some(Bound { value, exclusive: true }),
        None => node.number(keyword).map(|value| Bound { value, exclusive: node.boolean(exclusive_keyword) }),
    };
    let range = Range::new(bound("minimum", "exclusiveMinimum"), bound("maximum", "exclusiveMaximum"));
    if !range.contains(number) {
        found.push(Violation::Bounds { value: display_value(DisplayValue::Number(number), instance), range });
    }
    if let Some(of) = node.number("multipleOf").filter(|of| *of > 0.0) {
        // Allow for floating-point error.
        let quotient = number / of;
        if (quotient - quotient.round()).abs() > 1e-9 * quotient.abs().max(1.0) {
            found.push(Violation::Multiple { value: display_value(DisplayValue::Number(number), instance), of });
        }
    }
}

/// Validates a string. Returns true if its pattern cannot be evaluated.
fn check_string<'v>(node: Node<'v>, text: &'v str, instance: &Instance<'_>, found: &mut Vec<Violation<'v>>) -> bool {
    let range = Range::counts(node.count("minLength"), node.count("maxLength"));
    let count = text.chars().count();
    if !range.contains_count(count) {
        found.push(Violation::Length { count: (!instance.secret).then_some(count), range });
    }
    let Some(pattern) = node.text("pattern") else { return false };
    match node.finds(pattern, text) {
        Some(true) => false,
        Some(false) => {
            let value = display_value(DisplayValue::String(text), instance);
            found.push(Violation::Pattern { value, pattern, description: node.text("expected") });
            false
        }
        None => true,
    }
}

/// Validates an array. Returns true if unknown elements leave the result undecided.
fn check_array<'v>(node: Node<'v>, items: &[Instance<'_>], found: &mut Vec<Violation<'v>>) -> bool {
    let range = Range::counts(node.count("minItems"), node.count("maxItems"));
    if !range.contains_count(items.len()) {
        found.push(Violation::Items { count: items.len(), range });
    }
    if items.len() < 2 || !node.boolean("uniqueItems") {
        return false;
    }
    let mut undecided = false;
    let mut seen = HashMap::new();
    for (index, item) in items.iter().enumerate() {
        let mut key = String::new();
        if !serialize(item, &mut key) {
            undecided = true;
        } else if let Some(first) = seen.get(&key) {
            found.push(Violation::Duplicate { first: *first, second: index });
            return undecided;
        } else {
            seen.insert(key, index);
        }
    }
    undecided
}

/// Serializes a value canonically. Returns false if it contains an unknown.
pub(super) fn serialize(instance: &Instance<'_>, text: &mut String) -> bool {
    match &instance.shape {
        Shape::Unknown => return false,
        Shape::Bool(boolean) => text.push_str(if *boolean { "true" } else { "false" }),
        // Adding zero normalizes negative zero.
        Shape::Number(number) => text.push_str(&(number + 0.0).to_string()),
        Shape::String(string) => text.push_str(&format!("{string:?}")),
        Shape::Items(items) => {
            text.push('[');
            for item in items {
                if !serialize(item, text) {
                    return false;
                }
                text.push(',');
            }
            text.push(']');
        }
        Shape::Members(members) => {
            text.push('{');
            for (name, _, member) in members.iter() {
                text.push_str(&format!("{name:?}:"));
                if !serialize(member, text) {
                    return false;
                }
                text.push(',');
            }
            text.push('}');
        }
    }
    true
}

/// Validates an object. Returns true if unknowns, secretness or a key pattern leave the result undecided.
fn check_object<'v>(
    node: Node<'v>,
    members: &Members<'v>,
    instance: &Instance<'_>,
    found: &mut Vec<Violation<'v>>,
) -> bool {
    let range = Range::counts(node.count("minProperties"), node.count("maxProperties"));
    let count = members.iter().len();
    let mut undecided = instance.secret || members.iter().any(|(_, _, member)| matches!(member.shape, Shape::Unknown));
    // An unknown may resolve to null.
    if !undecided && !range.contains_count(count) {
        found.push(Violation::Keys { count, range });
    }
    // Only map keys are checked here; `kinds` checks property names.
    if node.get("properties").is_none() && node.get("patternProperties").is_some() {
        for (key, ..) in members.iter() {
            match node.allows_member(key) {
                Some(true) => {}
                Some(false) => {
                    let patterns = node.entries("patternProperties").map(|(pattern, _)| pattern).collect();
                    found.push(Violation::Key { key, is_secret: instance.secret, patterns });
                }
                None => undecided = true,
            }
        }
    }
    undecided
}
