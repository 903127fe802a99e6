//! Sends Delete events.

use std::time::Duration;

use lifecycle::diagnostics::Secrets;
use lifecycle::{DeleteRequest, Failure};
use value::Map;

use super::CustomResource;
use super::invocation::{Call, EventError, new_request_id};
use super::messages::{Event, Inputs, Route};
use super::state::{Creation, Physical, State, values};
use crate::claims::Key;

/// The default wait for a function that has already failed to respond to Create.
const ROLLBACK_TIMEOUT: Duration = Duration::from_secs(15 * 60);

impl CustomResource<'_> {
    pub(crate) async fn delete(self, request: DeleteRequest, old_inputs: &Map) -> Result<(), Failure> {
        let state = State::parse(&request.id, &request.state, Some(old_inputs))?;
        if request.id == super::guard::ID && state.create_request().is_none() {
            return Ok(());
        }
        let timeout = request.timeout.or((state.creation() == Creation::Unanswered).then_some(ROLLBACK_TIMEOUT));
        Call::new(self, &request.urn, timeout, Secrets::of([&values(&request.state), old_inputs])).delete(state).await
    }
}

impl Call<'_> {
    /// Deletes the physical resources in a state, except any that a replacement has taken over.
    ///
    /// The engine stores nothing after a failed Delete. So the responses stay in the bucket until the end, and nothing
    /// fails the call once the current resource is gone.
    pub(super) async fn delete(&self, mut state: State) -> Result<(), Failure> {
        let responses = self.collect_late_responses(&mut state, None).await?;
        let (current, route) = (state.current(), Inputs::parse(state.inputs())?.route);
        let (confirmed, unconfirmed): (Vec<_>, Vec<_>) =
            state.leftovers().into_iter().partition(|leftover| leftover.is_confirmed);

        for leftover in confirmed {
            if !self.is_taken_over(&state, &leftover).await {
                self.delete_leftover(&leftover, route).await?;
            }
        }

        if !self.is_taken_over(&state, &current).await {
            self.send_delete(&current, route, "failed to delete custom resource").await?;
        }

        for leftover in unconfirmed {
            if !self.is_taken_over(&state, &leftover).await
                && let Err(failure) = self.delete_leftover(&leftover, route).await
            {
                self.warn_not_deleted(&leftover, &failure).await;
            }
        }

        for request in state.open_requests() {
            let (id, object) = (&request.id, &request.response);
            self.warn(format!(
                "request {id} has no response; if one arrives at {object}, manually delete the resource that it names"
            ))
            .await;
        }
        self.discard_all(&responses).await;
        Ok(())
    }

    pub(super) async fn delete_leftover(&self, leftover: &Physical, fallback: Route<'_>) -> Result<(), Failure> {
        self.send_delete(leftover, fallback, &format!("failed to clean up old custom resource {:?}", leftover.id)).await
    }

    async fn send_delete(&self, physical: &Physical, fallback: Route<'_>, context: &str) -> Result<(), Failure> {
        let mut inputs = Inputs::parse(&physical.inputs)?;
        let event = Event::Delete { physical_id: &physical.id };
        let mut result = self.invoke(event, inputs, &new_request_id()).await;
        // The same run may already have deleted the old function or bucket.
        if result.as_ref().is_err_and(|error| !error.was_sent()) && inputs.route != fallback {
            inputs.route = fallback;
            result = self.invoke(event, inputs, &new_request_id()).await;
        }
        let Err(error) = result else { return Ok(()) };
        let failure = error.to_failure(context);
        if physical.is_confirmed || matches!(error, EventError::NotSent(_)) || self.clients.cancellation.is_cancelled()
        {
            return Err(failure);
        }
        // The properties that made the function fail often make it fail again. Nothing is known to exist, so that must
        // not block the stack.
        self.warn_not_deleted(physical, &failure).await;
        Ok(())
    }

    async fn is_taken_over(&self, state: &State, Physical { id, .. }: &Physical) -> bool {
        let key = Key::new(self.urn.as_str(), self.clients.region, id);
        let is_taken_over = self.clients.claims.outranking(&key, &super::mark(state)).is_some();
        if is_taken_over {
            self.warn(format!("{id} was not deleted: the resource that replaces it has the same identifier")).await;
        }
        is_taken_over
    }

    async fn warn_not_deleted(&self, Physical { id, .. }: &Physical, failure: &Failure) {
        self.warn(format!("{failure}\n  note: manually delete anything that the function created for {id}")).await;
    }
}
