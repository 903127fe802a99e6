//! Opens the envelopes that a provider flattens but a language host must pass on.

use value::{Map, Output, Reference, Value};

use super::envelope::{self, BYTE_STRING_SIGNATURE, OUTPUT_SIGNATURE, REFERENCE_SIGNATURE, SIGNATURE_KEY};
use super::error::CodecError;
use super::location::Location;
use super::options::DecodeOptions;

/// Like [`envelope::open`], but keeps outputs, references and byte strings instead of flattening them.
pub(super) fn open(fields: Map, location: &Location<'_>) -> Result<Value, CodecError> {
    let flatten = |fields| envelope::open(fields, DecodeOptions::KEEP, location);
    let string = |value: &Value| value.as_str().map(str::to_owned);
    match fields.get(SIGNATURE_KEY).and_then(Value::as_str) {
        Some(OUTPUT_SIGNATURE) => {
            let urns = fields.get("dependencies").and_then(Value::as_array).unwrap_or_default();
            let dependencies = urns.iter().filter_map(string).collect();
            let value = flatten(fields)?;
            let secret = value.is_secret();
            let value = Some(value.into_unsecret()).filter(|value| !matches!(value, Value::Unknown(_)));
            Ok(Value::Output(Box::new(Output { value, secret, dependencies })))
        }
        Some(REFERENCE_SIGNATURE) => {
            let urn = fields.get("urn").and_then(string).unwrap_or_default();
            let package_version = fields.get("packageVersion").and_then(string);
            let has_id = fields.get("id").is_some_and(|id| !id.is_null());
            let id = has_id.then_some(flatten(fields)?);
            Ok(Value::Reference(Box::new(Reference { urn, id, package_version })))
        }
        Some(BYTE_STRING_SIGNATURE) => Ok(Value::Object(fields)),
        _ => flatten(fields),
    }
}
