//! Depth-limited JSON parsing and helpers for JSON values.

use serde_json::Value;

/// The maximum nesting depth of an input document.
pub(crate) const DEPTH_LIMIT: usize = 128;

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum JsonError {
    /// Nested deeper than [`DEPTH_LIMIT`].
    TooDeep,
    /// A syntax error. The input is not quoted because it may contain secrets.
    Syntax { line: usize, column: usize },
}

impl JsonError {
    /// Sets the line number, for a document that is one line of a larger input.
    pub(crate) fn on_line(self, line: usize) -> JsonError {
        match self {
            JsonError::Syntax { column, .. } => JsonError::Syntax { line, column },
            JsonError::TooDeep => JsonError::TooDeep,
        }
    }
}

impl std::fmt::Display for JsonError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            JsonError::TooDeep => write!(f, "nested deeper than {DEPTH_LIMIT} levels"),
            JsonError::Syntax { line, column } => write!(f, "not valid JSON at line {line} column {column}"),
        }
    }
}

/// Parses a document. The last of duplicate keys wins.
///
/// Depth is checked first, which bounds the recursion here and in code that walks the value.
pub(crate) fn parse(text: &str) -> Result<Value, JsonError> {
    if !is_within_depth_limit(text) {
        return Err(JsonError::TooDeep);
    }
    let mut reader = serde_json::Deserializer::from_str(text);
    reader.disable_recursion_limit();
    let syntax = |error: serde_json::Error| JsonError::Syntax { line: error.line(), column: error.column() };
    let value = serde::Deserialize::deserialize(&mut reader).map_err(syntax)?;
    reader.end().map_err(syntax)?;
    Ok(value)
}

/// The depth limit for stored models, which defaults can make deeper than the input.
const STORED_LIMIT: usize = 2 * DEPTH_LIMIT;

/// Parses JSON that the emulator serialized itself. Returns `Null` if it is invalid or too deep.
pub(crate) fn stored(text: &str) -> Value {
    if cfn::json::depth(text.as_bytes()) > STORED_LIMIT {
        return Value::Null;
    }
    let mut reader = serde_json::Deserializer::from_str(text);
    reader.disable_recursion_limit();
    serde::Deserialize::deserialize(&mut reader).unwrap_or_default()
}

/// Iterates over the strings in an optional array.
pub(crate) fn strings(list: Option<&Value>) -> impl Iterator<Item = &str> {
    list.and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str)
}

/// Returns the nesting depth of a value, capped at `limit + 1`.
pub(crate) fn depth(value: &Value, limit: usize) -> usize {
    let deepest = match value {
        Value::Array(items) if limit > 0 => items.iter().map(|item| depth(item, limit - 1)).max(),
        Value::Object(fields) if limit > 0 => fields.values().map(|field| depth(field, limit - 1)).max(),
        Value::Array(_) | Value::Object(_) => Some(0),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => return 0,
    };
    deepest.unwrap_or(0) + 1
}

/// Compares documents, treating `1` and `1.0` as equal (RFC 6902, section 4.6).
pub(crate) fn equal(left: &Value, right: &Value) -> bool {
    match (left, right) {
        (Value::Number(a), Value::Number(b)) => a == b || (a.is_f64() != b.is_f64() && a.as_f64() == b.as_f64()),
        (Value::Array(a), Value::Array(b)) => a.len() == b.len() && a.iter().zip(b).all(|(a, b)| equal(a, b)),
        (Value::Object(a), Value::Object(b)) => {
            a.len() == b.len() && a.iter().all(|(key, a)| b.get(key).is_some_and(|b| equal(a, b)))
        }
        _ => left == right,
    }
}

/// Recursively removes null properties and any properties that become empty as a result.
pub(crate) fn prune_nulls(value: &mut Value) {
    match value {
        Value::Object(fields) => fields.retain(|_, field| {
            let was_empty = is_empty(field);
            prune_nulls(field);
            !field.is_null() && (was_empty || !is_empty(field))
        }),
        Value::Array(items) => items.iter_mut().for_each(prune_nulls),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Whether a value is an empty object or array.
pub(crate) fn is_empty(value: &Value) -> bool {
    match value {
        Value::Object(fields) => fields.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => false,
    }
}

pub(super) fn is_within_depth_limit(text: &str) -> bool {
    cfn::json::depth(text.as_bytes()) <= DEPTH_LIMIT
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn depth_is_bounded_before_reading() {
        let nested = |depth: usize| format!("{}1{}", "[".repeat(depth), "]".repeat(depth));
        assert!(parse(&nested(128)).is_ok());
        assert_eq!(parse(&nested(129)), Err(JsonError::TooDeep));
        assert_eq!(parse(&nested(1_000_000)), Err(JsonError::TooDeep));
        assert_eq!(stored(&nested(1_000_000)), Value::Null);
        assert_ne!(stored(&nested(129)), Value::Null);
        assert!(parse(r#"{"a":"[[[[\"{{{"}"#).is_ok());
        assert!(matches!(parse("{} x"), Err(JsonError::Syntax { .. })));
        assert_eq!(parse(r#"{"a":1,"a":2}"#), Ok(json!({"a": 2})));
        assert_eq!(depth(&json!([[1], {"a": [2]}]), 10), 3);
        assert_eq!(depth(&json!([[[[1]]]]), 1), 2);
    }

    #[test]
    fn numbers_are_compared_by_value() {
        assert!(equal(&json!({"a": [1]}), &json!({"a": [1.0]})));
        assert!(!equal(&json!(1), &json!("1")));
        assert!(!equal(&json!({"a": 1}), &json!({"a": 1, "b": 2})));
    }

    #[test]
    fn pruning_removes_nulls_and_emptied_parents() {
        let mut value = json!({"a": null, "b": {"c": null}, "d": {}, "e": [{"f": null}]});
        prune_nulls(&mut value);
        assert_eq!(value, json!({"d": {}, "e": [{}]}));
    }

    #[test]
    fn object_keys_are_serialized_in_sorted_order() {
        // Enabling serde_json's `preserve_order` anywhere would change all of the emulator's output.
        assert_eq!(json!({"b": 1, "a": 2}).to_string(), r#"{"a":2,"b":1}"#);
    }
}
