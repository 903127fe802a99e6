//! Requests and responses of the resource lifecycle, independent of the wire format.

use std::time::Duration;

use value::{Map, Urn};

use super::tags::{DefaultTags, TagRules};

/// A failed lifecycle request.
#[derive(Debug, Clone, thiserror::Error)]
pub enum Failure {
    /// The request was rejected or failed. The stored state is unchanged.
    #[error("{message}")]
    Refused {
        /// The gRPC status code.
        code: Code,
        /// The error message.
        message: String,
    },
    /// A create or update did not complete, but may have taken effect. The engine must record `id` and `properties`.
    #[error("{message}")]
    InitFailed {
        /// The identifier, never empty.
        id: String,
        /// Outputs to persist, `__inputs` included.
        properties: Map,
        /// Inputs to record: the new inputs after a Create, those known to be applied after an Update, and the
        /// refreshed ones after a Read.
        inputs: Map,
        /// The error message.
        message: String,
    },
}

impl Failure {
    pub fn invalid_argument(message: impl Into<String>) -> Self {
        Self::Refused { code: Code::InvalidArgument, message: message.into() }
    }
}

impl From<CheckFailure> for Failure {
    fn from(failure: CheckFailure) -> Self {
        Self::invalid_argument(failure.reason)
    }
}

/// The gRPC status code of a [`Failure::Refused`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Code {
    /// The operation failed and may have had effects.
    Unknown,
    /// The request is invalid.
    InvalidArgument,
    /// The resource, or something that the request refers to, does not exist.
    NotFound,
    /// A resource with this identifier exists.
    AlreadyExists,
    /// The caller lacks an IAM permission.
    PermissionDenied,
    /// The request was throttled or exceeded a quota.
    ResourceExhausted,
    /// The request was aborted, usually because of a concurrent operation or change.
    Aborted,
    /// A prerequisite, such as Configure, is missing.
    FailedPrecondition,
    /// The operation is not supported.
    Unimplemented,
    /// Canceled by the caller or a signal.
    Canceled,
    /// The deadline passed.
    DeadlineExceeded,
    /// Credentials are missing or were rejected.
    Unauthenticated,
    /// The endpoint is unreachable.
    Unavailable,
}

/// The provider settings that affect the lifecycle.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Settings {
    /// `autoNaming`, if configured.
    pub auto_naming: Option<AutoNamingSettings>,
    /// `defaultTags`: tags to add to resources whose tag format is supported.
    pub default_tags: DefaultTags,
    /// `ignoreTags`: tags that are managed elsewhere.
    pub ignore_tags: TagRules,
    /// `exclusiveLists`: the CloudFormation types in whose shared lists a foreign entry is drift.
    pub exclusive_lists: Vec<&'static str>,
    /// `strictValidation`: schema violations are failures instead of warnings.
    pub strict: bool,
    /// `verifyDeletes`: read a resource once after deleting it.
    pub verify_deletes: bool,
}

impl Settings {
    /// Those of a provider that sets nothing.
    pub const DEFAULT: &'static Self = &Self {
        auto_naming: None,
        default_tags: DefaultTags::new(),
        ignore_tags: TagRules::new(Vec::new(), Vec::new()),
        exclusive_lists: Vec::new(),
        strict: false,
        verify_deletes: false,
    };
}

/// The provider's own naming options.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct AutoNamingSettings {
    /// Shorten the logical name when the generated name would be too long.
    pub auto_trim: bool,
    /// The minimum number of random characters, unless the name has no room for them. 0 counts as 1.
    pub random_suffix_min_length: usize,
}

/// The engine's naming options for one resource (`CheckRequest.autonaming`).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EngineNaming {
    /// The proposed name; empty when disabled.
    pub proposed: String,
    /// The treatment of the proposed name.
    pub mode: EngineNamingMode,
}

/// Modes of [`EngineNaming`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EngineNamingMode {
    /// A proposal, which may be adapted to the type's naming rules. Its length is checked.
    Propose,
    /// Use the name unchanged.
    Enforce,
    /// No generated name.
    Disable,
}

/// Check: validates and completes inputs.
#[derive(Debug, Clone)]
pub struct CheckRequest {
    /// The resource.
    pub urn: Urn,
    /// Previous checked inputs; empty on creation and replacement.
    pub olds: Map,
    /// Proposed inputs, including secrets and unknowns.
    pub news: Map,
    /// The engine's seed for generated names. If empty, a random seed is used.
    pub random_seed: Vec<u8>,
    /// The engine's naming options.
    pub naming: Option<EngineNaming>,
}

/// The response to a [`CheckRequest`].
#[derive(Debug, Clone, Default, PartialEq)]
pub struct CheckResult {
    /// Checked inputs. The gRPC response omits them if there are failures.
    pub inputs: Map,
    /// Validation failures, sorted by property.
    pub failures: Vec<CheckFailure>,
    /// Warnings for the engine to display.
    pub warnings: Vec<String>,
    /// Those of the warnings that `strictValidation` would make failures.
    pub findings: Vec<CheckFailure>,
}

/// An invalid input.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CheckFailure {
    /// Property path.
    pub property: String,
    /// The error message, including the path.
    pub reason: String,
    /// What later steps need to know about the failure.
    pub kind: FailureKind,
}

/// The kind of a [`CheckFailure`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FailureKind {
    /// A required input is absent.
    Missing,
    /// The type has no such input, and nothing explains why.
    Unknown {
        /// Whether the reason suggests an input with a similar name.
        has_suggestion: bool,
    },
    /// Any other failure.
    Invalid,
}

impl CheckFailure {
    /// A failure of the kind [`FailureKind::Invalid`].
    pub fn invalid(property: impl Into<String>, reason: impl Into<String>) -> Self {
        Self { property: property.into(), reason: reason.into(), kind: FailureKind::Invalid }
    }

    /// Proposes `name` in place of an unknown input.
    pub fn suggest(&mut self, name: &str) {
        self.reason += &format!("; did you mean {name:?}?");
        self.kind = FailureKind::Unknown { has_suggestion: true };
    }
}

/// Diff: compares new inputs with the state.
#[derive(Debug, Clone)]
pub struct DiffRequest {
    /// The Cloud Control identifier.
    pub id: String,
    /// The resource.
    pub urn: Urn,
    /// Recorded outputs.
    pub olds: Map,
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
    pub detailed: std::collections::BTreeMap<String, ChangeKind>,
    /// In the Diff of a refresh, the changes that only the outputs show.
    pub outputs: std::collections::BTreeMap<String, ChangeKind>,
    /// The state needs an update that `detailed` does not show, such as a change of secretness.
    pub record_only: bool,
    /// Top-level names of the properties that force a replacement.
    pub replaces: Vec<String>,
    /// A replacement, whether caused by `replaces` or requested by the user, must delete the old resource first.
    pub delete_before_replace: bool,
    /// Top-level outputs that will not change. Empty for a replacement.
    pub stables: Vec<String>,
    /// Warnings for the engine to display.
    pub warnings: Vec<String>,
    /// Warnings about the type, to display once per run.
    pub warnings_once: Vec<String>,
}

/// Kind of one change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ChangeKind {
    /// Added.
    Add,
    /// Added, forcing a replacement.
    AddReplace,
    /// Removed.
    Delete,
    /// Removed, forcing a replacement.
    DeleteReplace,
    /// Changed.
    Update,
    /// Changed, forcing a replacement.
    UpdateReplace,
}

/// Create: creates a resource or previews its outputs.
#[derive(Debug, Clone)]
pub struct CreateRequest {
    /// The resource.
    pub urn: Urn,
    /// Checked inputs.
    pub properties: Map,
    /// `customTimeouts.create`.
    pub timeout: Option<Duration>,
    /// Whether this is a preview.
    pub preview: bool,
}

/// The response to a [`CreateRequest`].
#[derive(Debug, Clone, PartialEq)]
pub struct CreateResult {
    /// The Cloud Control identifier; empty in preview.
    pub id: String,
    /// Outputs; `__inputs` included unless in preview.
    pub properties: Map,
}

/// Read: refresh, import or get.
#[derive(Debug, Clone)]
pub struct ReadRequest {
    /// The Cloud Control identifier.
    pub id: String,
    /// The resource.
    pub urn: Urn,
    /// Recorded outputs; absent on import.
    pub properties: Option<Map>,
    /// Recorded inputs; absent on import.
    pub inputs: Option<Map>,
    /// `customTimeouts.read`.
    pub timeout: Option<Duration>,
}

/// The response to a [`ReadRequest`]: `None` if the resource does not exist.
pub type ReadResult = Option<ReadFound>;

/// A resource that was found.
#[derive(Debug, Clone, PartialEq)]
pub struct ReadFound {
    /// The identifier of the request or, after an import, the primary identifier.
    pub id: String,
    /// Outputs with `__inputs`.
    pub properties: Map,
    /// Inputs to record.
    pub inputs: Map,
}

/// Update: updates a resource or previews its outputs.
#[derive(Debug, Clone)]
pub struct UpdateRequest {
    /// The Cloud Control identifier.
    pub id: String,
    /// The resource.
    pub urn: Urn,
    /// Recorded outputs.
    pub olds: Map,
    /// New checked inputs.
    pub news: Map,
    /// Recorded inputs, when the engine sends them.
    pub old_inputs: Option<Map>,
    /// Property paths that the user excluded.
    pub ignore_changes: Vec<String>,
    /// `customTimeouts.update`.
    pub timeout: Option<Duration>,
    /// Whether this is a preview.
    pub preview: bool,
}

/// The response to an [`UpdateRequest`]: the new outputs.
pub type UpdateResult = Map;

/// Delete: deletes a resource.
#[derive(Debug, Clone)]
pub struct DeleteRequest {
    /// The Cloud Control identifier.
    pub id: String,
    /// The resource.
    pub urn: Urn,
    /// `customTimeouts.delete`.
    pub timeout: Option<Duration>,
    /// The secrets in the state. `None` if the state is unreadable, in which case AWS messages are not quoted.
    pub secrets: Option<crate::diagnostics::redact::Secrets>,
}
