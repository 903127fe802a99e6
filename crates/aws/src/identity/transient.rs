//! Separates credential failures that a retry may fix from rejections.

use std::error::Error;

use aws_credential_types::provider::error::CredentialsError;
use aws_smithy_runtime_api::client::orchestrator::HttpResponse;
use aws_smithy_runtime_api::client::result::{ConnectorError, SdkError};
use aws_smithy_types::error::metadata::ProvideErrorMetadata;
use lifecycle::cloud::CommonCode;

use super::MissingCredentials;
use crate::causes::causes;
use crate::http::guard::RejectedResponse;

/// Marks the failure of a credential source as transient.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
struct Transient(#[source] MissingCredentials);

/// Whether `error` was caused by a failure that a credential source marked as transient.
pub(crate) fn is_transient(error: &(dyn Error + 'static)) -> bool {
    causes(error).any(|cause| cause.is::<Transient>())
}

/// Wraps the explanation of a failed credential source so that [`is_transient`] returns `transient`.
pub(super) fn failure(diagnosis: MissingCredentials, transient: bool) -> CredentialsError {
    if transient {
        CredentialsError::provider_error(Transient(diagnosis))
    } else {
        CredentialsError::provider_error(diagnosis)
    }
}

/// Whether a request failed in the network or at a gateway.
pub(crate) fn is_outage(error: &(dyn Error + 'static)) -> bool {
    causes(error).any(|cause| {
        cause.downcast_ref::<ConnectorError>().is_some_and(|error| error.is_io() || error.is_timeout())
            || matches!(cause.downcast_ref(), Some(RejectedResponse::Html { status }) if is_transient_status(*status))
    })
}

/// Whether a failed SDK call may succeed later.
pub(super) fn is_transient_call<E: ProvideErrorMetadata + Error + 'static>(error: &SdkError<E, HttpResponse>) -> bool {
    matches!(error, SdkError::TimeoutError(_))
        || error.raw_response().is_some_and(|response| is_transient_status(response.status().as_u16()))
        || error
            .code()
            .is_some_and(|code| CommonCode::of(code) == CommonCode::Throttled || code == "IDPCommunicationError")
        || is_outage(error)
}

/// Whether an HTTP status reports throttling or a server error.
pub(crate) fn is_transient_status(status: u16) -> bool {
    status == 429 || status >= 500
}
