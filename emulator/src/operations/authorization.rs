//! Enforces the `deny` switch on callers and handlers.

use super::Call;
use crate::api::error::{ApiError, Code};
use crate::api::handler_error::HandlerErrorCode;
use crate::api::members::Members;
use crate::config::Denial;
use crate::engine::lifecycle::plan::HandlerError;
use crate::schema::{Handler, ResourceType};

/// Returns IAM's AccessDeniedException if the caller may not invoke the operation.
pub(super) fn check_call(call: &Call<'_>) -> Result<(), ApiError> {
    let action = format!("cloudformation:{}", call.operation);
    if !is_denied(call, &action, call.principal) {
        return Ok(());
    }
    Err(ApiError::new(Code::AccessDenied, Denial::message(&action, call.principal)))
}

/// Fails the call if its read or list handler lacks a permission.
pub(super) fn check_read_handler(
    call: &Call<'_>,
    members: &Members<'_>,
    resource: &ResourceType,
    handler: Handler,
) -> Result<(), ApiError> {
    let Some(rejection) = rejection(call, members, resource, handler) else { return Ok(()) };
    let reason = rejection.message.unwrap_or_default();
    Err(ApiError::from_handler(rejection.code, &resource.name, &reason, &call.core.next_request_id()))
}

/// Returns the error of a handler that lacks a permission. It runs as the request's role, or else as the caller.
pub(super) fn rejection(
    call: &Call<'_>,
    members: &Members<'_>,
    resource: &ResourceType,
    handler: Handler,
) -> Option<HandlerError> {
    let principal = members.optional("RoleArn").unwrap_or(call.principal);
    let missing = resource.permissions(handler).find(|action| is_denied(call, action, principal))?;
    let message = Some(format!("Access denied for operation '{missing}'."));
    Some(HandlerError { code: HandlerErrorCode::AccessDenied, message })
}

fn is_denied(call: &Call<'_>, action: &str, principal: &str) -> bool {
    call.core.options.switches.deny.iter().any(|denial| denial.applies_to(action, principal))
}
