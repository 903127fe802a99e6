//! Finds parts of the state in its JSON form, for the RPC log and for exported stacks.

use serde_json::Value as Json;

use super::keys::{INPUTS, PENDING, PREDECESSORS};
use super::pending::SENT;

/// The checkpoint, in its secret wrapper, or null.
pub fn inputs(state: &Json) -> &Json {
    &state[INPUTS]
}

/// The outline of a failed or unfinished update, or null.
pub fn sent(state: &Json) -> &Json {
    &state[PENDING][SENT]
}

/// The replaced states, each under `state`, in their secret wrapper, or null.
pub fn predecessors(state: &Json) -> &Json {
    &state[PREDECESSORS]
}

/// The outputs that show what a resource is and where, for a reader that skips the rest. Any can be an encrypted secret.
#[derive(Default, serde::Deserialize)]
#[serde(default)]
pub struct Whereabouts {
    pub arn: Json,
    /// That of an extension resource.
    pub r#type: Json,
    #[serde(rename = "__region")]
    pub region: Json,
}
