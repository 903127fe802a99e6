//! Finds parts of the state in its JSON form, for the RPC log, which has no resource type to parse it with.

use serde_json::Value as Json;

use super::SENT;
use crate::state_keys::{INPUTS, PENDING, PREVIOUS};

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
    &state[PREVIOUS]
}
