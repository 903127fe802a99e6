//! What the data guard knows of a resource in the state.

use lifecycle::model::existence::{self, Class};
use lifecycle::model::writes::{MissingSnapshot, missing_snapshot};
use lifecycle::state::StateEntry;
use value::Map;

/// The facts about a Cloud Control resource in the state that decide whether it may be lost.
pub(crate) struct Record {
    pub(crate) type_name: String,
    pub(crate) id: String,
    pub(crate) region: String,
    pub(crate) created_at: Option<f64>,
    /// When the stack got it, in Unix milliseconds. Unlike `created_at`, this is no part of a consent.
    pub(crate) since: Option<f64>,
    pub(crate) class: Option<Class>,
    /// Whether its create never finished, so that the engine has given it to no dependent.
    pub(crate) is_unfinished: bool,
    pub(crate) missing_snapshot: Option<MissingSnapshot>,
}

impl Record {
    pub(crate) fn new(type_name: &str, id: &str, region: &str, inputs: &Map, state: &StateEntry) -> Self {
        Self {
            type_name: type_name.to_owned(),
            id: id.to_owned(),
            region: region.to_owned(),
            created_at: state.created_at,
            since: state.created_at,
            class: existence::class(type_name, inputs),
            is_unfinished: state.has_unfinished_create(),
            missing_snapshot: missing_snapshot(type_name, inputs),
        }
    }
}
