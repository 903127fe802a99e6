//! The requests that a caller stores in the state, so that a later run can learn how they ended.
//!
//! The types are `pub` only because [`super::CloudControl`] mentions them. Other crates cannot name them.

use std::time::Duration;

use metadata::view::Operation as Handler;
use tokio::time::{Instant, sleep};

use super::api::Api;
use super::awaiter::{Awaiter, End};
use super::client::{BEST_EFFORT_TIMEOUT, Client, MAX_DEADLINE};
use super::event::{Event, Status};
use super::{Operation, backoff};
use crate::state::outline::Outline;

/// How long a refresh waits for a request that AWS is canceling.
const CANCELLATION_TIMEOUT: Duration = Duration::from_secs(30);

/// The facts of a create that its result does not show.
#[derive(Debug, Default)]
pub struct Receipt {
    /// The token of a request that may still be running.
    pub(crate) open_request: Option<String>,
    /// AWS reported the creation of a resource with this desired state, even if the read after it failed.
    pub(crate) succeeded: bool,
    /// An earlier run sent the request.
    pub(crate) resumed: bool,
    /// The paths that an earlier run sent, if its inputs were different, plus those of this run's request if it failed.
    pub(crate) earlier_inputs: Option<Outline>,
    /// The time in Unix milliseconds, if another state may have the same identifier.
    pub(crate) created_at: Option<f64>,
}

/// The state's record of the create of a resource that is to be deleted.
#[derive(Debug, Clone, Copy, Default)]
pub struct RecordedCreate<'a> {
    pub(crate) open_request: Option<&'a str>,
    pub(crate) created_at: Option<f64>,
}

/// The status of an earlier run's request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestStatus {
    Running,
    Succeeded,
    /// It failed with AlreadyExists.
    Collided,
    /// It failed otherwise, or was canceled.
    Failed,
    /// The poll failed, so the request may still be running.
    Unavailable,
    /// AWS no longer reports it, or reports an unrecognized status.
    Unknown,
}

impl<A: Api> Client<A> {
    /// See [`super::CloudControl::request_status`].
    pub(super) async fn status_of(
        &self,
        operation: &Operation<'_>,
        token: &str,
        wait: Option<Handler>,
    ) -> RequestStatus {
        let event = match self.last_event(operation, token, wait).await {
            Ok(event) => event,
            Err(status) => return status,
        };
        match End::of(&event.status) {
            None => RequestStatus::Running,
            Some(End::Succeeded) => RequestStatus::Succeeded,
            Some(End::Failed) if event.is_collision() => RequestStatus::Collided,
            Some(End::Failed | End::Canceled) => RequestStatus::Failed,
            Some(End::UnknownStatus | End::NoToken | End::Lost(_)) => RequestStatus::Unknown,
        }
    }

    /// See [`super::CloudControl::may_read_again`].
    pub(super) async fn pause_before_reread(&self, repeats: usize) -> bool {
        // Only a deployment is made to wait. Other callers get one immediate repeat.
        let pauses = if self.replacements.is_deployment() { &backoff::READ_WINDOW[..2] } else { &[Duration::ZERO] };
        let Some(pause) = pauses.get(repeats) else { return false };
        self.cancellation.run_until_cancelled(sleep(*pause)).await.is_some()
    }

    /// Returns the latest event of an earlier run's request, if AWS reports it. See [`Self::status_of`].
    pub(super) async fn last_event(
        &self,
        operation: &Operation<'_>,
        token: &str,
        wait: Option<Handler>,
    ) -> Result<Event, RequestStatus> {
        let deadline = Instant::now() + operation.deadline.min(MAX_DEADLINE);
        let poll = self.interruptible(deadline.min(Instant::now() + BEST_EFFORT_TIMEOUT), self.api.status(token));
        let mut awaiter = match poll.await {
            Ok(Ok(event)) => Awaiter::new(event),
            Ok(Err(error)) if error.is_unknown_request() => return Err(RequestStatus::Unknown),
            Ok(Err(_)) | Err(_) => return Err(RequestStatus::Unavailable),
        };
        if let Some(handler) = wait.filter(|_| End::of(&awaiter.last().status).is_none()) {
            let deadline = self.request_deadline(operation, handler, deadline);
            let name = if handler == Handler::Create { "create" } else { "update" };
            let text = format!("waiting for an interrupted {name} (request token {token})");
            self.show_status(operation, deadline, &text).await;
            // If the wait is interrupted, the caller gets the last event that was seen.
            let _ = self.wait(&mut awaiter, deadline, None).await;
        } else if awaiter.last().status == Status::CancelInProgress {
            // It is about to end, and a run that knows the result can create the resource again instead of failing.
            let _ = self.wait(&mut awaiter, deadline.min(Instant::now() + CANCELLATION_TIMEOUT), None).await;
        }
        Ok(awaiter.into_last().0)
    }
}
