//! The requests and results of the lifecycle with their entries in the stored form, in which tests write and check them.

use std::time::Duration;

use lifecycle::Code;
use lifecycle::state::{Placement, StateEntry};
use value::{Map, Urn, Value};

pub fn decode(stored: Map) -> StateEntry {
    StateEntry::decode(stored, Duration::ZERO).0
}

pub fn encode(entry: StateEntry) -> Map {
    entry.encode(Placement::default())
}

/// The Go provider's key, which is independent of our decoder.
pub mod checkpoint {
    use super::{Map, Value};

    pub fn inputs(stored: &Map) -> Option<&Map> {
        stored.get("__inputs")?.unsecret().as_object()
    }

    pub fn put(stored: &mut Map, inputs: Map) {
        stored.insert("__inputs".to_owned(), Value::secret(inputs));
    }
}

#[derive(Debug, Clone)]
pub enum Failure {
    Refused { code: Code, message: String },
    InitFailed { id: String, properties: Map, inputs: Map, message: String },
}

#[derive(Debug, Clone)]
pub struct DiffRequest {
    pub id: String,
    pub urn: Urn,
    pub olds: Map,
    pub news: Map,
    pub old_inputs: Option<Map>,
    pub ignore_changes: Vec<String>,
}

#[derive(Debug, Clone)]
pub struct UpdateRequest {
    pub id: String,
    pub urn: Urn,
    pub olds: Map,
    pub news: Map,
    pub old_inputs: Option<Map>,
    pub ignore_changes: Vec<String>,
    pub timeout: Option<Duration>,
    pub preview: bool,
}

#[derive(Debug, Clone)]
pub struct ReadRequest {
    pub id: String,
    pub urn: Urn,
    pub properties: Option<Map>,
    pub inputs: Option<Map>,
    pub timeout: Option<Duration>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct ReadFound {
    pub id: String,
    pub properties: Map,
    pub inputs: Map,
}

#[derive(Debug, Clone, PartialEq)]
pub struct CreateResult {
    pub id: String,
    pub properties: Map,
}

impl From<lifecycle::Failure> for Failure {
    fn from(failure: lifecycle::Failure) -> Self {
        match failure {
            lifecycle::Failure::Refused { code, message } => Self::Refused { code, message },
            lifecycle::Failure::InitFailed { id, state, inputs, message } => {
                Self::InitFailed { id, properties: encode(*state), inputs, message }
            }
        }
    }
}

impl std::fmt::Display for Failure {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let (Self::Refused { message, .. } | Self::InitFailed { message, .. }) = self;
        formatter.write_str(message)
    }
}
