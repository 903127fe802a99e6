//! Values written as JSON: `{"$secret": x}` is a secret, `"$unknown"` an unknown.

use serde_json::Value as Json;
use value::{Map, Unknown, Urn, Value};

use super::stored::checkpoint;

pub fn val(json: Json) -> Value {
    match json {
        Json::String(text) if text == "$unknown" => Unknown::String.into(),
        Json::Object(mut props) => match props.remove("$secret") {
            Some(inner) => Value::Secret(Box::new(val(inner))),
            None => props.into_iter().map(|(key, field)| (key, val(field))).collect(),
        },
        Json::Array(items) => items.into_iter().map(val).collect(),
        scalar => value::json::from_json(&scalar),
    }
}

pub fn props(json: Json) -> Map {
    match val(json) {
        Value::Object(props) => props,
        other => panic!("expected an object, found {}", other.type_name()),
    }
}

/// Recorded outputs with a checkpoint.
pub fn state(outputs: Json, inputs: Json) -> Map {
    let mut state = props(outputs);
    checkpoint::put(&mut state, props(inputs));
    state
}

/// A URN of the type that the tests use.
pub fn urn(name: &str) -> Urn {
    Urn::new("dev", "test", None, "aws-native:test:Thing", name).unwrap()
}

/// The old inputs of a Check. Empty ones stand for a new resource, as on the wire.
pub fn deployed(olds: Map) -> Option<Map> {
    Some(olds).filter(|olds| !olds.is_empty())
}
