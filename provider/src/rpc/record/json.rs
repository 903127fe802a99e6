//! Formats protobuf messages as JSON for the RPC log.
//!
//! Fields have their names from `provider.proto`. Secrets keep their envelopes, and bytes are hexadecimal.

mod provider;
mod resource;

use protocol::codec::{DecodeOptions, SECRET_SIGNATURE, decode};
use serde_json::{Map as JsonMap, Value as Json, json};
use value::Value;
use value::json::SIGNATURE_KEY;

use super::super::Field;
use super::super::pb;

/// A message that can be logged.
pub(in super::super) trait ToJson {
    fn to_json(&self) -> Json;
}

/// Builds a JSON object, omitting fields that have their default value.
#[derive(Default)]
pub(super) struct Fields(JsonMap<String, Json>);

impl Fields {
    fn text(self, name: &str, text: &str) -> Self {
        self.put(name, (!text.is_empty()).then(|| json!(text)))
    }

    fn boolean(self, name: &str, boolean: bool) -> Self {
        self.put(name, boolean.then_some(Json::Bool(true)))
    }

    fn number(self, name: &str, number: impl Into<f64>) -> Self {
        let number = value::json::number(number.into()).filter(|number| number.as_f64() != Some(0.0));
        self.put(name, number.map(Json::Number))
    }

    fn strings(self, name: &str, strings: &[String]) -> Self {
        self.put(name, (!strings.is_empty()).then(|| json!(strings)))
    }

    fn bytes(self, name: &str, bytes: &[u8]) -> Self {
        self.text(name, &hex::encode(bytes))
    }

    fn structure(self, name: &str, field: &Field) -> Self {
        self.put(name, field.as_ref().map(|bytes| structure(bytes)))
    }

    fn put(mut self, name: &str, json: Option<Json>) -> Self {
        self.0.extend(json.map(|json| (name.to_owned(), json)));
        self
    }

    fn done(self) -> Json {
        Json::Object(self.0)
    }
}

/// Formats a `Struct`. Undecodable bytes are omitted, because they may contain secrets.
fn structure(bytes: &[u8]) -> Json {
    match decode(bytes, DecodeOptions::KEEP) {
        Ok(fields) => fields.iter().map(|(name, value)| (name.clone(), enveloped(value))).collect(),
        Err(_) => json!(format!("({} undecodable bytes)", bytes.len())),
    }
}

/// Formats a value, with secrets and unknowns as they are on the wire.
fn enveloped(value: &Value) -> Json {
    match value {
        Value::Secret(inner) => json!({ SIGNATURE_KEY: SECRET_SIGNATURE, "value": enveloped(inner) }),
        Value::Unknown(unknown) => json!(unknown.sentinel()),
        Value::Array(items) => items.iter().map(enveloped).collect(),
        Value::Object(fields) => fields.iter().map(|(name, value)| (name.clone(), enveloped(value))).collect(),
        // Outputs and references have been resolved to plain values by now.
        plain => value::json::to_json(plain).unwrap_or_else(|_| json!(format!("({})", plain.type_name()))),
    }
}

fn failures(failures: &[pb::CheckFailure]) -> Option<Json> {
    let mut pairs: Vec<_> = failures.iter().map(|failure| [&failure.property, &failure.reason]).collect();
    pairs.sort();
    (!pairs.is_empty()).then(|| json!(pairs))
}

impl ToJson for () {
    fn to_json(&self) -> Json {
        json!({})
    }
}
