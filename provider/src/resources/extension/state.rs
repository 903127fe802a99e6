//! Converts between an `ExtensionResource`'s stored format and the flat inputs and state of a standard resource.
//!
//! The stored format is the Go provider's: inputs hold the desired state under `properties`, and the state holds the live
//! model under `outputs`, beside the provider's own `__` keys.

use lifecycle::model::requests::Failure;
use lifecycle::state::checkpoint;
use lifecycle::state::stored::StoredState;
use lifecycle::state_keys::is_reserved;
use value::{Map, Value};

use super::{OUTPUTS, PROPERTIES};
use crate::resources::inputs::field;

pub(super) fn flatten_inputs(inputs: &Map) -> Map {
    entries(field(inputs, PROPERTIES))
}

/// Returns `inputs` with other `properties`.
pub(super) fn nest_inputs(inputs: &Map, properties: Map) -> Map {
    let properties = match field(inputs, PROPERTIES).is_some_and(Value::is_secret) {
        true => Value::secret(Value::object(properties.into_iter().map(|(key, value)| (key, value.into_unsecret())))),
        false => properties.into(),
    };
    let settings = inputs.iter().filter(|(name, _)| !name.eq_ignore_ascii_case(PROPERTIES));
    settings.map(|(name, value)| (name.clone(), value.clone())).chain([(PROPERTIES.to_owned(), properties)]).collect()
}

pub(super) fn flatten_state(state: &Map) -> Map {
    let mut flat = entries(state.get(OUTPUTS));
    flat.extend(state.iter().filter(|(key, _)| is_reserved(key)).map(|(key, value)| (key.clone(), value.clone())));
    if let Some(inputs) = checkpoint::inputs(state) {
        checkpoint::put(&mut flat, flatten_inputs(inputs));
    }
    flat
}

/// The properties that an unfinished update sent and that no inputs have. A patch removes only declared properties.
pub(super) fn dropped_properties(state: &Map, inputs: [&Map; 2]) -> Map {
    let mut sent = StoredState::sent_properties(state);
    sent.retain(|name, _| !inputs.iter().any(|inputs| inputs.contains_key(name)));
    sent
}

pub(super) fn nest_state(inputs: &Map, flat: Map) -> Map {
    let (mut state, outputs): (Map, Map) = flat.into_iter().partition(|(key, _)| is_reserved(key));
    let properties = checkpoint::inputs(&state).cloned().unwrap_or_default();
    checkpoint::put(&mut state, nest_inputs(inputs, properties));
    state.insert(OUTPUTS.to_owned(), outputs.into());
    state
}

/// Converts the partial state that a failure carries.
pub(super) fn nest_failure(inputs: &Map, failure: Failure) -> Failure {
    match failure {
        Failure::InitFailed { id, properties, inputs: flat_inputs, message } => Failure::InitFailed {
            id,
            properties: nest_state(inputs, properties),
            inputs: nest_inputs(inputs, flat_inputs),
            message,
        },
        Failure::Refused { .. } => failure,
    }
}

/// Returns the entries of an object. Each entry of a secret object is secret.
fn entries(object: Option<&Value>) -> Map {
    let entries = object.and_then(|object| object.unsecret().as_object()).cloned().unwrap_or_default();
    match object.is_some_and(Value::is_secret) {
        true => entries.into_iter().map(|(key, value)| (key, Value::secret(value.into_unsecret()))).collect(),
        false => entries,
    }
}

/// Lets `edit` see the type, the state and the new inputs with the properties at the top level. Its changes to the state
/// count if it returns true.
pub(crate) fn with_flat_state(state: &mut Map, news: &Map, edit: impl FnOnce(&str, &mut Map, &Map) -> bool) {
    let Some(inputs) = checkpoint::inputs(state) else { return };
    let Some(cfn_type) = inputs.get(super::TYPE).and_then(|name| name.unsecret().as_str()) else { return };
    let mut flat = flatten_state(state);
    if edit(cfn_type, &mut flat, &flatten_inputs(news)) {
        *state = nest_state(inputs, flat);
    }
}
