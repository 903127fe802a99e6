//! The settings of the lifecycle, and the parts of its responses that the rules produce.

use std::sync::LazyLock;

use value::Map;

use super::tags::{DefaultTags, TagRules};

/// The gRPC status code of a refused request, with its number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Code {
    /// The operation failed and may have had effects.
    Unknown = 2,
    InvalidArgument = 3,
    /// The resource, or something that the request refers to, does not exist.
    NotFound = 5,
    /// A resource with this identifier exists.
    AlreadyExists = 6,
    /// The caller lacks an IAM permission.
    PermissionDenied = 7,
    /// The request was throttled or exceeded a quota.
    ResourceExhausted = 8,
    /// The request was aborted, usually because of a concurrent operation or change.
    Aborted = 10,
    /// A prerequisite, such as Configure, is missing.
    FailedPrecondition = 9,
    Unimplemented = 12,
    /// Canceled by the caller or a signal.
    Canceled = 1,
    DeadlineExceeded = 4,
    /// Credentials are missing or were rejected.
    Unauthenticated = 16,
    /// The endpoint is unreachable.
    Unavailable = 14,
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
    pub fn unset() -> &'static Self {
        static UNSET: LazyLock<Settings> = LazyLock::new(Settings::default);
        &UNSET
    }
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

/// The response to a Check.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct CheckResult {
    /// Checked inputs. The gRPC response omits them if there are failures.
    pub inputs: Map,
    /// Validation failures, sorted by property.
    pub failures: Vec<CheckFailure>,
    pub warnings: Vec<String>,
    /// Those of the warnings that `strictValidation` would make failures.
    pub findings: Vec<CheckFailure>,
}

impl From<Map> for CheckResult {
    fn from(inputs: Map) -> Self {
        Self { inputs, ..Self::default() }
    }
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

    /// Whether it is about the value at the path `outer`, or about a part of that.
    pub fn is_within(&self, outer: &str) -> bool {
        self.property.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
    }

    /// Proposes `name` in place of an unknown input.
    pub fn suggest(&mut self, name: &str) {
        self.reason += &format!("; did you mean {name:?}?");
        self.kind = FailureKind::Unknown { has_suggestion: true };
    }
}

/// The kind of one change, with its number in Pulumi's protocol.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ChangeKind {
    Add = 0,
    AddReplace = 1,
    Delete = 2,
    DeleteReplace = 3,
    Update = 4,
    UpdateReplace = 5,
}
