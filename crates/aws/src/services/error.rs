//! Parses AWS error responses and turns them into error messages with a next step.

use aws_smithy_runtime_api::client::interceptors::context::InterceptorContext;
use aws_smithy_runtime_api::client::orchestrator::HttpResponse;
use aws_smithy_runtime_api::client::retries::classifiers::{ClassifyRetry, RetryAction};
use aws_smithy_types::error::ErrorMetadata;
use lifecycle::cloud::{CloudError, CloudErrorKind, status_code};
use lifecycle::diagnostics::{Advice, CHECK_NETWORK, Topic};
use lifecycle::{Code, Failure};
use quick_xml::events::Event;
use serde::Deserialize;

use super::denials;
use crate::cloud_control::api::RequestError;
use crate::service_table::Service;

const CONDITIONAL_CONFLICT: &str = "ConditionalRequestConflict";

/// A failed call to an AWS service.
#[derive(Debug)]
pub struct ServiceError {
    pub(super) service: Service,
    pub(super) request: Box<RequestError>,
    /// The HTTP status, if the service responded.
    pub(super) status: Option<u16>,
    /// Replaces the usual advice for this kind of error.
    pub(super) next_step: Option<String>,
}

impl ServiceError {
    pub(super) fn new(service: Service, call: &'static str, kind: CloudErrorKind, message: impl Into<String>) -> Self {
        Self { service, request: Box::new(RequestError::new(kind, call, message)), status: None, next_step: None }
    }

    /// Reports a response that cannot be parsed, without quoting it: it may contain a secret.
    pub(super) fn malformed(service: Service, call: &'static str) -> Self {
        Self::new(service, call, CloudErrorKind::Malformed, "the response has an unexpected format")
    }

    /// Returns the AWS error code, if the service responded with one.
    pub fn code(&self) -> Option<&str> {
        self.request.code()
    }

    pub fn is_access_denied(&self) -> bool {
        matches!(self.code(), Some("AccessDenied" | "AccessDeniedException" | "UnauthorizedOperation"))
    }

    /// Whether Object Lock protects a version. The code is that of any other denial.
    pub fn is_locked(&self) -> bool {
        denials::is_object_lock(&self.request.message)
    }

    /// Whether a conditional write overlapped another request for the same key.
    pub fn is_conflict(&self) -> bool {
        self.code() == Some(CONDITIONAL_CONFLICT)
    }

    /// Whether the function or the bucket does not exist.
    pub fn is_not_found(&self) -> bool {
        matches!(self.code(), Some("ResourceNotFoundException" | "NoSuchBucket"))
    }

    pub fn is_unauthenticated(&self) -> bool {
        matches!(self.request.kind, CloudErrorKind::Credentials { .. })
    }

    /// Whether Lambda did not act on the last attempt. A lost response or its internal error leaves that open.
    pub fn last_attempt_had_no_effect(&self) -> bool {
        self.is_unauthenticated() || self.code().is_some_and(|code| code != "ServiceException")
    }

    pub fn is_transient(&self) -> bool {
        self.request.transient
    }

    /// Converts the error to a failure whose message starts with `context`.
    pub fn into_failure(self, context: &str) -> Failure {
        let code = status_code(&CloudError::new(self.request.kind.clone(), ""));
        let is_denied = self.is_access_denied() || self.is_locked();
        let advice = match &self.request.kind {
            _ if is_denied => {
                Topic::ACCESS_DENIED.step(denials::next_step(self.service, self.request.call, &self.request.message))
            }
            _ if self.code() == Some("AccessControlListNotSupported") => Topic::ACCESS_DENIED
                .step("the bucket has ACLs disabled; remove `acl`, and grant access with a bucket policy"),
            CloudErrorKind::Credentials { next } => Topic::CREDENTIALS.step(next),
            CloudErrorKind::Unreachable | CloudErrorKind::Malformed => Topic::UNEXPECTED_RESPONSE.step(CHECK_NETWORK),
            _ => Topic::SERVICE_ERROR.alone(),
        };
        let advice = Advice { step: self.next_step.clone().or(advice.step), topic: advice.topic };
        let code = if is_denied { Code::PermissionDenied } else { code };
        Failure::Refused { code, message: format!("{context}: {self}{advice}") }
    }
}

/// Retries what S3 describes as temporary although its status does not show it.
#[derive(Debug)]
pub(super) struct S3Failures {
    pub(crate) action: &'static str,
}

impl ClassifyRetry for S3Failures {
    fn classify_retry(&self, context: &InterceptorContext) -> RetryAction {
        let is_temporary = |response: &HttpResponse| match response.status().as_u16() {
            // The condition is evaluated again. A multipart upload has to start over instead.
            409 if self.action != "CompleteMultipartUpload" => {
                matches!(parse(response).code(), Some(CONDITIONAL_CONFLICT | "OperationAborted"))
            }
            200 if failed_late(self.action, response) => {
                !matches!(parse(response).code(), Some(CONDITIONAL_CONFLICT | "InvalidPart" | "PreconditionFailed"))
            }
            _ => false,
        };
        match context.response().is_some_and(is_temporary) {
            true => RetryAction::server_error(),
            false => RetryAction::NoActionIndicated,
        }
    }

    fn name(&self) -> &'static str {
        "S3Failures"
    }
}

/// Whether a response with status 200 is an error. S3 can send the status before it starts to work, and then report
/// an error in the body or break off.
pub(super) fn failed_late(action: &str, response: &HttpResponse) -> bool {
    if !matches!(action, "CompleteMultipartUpload" | "DeleteObjects" | "ListMultipartUploads" | "ListObjectVersions") {
        return false;
    }
    let body = response.body().bytes().unwrap_or_default().trim_ascii();
    let mut reader = quick_xml::Reader::from_reader(body);
    loop {
        match reader.read_event() {
            Ok(Event::Start(root) | Event::Empty(root)) if root.name().0 == "Error" => return true,
            Ok(Event::Start(root)) if reader.read_to_end(root.name()).is_ok() => return false,
            Ok(Event::Empty(_)) => return false,
            // Anything else, such as a web page, comes from a wrong endpoint, which a retry does not fix.
            Ok(Event::Start(_) | Event::Eof) | Err(_) => return body.is_empty() || body.starts_with(b"<?xml"),
            Ok(_) => {}
        }
    }
}

impl std::fmt::Display for ServiceError {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let RequestError { call, message, request_id, .. } = self.request.as_ref();
        match self.code() {
            Some(code) => write!(formatter, "{call} failed with {code:?}: {message}")?,
            None => write!(formatter, "{call} failed: {message}")?,
        }
        request_id.iter().try_for_each(|id| write!(formatter, " (request id {id})"))
    }
}

/// An error body. JSON services and S3 have the code at the top level; Query services nest it once, and EC2 twice.
#[derive(Default, Deserialize)]
struct ErrorBody<Nested> {
    #[serde(alias = "Code", alias = "__type")]
    code: Option<String>,
    #[serde(alias = "Message")]
    message: Option<String>,
    #[serde(alias = "Error", alias = "Errors")]
    nested: Option<Nested>,
}

/// Extracts the code and message from an error response in any of the AWS protocols.
pub(super) fn parse(response: &HttpResponse) -> ErrorMetadata {
    let body = response.body().bytes().unwrap_or_default();
    let top: ErrorBody<ErrorBody<ErrorBody<()>>> =
        serde_json::from_slice(body).or_else(|_| quick_xml::de::from_reader(body)).unwrap_or_default();
    let query = top.nested.unwrap_or_default();
    let ec2 = query.nested.unwrap_or_default();
    let header = response.headers().get("x-amzn-errortype").map(str::to_owned);
    let mut metadata = ErrorMetadata::builder();
    if let Some(code) = header.or(top.code).or(query.code).or(ec2.code) {
        metadata = metadata.code(crate::cloud_control::sdk::code_name(&code));
    } else if response.status().is_success() {
        metadata = metadata.code("InternalError").message("the response ended before its result");
    }
    if let Some(message) = top.message.or(query.message).or(ec2.message) {
        metadata = metadata.message(message);
    }
    metadata.build()
}

/// Returns the next step if the cause of an error may be the region of the request.
pub(super) fn region_advice(response: &HttpResponse, region: &str, provider_region: &str) -> Option<String> {
    if let Some(actual) = response.headers().get("x-amz-bucket-region").filter(|actual| *actual != region) {
        return Some(format!("the bucket is in {actual}; use a bucket in the provider's region, {region}"));
    }
    if parse(response).code() == Some("PermanentRedirect") {
        return Some(format!("the bucket is in another region; use a bucket in the provider's region, {region}"));
    }
    // EC2 does not know the credentials in a region that the account has not enabled.
    let may_be_disabled = match parse(response).code() {
        Some("AuthFailure") => region != provider_region,
        code => code == Some("OptInRequired"),
    };
    may_be_disabled.then(|| {
        format!(
            "check that the region {region} is enabled for the account; if it is, the credentials are not valid there"
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn error_bodies_of_every_protocol_are_parsed() {
        let error = "<Error><Code>Busy</Code><Message>a &amp; b</Message></Error>";
        for body in [
            r#"{"__type":"com.amazonaws.ssm#Busy","message":"a & b"}"#.to_owned(),
            format!("<?xml version=\"1.0\"?>\n{error}"),
            format!("<ErrorResponse xmlns=\"urn:x\">{error}<RequestId>1</RequestId></ErrorResponse>"),
            format!("<Response><Errors>{error}</Errors></Response>"),
        ] {
            let parsed = parse(&HttpResponse::new(400.try_into().unwrap(), body.as_str().into()));
            assert_eq!((parsed.code(), parsed.message()), (Some("Busy"), Some("a & b")), "{body}");
        }
        let deep = HttpResponse::new(400.try_into().unwrap(), "<Error>".repeat(50_000).into());
        assert_eq!(parse(&deep).code(), None);
    }

    #[test]
    fn success_that_breaks_off_is_a_late_failure() {
        const DECLARATION: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
        for (body, is_failure) in [
            (String::new(), true),
            (format!("{DECLARATION}  "), true),
            (format!("{DECLARATION}<Result><Deleted><Key>k</Ke"), true),
            (format!("{DECLARATION}<Result><Deleted/>"), true),
            ("<Error><Code>SlowDown</Code></Error>".to_owned(), true),
            (format!("{DECLARATION}<Result xmlns=\"urn:x\"/>"), false),
            (format!("{DECLARATION} <Result><Error><Code>AccessDenied</Code></Error></Result>"), false),
            ("<html><br>Sign in".to_owned(), false),
        ] {
            let response = HttpResponse::new(200.try_into().unwrap(), body.as_str().into());
            for action in ["DeleteObjects", "ListObjectVersions", "CompleteMultipartUpload"] {
                assert_eq!(failed_late(action, &response), is_failure, "{action} {body}");
            }
            assert!(!failed_late("GetObject", &response));
            assert!(!is_failure || parse(&response).code().is_some(), "{body}");
        }
    }
}
