//! Implements [`Api`] with the AWS SDK.
//!
//! The SDK's futures are boxed, because inlining them exceeds the compiler's recursion limit.

use std::error::Error as StdError;

use aws_sdk_cloudcontrol::config::http::HttpResponse;
use aws_sdk_cloudcontrol::error::{ProvideErrorMetadata, SdkError};
use aws_sdk_cloudcontrol::operation::RequestId;
use aws_sdk_cloudcontrol::operation::create_resource::{CreateResource, CreateResourceInput};
use aws_sdk_cloudcontrol::operation::delete_resource::{DeleteResource, DeleteResourceInput};
use aws_sdk_cloudcontrol::operation::get_resource::{GetResource, GetResourceInput};
use aws_sdk_cloudcontrol::operation::get_resource_request_status::{
    GetResourceRequestStatus, GetResourceRequestStatusInput,
};
use aws_sdk_cloudcontrol::operation::update_resource::{UpdateResource, UpdateResourceInput};
use aws_sdk_cloudcontrol::types::{OperationStatus, ResourceRequestStatusFilter};
use aws_smithy_types::retry::RetryConfig;
use lifecycle::cloud::{CloudErrorKind, CommonCode, Event};

use super::api::{Api, Mutation, RequestError};
use super::failure::NO_REASON;
use super::salvage;
use crate::causes::causes;
use crate::http::guard::{self, RejectedResponse};
use crate::identity::{MissingCredentials, is_transient_status, rejection};
use event::{event_of, request_id_of, with_default_status};
use prepared::Prepared;
pub(crate) use retry_reporter::RetryReporter;

pub(super) mod event;
mod list;
mod prepared;
mod retry_reporter;

/// The number of ListResourceRequests pages, of 100 each, to search for a conflicting request.
const MAX_REQUEST_PAGES: usize = 3;

/// Requests through the AWS SDK.
#[derive(Debug, Clone)]
pub struct SdkApi {
    client: aws_sdk_cloudcontrol::Client,
    role_arn: Option<String>,
    create: Prepared,
    update: Prepared,
    delete: Prepared,
    status: Prepared,
    read: Prepared,
}

impl SdkApi {
    /// Sends through `client`; `role_arn` goes with every resource operation.
    pub fn new(client: aws_sdk_cloudcontrol::Client, role_arn: Option<String>) -> Self {
        Self {
            client,
            role_arn,
            create: Prepared::new(&CreateResource::new()),
            update: Prepared::new(&UpdateResource::new()),
            delete: Prepared::new(&DeleteResource::new()),
            status: Prepared::new(&GetResourceRequestStatus::new()),
            read: Prepared::new(&GetResource::new()),
        }
    }
}

/// Sends a request with these fields through its [`Prepared`], which needs them for both of the SDK's builders.
macro_rules! send {
    ($prepared:expr, $input:ident, $fluent:expr, $($field:ident($value:expr)),*) => {
        $prepared.send($input::builder()$(.$field($value))*.build(), |prepared| {
            $fluent$(.$field($value))*.customize().interceptor(prepared).send()
        })
    };
}

impl Api for SdkApi {
    async fn submit(&self, type_name: &str, mutation: Mutation<'_>, token: &str) -> Result<Event, RequestError> {
        let (call, client, role) = (mutation.call(), &self.client, &self.role_arn);
        macro_rules! submit {
            ($($arguments:tt)*) => {
                send!($($arguments)*, type_name(type_name), client_token(token), set_role_arn(role.clone()))
                    .await
                    .map(|response| (request_id_of(&response), response.progress_event))
                    .map_err(|error| FailedCall::new(call, error))
            };
        }
        let response = match mutation {
            Mutation::Create { desired } => {
                submit!(self.create, CreateResourceInput, client.create_resource(), desired_state(desired))
            }
            Mutation::Update { identifier: id, patch } => submit!(
                self.update,
                UpdateResourceInput,
                client.update_resource(),
                identifier(id),
                patch_document(patch)
            ),
            Mutation::Delete { identifier: id } => {
                submit!(self.delete, DeleteResourceInput, client.delete_resource(), identifier(id))
            }
        };
        match response {
            Ok((request_id, event)) => event_of(call, event.map(with_default_status), None, request_id),
            Err(failed) => failed.event(true),
        }
    }

    async fn status(&self, request_token: &str) -> Result<Event, RequestError> {
        const CALL: &str = "GetResourceRequestStatus";
        let (client, token) = (&self.client, request_token);
        let sent = send!(
            self.status,
            GetResourceRequestStatusInput,
            client.get_resource_request_status(),
            request_token(token)
        );
        match sent.await.map_err(|error| FailedCall::new(CALL, error)) {
            Ok(response) => {
                let request_id = request_id_of(&response);
                event_of(CALL, response.progress_event, response.hooks_progress_event, request_id)
            }
            Err(failed) => failed.event(false),
        }
    }

    async fn get(&self, type_name: &str, identifier: &str) -> Result<(Option<String>, String), RequestError> {
        const CALL: &str = "GetResource";
        let sent = send!(
            self.read,
            GetResourceInput,
            self.client.get_resource(),
            type_name(type_name),
            identifier(identifier),
            set_role_arn(self.role_arn.clone())
        );
        let response = sent.await.map_err(|error| request_error(CALL, error))?;
        let description =
            response.resource_description.ok_or_else(|| malformed(CALL, "received no ResourceDescription"))?;
        let properties = description.properties.ok_or_else(|| malformed(CALL, "received nil properties"))?;
        Ok((description.identifier.filter(|primary| !primary.is_empty()), properties))
    }

    async fn requests(&self) -> Result<Vec<Event>, RequestError> {
        const CALL: &str = "ListResourceRequests";
        let statuses = [OperationStatus::Pending, OperationStatus::InProgress, OperationStatus::CancelInProgress];
        let filter = ResourceRequestStatusFilter::builder().set_operation_statuses(Some(statuses.into())).build();
        let no_retries = aws_sdk_cloudcontrol::config::Builder::new().retry_config(RetryConfig::disabled());
        let mut found = Vec::new();
        let mut page_token = None;
        for _ in 0..MAX_REQUEST_PAGES {
            let request = self.client.list_resource_requests().resource_request_status_filter(filter.clone());
            let request =
                request.max_results(100).set_next_token(page_token).customize().config_override(no_retries.clone());
            let page = Box::pin(request.send()).await.map_err(|error| request_error(CALL, error))?;
            let events = page.resource_request_status_summaries.unwrap_or_default();
            found.extend(events.into_iter().filter_map(|event| event_of(CALL, Some(event), None, None).ok()));
            page_token = page.next_token.filter(|token| !token.is_empty());
            if page_token.is_none() {
                break;
            }
        }
        Ok(found)
    }

    async fn cancel(&self, request_token: &str) -> Result<(), RequestError> {
        let request = self.client.cancel_resource_request().request_token(request_token);
        Box::pin(request.send()).await.map(drop).map_err(|error| request_error("CancelResourceRequest", error))
    }
}

/// A failed SDK call whose response may be salvageable.
struct FailedCall {
    error: RequestError,
    /// The body, if the HTTP status indicated success.
    body: Option<Vec<u8>>,
}

impl FailedCall {
    fn new<E>(call: &'static str, error: SdkError<E, HttpResponse>) -> Self
    where
        E: ProvideErrorMetadata + StdError + Send + Sync + 'static,
    {
        let response = error.raw_response().filter(|response| response.status().is_success());
        let body = response.and_then(|response| response.body().bytes()).map(<[u8]>::to_vec);
        Self { error: request_error(call, error), body }
    }

    /// Returns the salvaged event, or else the error.
    fn event(self, is_submission: bool) -> Result<Event, RequestError> {
        let Self { error, body } = self;
        match body.and_then(|body| salvage::event(&body, is_submission)) {
            Some(event) => Ok(Event { request_id: error.request_id, ..event }),
            None => Err(error),
        }
    }
}

fn malformed(call: &'static str, message: &str) -> RequestError {
    RequestError::new(CloudErrorKind::Malformed, call, message)
}

/// Converts an SDK error.
pub(crate) fn request_error<E>(call: &'static str, error: SdkError<E, HttpResponse>) -> RequestError
where
    E: ProvideErrorMetadata + StdError + Send + Sync + 'static,
{
    let request_id = error.request_id().map(str::to_owned);
    let request_token = error.raw_response().and_then(|response| conflicting_token(response.body().bytes()?));

    let (kind, message, transient) = match &error {
        SdkError::ServiceError(context) => {
            let status = context.raw().status().as_u16();
            let message = context.err().message().unwrap_or(NO_REASON).to_owned();
            match context.err().code().map(code_name) {
                Some(code) => match CommonCode::of(code) {
                    CommonCode::Credentials | CommonCode::Signature => {
                        let kind =
                            CloudErrorKind::Credentials { next: rejection::next_step(code, Some(context.raw())) };
                        (kind, format!("{code}: {message}"), false)
                    }
                    kind @ (CommonCode::Throttled
                    | CommonCode::Denied
                    | CommonCode::RegionDisabled
                    | CommonCode::Other) => {
                        let transient = status >= 500 || kind == CommonCode::Throttled;
                        (CloudErrorKind::Service { code: code.to_owned() }, message, transient)
                    }
                },
                None if status < 300 => (CloudErrorKind::Malformed, unreadable(status), false),
                None => (
                    CloudErrorKind::Malformed,
                    format!("HTTP status {status} without an error code"),
                    is_transient_status(status),
                ),
            }
        }
        SdkError::ResponseError(context) => {
            (CloudErrorKind::Malformed, unreadable(context.raw().status().as_u16()), false)
        }
        SdkError::TimeoutError(_) => (CloudErrorKind::Unreachable, "the request timed out".to_owned(), true),
        other => transport_error(other),
    };
    RequestError { kind, call, message, request_id, transient, request_token }
}

/// Extracts `RequestToken` from an error body. The API model lacks the field, so the SDK drops it.
fn conflicting_token(body: &[u8]) -> Option<String> {
    #[derive(serde::Deserialize)]
    struct Body {
        #[serde(rename = "RequestToken")]
        request_token: Option<String>,
    }
    serde_json::from_slice::<Body>(body).ok()?.request_token.filter(|token| !token.is_empty())
}

fn unreadable(status: u16) -> String {
    format!("failed to parse the response (HTTP status {status})")
}

/// Classifies a credential, connection or proxy failure.
fn transport_error(error: &(dyn StdError + 'static)) -> (CloudErrorKind, String, bool) {
    if let Some(MissingCredentials { what, next }) = crate::identity::credentials::explain(error) {
        return (CloudErrorKind::Credentials { next }, what, crate::identity::is_transient(error));
    }
    if let Some(response) = causes(error).find_map(|cause| cause.downcast_ref::<RejectedResponse>()) {
        let transient = matches!(response, RejectedResponse::Html { status } if is_transient_status(*status));
        return (CloudErrorKind::Malformed, response.to_string(), transient);
    }
    (CloudErrorKind::Unreachable, guard::describe_transport_error(error), true)
}

/// An error code without namespace and without what some services append after a colon.
pub(crate) fn code_name(code: &str) -> &str {
    let code = code.rsplit('#').next().unwrap_or(code);
    code.split(':').next().unwrap_or(code)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codes_lose_their_namespace() {
        for (code, expected) in [
            ("com.amazon.coral.service#AccessDeniedException", "AccessDeniedException"),
            ("ValidationException:http://x/", "ValidationException"),
            ("Throttling", "Throttling"),
            ("", ""),
        ] {
            assert_eq!(code_name(code), expected, "{code}");
        }
    }

    #[test]
    fn error_body_may_name_the_conflicting_request() {
        for (body, expected) in [
            (r#"{"__type":"ClientTokenConflictException","RequestToken":"r-1"}"#, Some("r-1")),
            (r#"{"RequestToken":""}"#, None),
            (r#"{"RequestToken":7}"#, None),
            (r#"{"Message":"no"}"#, None),
            ("<html>", None),
        ] {
            assert_eq!(conflicting_token(body.as_bytes()).as_deref(), expected, "{body}");
        }
    }
}
