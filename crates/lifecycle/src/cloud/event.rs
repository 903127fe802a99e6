//! Cloud Control progress events, independent of the SDK's types.

use std::time::Duration;

use super::codes::Conflict;

/// The state of an asynchronous operation.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum Status {
    /// Accepted, handler not started.
    #[default]
    Pending,
    /// Handler running.
    InProgress,
    Success,
    /// Failed; nothing was rolled back.
    Failed,
    /// Cancellation was requested.
    CancelInProgress,
    /// Canceled; side effects may remain.
    CancelComplete,
    /// A status that this version does not know.
    Other(String),
}

impl Status {
    /// Reads the wire name.
    pub fn parse(text: &str) -> Self {
        let known = [
            Self::Pending,
            Self::InProgress,
            Self::Success,
            Self::Failed,
            Self::CancelInProgress,
            Self::CancelComplete,
        ];
        known.into_iter().find(|status| status.name() == text).unwrap_or_else(|| Self::Other(text.to_owned()))
    }

    /// The wire name.
    pub fn name(&self) -> &str {
        match self {
            Self::Pending => "PENDING",
            Self::InProgress => "IN_PROGRESS",
            Self::Success => "SUCCESS",
            Self::Failed => "FAILED",
            Self::CancelInProgress => "CANCEL_IN_PROGRESS",
            Self::CancelComplete => "CANCEL_COMPLETE",
            Self::Other(text) => text,
        }
    }
}

/// A progress event.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Event {
    pub status: Status,
    /// The token for polling.
    pub request_token: Option<String>,
    /// The resource identifier, once known.
    pub identifier: Option<String>,
    /// `HandlerErrorCode` of a failure.
    pub code: Option<String>,
    pub message: Option<String>,
    /// How long to wait before the next poll, counted from the receipt of this event.
    pub retry_after: Option<Duration>,
    /// Hooks that ran; only status calls report them.
    pub hooks: Vec<Hook>,
    /// CloudFormation type name of the resource.
    pub type_name: Option<String>,
    /// `CREATE`, `UPDATE` or `DELETE`.
    pub operation: Option<String>,
    /// The AWS request ID, for support cases.
    pub request_id: Option<String>,
}

impl Event {
    /// Creates an event with only a status.
    pub fn new(status: Status) -> Self {
        Self { status, ..Self::default() }
    }

    /// Whether the request failed because the resource already existed.
    pub(crate) fn is_collision(&self) -> bool {
        self.status == Status::Failed && self.code.as_deref().and_then(Conflict::of) == Some(Conflict::AlreadyExists)
    }

    /// Creates an in-progress event for a request token.
    pub fn in_progress(request_token: &str) -> Self {
        Self { request_token: Some(request_token.to_owned()), ..Self::new(Status::InProgress) }
    }
}

/// One hook of an operation.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Hook {
    /// `HookTypeName`.
    pub name: String,
    /// `HookTypeArn`.
    pub arn: String,
    /// `HookTypeVersionId`.
    pub version: String,
    /// `InvocationPoint`, for example `CREATE_PRE_PROVISION`.
    pub invocation_point: String,
    /// `HookStatus`.
    pub status: String,
    /// `HookEventTime` in RFC 3339, if given.
    pub time: Option<String>,
    /// `HookStatusMessage`.
    pub message: String,
    /// `FailureMode`: `FAIL` or `WARN`.
    pub failure_mode: String,
}

impl Hook {
    /// Whether the hook failed.
    pub fn failed(&self) -> bool {
        matches!(self.status.as_str(), "HOOK_COMPLETE_FAILED" | "HOOK_FAILED")
    }
}
