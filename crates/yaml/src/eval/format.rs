//! Values as text and JSON. The output matches the reference host's, because a different string is a diff.
//! The exception is the exponent notation of interpolated numbers, which matches only with `legacy_values`.

use std::ops::Range;

use value::Value;

use super::operand::{Operand, is_byte_string};
use crate::diagnostic::Result;
use crate::settings::Settings;

/// Formats a value for interpolation.
pub(super) fn text(operand: Operand<'_>, settings: Settings) -> Result<String> {
    Ok(match operand.value {
        Value::Null => "<nil>".to_owned(),
        Value::Bool(value) => value.to_string(),
        Value::Number(value) if settings.legacy_values => number_with(*value, 1e-4..1e6, 2),
        Value::Number(value) => number(*value),
        Value::String(text) => text.clone(),
        Value::Array(_) => format!("[{}]", join(operand.items()?.map(|item| text(item, settings)), " ")?),
        Value::Object(_) if !is_byte_string(operand.value) => {
            let fields = operand.fields()?.map(|(key, field)| Ok(format!("{key}:{}", text(field, settings)?)));
            format!("map[{}]", join(fields, " ")?)
        }
        _ => return Err(operand.expected("a string, number or boolean")),
    })
}

/// Formats compact JSON with sorted keys.
pub(super) fn json(operand: Operand<'_>) -> Result<String> {
    Ok(match operand.value {
        Value::Null => "null".to_owned(),
        Value::Bool(value) => value.to_string(),
        Value::Number(value) if value.is_finite() => number(*value),
        Value::String(text) => json_string(text),
        Value::Array(_) => format!("[{}]", join(operand.items()?.map(json), ",")?),
        Value::Object(_) if !is_byte_string(operand.value) => {
            let fields = operand.fields()?.map(|(key, field)| Ok(format!("{}:{}", json_string(key), json(field)?)));
            format!("{{{}}}", join(fields, ",")?)
        }
        _ => return Err(operand.expected("a value that JSON can represent")),
    })
}

pub(super) fn number(value: f64) -> String {
    number_with(value, 1e-6..1e21, 1)
}

/// Uses an exponent of at least `exponent_digits` digits if the magnitude is outside `positional`.
fn number_with(value: f64, positional: Range<f64>, exponent_digits: usize) -> String {
    match format!("{value:e}").split_once('e') {
        Some((mantissa, exponent)) if value != 0.0 && !positional.contains(&value.abs()) => {
            let (sign, digits) = exponent.strip_prefix('-').map_or(('+', exponent), |digits| ('-', digits));
            format!("{mantissa}e{sign}{digits:0>exponent_digits$}")
        }
        _ => value.to_string(),
    }
}

/// Also escapes the characters that Go's encoder escapes for use in HTML.
fn json_string(text: &str) -> String {
    let escape = |json: String, character: char| json.replace(character, &format!("\\u{:04x}", u32::from(character)));
    ['<', '>', '&', '\u{2028}', '\u{2029}'].into_iter().fold(serde_json::Value::from(text).to_string(), escape)
}

fn join(parts: impl Iterator<Item = Result<String>>, separator: &str) -> Result<String> {
    Ok(parts.collect::<Result<Vec<_>>>()?.join(separator))
}
