//! Which failures of an operation are worth a whole new request.
//!
//! Whose resource a failed create leaves behind is decided in `ownership`.

use std::time::Duration;

use super::api::Mutation;
use super::codes::{Conflict, handler_code};
use super::message_patterns::{
    BROKEN_WORDS, BUSY_WORDS, CALLERS_RIGHTS, DENIED_ASSUMPTION_WORDS, DOWN_WORDS, INVALID_MODEL, PROPAGATION_WORDS,
    REFUSALS, UNKNOWN_PRINCIPALS, contains_any,
};
use crate::aws::identity::retry::MAX_HANDLER_CRASHES;

/// How often a failure may be answered by a new request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Retry {
    /// Never: the answer would be the same, or a repetition could do harm.
    No,
    /// Up to `maxRetries` attempts.
    Attempts,
    /// As long as this time since the first such failure has not passed.
    Within(Duration),
}

/// New IAM roles and principals take this long, at most, to be known everywhere.
const PROPAGATION: Duration = Duration::from_secs(90);

/// The retry window for failures that are as likely to be permanent as temporary.
const SHORT_WINDOW: Duration = Duration::from_secs(30);

/// Where a failed request refers to a role that was created or changed moments ago.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RoleMention {
    /// In the error message.
    Error,
    /// Only in the desired state or the patch.
    Request,
}

/// Decides about a failure that involves a new role, however the service words it.
pub(super) fn involves_new_role(mutation: Mutation<'_>, code: &str, message: &str, mention: RoleMention) -> Retry {
    if !may_reject_a_role(mutation, code)
        || contains_any(message, CALLERS_RIGHTS)
        || contains_any(message, INVALID_MODEL)
    {
        return Retry::No;
    }
    match mention {
        RoleMention::Error => Retry::Within(PROPAGATION),
        RoleMention::Request if is_handler_crash(code) => Retry::No,
        RoleMention::Request => Retry::Within(SHORT_WINDOW),
    }
}

/// Whether the code reports an unexpected fault inside the handler.
pub(super) fn is_handler_crash(code: &str) -> bool {
    matches!(handler_code(code), "InternalFailure" | "HandlerInternalFailure")
}

fn may_reject_a_role(mutation: Mutation<'_>, code: &str) -> bool {
    match handler_code(code) {
        "AccessDenied" => !is_delete(mutation),
        // In an update, the updated resource itself is missing.
        "NotFound" => is_create(mutation),
        code => !is_delete(mutation) && is_of_roles(code),
    }
}

/// Decides about a failed create or update shortly after a role was made: that something is denied, missing or invalid may
/// then mean that the role is not known yet, or not what it may do. Without a new role it means what it says.
pub fn blames_a_new_role(mutation: Mutation<'_>, code: &str, message: &str) -> Retry {
    let refused = may_reject_a_role(mutation, code);
    // The caller is often a role of its own, which is not the one that is new.
    let message = message.to_lowercase();
    let message =
        message.split_whitespace().filter(|word| !word.contains("assumed-role")).collect::<Vec<_>>().join(" ");
    let of_role =
        contains_any(&message, &["role", "instance profile", "instanceprofile"]) && contains_any(&message, REFUSALS);
    // To make a role, or to pass one on, is the caller's own right.
    let of_caller = contains_any(&message, CALLERS_RIGHTS);
    match refused && !of_caller && (of_role || contains_any(&message, UNKNOWN_PRINCIPALS)) {
        true => Retry::Within(PROPAGATION),
        false => Retry::No,
    }
}

/// The codes by which handlers tell that a role is no use, whatever they mean elsewhere.
fn is_of_roles(code: &str) -> bool {
    matches!(
        handler_code(code),
        "InvalidRequest"
            | "GeneralServiceException"
            | "InvalidParameterValue"
            | "NotFound"
            | "InternalFailure"
            | "HandlerInternalFailure"
            | ""
    )
}

fn is_create(mutation: Mutation<'_>) -> bool {
    matches!(mutation, Mutation::Create { .. })
}

fn is_delete(mutation: Mutation<'_>) -> bool {
    matches!(mutation, Mutation::Delete { .. })
}

/// Decides by operation, code (a handler's or an exception's), message and whether the failed attempt named a resource that
/// may exist.
///
/// A create that named such a resource is repeated only for throttling: after other failures something may exist already,
/// and a second request could make another.
pub fn verdict(mutation: Mutation<'_>, code: &str, message: &str, named: bool) -> Retry {
    let made = is_create(mutation) && named;
    let unknown_role = || !is_delete(mutation) && contains_any(message, PROPAGATION_WORDS);
    let denied_assumption = || contains_any(message, DENIED_ASSUMPTION_WORDS);
    match code {
        // An exception for throttling was repeated by the SDK already; an event is not.
        "Throttling" => Retry::Attempts,
        _ if Conflict::of(code) == Some(Conflict::Concurrent) => Retry::Attempts,
        _ if made => Retry::No,
        // For a create, the conflict is usually an existing resource.
        "ResourceConflict" | "ResourceConflictException" if !is_create(mutation) => Retry::Within(SHORT_WINDOW),
        "ServiceInternalError" | "ServiceTimeout" | "NetworkFailure" => Retry::Attempts,
        _ if is_of_roles(code) && (unknown_role() || (!is_delete(mutation) && denied_assumption())) => {
            Retry::Within(PROPAGATION)
        }
        "AccessDenied" if unknown_role() && !denied_assumption() => Retry::Within(PROPAGATION),
        "GeneralServiceException" | "InternalFailure" | "HandlerInternalFailure" | ""
            if contains_any(message, DOWN_WORDS) =>
        {
            Retry::Attempts
        }
        "GeneralServiceException"
        | "InternalFailure"
        | "HandlerInternalFailure"
        | "InvalidRequest"
        | "ServiceLimitExceeded"
        | "" if contains_any(message, BUSY_WORDS) => Retry::Attempts,
        _ if contains_any(message, BROKEN_WORDS) => Retry::Attempts,
        _ => Retry::No,
    }
}

/// The failures of one call so far.
#[derive(Debug, Default)]
pub(super) struct History {
    /// The time of the first failure with a [`Retry::Within`] verdict, since the start of the call.
    window_start: Option<Duration>,
    /// Consecutive handler crashes.
    crashes: u32,
}

impl History {
    /// Records a failure that occurred `elapsed` after the start of the call, and returns whether to retry it.
    pub(super) fn allows(&mut self, retry: Retry, code: &str, elapsed: Duration) -> bool {
        self.crashes = if is_handler_crash(code) { self.crashes + 1 } else { 0 };
        match retry {
            Retry::No => false,
            Retry::Within(window) => elapsed.saturating_sub(*self.window_start.get_or_insert(elapsed)) < window,
            Retry::Attempts => self.crashes < MAX_HANDLER_CRASHES,
        }
    }
}

#[cfg(test)]
mod tests;
