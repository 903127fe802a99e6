//! The requests that a caller stores in the state, so that a later run can learn how they ended.

use std::time::Duration;

use metadata::view::Operation as Handler;
use tokio::time::{Instant, sleep};

use super::api::Api;
use super::awaiter::Awaiter;
use super::client::{BEST_EFFORT_TIMEOUT, Client, MAX_DEADLINE};
use super::ending::Ending;
use super::event::Status;
use super::{Operation, backoff};
use crate::state::outline::Outline;
use crate::state::stored::Creation;

/// How long a refresh waits for a request that AWS is canceling.
const CANCELLATION_TIMEOUT: Duration = Duration::from_secs(30);

/// The facts of a create that its result does not show.
#[derive(Debug)]
pub struct Receipt {
    /// The token of a request that may still be running.
    pub(crate) open_request: Option<String>,
    /// The progress to store if the create returns a failure with a resource.
    pub(crate) creation: Creation,
    /// An earlier run sent the request.
    pub(crate) resumed: bool,
    /// The paths that an earlier run sent, if its inputs were different, plus those of this run's request if it failed.
    pub(crate) earlier_inputs: Option<Outline>,
    /// The time in Unix milliseconds, if another state may have the same identifier.
    pub(crate) created_at: Option<f64>,
    /// The provider or the service generated the identifier, so that no one else can take it.
    pub(crate) is_identifier_generated: bool,
    /// After a failure without a resource, whether one has the name.
    pub(crate) existence: Existence,
}

/// The result of the provider's latest read of the identifier that a create asked for or reported.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum Existence {
    /// There was no read, or it failed.
    #[default]
    Unknown,
    Absent,
    Found(String),
}

impl Default for Receipt {
    fn default() -> Self {
        Self {
            open_request: None,
            creation: Creation::Failed,
            resumed: false,
            earlier_inputs: None,
            created_at: None,
            is_identifier_generated: false,
            existence: Existence::Unknown,
        }
    }
}

/// The state's record of the create of a resource that is to be deleted.
#[derive(Debug, Clone, Copy, Default)]
pub struct RecordedCreate<'a> {
    pub(crate) open_request: Option<&'a str>,
    pub(crate) is_identifier_chosen: bool,
}

impl<A: Api> Client<A> {
    /// See [`super::CloudControl::may_read_again`].
    pub(super) async fn pause_before_reread(&self, repeats: usize) -> bool {
        // Only a deployment is made to wait. Other callers get one immediate repeat.
        let pauses = if self.records.claims.is_deployment() { &backoff::READ_WINDOW[..2] } else { &[Duration::ZERO] };
        let Some(pause) = pauses.get(repeats) else { return false };
        self.cancellation.run_until_cancelled(sleep(*pause)).await.is_some()
    }

    /// See [`super::CloudControl::request_status`].
    pub(super) async fn ending_of(&self, operation: &Operation<'_>, token: &str, wait: Option<Handler>) -> Ending {
        let deadline = Instant::now() + operation.deadline.min(MAX_DEADLINE);
        let poll = self.interruptible(deadline.min(Instant::now() + BEST_EFFORT_TIMEOUT), self.api.status(token));
        let mut awaiter = match poll.await {
            Ok(Ok(event)) => Awaiter::new(event),
            Ok(Err(error)) if error.is_unknown_request() => return Ending::Forgotten,
            Ok(Err(_)) | Err(_) => return Ending::Open,
        };
        if let Some(handler) = wait.filter(|_| Ending::of(awaiter.last()) == Ending::Open) {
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
        Ending::of(awaiter.last())
    }
}
