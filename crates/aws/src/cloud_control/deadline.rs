//! Time limits of single requests, for calls without a custom timeout.

use std::time::Duration;

use lifecycle::cloud::Operation;
use lifecycle::cloud::{DEFAULT_DEADLINE, UNBOUNDED};
use metadata::view::Operation as Handler;
use tokio::time::Instant;

use super::api::Mutation;
use super::client::Client;

/// The longest timeout that a schema can specify; applies to types whose schema is unknown.
const MAX_HANDLER_TIMEOUT: Duration = Duration::from_secs(36 * 60 * 60);
/// Added to a handler's timeout: that does not include queueing and hooks, and AWS reports its expiry itself.
const QUEUE_MARGIN: Duration = Duration::from_secs(10 * 60);

impl Mutation<'_> {
    /// The handler that performs the mutation.
    pub(super) fn handler(&self) -> Handler {
        match self {
            Self::Create { .. } => Handler::Create,
            Self::Update { .. } => Handler::Update,
            Self::Delete { .. } => Handler::Delete,
        }
    }
}

impl<A> Client<A> {
    /// The deadline of a request that starts now. A custom timeout, which ends at `call_deadline`, replaces the handler's.
    pub(super) fn request_deadline(
        &self,
        operation: &Operation<'_>,
        handler: Handler,
        call_deadline: Instant,
    ) -> Instant {
        // `Operation::since` also subtracts from `UNBOUNDED`, so a test for equality would not recognize it.
        if operation.deadline < UNBOUNDED / 2 {
            return call_deadline;
        }
        let timeout = (self.types)(operation.type_name).map_or(MAX_HANDLER_TIMEOUT, |resource| {
            let minutes =
                resource.handler(handler).and_then(|handler| handler.timeout_minutes).filter(|minutes| *minutes > 0);
            minutes.map_or(DEFAULT_DEADLINE, |minutes| Duration::from_secs(u64::from(minutes) * 60))
        });
        call_deadline.min(Instant::now() + timeout + QUEUE_MARGIN)
    }
}
