//! Parsers for primitive keyword values.

use crate::error::SchemaError;
use crate::location::Location;
use serde_json::{Map, Value};

/// Describes a value's JSON type for error messages.
pub fn kind(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "a boolean",
        Value::Number(_) => "a number",
        Value::String(_) => "a string",
        Value::Array(_) => "an array",
        Value::Object(_) => "an object",
    }
}

fn type_error(at: &Location<'_>, expected: &str, found: &Value) -> SchemaError {
    at.error(format!("expected {expected}, found {}", kind(found)))
}

pub(crate) fn text(at: &Location<'_>, value: Value) -> Result<String, SchemaError> {
    match value {
        Value::String(text) => Ok(text),
        other => Err(type_error(at, "a string", &other)),
    }
}

pub(crate) fn boolean(at: &Location<'_>, value: &Value) -> Result<bool, SchemaError> {
    value.as_bool().ok_or_else(|| type_error(at, "a boolean", value))
}

pub(crate) fn object(at: &Location<'_>, value: Value) -> Result<Map<String, Value>, SchemaError> {
    match value {
        Value::Object(fields) => Ok(fields),
        other => Err(type_error(at, "an object", &other)),
    }
}

pub(crate) fn array(at: &Location<'_>, value: Value) -> Result<Vec<Value>, SchemaError> {
    match value {
        Value::Array(elements) => Ok(elements),
        other => Err(type_error(at, "an array", &other)),
    }
}

/// Parses an array of strings, or a single string.
pub(crate) fn strings(at: &Location<'_>, value: Value) -> Result<Vec<String>, SchemaError> {
    match value {
        Value::String(text) => Ok(vec![text]),
        Value::Array(elements) => {
            elements.into_iter().enumerate().map(|(index, element)| text(&at.index(index), element)).collect()
        }
        other => Err(type_error(at, "an array of strings", &other)),
    }
}

/// Parses a count, truncating fractions and clamping negative numbers to 0.
pub(crate) fn count(at: &Location<'_>, value: &Value) -> Result<u64, SchemaError> {
    match value {
        Value::Number(number) => Ok(number.as_u64().unwrap_or_else(|| number.as_f64().unwrap_or(0.0) as u64)),
        other => Err(type_error(at, "a number", other)),
    }
}
