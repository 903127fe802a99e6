//! Rejects synthesized examples that satisfy their schema but would mislead a reader who copies them.

use serde_json::Value;

use crate::package::ResourceSpec;

/// Lowercase name suffixes of the properties that take a credential.
const SECRETS: [&str; 4] = ["password", "passphrase", "privatekey", "secret"];

/// Lowercase name suffixes of the strings that have a syntax of their own.
const DOCUMENTS: [&str; 6] = ["body", "definition", "document", "json", "policy", "policytext"];

/// Returns the reason to omit an example as an error.
pub(super) fn check(resource: &ResourceSpec, inputs: &Value, auto_named: Option<&str>) -> Result<(), String> {
    if let Some(inputs) = inputs.as_object().filter(|inputs| !inputs.is_empty()) {
        return inputs.iter().try_for_each(|(name, value)| check_value(name, value));
    }
    // Many schemas require nothing although the service does, so only a resource without settings may be empty.
    let is_label = |name: &str| matches!(name, "description" | "tags") || Some(name) == auto_named;
    match resource.inputs.keys().all(|name| is_label(name)) {
        true => Ok(()),
        false => Err("the schema does not specify which inputs are needed".to_owned()),
    }
}

fn check_value(name: &str, value: &Value) -> Result<(), String> {
    let lower = name.to_ascii_lowercase();
    let ends_with = |suffixes: &[&str]| suffixes.iter().any(|suffix| lower.ends_with(suffix));
    let defect = match value {
        Value::Object(fields) if !fields.is_empty() => {
            return fields.iter().try_for_each(|(name, value)| check_value(name, value));
        }
        Value::Array(items) if !items.is_empty() => return items.iter().try_for_each(|item| check_value(name, item)),
        Value::Object(_) | Value::Array(_) | Value::Null => "would be empty",
        Value::String(text) if text == "{}" => "would be empty",
        Value::String(text) if text.contains('*') => "would have a wildcard",
        Value::String(_) if ends_with(&SECRETS) || lower == "token" => "would be a secret in plain text",
        Value::String(text) if ends_with(&DOCUMENTS) && text.starts_with("example") => "needs a document",
        Value::String(_) | Value::Bool(_) | Value::Number(_) => return Ok(()),
    };
    Err(format!("{name} {defect}"))
}
