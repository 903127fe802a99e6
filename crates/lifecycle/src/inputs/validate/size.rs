//! Cloud Control's limit on the size of a desired state.

use value::{Map, Value};

/// The maximum length of `DesiredState` in the API model.
const MAX_DESIRED_STATE_CHARS: usize = 262_144;
/// The smallest numbers have over 300 zeros, because they are formatted without an exponent.
const MAX_SCALAR_CHARS: usize = 400;

/// A warning if the known inputs alone exceed the limit.
pub(crate) fn warning(inputs: &Map) -> Option<String> {
    if members_bound(inputs) <= MAX_DESIRED_STATE_CHARS {
        return None;
    }
    let total = object_length(inputs);
    if total <= MAX_DESIRED_STATE_CHARS {
        return None;
    }
    let (largest, _) = inputs.iter().max_by_key(|(_, value)| length(value))?;
    Some(format!(
        "the inputs are about {total} characters long as JSON, but Cloud Control limits the desired state to \
         {MAX_DESIRED_STATE_CHARS}, so creating or replacing this resource will fail; shorten {largest}, or store it in S3 \
         if the type allows that"
    ))
}

/// An upper bound of [`length`] that reads no string and formats no number.
fn bound(value: &Value) -> usize {
    match value.unsecret() {
        Value::String(text) => 2 + 2 * text.len(),
        Value::Array(items) => 2 + items.iter().map(|item| bound(item) + 1).sum::<usize>(),
        Value::Object(members) => members_bound(members),
        _ => MAX_SCALAR_CHARS,
    }
}

fn members_bound(members: &Map) -> usize {
    2 + members.iter().map(|(name, value)| 4 + 2 * name.len() + bound(value)).sum::<usize>()
}

/// Estimates the length as compact JSON. SDK and CloudFormation property names are equally long, with few exceptions.
fn length(value: &Value) -> usize {
    match value.unsecret() {
        Value::String(text) => string_length(text),
        Value::Array(items) => 1 + items.iter().map(|item| length(item) + 1).sum::<usize>().max(1),
        Value::Object(members) => object_length(members),
        other => crate::compare::hints::as_text(other).map_or(0, |text| text.len()),
    }
}

fn object_length(members: &Map) -> usize {
    1 + members.iter().map(|(name, value)| string_length(name) + length(value) + 2).sum::<usize>().max(1)
}

fn string_length(text: &str) -> usize {
    2 + text.chars().count() + text.bytes().filter(|byte| matches!(byte, b'"' | b'\\' | ..b' ')).count()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::{bound, length};

    #[test]
    fn bound_is_never_below_the_length() {
        let numbers = json!([f64::MIN, -f64::MIN_POSITIVE, -5e-324]);
        for json in [json!({}), json!([]), json!({"\"\n": "\\\"\t", "": [[], {}, "é"]}), json!(false), numbers] {
            let value = value::json::from_json(&json);
            assert!(bound(&value) >= length(&value), "{json}");
        }
    }
}
