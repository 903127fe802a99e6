//! Sends the Update events that a state needs, and cleans up after them.

use aws::clock;
use lifecycle::advice::{self, Unfinished};
use lifecycle::diagnostics::{Pulumi, Secrets};
use lifecycle::state::StateEntry;
use lifecycle::{Code, Failure, UpdateRequest};
use value::Map;

use super::CustomResource;
use super::invocation::{Call, EventError, new_request};
use super::messages::{Event, Inputs, PROPERTIES, Route};
use super::state::{self, Creation, Physical, State};
use crate::resources::inputs::changes;

impl CustomResource<'_> {
    pub(crate) async fn update(self, request: UpdateRequest) -> Result<StateEntry, Failure> {
        let UpdateRequest { id, urn, state: entry, news, old_inputs, timeout, .. } = request;
        let stored = State::parse(&id, &entry, old_inputs.as_ref())?;
        if request.preview {
            let plan = stored.plan(&news);
            let only_cleans_up = !stored.leftovers().is_empty()
                && !plan.update
                && plan.roll_back.is_none()
                && stored.open_requests().is_empty();
            return Ok(if only_cleans_up { entry } else { state::preview(&news) });
        }

        let route = Inputs::parse(&news)?.route;
        let call =
            Call::new(self, &urn, timeout, Secrets::of([&state::values(&entry), &news].into_iter().chain(&old_inputs)));
        // An error hook retries a failed Create with Update, but a function never expects that event after such a failure.
        if stored.creation() != Creation::Succeeded {
            call.delete(stored).await?;
            let result = call.create(news).await;
            call.finish();
            return result.map(|created| created.state);
        }

        let advised = |failure| match stored.is_unfinished() {
            true => advice::with_exclusion(failure, Unfinished::Update, Pulumi::for_step(&urn), &urn),
            false => failure,
        };
        let mut state = stored.clone();
        let responses = call.collect_late_responses(&mut state, Some(&news)).await.map_err(advised)?;
        state.expire(clock::now().as_secs());
        let result = call.converge(&stored, &mut state, &news, route).await;
        call.discard_all(&responses).await;
        call.finish();

        match result.map_err(advised) {
            Ok(()) => Ok(state.to_entry()),
            Err(failure) if state == stored => Err(failure),
            Err(failure) => Err(Failure::InitFailed {
                id,
                state: Box::new(state.to_entry()),
                inputs: old_inputs.unwrap_or_else(|| stored.inputs().clone()),
                message: failure.to_string(),
            }),
        }
    }
}

impl Call<'_> {
    /// Takes `state`, which began the call as `stored`, to `wanted`. A failed rollback or clean-up is only a warning.
    async fn converge(&self, stored: &State, state: &mut State, wanted: &Map, route: Route<'_>) -> Result<(), Failure> {
        let plan = state.plan(wanted);
        if let Some(failed) = &plan.roll_back
            && let Err(error) = self.send_update(state, failed, &state.inputs().clone(), route).await
        {
            let mut message =
                error.to_failure("failed to roll back an earlier update of the custom resource").to_string();
            let paths: Vec<_> = changes(&[PROPERTIES], state.inputs(), failed).into_keys().collect();
            if !paths.is_empty() {
                message.push_str(&format!("\n  may still have the values of that update: {}", paths.join(", ")));
            }
            // A canceled run shows no warning, so the step would look successful.
            if self.clients.cancellation.is_cancelled() {
                return Err(Failure::Refused { code: Code::Unknown, message });
            }
            if plan.update && error.was_sent() {
                state.rollback_skipped();
            } else {
                message.push_str("\n  note: the next run retries the rollback; `pulumi up --replace` starts over");
            }
            self.warn(message).await;
        }

        // If the engine calls Update without any visible reason, it has a failure of the Go provider on record.
        if plan.update || (!stored.is_unfinished() && !stored.plan(wanted).update) {
            // A leftover of a failed update may hold a name that this update needs, so it is deleted first. Confirmed
            // leftovers of the stored state may still be in use, so they wait until after the update.
            let mut abandoned = state.leftovers();
            let known = stored.leftovers();
            abandoned.retain(|leftover| !(leftover.is_confirmed && known.contains(leftover)));
            self.clean_up(state, abandoned, route).await;
            let result = self.send_update(state, &state.inputs().clone(), wanted, route).await;
            result.map_err(|error| error.to_failure("failed to update custom resource"))?;
        }

        self.clean_up(state, state.leftovers(), route).await;
        Ok(())
    }

    /// Sends an Update event along the program's route, because the function and bucket of other inputs may be gone.
    async fn send_update(&self, state: &mut State, olds: &Map, news: &Map, route: Route<'_>) -> Result<(), EventError> {
        let (old, mut new) = (Inputs::parse(olds)?, Inputs::parse(news)?);
        new.route = route;
        let request = new_request(news, route);
        let result = self.invoke(Event::Update { physical_id: state.physical_id(), old }, new, &request.id).await;
        match &result {
            Ok(response) | Err(EventError::Failed(response)) => state.updated(request, Some(response)),
            Err(EventError::NoResponse(_)) => state.updated(request, None),
            Err(EventError::NotSent(_) | EventError::Gone(_)) => {}
        }
        result.map(drop)
    }

    /// Deletes leftovers. As in CloudFormation, a failure does not fail the update: other resources may use the old id
    /// until the engine has updated them, which it does only after this call.
    async fn clean_up(&self, state: &mut State, leftovers: Vec<Physical>, route: Route<'_>) {
        for leftover in leftovers {
            match self.delete_leftover(&leftover, route).await {
                Ok(()) => state.deleted(&leftover),
                Err(failure) => self.warn(format!("{failure}\n  note: the next run retries the clean-up")).await,
            }
        }
    }
}
