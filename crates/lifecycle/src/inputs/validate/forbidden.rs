//! Explains violations of the `not` keyword.

use serde_json::Value as Json;

use super::combinations::{Evaluator, Validity};
use super::instance::{Instance, Members, Presence, Shape};
use super::keywords::display_value;
use super::messages::{DisplayValue, Violation};
use super::schema::{Node, names};

/// The properties that make an object match a `not` schema.
#[derive(Debug, Default)]
pub(super) struct ForbiddenProperties {
    /// The SDK names of the properties.
    pub(crate) names: Vec<String>,
    /// Whether their values matter, rather than only their presence.
    pub(crate) by_value: bool,
}

/// Describes a value that matches the `not` schema.
pub(super) fn forbidden<'v>(
    evaluator: &Evaluator,
    instance: &Instance<'v>,
    not: Node<'v>,
    depth: usize,
) -> Violation<'v> {
    let not = not.resolved().unwrap_or(not);
    let value = match &instance.shape {
        Shape::Bool(boolean) => DisplayValue::Bool(*boolean),
        Shape::Number(number) => DisplayValue::Number(*number),
        Shape::String(text) => DisplayValue::String(text),
        Shape::Members(members) => {
            let mut offending = ForbiddenProperties::default();
            collect(evaluator, instance, members, not, depth, &mut offending);
            return Violation::Forbidden(offending);
        }
        Shape::Unknown | Shape::Items(_) => return Violation::Forbidden(ForbiddenProperties::default()),
    };
    let value = display_value(value, instance);
    let among: Vec<&Json> = not.get("enum").and_then(Json::as_array).into_iter().flatten().collect();
    Violation::ForbiddenValue { value, among, pattern: not.text("pattern") }
}

/// Collects the present properties that a matching schema mentions.
fn collect(
    evaluator: &Evaluator,
    instance: &Instance<'_>,
    members: &Members<'_>,
    node: Node<'_>,
    depth: usize,
    found: &mut ForbiddenProperties,
) {
    let by_value: Vec<&str> = node.entries("properties").map(|(name, _)| name).collect();
    let given = |name: &&str| members.presence(name, instance.secret) == Presence::Given;
    for name in names(node.get("required")).chain(by_value.iter().copied()).filter(given) {
        let name = members.sdk_name(name);
        if !found.names.iter().any(|known| known == name) {
            found.names.push(name.to_owned());
        }
    }
    found.by_value |= by_value.iter().any(given);
    for keyword in ["allOf", "anyOf", "oneOf"] {
        for arm in node.nodes(keyword) {
            if evaluator.evaluate(instance, arm, depth + 1) == Validity::Yes
                && let Some(arm) = arm.resolved()
            {
                collect(evaluator, instance, members, arm, depth + 1, found);
            }
        }
    }
}
