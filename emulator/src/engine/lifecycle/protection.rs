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
    // In a list, one matching element is enough.
    let is_on = |protection: &&Protection| match model.get(&protection.property) {
        Some(Value::Array(elements)) => elements.contains(&protection.is),
        value => value == Some(&protection.is),
    };
    protections.find(is_on)
}
