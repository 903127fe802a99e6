//! The keywords that constrain one scalar. As in a template, `"443"` equals `443` and `"true"` equals `true`: the rules
//! were written that way, and many properties that hold numbers are strings.

use std::borrow::Cow;
use std::net::{Ipv4Addr, Ipv6Addr};
use std::time::Duration;

use aws_smithy_types::date_time::{DateTime, Format};
use serde_json::Value as Json;

use super::super::combinations::Validity;
use super::super::instance::{Instance, Shape};
use super::super::messages::{Bound, DisplayValue, Range};
use super::super::schema::Node;
use crate::diagnostics::suggest::closest;

/// A problem with a value, and its fix.
pub(super) struct Problem {
    pub(crate) what: String,
    pub(crate) fix: String,
}

impl Problem {
    pub(super) fn new(what: impl Into<String>, fix: impl Into<String>) -> Self {
        Self { what: what.into(), fix: fix.into() }
    }
}

pub(super) fn text<'a>(instance: &Instance<'a>) -> Option<Cow<'a, str>> {
    match instance.shape {
        Shape::String(text) => Some(text.into()),
        Shape::Number(number) => Some(number.to_string().into()),
        Shape::Bool(boolean) => Some(boolean.to_string().into()),
        Shape::Unknown | Shape::Items(_) | Shape::Members(_) => None,
    }
}

pub(super) fn number(instance: &Instance<'_>) -> Option<f64> {
    match instance.shape {
        Shape::Number(number) => Some(number),
        Shape::String(text) => text.parse().ok().filter(|number: &f64| number.is_finite()),
        _ => None,
    }
}

/// The value as a message shows it.
pub(super) fn shown(instance: &Instance<'_>) -> String {
    match instance.shape {
        _ if instance.secret => DisplayValue::Secret.to_string(),
        Shape::String(text) => DisplayValue::String(text).to_string(),
        Shape::Number(number) => number.to_string(),
        Shape::Bool(boolean) => boolean.to_string(),
        Shape::Unknown => "an unknown".to_owned(),
        Shape::Items(_) => "a list".to_owned(),
        Shape::Members(_) => "an object".to_owned(),
    }
}

fn types(node: Node<'_>) -> impl Iterator<Item = &str> {
    node.text("type").into_iter().chain(node.names("type"))
}

pub(super) fn has_type(node: Node<'_>, instance: &Instance<'_>) -> bool {
    node.get("type").is_none()
        || types(node).any(|kind| match kind {
            "object" => matches!(instance.shape, Shape::Members(_)),
            "array" => matches!(instance.shape, Shape::Items(_)),
            "string" => matches!(instance.shape, Shape::String(_) | Shape::Number(_) | Shape::Bool(_)),
            "number" => number(instance).is_some(),
            "integer" => number(instance).is_some_and(|number| number.fract() == 0.0),
            "boolean" => [true, false].into_iter().any(|boolean| equals(instance, &boolean.into())),
            _ => false,
        })
}

pub(super) fn wrong_type(node: Node<'_>, instance: &Instance<'_>) -> Problem {
    let kinds = Vec::from_iter(types(node).map(str::to_owned));
    Problem::new(format!("{} has the wrong type", shown(instance)), format!("use the type {}", alternatives(&kinds)))
}

fn equals(instance: &Instance<'_>, json: &Json) -> bool {
    let Some(text) = text(instance) else { return false };
    match json {
        Json::String(other) => text == other.as_str(),
        Json::Bool(boolean) => text.eq_ignore_ascii_case(if *boolean { "true" } else { "false" }),
        other => number(instance).is_some_and(|number| Some(number) == other.as_f64()),
    }
}

/// The values of `enum` or `const`.
fn listed(node: Node<'_>) -> Option<&[Json]> {
    node.get("enum").and_then(Json::as_array).map(Vec::as_slice).or_else(|| node.get("const").map(std::slice::from_ref))
}

pub(super) fn is_listed(node: Node<'_>, instance: &Instance<'_>) -> bool {
    listed(node).is_none_or(|values| values.iter().any(|value| equals(instance, value)))
}

fn range(node: Node<'_>) -> Option<Range> {
    let bound = |inclusive, exclusive| {
        let bound = node.number(exclusive).map(|value| Bound { value, exclusive: true });
        bound.or_else(|| node.number(inclusive).map(|value| Bound { value, exclusive: false }))
    };
    let min = bound("minimum", "exclusiveMinimum");
    let max = bound("maximum", "exclusiveMaximum");
    if min.is_some() || max.is_some() { Some(Range::new(min, max)) } else { None }
}

/// Evaluates the bounds, the pattern and the format.
pub(super) fn satisfies(node: Node<'_>, instance: &Instance<'_>) -> Validity {
    let is_outside = |number: f64| {
        range(node).is_some_and(|range| !range.contains(number))
            || node.number("multipleOf").is_some_and(|step| number % step != 0.0)
    };
    if number(instance).is_some_and(is_outside) {
        return Validity::No;
    }
    let Some(text) = text(instance) else { return Validity::Yes };
    let matches = node.text("pattern").map(|pattern| node.finds(pattern, &text));
    let has_format = node.text("format").map(|format| match format {
        "ipv4" => Some(text.parse::<Ipv4Addr>().is_ok()),
        "ipv6" => Some(text.parse::<Ipv6Addr>().is_ok()),
        _ => None,
    });
    let results = matches.into_iter().chain(has_format).map(|result| match result {
        Some(true) => Validity::Yes,
        Some(false) => Validity::No,
        None => Validity::Unknown,
    });
    results.min().unwrap_or(Validity::Yes)
}

/// Describes the values that a schema allows. `expected` is a description that replaces a long pattern.
pub(super) fn allowed(node: Node<'_>) -> Vec<String> {
    if let Some(expected) = node.text("expected") {
        return vec![expected.to_owned()];
    }
    if let Some(values) = listed(node) {
        // Rules list `443` beside `"443"`.
        let mut distinct: Vec<String> = Vec::new();
        for value in values.iter().map(Json::to_string) {
            if !distinct.iter().any(|known| known.trim_matches('"').eq_ignore_ascii_case(value.trim_matches('"'))) {
                distinct.push(value);
            }
        }
        return distinct;
    }
    let parts = [
        range(node).map(|range| range.to_string()),
        node.number("multipleOf").map(|step| format!("a multiple of {step}")),
        node.text("format").map(|format| format!("the format {format}")),
        node.text("pattern").map(|pattern| format!("a value that matches {pattern}")),
    ];
    let own = Vec::from_iter(parts.into_iter().flatten()).join(", ");
    if own.is_empty() {
        node.nodes("anyOf").chain(node.nodes("oneOf")).filter_map(Node::resolved).flat_map(plain_arm).collect()
    } else {
        vec![own]
    }
}

/// Skips an arm that has arms, which could be circular.
fn plain_arm(arm: Node<'_>) -> Vec<String> {
    if arm.get("anyOf").or(arm.get("oneOf")).is_some() { Vec::new() } else { allowed(arm) }
}

/// The problem of a value that a schema does not allow.
pub(super) fn unexpected(instance: &Instance<'_>, node: Node<'_>) -> Problem {
    let allowed = allowed(node);
    let fix = if allowed.is_empty() { "another value".to_owned() } else { alternatives(&allowed) };
    Problem::new(format!("{} is not allowed", shown(instance)), format!("use {fix}"))
}

/// The problem of a missing property, with the values that its schema lists.
pub(super) fn missing(node: Option<Node<'_>>) -> Problem {
    let fix = match node.filter(|node| listed(*node).is_some()) {
        Some(node) => format!("set it to {}", alternatives(&allowed(node))),
        None => "set it".to_owned(),
    };
    Problem::new("is required", fix)
}

/// The problem of a value that matches a `not` schema. For a secret, the schema would narrow down the value.
pub(super) fn excluded(instance: &Instance<'_>, not: Node<'_>) -> Problem {
    let fix = match range(not) {
        Some(range) if !instance.secret => format!("use a value that is not {range}"),
        _ => "use another value".to_owned(),
    };
    Problem::new(format!("{} is not allowed", shown(instance)), fix)
}

/// The problem of a key that violates `propertyNames`.
pub(super) fn bad_key(key: &str, names: Node<'_>) -> Problem {
    let fix = closest(key, names.names("enum")).map(|known| format!("rename it to {known:?}"));
    Problem::new("this key is not allowed", fix.unwrap_or_else(|| "rename or remove it".to_owned()))
}

/// Looks the value up in the table under `lifecycle`, and describes it if one of its dates has passed.
pub(super) fn deprecation(node: Node<'_>, instance: &Instance<'_>, now: Duration) -> Option<Problem> {
    let entry = node.get("lifecycle")?.get(text(instance)?.as_ref())?;
    let now = DateTime::from_secs(i64::try_from(now.as_secs()).ok()?).fmt(Format::DateTime).ok()?;
    let date = |name: &str| entry.get(name)?.as_str();
    // ISO dates sort as strings.
    if !["deprecated", "create-block", "update-block"].into_iter().filter_map(date).any(|date| date <= now.as_str()) {
        return None;
    }
    // The dates and the successor would identify the value.
    if instance.secret {
        return Some(Problem::new("the secret value is deprecated", "use a newer one"));
    }
    let mut what = format!("{} is deprecated", shown(instance));
    what.extend(date("deprecated").map(|date| format!(" since {date}")));
    let blocks = [("create-block", "creates"), ("update-block", "updates")].into_iter();
    let blocks = Vec::from_iter(blocks.filter_map(|(name, action)| Some(format!("{action} from {}", date(name)?))));
    if !blocks.is_empty() {
        what.push_str(&format!(", and AWS blocks {}", blocks.join(" and ")));
    }
    Some(Problem::new(what, date("successor").map_or("use a newer one".to_owned(), |name| format!("use {name:?}"))))
}

/// Joins as in `a, b or c`.
pub(super) fn alternatives(items: &[String]) -> String {
    match items.split_last() {
        Some((last, rest)) if !rest.is_empty() => format!("{} or {last}", rest.join(", ")),
        _ => items.concat(),
    }
}
