//! Errors of Cloud Control operations.

use std::fmt;

use super::event::Hook;
use super::{Model, Redacted};

/// A failed request or operation.
///
/// The message has the AWS error and its context. It is not redacted yet, and AWS may quote secret inputs.
/// [`crate::operations::advice`] adds the next step.
#[derive(Debug, Clone, thiserror::Error)]
#[error("{message}")]
pub struct CloudError {
    pub kind: CloudErrorKind,
    pub message: String,
    /// The parts of the message that come from AWS. They are not redacted either.
    pub report: Option<Box<Report>>,
    /// The identifier of a resource that may exist outside the state and could be imported.
    pub existing: Option<Box<str>>,
    /// Whether AWS is known to have accepted the operation and it may have had effects.
    pub accepted: bool,
    /// Whether the request is journaled, so that the next run resumes it.
    pub kept: bool,
}

/// What AWS has reported about a failure.
#[derive(Debug, Clone, Default)]
pub struct Report {
    /// AWS's own text.
    pub message: String,
    /// The hooks that failed, also in mode WARN.
    pub failed_hooks: Vec<Hook>,
}

impl CloudError {
    /// Creates an error that is neither `accepted` nor `kept`.
    pub fn new(kind: CloudErrorKind, message: impl Into<String>) -> Self {
        Self { kind, message: message.into(), report: None, existing: None, accepted: false, kept: false }
    }

    /// What AWS wrote, without the code and the context. An error without a report has only its own message.
    pub fn aws_message(&self) -> &str {
        self.report.as_ref().map_or(&self.message, |report| &report.message)
    }

    pub(crate) fn failed_hooks(&self) -> &[Hook] {
        self.report.as_ref().map_or(&[], |report| &report.failed_hooks)
    }

    /// Whether a hook has stopped the operation. One in mode WARN stops nothing, and an event may list no hooks.
    pub fn is_blocked_by_hook(&self) -> bool {
        self.aws_message().contains("hook(s) failed") || self.failed_hooks().iter().any(|it| it.failure_mode == "FAIL")
    }
}

/// The kind of a [`CloudError`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CloudErrorKind {
    /// AWS returned a `HandlerErrorCode` or an exception, or the read before a create found the name taken.
    Service {
        /// For example `NotUpdatable` or `ValidationException`.
        code: String,
    },
    /// There was no response: a connection, DNS, TLS or protocol failure.
    Unreachable,
    /// No credentials, or credentials that cannot be used.
    Credentials {
        /// The next step, which depends on the source of the credentials.
        next: String,
    },
    /// The deadline passed; the operation may still finish.
    TimedOut,
    /// Cancel or a signal ended the wait, or the request was canceled in AWS.
    Canceled,
    /// Cancel, a signal or the deadline came before the request was sent.
    NotStarted,
    /// The response could not be parsed, was incomplete or had an unknown status.
    Malformed,
    /// An interrupted run created the resource with different inputs.
    MadeBefore,
}

impl CloudErrorKind {
    /// Whether the request token is unknown or expired.
    pub fn is_unknown_request(&self) -> bool {
        matches!(self, Self::Service { code } if code == "RequestTokenNotFoundException" || code == "RequestTokenNotFound")
    }
}

/// A failed create. `Debug` omits the model.
#[derive(Clone, thiserror::Error)]
pub enum CreateFailure {
    /// No resource is proven to belong to the create, although one may exist.
    #[error("{0}")]
    Nothing(CloudError),
    /// The create owns a resource that probably exists.
    #[error("{error}")]
    Partial {
        /// The Cloud Control identifier.
        identifier: String,
        /// The live model, when it could be read.
        model: Option<Model>,
        error: CloudError,
    },
}

/// A failed update. `Debug` omits the model.
#[derive(Clone, thiserror::Error)]
#[error("{error}")]
pub struct UpdateFailure {
    /// The live model after the failure, when it could be read.
    pub model: Option<Model>,
    /// Whether the resource's state is unknown: the update may still be running, or the read after it failed.
    pub unsettled: bool,
    /// The token of the request, if it may still be running.
    pub open_request: Option<String>,
    pub error: CloudError,
}

impl fmt::Debug for CreateFailure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nothing(error) => formatter.debug_tuple("Nothing").field(error).finish(),
            Self::Partial { identifier, error, .. } => {
                write!(formatter, "Partial({identifier:?}, {Redacted:?}, {error:?})")
            }
        }
    }
}

impl fmt::Debug for UpdateFailure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { unsettled, open_request, error, .. } = self;
        write!(formatter, "UpdateFailure({Redacted:?}, {unsettled}, {open_request:?}, {error:?})")
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::cloud::Created;

    #[test]
    fn debug_output_shows_no_document() {
        let model = || json!({"Password": "canary"});
        let error = || CloudError::new(CloudErrorKind::Malformed, "bad");
        for printed in [
            format!("{:?}", Created { identifier: "q-1".to_owned(), model: model() }),
            format!(
                "{:#?}",
                CreateFailure::Partial { identifier: "q-1".to_owned(), model: Some(model()), error: error() }
            ),
            format!(
                "{:?}",
                UpdateFailure { model: Some(model()), unsettled: false, open_request: None, error: error() }
            ),
        ] {
            assert!(printed.contains("[redacted]") && !printed.contains("canary"), "{printed}");
        }
    }
}
