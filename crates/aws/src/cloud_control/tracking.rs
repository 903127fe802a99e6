//! Learns how the requests that a caller has stored in the state have ended.

use std::time::Duration;

use lifecycle::cloud::{Ending, Operation, Status};
use metadata::view::Operation as Handler;
use tokio::time::{Instant, sleep};

use super::api::Api;
use super::awaiter::Awaiter;
use super::backoff;
use super::client::{BEST_EFFORT_TIMEOUT, Client, MAX_DEADLINE};

/// How long a refresh waits for a request that AWS is canceling.
const CANCELLATION_TIMEOUT: Duration = Duration::from_secs(30);

impl<A: Api> Client<A> {
    /// See [`lifecycle::cloud::CloudControl::may_read_again`].
    pub(super) async fn pause_before_reread(&self, repeats: usize) -> bool {
        // Only a deployment is made to wait. Other callers get one immediate repeat.
        let pauses = if self.records.is_deployment() { &backoff::READ_WINDOW[..2] } else { &[Duration::ZERO] };
        let Some(pause) = pauses.get(repeats) else { return false };
        self.cancellation.run_until_cancelled(sleep(*pause)).await.is_some()
    }

    /// See [`lifecycle::cloud::CloudControl::request_status`].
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
