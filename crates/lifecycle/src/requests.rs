//! Requests and responses of the resource lifecycle, independent of the wire format.

use std::collections::BTreeMap;
use std::time::Duration;

use value::{Map, Urn};

use crate::diagnostics::redact::Secrets;
use crate::model::requests::{ChangeKind, CheckFailure, Code, EngineNaming};
use crate::state::entry::StateEntry;

/// A failed lifecycle request.
#[derive(Debug, Clone, thiserror::Error)]
pub enum Failure {
    /// The request was rejected or failed. The stored state is unchanged.
    #[error("{message}")]
    Refused { code: Code, message: String },
    /// A create or update did not complete, but may have taken effect. The engine must record `id` and `state`.
    #[error("{message}")]
    InitFailed {
        /// The identifier, never empty.
        id: String,
        state: Box<StateEntry>,
        /// Inputs to record: the new inputs after a Create, those known to be applied after an Update, and the
        /// refreshed ones after a Read.
        inputs: Map,
        message: String,
    },
}

impl Failure {
    /// A request that is valid, but that the state or the cloud does not allow.
    pub fn refused(message: String) -> Self {
        Self::Refused { code: Code::FailedPrecondition, message }
    }

    pub fn canceled() -> Self {
        Self::Refused { code: Code::Canceled, message: "the call was canceled".to_owned() }
    }

    /// A failure that stores `state`, and its checkpoint as the engine's inputs.
    pub fn partial(id: String, state: StateEntry, message: String) -> Self {
        Self::InitFailed { id, inputs: state.inputs.clone().unwrap_or_default(), state: Box::new(state), message }
    }

    pub fn invalid_argument(message: impl Into<String>) -> Self {
        Self::Refused { code: Code::InvalidArgument, message: message.into() }
    }
}

impl From<CheckFailure> for Failure {
    fn from(failure: CheckFailure) -> Self {
        Self::invalid_argument(failure.reason)
    }
}

/// Check: validates and completes inputs.
#[derive(Debug, Clone)]
pub struct CheckRequest {
    pub urn: Urn,
    /// Previous checked inputs; `None` on creation and replacement.
    pub olds: Option<Map>,
    /// Proposed inputs, including secrets and unknowns.
    pub news: Map,
    /// The engine's seed for generated names. If empty, a random seed is used.
    pub random_seed: Vec<u8>,
    pub naming: Option<EngineNaming>,
}

/// Diff: compares new inputs with the state.
#[derive(Debug, Clone)]
pub struct DiffRequest {
    pub id: String,
    pub urn: Urn,
    pub state: StateEntry,
    /// New checked inputs.
    pub news: Map,
    /// Recorded inputs, when the engine sends them.
    pub old_inputs: Option<Map>,
    /// Property paths that the user excluded.
    pub ignore_changes: Vec<String>,
}

/// The response to a [`DiffRequest`].
#[derive(Debug, Clone, PartialEq, Default)]
pub struct DiffResult {
    /// The changes, by Pulumi property path.
    pub detailed: BTreeMap<String, ChangeKind>,
    /// In the Diff of a refresh, the changes that only the outputs show.
    pub outputs: BTreeMap<String, ChangeKind>,
    /// The state needs an update that `detailed` does not show, such as a change of secretness.
    pub record_only: bool,
    /// Top-level names of the properties that force a replacement.
    pub replaces: Vec<String>,
    /// A replacement, whether caused by `replaces` or requested by the user, must delete the old resource first.
    pub delete_before_replace: bool,
    /// Top-level outputs that will not change. Empty for a replacement.
    pub stables: Vec<String>,
    pub warnings: Vec<String>,
    /// Warnings about the type, to display once per run.
    pub warnings_once: Vec<String>,
}

/// Create: creates a resource or previews its outputs.
#[derive(Debug, Clone)]
pub struct CreateRequest {
    pub urn: Urn,
    /// Checked inputs.
    pub properties: Map,
    /// `customTimeouts.create`.
    pub timeout: Option<Duration>,
    pub preview: bool,
}

/// The response to a [`CreateRequest`].
#[derive(Debug, Clone)]
pub struct CreateResult {
    /// The Cloud Control identifier; empty in preview.
    pub id: String,
    /// The entry to store. A preview has only outputs.
    pub state: StateEntry,
}

/// Read: refresh, import or get.
#[derive(Debug, Clone)]
pub struct ReadRequest {
    pub id: String,
    pub urn: Urn,
    /// The stored entry; empty on import.
    pub state: StateEntry,
    /// Recorded inputs; absent on import.
    pub inputs: Option<Map>,
    /// `customTimeouts.read`.
    pub timeout: Option<Duration>,
}

/// The response to a [`ReadRequest`]: `None` if the resource does not exist.
pub type ReadResult = Option<ReadFound>;

/// A resource that was found.
#[derive(Debug, Clone)]
pub struct ReadFound {
    /// The identifier of the request or, after an import, the primary identifier.
    pub id: String,
    pub state: StateEntry,
    pub inputs: Map,
}

/// Update: updates a resource or previews its outputs.
#[derive(Debug, Clone)]
pub struct UpdateRequest {
    pub id: String,
    pub urn: Urn,
    pub state: StateEntry,
    /// New checked inputs.
    pub news: Map,
    /// Recorded inputs, when the engine sends them.
    pub old_inputs: Option<Map>,
    /// Property paths that the user excluded.
    pub ignore_changes: Vec<String>,
    /// `customTimeouts.update`.
    pub timeout: Option<Duration>,
    pub preview: bool,
}

/// Delete: deletes a resource.
#[derive(Debug, Clone)]
pub struct DeleteRequest {
    pub id: String,
    pub urn: Urn,
    pub state: StateEntry,
    /// `customTimeouts.delete`.
    pub timeout: Option<Duration>,
    /// The secrets in the state. `None` if the state is unreadable, in which case AWS messages are not quoted.
    pub secrets: Option<Secrets>,
}
