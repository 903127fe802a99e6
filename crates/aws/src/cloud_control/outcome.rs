//! The outcome of an operation across its attempts.

use std::time::Duration;

use lifecycle::cloud::{CloudError, CloudErrorKind, Conflict, Ending, Event};

use super::api::RequestError;
use super::create::ownership::{ReportedResource, is_same_resource};
use super::failure::{Context, seconds};

/// An operation that succeeded.
pub(super) struct Finished {
    pub(super) event: Event,
    /// Whether the request was resumed from an earlier process.
    pub(super) resumed: bool,
}

/// An operation that did not succeed.
pub(super) struct OperationFailure {
    /// The handler error code or exception name.
    pub(super) code: Option<String>,
    /// The AWS error message.
    pub(super) message: String,
    pub(super) retry_after: Option<Duration>,
    /// The resource that any attempt of a create reported.
    pub(super) reported: Option<ReportedResource>,
    /// How the last attempt ended.
    pub(super) ending: Ending,
    /// Whether the last attempt was resumed from an earlier process.
    pub(super) resumed: bool,
    /// The token of a conflicting request.
    pub(super) request_token: Option<String>,
    /// Whether earlier attempts of a create reported other identifiers.
    pub(super) may_have_orphans: bool,
    /// The token of a request that timed out and should be canceled.
    pub(super) to_cancel: Option<String>,
    /// The token of a request whose end is unknown.
    pub(super) open_request: Option<String>,
    pub(super) error: CloudError,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Interrupt {
    Canceled,
    DeadlinePassed,
}

impl OperationFailure {
    pub(super) fn without_event(error: CloudError) -> Self {
        Self {
            code: None,
            message: String::new(),
            retry_after: None,
            reported: None,
            ending: Ending::Open,
            resumed: false,
            request_token: None,
            may_have_orphans: false,
            to_cancel: None,
            open_request: None,
            error,
        }
    }

    /// The resource that a create reported or, if AWS accepted it and named none, the one whose identifier was free.
    pub(super) fn resource(&self, free_identifier: Option<&str>) -> Option<ReportedResource> {
        self.reported.clone().or_else(|| {
            let identifier = free_identifier.filter(|_| self.error.accepted)?.to_owned();
            let has_ended = matches!(self.ending, Ending::Failed(_) | Ending::Rejected);
            let code = has_ended.then(|| self.code.clone().unwrap_or_default());
            Some(ReportedResource { identifier, code, message: self.message.clone() })
        })
    }

    pub(super) fn is_collision(&self) -> bool {
        self.code.as_deref().and_then(Conflict::of) == Some(Conflict::AlreadyExists)
    }

    /// Attributes a collision to the earlier attempt that reported the resource's random name: nothing else has it.
    pub(super) fn with_own_collision(mut self, earlier: &mut Vec<ReportedResource>, random_name: Option<&str>) -> Self {
        let is_own = |reported: &mut ReportedResource| random_name.is_some_and(|name| reported.has_name(name));
        if self.is_collision()
            && let Some(reported) = earlier.pop_if(is_own)
        {
            (self.reported, self.code) = (Some(reported), None);
        }
        self
    }

    /// Adds the identifiers that earlier attempts reported.
    pub(super) fn with_earlier_attempts(mut self, mut earlier: Vec<ReportedResource>) -> Self {
        // After AlreadyExists the create owns nothing, not even an earlier identifier. The note mentions it.
        let collided = self.is_collision();
        if self.reported.is_none() && !collided {
            self.reported = earlier.pop();
        }
        let current = self.reported.as_ref().filter(|_| !collided).map(|reported| reported.identifier.as_str());
        let (failed, superseded): (Vec<_>, Vec<_>) = earlier.iter().partition(|reported| reported.code.is_some());
        let (failed, superseded) = (join_identifiers(failed, current), join_identifiers(superseded, current));
        self.may_have_orphans = !(failed.is_empty() && superseded.is_empty());
        if !failed.is_empty() {
            self.error.message.push_str(&format!(
                "\n  note: an earlier attempt failed after reporting {failed}, which may have been created"
            ));
        }
        if !superseded.is_empty() {
            self.error.message.push_str(&format!(
                "\n  note: AWS previously reported the identifier {superseded}; check for a duplicate resource"
            ));
        }
        self
    }

    /// Whether the resource to delete does not exist.
    pub(super) fn is_gone(&self) -> bool {
        let Some(code) = &self.code else { return false };
        RequestError::new(CloudErrorKind::Service { code: code.clone() }, "DeleteResource", &self.message).is_gone()
    }
}

/// Joins the distinct identifiers other than `except` and its longer or shorter forms.
pub(super) fn join_identifiers<'a>(
    reported: impl IntoIterator<Item = &'a ReportedResource>,
    except: Option<&str>,
) -> String {
    let mut names: Vec<&str> = Vec::new();
    for reported in reported {
        let name = reported.identifier.as_str();
        let is_the_same = except.is_some_and(|except| except == name || is_same_resource(name, except));
        if !is_the_same && !names.contains(&name) {
            names.push(name);
        }
    }
    names.join(", ")
}

/// The error for a wait that was interrupted after this time; `status` is the last one seen.
pub(super) fn interrupted(
    context: &Context<'_>,
    interrupt: Interrupt,
    waited: Duration,
    status: Option<&str>,
) -> CloudError {
    match interrupt {
        Interrupt::Canceled => context.canceled(),
        Interrupt::DeadlinePassed => context.timed_out(waited, status),
    }
}

/// The error for a read that was interrupted after this time.
pub(super) fn read_interrupted(context: &Context<'_>, interrupt: Interrupt, waited: Duration) -> CloudError {
    match interrupt {
        Interrupt::Canceled => context.other(CloudErrorKind::Canceled, "GetResource was canceled"),
        Interrupt::DeadlinePassed => {
            let text = format!("GetResource did not respond within {}", seconds(waited));
            context.other(CloudErrorKind::TimedOut, text)
        }
    }
}
