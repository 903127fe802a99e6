//! Deletion protection.

use serde_json::Value;

use crate::codec::json;
use crate::config::service_data::file::Protection;
use crate::engine::core::Core;

/// Returns the setting that protects this model from deletion, if any.
pub(super) fn active<'c>(core: &'c Core, type_name: &str, model: &str) -> Option<&'c Protection> {
    // Parsing dominates the cost of a transaction, so search for the property name first.
    let mut protections = core.service_data.protections(type_name);
    let mut protections = protections.by_ref().filter(|protection| model.contains(&protection.property)).peekable();
    protections.peek()?;
    let model = json::stored(model);
    protections.find(|protection| model.get(&protection.property).is_some_and(|value| matches(value, &protection.is)))
}

/// In a list, one matching element is enough. An object may have properties that the pattern does not list.
fn matches(value: &Value, pattern: &Value) -> bool {
    match (value, pattern) {
        (Value::Array(elements), _) if !pattern.is_array() => elements.iter().any(|element| matches(element, pattern)),
        (Value::Object(members), Value::Object(parts)) => {
            parts.iter().all(|(name, part)| members.get(name).is_some_and(|member| matches(member, part)))
        }
        _ => value == pattern,
    }
}
