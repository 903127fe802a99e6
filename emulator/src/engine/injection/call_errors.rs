//! Injects synchronous errors, either before a call executes or in a read or list handler.

use super::rules::evaluate;
use super::{Admission, Subject};
use crate::api::error::{ApiError, Code};
use crate::api::handler_error::HandlerErrorCode;
use crate::engine::store::Txn;
use crate::faults::action::Action;
use crate::faults::stage::Stage;

/// Evaluates the rules for a well-formed call before it executes.
pub(crate) fn admit(txn: &mut Txn<'_>, subject: &Subject<'_>) -> Admission {
    let Some(fired) = evaluate(txn, Stage::Admission, subject).pop() else { return Admission::Pass };
    let (code, status, message) = match fired.then {
        Action::Throttle(throttling) => (Code::Throttling, None, Some(throttling.message)),
        Action::Error(error) => (error.code, error.status, error.message),
        Action::PollError(error) => (error.code, error.status, error.message),
        _ => return Admission::Pass,
    };
    let message = message.unwrap_or_else(|| text(code, subject));
    Admission::Error(ApiError::new(code, message), status.unwrap_or_else(|| code.status()))
}

/// Returns the injected failure of a read or list handler, if any.
pub(crate) fn handler(txn: &mut Txn<'_>, subject: &Subject<'_>) -> Option<ApiError> {
    let mut fired = evaluate(txn, Stage::Handler, subject).pop()?;
    let Action::Fail(failure) = fired.then else { return None };
    let uuid = fired.entropy.within("token").uuid();
    let text = failure.message.unwrap_or_else(|| failure.code.text(&subject.message_context(), INJECTED));
    let trailer =
        if failure.service { trailer(subject.type_name, failure.code, &mut fired.entropy) } else { String::new() };
    Some(ApiError::from_handler(failure.code, subject.type_name, &format!("{text}{trailer}"), &uuid))
}

/// The reason inserted into default messages.
pub(super) const INJECTED: &str = "injected by a rule";

/// Formats the suffix that AWS SDKs append to service errors.
pub(super) fn trailer(type_name: &str, code: HandlerErrorCode, entropy: &mut crate::entropy::Entropy) -> String {
    let service = type_name.split("::").nth(1).unwrap_or_default();
    format!(" (Service: {service}, Status Code: {}, Request ID: {})", code.exception().status(), entropy.uuid())
}

/// Returns the AWS message for an error code, or a generic one.
fn text(code: Code, subject: &Subject<'_>) -> String {
    let handler = HandlerErrorCode::ALL.iter().find(|handler| handler.exception() == code);
    match (code, handler) {
        (Code::Throttling, _) => "Rate exceeded".to_owned(),
        (Code::TypeNotFound, _) => ApiError::type_not_found(subject.type_name).message,
        (Code::UnsupportedAction, _) => {
            ApiError::unsupported_action(subject.type_name, subject.message_context().action).message
        }
        (_, Some(handler)) => handler.text(&subject.message_context(), INJECTED),
        (_, None) => format!("{} was injected by a rule", code.name()),
    }
}
