//! Deserializes JSON into typed values. Errors name the field and use JSON's terms rather than Rust's.

use serde::Deserializer;
use serde::de::DeserializeOwned;

/// Deserializes the first value in `text`. Errors include the line and column.
pub(crate) fn from_str<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    let mut reader = serde_json::Deserializer::from_str(text);
    if super::json::is_within_depth_limit(text) {
        reader.disable_recursion_limit();
    }
    deserialize(&mut reader)
}

/// Deserializes from a JSON reader or a `&Value`.
pub(crate) fn deserialize<'de, T: DeserializeOwned>(
    source: impl Deserializer<'de, Error = serde_json::Error>,
) -> Result<T, String> {
    serde_path_to_error::deserialize(source).map_err(|error| {
        let (path, error) = (error.path(), error.inner());
        let field = if path.iter().next().is_some() { format!("{path}: ") } else { String::new() };
        let position = match error.line() {
            0 => String::new(),
            line => format!(" at line {line} column {}", error.column()),
        };
        let message = error.to_string();
        let message = message.strip_suffix(&position).unwrap_or(&message);
        format!("{field}{}{position}", type_mismatch(message).as_deref().unwrap_or(message))
    })
}

/// Rewrites serde's message for a wrong type. A string value is not quoted because it may be a secret.
fn type_mismatch(message: &str) -> Option<String> {
    let rest = message.strip_prefix("invalid type: ").or_else(|| message.strip_prefix("invalid value: "))?;
    let (found, expected) = rest.rsplit_once(", expected ")?;
    Some(format!("expected {}, found {}", json_term(expected), json_term(found)))
}

/// Translates serde's description of a type or value.
pub(super) fn json_term(description: &str) -> &str {
    match description.trim_start_matches("a ").split(' ').next() {
        Some("u64" | "usize") => "a non-negative integer",
        Some("u32") => "an integer from 0 to 4294967295",
        Some("u16") => "an integer from 0 to 65535",
        Some("f64") => "a number",
        Some("string") => "a string",
        Some("sequence" | "tuple") => "an array",
        Some("map" | "struct") => "an object",
        _ => description,
    }
}
