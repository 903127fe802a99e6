//! Decides which failed operations to retry with a new request.

use std::time::Duration;

use lifecycle::cloud::message_patterns::{
    ASSUME_ROLE_DENIED, CONNECTION_FAILED, DENIALS, IAM_SUBJECTS, INVALID_MODEL, OPENSEARCH_NOT_PROPAGATED,
    POLICY_NOT_PROPAGATED, RECENTLY_DELETED, ROLE_NOT_PROPAGATED, TEMPORARY, THROTTLED, UNAVAILABLE,
    UNKNOWN_PRINCIPALS, contains_any,
};
use lifecycle::cloud::{Conflict, ErrorClass, denied_principal, handler_code};

use super::api::Mutation;

pub(super) mod clock;
pub(super) mod grants;
pub(super) mod neighbors;
pub(super) mod new_roles;
mod resubmit;
pub(super) mod siblings;
pub mod status;

/// The retry policy for a failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Retry {
    /// Do not retry: the failure is permanent, or a retry is unsafe.
    No,
    /// Up to `maxRetries` attempts. Unless the failure is throttling or a concurrent operation, the default is also
    /// limited in time, and a handler that keeps crashing gets fewer.
    Attempts,
    /// Retry for this long after the first request. Only an explicit `maxRetries` ends it earlier.
    Within(Duration),
}

impl Retry {
    /// Returns the longer of two windows, or `other` if this policy is [`Self::No`]. Otherwise this policy wins.
    pub(super) fn or_longer(self, other: Self) -> Self {
        match (self, other) {
            (Self::Within(one), Self::Within(other)) => Self::Within(one.max(other)),
            (Self::No, other) => other,
            _ => self,
        }
    }
}

/// The retry window for the propagation of a new IAM principal or another change.
pub(super) const PROPAGATION_WINDOW: Duration = Duration::from_secs(90);

/// The retry window for failures that are as likely to be permanent as temporary.
pub(super) const SHORT_WINDOW: Duration = Duration::from_secs(30);

/// The retry window for failures that the service itself describes as temporary.
const TEMPORARY_WINDOW: Duration = Duration::from_secs(300);

/// The part of a failed request that refers to a role that was created or changed moments ago.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RoleMention {
    /// In the error message.
    Error,
    /// Only in the desired state or the patch.
    Request,
}

/// Returns the policy for a failure that mentions a new role.
pub(super) fn involves_new_role(mutation: Mutation<'_>, code: &str, message: &str, mention: RoleMention) -> Retry {
    if !may_reject_a_role(mutation, code, message) {
        return Retry::No;
    }
    match mention {
        RoleMention::Error => Retry::Within(PROPAGATION_WINDOW),
        RoleMention::Request if is_handler_crash(code) => Retry::No,
        RoleMention::Request => Retry::Within(SHORT_WINDOW),
    }
}

/// Whether the code reports an unexpected fault inside the handler.
pub(super) fn is_handler_crash(code: &str) -> bool {
    matches!(handler_code(code), "InternalFailure" | "HandlerInternalFailure")
}

fn may_reject_a_role(mutation: Mutation<'_>, code: &str, message: &str) -> bool {
    let has_role_code = match handler_code(code) {
        "AccessDenied" => !is_delete(mutation),
        // In an update, the updated resource itself is missing.
        "NotFound" => is_create(mutation),
        code => !is_delete(mutation) && is_role_error_code(code),
    };
    has_role_code && !contains_any(message, INVALID_MODEL)
}

/// Returns the policy for a failure shortly after a write to IAM, when any rejection that mentions a role, a principal or
/// permissions may only be a propagation delay. A denial of a named identity is excluded: it depends on what was written.
pub(crate) fn blames_a_new_role(mutation: Mutation<'_>, code: &str, message: &str) -> Retry {
    if denied_principal(message).is_some() {
        return Retry::No;
    }
    // Ignore the caller's own assumed role, and the names of types such as AWS::Lambda::Permission.
    let words = message.split_whitespace().filter(|word| !contains_any(word, &["assumed-role", "aws::"]));
    let rest = words.collect::<Vec<_>>().join(" ");
    let concerns_iam = contains_any(&rest, IAM_SUBJECTS) || contains_any(message, UNKNOWN_PRINCIPALS);
    // A crash may have had effects, and its stack trace can mention anything.
    let is_rejection = !is_handler_crash(code) || contains_any(message, DENIALS);
    match concerns_iam && is_rejection && may_reject_a_role(mutation, code, message) {
        true => Retry::Within(PROPAGATION_WINDOW),
        false => Retry::No,
    }
}

/// Whether this is one of the codes besides AccessDenied that handlers use for an unusable role.
fn is_role_error_code(code: &str) -> bool {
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

/// Returns the policy for a failure. `named` is whether the attempt reported a resource that may exist.
///
/// To avoid a duplicate, such a create gets [`Retry::No`] except after Throttling or ConcurrentOperation. The caller
/// may still retry it if a read finds no resource.
pub fn verdict(mutation: Mutation<'_>, code: &str, message: &str, named: bool) -> Retry {
    let may_exist = is_create(mutation) && named;
    let unknown_role = || !is_delete(mutation) && contains_any(message, ROLE_NOT_PROPAGATED);
    let denied_assumption = || contains_any(message, ASSUME_ROLE_DENIED);

    match code {
        // The SDK retries throttling exceptions, but not throttled events.
        "Throttling" => Retry::Attempts,
        _ if Conflict::of(code) == Some(Conflict::Concurrent) => Retry::Attempts,
        _ if may_exist => Retry::No,
        // For a create, the conflict is usually an existing resource.
        "ResourceConflict" | "ResourceConflictException" if !is_create(mutation) => Retry::Within(SHORT_WINDOW),
        "ServiceInternalError" | "ServiceTimeout" | "NetworkFailure" => Retry::Attempts,
        _ if is_role_error_code(code) && (unknown_role() || (!is_delete(mutation) && denied_assumption())) => {
            Retry::Within(PROPAGATION_WINDOW)
        }
        "AccessDenied" if unknown_role() && !denied_assumption() => Retry::Within(PROPAGATION_WINDOW),
        "GeneralServiceException" | "InternalFailure" | "HandlerInternalFailure" | ""
            if contains_any(message, UNAVAILABLE) =>
        {
            Retry::Attempts
        }
        "GeneralServiceException"
        | "InternalFailure"
        | "HandlerInternalFailure"
        | "InvalidRequest"
        | "ServiceLimitExceeded"
        | "" if contains_any(message, THROTTLED) => Retry::Attempts,
        _ if contains_any(message, CONNECTION_FAILED) => Retry::Attempts,
        _ => Retry::No,
    }
}

/// Returns the policy for a message that describes a passing condition, whichever process caused it.
///
/// Handlers pass such a rejection on under any generic code. A crash is not included, because it may have had effects.
pub(super) fn passing_condition(code: &str, message: &str) -> Retry {
    let class = if code.is_empty() { ErrorClass::GeneralService } else { ErrorClass::of(code) };
    let is_generic =
        matches!(class, ErrorClass::GeneralService | ErrorClass::InvalidRequest | ErrorClass::ResourceConflict);
    let has = |patterns| contains_any(message, patterns);
    let is_generic_or = |other| is_generic || class == other;
    if has(INVALID_MODEL) {
        Retry::No
    } else if is_generic_or(ErrorClass::ServiceLimitExceeded) && has(TEMPORARY) && !has(DENIALS) {
        Retry::Within(TEMPORARY_WINDOW)
    } else if (is_generic_or(ErrorClass::AlreadyExists) && has(RECENTLY_DELETED))
        || (is_generic_or(ErrorClass::AccessDenied) && has(OPENSEARCH_NOT_PROPAGATED))
    {
        Retry::Within(PROPAGATION_WINDOW)
    } else if is_generic_or(ErrorClass::AccessDenied) && has(POLICY_NOT_PROPAGATED) {
        // A policy that is wrong gets the same message.
        Retry::Within(SHORT_WINDOW)
    } else {
        Retry::No
    }
}

#[cfg(test)]
mod tests;
