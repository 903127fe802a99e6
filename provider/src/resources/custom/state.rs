//! Builds and reads the state of a custom resource.

use value::{Map, Unknown, Value};

use super::messages::Response;
use crate::diagnostics::redact::Secrets;
use crate::resources::inputs::field;
use crate::state::checkpoint;

pub(super) const PHYSICAL_ID: &str = "physicalResourceId";
/// Present if Create got no valid response. The physical id is then the id of that request.
pub(super) const UNCONFIRMED: &str = "__unconfirmed";
/// The inputs of physical resources that an update replaced and that are not deleted yet, by physical id.
const REPLACED: &str = "__replaced";

pub(super) fn from_response(inputs: &Map, physical_id: &str, response: &Response, secrets: &Secrets) -> Map {
    let mut data = Value::from(response.data.clone());
    match response.no_echo {
        true => data = Value::secret(data),
        false => mark_echoed_secrets(&mut data, secrets),
    }
    let mut physical_id = Value::from(physical_id);
    mark_echoed_secrets(&mut physical_id, secrets);
    let mut state = outputs(inputs, physical_id, data, response.no_echo.into());
    checkpoint::put(&mut state, inputs.clone());
    state
}

pub(super) fn preview(inputs: &Map) -> Map {
    let unknown = || Value::from(Unknown::String);
    outputs(inputs, unknown(), unknown(), unknown())
}

/// Returns the current physical id. The Pulumi id cannot change, so it remains the first one.
pub(super) fn physical_id<'a>(state: &'a Map, pulumi_id: &'a str) -> &'a str {
    field(state, PHYSICAL_ID).and_then(|id| id.unsecret().as_str()).filter(|id| !id.is_empty()).unwrap_or(pulumi_id)
}

pub(super) fn replaced(state: &Map) -> Map {
    state.get(REPLACED).and_then(|replaced| replaced.unsecret().as_object()).cloned().unwrap_or_default()
}

pub(super) fn set_replaced(state: &mut Map, replaced: Map) {
    match replaced.is_empty() {
        true => state.remove(REPLACED),
        false => state.insert(REPLACED.to_owned(), Value::secret(replaced)),
    };
}

fn outputs(inputs: &Map, physical_id: Value, data: Value, no_echo: Value) -> Map {
    let input = |name| field(inputs, name).cloned().unwrap_or_else(|| "".into());
    let outputs = [
        (PHYSICAL_ID, physical_id),
        ("data", data),
        ("noEcho", no_echo),
        ("bucket", input("bucketName")),
        ("resourceType", input("resourceType")),
        ("serviceToken", input("serviceToken")),
        ("stackId", input("stackId")),
    ];
    outputs.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}

/// Marks every scalar that contains a secret input.
fn mark_echoed_secrets(value: &mut Value, secrets: &Secrets) {
    let scalar = match value {
        Value::String(string) => serde_json::Value::from(string.as_str()),
        Value::Number(number) => number.to_string().into(),
        _ => return value.each_child_mut(|child| mark_echoed_secrets(child, secrets)),
    };
    if secrets.hide_json(&scalar) != scalar {
        *value = Value::secret(std::mem::take(value));
    }
}
