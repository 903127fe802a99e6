//! Converts between an `ExtensionResource`'s stored format and the flat inputs and state of a standard resource.
//!
//! The stored format is the Go provider's: inputs hold the desired state under `properties`, and the state holds the live
//! model under `outputs`.

use lifecycle::Failure;
use lifecycle::model::is_reserved;
use lifecycle::state::StateEntry;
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

pub(super) fn flatten_state(state: &StateEntry) -> StateEntry {
    let mut flat = state.clone();
    flat.outputs.retain(|key, _| is_reserved(key));
    flat.outputs.extend(entries(state.outputs.get(OUTPUTS)));
    flat.inputs = state.inputs.as_ref().map(flatten_inputs);
    flat
}

/// The properties that an unfinished update sent and that no inputs have. A patch removes only declared properties.
pub(super) fn dropped_properties(state: &StateEntry, inputs: [&Map; 2]) -> Map {
    let mut sent = state.sent_properties().cloned().unwrap_or_default();
    sent.retain(|name, _| !inputs.iter().any(|inputs| inputs.contains_key(name)));
    sent
}

pub(super) fn nest_state(inputs: &Map, mut state: StateEntry) -> StateEntry {
    let outputs = Map::from_iter(state.outputs.extract_if(.., |key, _| !is_reserved(key)));
    state.outputs.insert(OUTPUTS.to_owned(), outputs.into());
    state.inputs = Some(nest_inputs(inputs, state.inputs.take().unwrap_or_default()));
    state
}

/// Converts the partial state that a failure carries.
pub(super) fn nest_failure(inputs: &Map, failure: Failure) -> Failure {
    let Failure::InitFailed { id, state, inputs: flat_inputs, message } = failure else { return failure };
    Failure::InitFailed {
        id,
        state: Box::new(nest_state(inputs, *state)),
        inputs: nest_inputs(inputs, flat_inputs),
        message,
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
pub(crate) fn with_flat_state(
    state: &mut StateEntry,
    news: &Map,
    edit: impl FnOnce(&str, &mut StateEntry, &Map) -> bool,
) {
    let Some(inputs) = &state.inputs else { return };
    let Some(cfn_type) = inputs.get(super::TYPE).and_then(|name| name.unsecret().as_str()) else { return };
    let mut flat = flatten_state(state);
    if edit(cfn_type, &mut flat, &flatten_inputs(news)) {
        *state = nest_state(inputs, flat);
    }
}
