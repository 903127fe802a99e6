//! Sends an event to a custom resource's function and waits for its response in S3.
//!
//! The function is invoked asynchronously, and uploads to a presigned URL. That URL expires with the credentials that
//! signed it, and after seven days at most, which therefore also limits `customTimeouts`. Unlike CloudFormation, the
//! provider adds no `ServiceToken` to `ResourceProperties`.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use aws::clock;
use aws::cloud_control::backoff::poll_delay;
use aws::services::{MAX_URL_VALIDITY, ObjectLocation, ServiceError};
use lifecycle::cloud::CloudControl;
use lifecycle::diagnostics::Secrets;
use lifecycle::{CheckFailure, Code, Failure};
use tokio::time::{Instant, sleep, timeout, timeout_at};
use value::{Map, Urn};

use super::CustomResource;
use super::messages::{Event, Inputs, Response, Route, Status};
use super::state::{Request, State};

/// CloudFormation's default timeout for custom resources.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(60 * 60);
/// The time that a pending or inactive function gets to become active.
const ACTIVATION_TIMEOUT: Duration = Duration::from_secs(5 * 60);
/// A handler that responds twice usually does so at once, from a `finally` block.
const SECOND_RESPONSE_DELAY: Duration = Duration::from_millis(250);
const BEST_EFFORT_TIMEOUT: Duration = Duration::from_secs(5);

/// One lifecycle call, which may send several events.
pub(super) struct Call<'a> {
    pub clients: CustomResource<'a>,
    pub urn: &'a Urn,
    secrets: Secrets,
    /// The end of the timeout for the whole call. Without one, each event gets the default timeout.
    deadline: Option<Instant>,
    /// The request ids of the events in the journal.
    journaled: Mutex<Vec<String>>,
}

/// The reason why an event did not succeed.
pub(super) enum EventError {
    /// The function did not receive the event.
    NotSent(Failure),
    /// The function did not receive the event, because it or the bucket does not exist.
    Gone(Failure),
    /// There is no valid response, but the function may have acted on the event.
    NoResponse(String),
    /// The function responded with `FAILED`.
    Failed(Response),
}

impl EventError {
    fn rejected(error: ServiceError, context: &str) -> Self {
        match error.is_not_found() {
            true => Self::Gone(error.into_failure(context)),
            false => Self::NotSent(error.into_failure(context)),
        }
    }

    pub(super) fn was_sent(&self) -> bool {
        matches!(self, Self::NoResponse(_) | Self::Failed(_))
    }

    pub(super) fn to_failure(&self, context: &str) -> Failure {
        let (code, problem) = match self {
            Self::NotSent(failure) | Self::Gone(failure) => match failure {
                Failure::Refused { code, message } => (*code, message),
                Failure::InitFailed { message, .. } => (Code::Unknown, message),
            },
            Self::NoResponse(problem) | Self::Failed(Response { reason: problem, .. }) => (Code::Unknown, problem),
        };
        Failure::Refused { code, message: format!("{context}: {problem}") }
    }
}

impl From<CheckFailure> for EventError {
    fn from(failure: CheckFailure) -> Self {
        Self::NotSent(failure.into())
    }
}

pub(super) fn new_request_id() -> String {
    uuid::Uuid::new_v4().to_string()
}

pub(super) fn new_request(inputs: &Map, route: Route<'_>) -> Request {
    let id = new_request_id();
    Request { response: route.response_object(&id), id, inputs: inputs.clone(), sent: clock::now().as_secs() }
}

impl<'a> Call<'a> {
    pub(super) fn new(clients: CustomResource<'a>, urn: &'a Urn, timeout: Option<Duration>, secrets: Secrets) -> Self {
        let deadline = timeout.map(|timeout| Instant::now() + timeout.min(MAX_URL_VALIDITY));
        Self { clients, urn, secrets, deadline, journaled: Mutex::default() }
    }

    /// Ends a call whose result carries its events. They stay in the journal on shutdown, or if the call is dropped.
    pub(super) fn finish(self) {
        if self.clients.shutdown.is_cancelled() {
            return;
        }
        for request_id in self.journaled.into_inner().unwrap_or_else(PoisonError::into_inner) {
            self.clients.journal.end_event(self.urn.as_str(), &request_id);
        }
    }

    /// Sends an event and returns its successful response.
    pub(super) async fn invoke(
        &self,
        event: Event<'_>,
        inputs: Inputs<'_>,
        request_id: &str,
    ) -> Result<Response, EventError> {
        let deadline = self.deadline();
        let (function, object) = (inputs.route.function, inputs.route.response_object(request_id));
        let url = self.bounded(deadline, self.response_url(&object, deadline)).await;
        let url = url.map_err(EventError::NotSent)??;
        let no_response = |problem: String| {
            EventError::NoResponse(format!(
                "{problem}\n  function: {function}\n  response: {object}\n  next step: check the function's logs for request {request_id}, then retry"
            ))
        };

        if matches!(event, Event::Create | Event::Update { .. }) {
            self.clients.journal.begin_event(self.urn.as_str(), request_id, &self.secrets.hide(object.to_string()));
            self.journaled.lock().unwrap_or_else(PoisonError::into_inner).push(request_id.to_owned());
        }

        let exchange = async {
            let payload = event.to_json(self.urn, inputs, request_id, &url).to_string();
            self.send(function, &payload).await.map_err(|error| match error.last_attempt_had_no_effect() {
                true => EventError::rejected(error, &format!("invoking {function}")),
                false => no_response(error.to_string()),
            })?;
            let body = self.wait_for(&object).await;
            body.map_err(|error| no_response(format!("failed to fetch custom resource response: {error}")))
        };
        let body = self.bounded(deadline, exchange).await.map_err(|failure| no_response(failure.to_string()))??;

        let mut response = Response::parse(&body);
        if let Some(id) = &response.physical_id {
            self.clients.journal.note_response(self.urn.as_str(), request_id, &self.secrets.hide(id.clone()));
        }
        if response.status != Status::Invalid {
            self.best_effort(self.warn_about_second_response(&object, &response)).await;
            self.discard(&object).await;
        }

        // Functions often quote their event, and the URL's query holds a signature and a session token.
        if let Some((_, query)) = url.split_once('?') {
            response.reason = response.reason.replace(query, "[secret]");
        }
        match response.status {
            Status::Success => Ok(response),
            Status::Failed => Err(EventError::Failed(response)),
            // The response stays in the bucket, for the user to inspect and for the next run to find its physical id.
            Status::Invalid => {
                Err(no_response(format!("failed to decode custom resource response: {}", response.reason)))
            }
        }
    }

    /// Records the responses that arrived after an earlier run stopped waiting, and returns their locations.
    pub(super) async fn collect_late_responses(
        &self,
        state: &mut State,
        wanted: Option<&Map>,
    ) -> Result<Vec<ObjectLocation>, Failure> {
        let mut found = Vec::new();
        for request in state.open_requests() {
            if let Some(response) = self.read_response(&request.response).await? {
                found.push(request.response.clone());
                state.answered_late(request, &response, wanted);
            }
        }
        Ok(found)
    }

    async fn read_response(&self, object: &ObjectLocation) -> Result<Option<Response>, Failure> {
        match self.bounded(self.deadline(), self.clients.services.get_object(object)).await? {
            Ok(body) => Ok(body.map(|body| Response::parse(&body))),
            Err(error) if error.is_transient() || error.is_unauthenticated() => {
                Err(error.into_failure(&format!("reading {object}")))
            }
            // A failure without an AWS error code, such as an object that is too large, counts as an invalid response.
            Err(error) if error.code().is_none() => Ok(Some(Response::default())),
            Err(_) => Ok(None),
        }
    }

    pub(super) async fn discard_all(&self, objects: &[ObjectLocation]) {
        for object in objects {
            self.discard(object).await;
        }
    }

    /// Deletes a response object, if the caller is allowed to.
    async fn discard(&self, object: &ObjectLocation) {
        self.best_effort(self.clients.services.delete_object(object)).await;
    }

    pub(super) async fn warn(&self, message: String) {
        self.clients.cloud.warn(self.urn.as_str(), &self.secrets.hide(message)).await;
    }

    /// Presigns the response URL. It reads the object first, so that a wrong bucket fails before the function runs.
    async fn response_url(&self, object: &ObjectLocation, deadline: Instant) -> Result<String, EventError> {
        match self.clients.services.get_object(object).await {
            Ok(_) => {}
            Err(error) if error.is_access_denied() => {
                self.warn(format!("access to {object} is denied; if the wait times out, allow s3:GetObject, s3:PutObject and s3:ListBucket")).await;
            }
            Err(error) => return Err(EventError::rejected(error, &format!("reading {object}"))),
        }
        // The URL outlasts the wait, so that a late response can still identify what the function created.
        let validity = deadline.saturating_duration_since(Instant::now()) + DEFAULT_TIMEOUT;
        let url = self.clients.services.presign_put(object, validity).await;
        url.map_err(|error| EventError::rejected(error, "failed to generate response URL"))
    }

    async fn send(&self, function: &str, payload: &str) -> Result<(), ServiceError> {
        let is_starting = |error: &ServiceError| {
            matches!(error.code(), Some("ResourceNotReadyException" | "ResourceConflictException"))
        };
        let (started, mut attempt) = (Instant::now(), 0);
        loop {
            match self.clients.services.invoke_async(function, payload.to_owned()).await {
                Err(error) if is_starting(&error) && started.elapsed() < ACTIVATION_TIMEOUT => {
                    sleep(poll_delay(attempt, None)).await
                }
                result => return result,
            }
            attempt += 1;
        }
    }

    async fn wait_for(&self, object: &ObjectLocation) -> Result<Vec<u8>, ServiceError> {
        let mut attempt = 0;
        loop {
            match self.clients.services.get_object(object).await {
                Ok(Some(body)) => return Ok(body),
                // Without s3:ListBucket, S3 reports a missing key as AccessDenied.
                Err(error) if !error.is_transient() && !error.is_access_denied() => return Err(error),
                Ok(None) | Err(_) => sleep(poll_delay(attempt, None)).await,
            }
            attempt += 1;
        }
    }

    async fn warn_about_second_response(&self, object: &ObjectLocation, first: &Response) {
        sleep(SECOND_RESPONSE_DELAY).await;
        if let Ok(Some(second)) = self.read_response(object).await
            && second.status != Status::Invalid
            && second != *first
        {
            let status = if second.status == Status::Failed { "FAILED" } else { "SUCCESS" };
            let id = second.physical_id.unwrap_or_default();
            self.warn(format!(
                "the function responded twice, and the second response was ignored ({status}, physical id {id:?}); make it respond once"
            ))
            .await;
        }
    }

    fn deadline(&self) -> Instant {
        self.deadline.unwrap_or_else(|| Instant::now() + DEFAULT_TIMEOUT)
    }

    async fn bounded<T>(&self, deadline: Instant, work: impl Future<Output = T>) -> Result<T, Failure> {
        let (code, message) = match self.clients.cancellation.run_until_cancelled(timeout_at(deadline, work)).await {
            Some(Ok(output)) => return Ok(output),
            Some(Err(_)) => {
                (Code::DeadlineExceeded, "timed out before the function responded; `customTimeouts` sets the limit")
            }
            None => (Code::Canceled, "canceled before the function responded"),
        };
        Err(Failure::Refused { code, message: message.to_owned() })
    }

    async fn best_effort(&self, work: impl Future) {
        self.clients.cancellation.run_until_cancelled(timeout(BEST_EFFORT_TIMEOUT, work)).await;
    }
}
