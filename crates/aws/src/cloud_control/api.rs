//! The Cloud Control API calls, without polling or retries of operations.
//!
//! [`super::sdk`] implements them with the AWS SDK; tests use scripted responses.

use std::fmt;

use lifecycle::cloud::message_patterns::{REDIRECTED, contains_any};
use lifecycle::cloud::{CloudErrorKind, Ending, Event, Redacted, is_not_found};

/// A mutating call with its JSON document, which `Debug` omits. A patch follows RFC 6902.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mutation<'a> {
    Create { desired: &'a str },
    Update { identifier: &'a str, patch: &'a str },
    Delete { identifier: &'a str },
}

impl<'a> Mutation<'a> {
    /// The name of the operation as progress events spell it.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Self::Create { .. } => "CREATE",
            Self::Update { .. } => "UPDATE",
            Self::Delete { .. } => "DELETE",
        }
    }

    /// The name of the API call.
    pub fn call(&self) -> &'static str {
        match self {
            Self::Create { .. } => "CreateResource",
            Self::Update { .. } => "UpdateResource",
            Self::Delete { .. } => "DeleteResource",
        }
    }

    /// The identifier of an update or delete.
    pub(crate) fn identifier(&self) -> Option<&'a str> {
        match self {
            Self::Create { .. } => None,
            Self::Update { identifier, .. } | Self::Delete { identifier } => Some(identifier),
        }
    }
}

impl fmt::Debug for Mutation<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_tuple(self.call()).field(&self.identifier()).field(&Redacted).finish()
    }
}

/// A failed API call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequestError {
    pub kind: CloudErrorKind,
    /// The API call, for example `GetResource`.
    pub call: &'static str,
    /// The AWS error message, or a description of the failure.
    pub message: String,
    /// AWS's id of the request, for support cases.
    pub request_id: Option<String>,
    /// Whether a retry may succeed.
    pub transient: bool,
    /// The token of a conflicting request, if the response has a field for it.
    pub request_token: Option<String>,
}

impl RequestError {
    /// Creates a permanent error without request details.
    pub(crate) fn new(kind: CloudErrorKind, call: &'static str, message: impl Into<String>) -> Self {
        Self { kind, call, message: message.into(), request_id: None, transient: false, request_token: None }
    }

    /// The code of a [`CloudErrorKind::Service`] error.
    pub fn code(&self) -> Option<&str> {
        match &self.kind {
            CloudErrorKind::Service { code } => Some(code),
            _ => None,
        }
    }

    /// Returns the kind, preferring a handler error code embedded in the message of a generic exception.
    pub(super) fn effective_kind(&self) -> CloudErrorKind {
        let is_generic = matches!(
            self.code(),
            Some("GeneralServiceException" | "HandlerFailureException" | "HandlerInternalFailureException")
        );
        match handler_code(&self.message).filter(|code| is_generic && !code.is_empty()) {
            Some(code) => CloudErrorKind::Service { code: code.to_owned() },
            None => self.kind.clone(),
        }
    }

    /// How a submission that failed so has ended. Only a permanent AWS or credential error proves that nothing started.
    pub(super) fn ending(&self) -> Ending {
        match self.kind {
            CloudErrorKind::Service { .. } | CloudErrorKind::Credentials { .. } if !self.transient => Ending::Rejected,
            _ => Ending::Open,
        }
    }

    pub(super) fn is_unknown_request(&self) -> bool {
        self.kind.is_unknown_request()
    }

    /// Whether AWS reported that the resource is in another region.
    pub fn is_redirect(&self) -> bool {
        self.code().is_some() && contains_any(&self.message, REDIRECTED)
    }

    /// Whether AWS reported that the resource does not exist. A bare HTTP 404 does not count.
    pub fn is_gone(&self) -> bool {
        match self.code() {
            Some(code) if is_not_found(code) => true,
            Some("TypeNotFoundException") | None => false,
            // Some types wrap the handler's NotFound in another exception.
            Some(_) => handler_code(&self.message) == Some("NotFound"),
        }
    }
}

/// Extracts the code from a trailing `(HandlerErrorCode: X, RequestToken: Y)`, in either order.
fn handler_code(message: &str) -> Option<&str> {
    let (_, trailer) = message.rsplit_once('(')?;
    let (_, code) = trailer.split_once("HandlerErrorCode: ")?;
    code.split([',', ')']).next().map(str::trim)
}

/// Single requests to Cloud Control.
pub trait Api: Send + Sync {
    /// Starts a mutation, idempotently per `client_token`.
    ///
    /// # Errors
    ///
    /// The request was rejected or its outcome is unknown.
    fn submit(
        &self,
        type_name: &str,
        mutation: Mutation<'_>,
        client_token: &str,
    ) -> impl Future<Output = Result<Event, RequestError>> + Send;

    /// Calls GetResourceRequestStatus, which also reports hooks. An error does not affect the operation.
    fn status(&self, request_token: &str) -> impl Future<Output = Result<Event, RequestError>> + Send;

    /// Calls GetResource. Returns the primary identifier if the response has one, and the model as JSON.
    ///
    /// # Errors
    ///
    /// The read failed, or the resource does not exist ([`RequestError::is_gone`]).
    fn get(
        &self,
        type_name: &str,
        identifier: &str,
    ) -> impl Future<Output = Result<(Option<String>, String), RequestError>> + Send;

    /// Lists up to a few hundred requests in progress. The call only helps to resolve conflicts and is not retried.
    ///
    /// # Errors
    ///
    /// ListResourceRequests failed, for example for lack of permission.
    fn requests(&self) -> impl Future<Output = Result<Vec<Event>, RequestError>> + Send;

    /// Calls CancelResourceRequest, which fails if the operation cannot be stopped.
    fn cancel(&self, request_token: &str) -> impl Future<Output = Result<(), RequestError>> + Send;
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rejection(code: &str, message: &str) -> RequestError {
        RequestError {
            kind: CloudErrorKind::Service { code: code.to_owned() },
            call: "GetResource",
            message: message.to_owned(),
            request_id: None,
            transient: false,
            request_token: None,
        }
    }

    #[test]
    fn debug_output_shows_no_document() {
        let text = r#"{"Password":"canary"}"#;
        for mutation in [Mutation::Create { desired: text }, Mutation::Update { identifier: "q-1", patch: text }] {
            let printed = format!("{mutation:?}");
            assert!(printed.contains("[redacted]") && !printed.contains("canary"), "{printed}");
        }
    }

    #[test]
    fn only_service_errors_mean_not_found() {
        for (code, message, gone) in [
            ("ResourceNotFoundException", "", true),
            ("ResourceNotFound", "", true),
            ("NotFound", "", true),
            ("GeneralServiceException", "no such q (HandlerErrorCode: NotFound, RequestToken: r-1)", true),
            ("GeneralServiceException", "no such q (RequestToken: r-1, HandlerErrorCode: NotFound)", true),
            ("InvalidRequestException", "q (old) (HandlerErrorCode: NotFound)", true),
            ("GeneralServiceException", "no such q (HandlerErrorCode: NotFoundYet, RequestToken: r-1)", false),
            ("GeneralServiceException", "(HandlerErrorCode: NotFound,) (HandlerErrorCode: AccessDenied)", false),
            ("GeneralServiceException", "the NotFound page was not found", false),
            ("TypeNotFoundException", "(HandlerErrorCode: NotFound, RequestToken: r-1)", false),
            ("ValidationException", "", false),
        ] {
            let error = rejection(code, message);
            assert_eq!(error.is_gone(), gone, "{code} {message:?}");
        }
    }

    #[test]
    fn handler_code_is_extracted_from_the_message() {
        for (code, message, expected) in [
            ("GeneralServiceException", "no (HandlerErrorCode: AccessDenied, RequestToken: r-1)", "AccessDenied"),
            ("HandlerFailureException", "no (HandlerErrorCode: ServiceTimeout)", "ServiceTimeout"),
            ("HandlerInternalFailureException", "no (RequestToken: r, HandlerErrorCode: Throttling)", "Throttling"),
            ("GeneralServiceException", "no (HandlerErrorCode: )", "GeneralServiceException"),
            ("GeneralServiceException", "no", "GeneralServiceException"),
            ("ValidationException", "no (HandlerErrorCode: AccessDenied)", "ValidationException"),
        ] {
            let error = rejection(code, message);
            assert_eq!(
                error.effective_kind(),
                CloudErrorKind::Service { code: expected.to_owned() },
                "{code} {message:?}"
            );
        }
    }
}
