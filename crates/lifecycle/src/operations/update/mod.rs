//! Update, and its preview.
//!
//! The stored outputs are only the last read, and a failed write leaves even the stored inputs in doubt. An update
//! therefore waits for any open request, reads the resource, bases the patch on that read, and records what the read
//! afterward shows. [`Updater::run`] has these steps. It only calls the cloud, and pure functions decide:
//!
//! | module | decides |
//! |---|---|
//! | `planned`, `kept` | before any call: whether the plan stops, its warnings and its preview |
//! | `start` | after the first read: which inputs are applied, and what an earlier failure has left to do |
//! | `end` | after the write: the state to store, and what to report |

mod converge;
mod end;
mod kept;
mod planned;
mod second_attempt;
mod start;
#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::collections::BTreeSet;

use metadata::view::Operation;
use tokio::time::Instant;
use value::Map;

use super::advice::held_stack::{self, Unfinished};
use super::unreadable::ReadFallback;
use super::{Lifecycle, advice, failed_write, operation, unconvertible};
use crate::change::patch::{self, Decision, Preserved, Refusal};
use crate::cloud::ending::Ending;
use crate::cloud::{self, CloudControl, Model};
use crate::compare::transforms::report;
use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::redact::Secrets;
use crate::model::requests::Code;
use crate::requests::{Failure, UpdateRequest};
use crate::state::entry::{Creation, StateEntry};
use converge::{Calls, UpdateOutcome};
use end::End;
use planned::Update;
use second_attempt::converge_or_omit;
use start::{Awaited, Start};

impl Lifecycle<'_> {
    /// Updates the resource, or previews its outputs.
    ///
    /// The patch is computed from a fresh read. If it is empty, only the state changes.
    ///
    /// # Errors
    ///
    /// [`Failure::InitFailed`], with the latest read and the inputs that are known to be applied, if a failed request may
    /// have changed the resource. Otherwise [`Failure::Refused`], also for a change that needs a replacement.
    pub async fn update(self, request: UpdateRequest, cloud: &impl CloudControl) -> Result<StateEntry, Failure> {
        let sides = self.sides(&request).for_update();
        let update = Update::of(self, &request, &sides)?;
        for warning in update.warnings() {
            cloud.warn(request.urn.as_str(), &warning).await;
        }
        if request.preview {
            return Ok(StateEntry::new(update.preview(), None));
        }

        let (resource, urn) = (self.resource_type.resource, &request.urn);
        advice::check_recorded_id(resource, &request.id)?;
        let [read, write] =
            [Operation::Read, Operation::Update].map(|it| operation(resource, it, urn, request.timeout, None));
        let updater = Updater {
            update: &update,
            calls: Calls { read, update: write, identifier: &request.id, started: Instant::now() },
            cloud: ReadFallback::new(cloud, self.resource_type, sides.state.inputs()),
        };
        let entry = updater.run().await.map_err(|error| match error {
            UpdateError::Failed(failure) if sides.state.is_unsettled() => {
                let is_created = sides.state.creation() == Creation::Complete;
                let write = if is_created { Unfinished::Update } else { Unfinished::Create };
                held_stack::with_exclusion(failure, write, Pulumi::for_step(urn), urn)
            }
            UpdateError::Failed(failure) | UpdateError::NeedsRefresh(failure) => failure,
        })?;
        update.removed.fail_once(&request.id, entry)
    }
}

/// The calls of one update.
struct Updater<'a, T> {
    update: &'a Update<'a>,
    calls: Calls<'a>,
    cloud: T,
}

enum UpdateError {
    /// The resource has vanished or is not ours, so a refresh drops it from the state.
    NeedsRefresh(Failure),
    Failed(Failure),
}

impl From<Failure> for UpdateError {
    fn from(failure: Failure) -> Self {
        Self::Failed(failure)
    }
}

impl<'a, T: CloudControl> Updater<'a, T> {
    /// An early return stores no state. An [`End`] stores one, even if it is that of a failure.
    async fn run(&self) -> Result<StateEntry, UpdateError> {
        let awaited = self.await_open_request().await?;
        let model = self.read().await?;
        let mut start = Start::of(self.update, awaited, &model)?;
        self.warn(std::mem::take(&mut start.warnings)).await;

        let (outcome, preserved) = self.send(&mut start, model).await?;
        let end = match outcome {
            UpdateOutcome::Nothing(model) => start.end_without_write(preserved.as_ref(), self.update.live(&model)?)?,
            UpdateOutcome::Updated(model) => {
                self.confirm(&start, preserved.as_ref(), self.update.live(&model)?).await?
            }
            UpdateOutcome::Failed { base, failure } => {
                start.end_after_failure(&base, failure, |secrets| self.cloud.conceal(secrets))?
            }
            UpdateOutcome::Gone => return Err(self.update.not_found()),
            UpdateOutcome::ReadFailed(error) => return Err(self.update.read_failure(&error).into()),
            UpdateOutcome::PatchError(error) => {
                return Err(planned::patch_failure(self.update.resource(), &error).into());
            }
            UpdateOutcome::TooLarge { document, error } => return Err(self.update.too_large(&document, &error).into()),
        };

        let (result, warnings) = start.finish(end);
        self.warn(warnings).await;
        Ok(result?)
    }

    async fn await_open_request(&self) -> Result<Awaited<'a>, UpdateError> {
        let (state, UpdateRequest { id, urn, .. }) = (&self.update.sides.state, self.update.request);
        let Some(token) = state.open_request() else {
            return Ok(Awaited { state: Cow::Borrowed(state), still_open: None });
        };

        let secrets = Secrets::of(self.update.known());
        let call = cloud::Operation { secrets: Some(&secrets), ..self.calls.update.clone() };
        let handler = if state.creation() == Creation::Open { Operation::Create } else { Operation::Update };
        match self.cloud.request_status(&call, token, Some(handler)).await {
            ending if handler == Operation::Create && ending.disowns(state.is_identifier_chosen()) => {
                let (reason, refresh) =
                    (advice::unfinished::unowned(id, ending), Pulumi::for_step(urn).refresh_one(urn));
                let message = format!("updating resource: {reason}; run `{refresh}`, which leaves it in AWS");
                Err(UpdateError::NeedsRefresh(Failure::Refused { code: Code::AlreadyExists, message }))
            }
            ending if handler == Operation::Create && ending.may_disown(state.is_identifier_chosen()) => {
                Err(planned::unknown_outcome(token).into())
            }
            ending => {
                let state = Cow::Owned(failed_write::after_request(state.clone(), ending));
                Ok(Awaited { state, still_open: (ending == Ending::Open).then_some(token) })
            }
        }
    }

    async fn read(&self) -> Result<Model, UpdateError> {
        match self.cloud.find(&self.calls.read.since(self.calls.started), self.calls.identifier).await {
            Ok(Some(found)) => Ok(found.model),
            Ok(None) => Err(self.update.not_found()),
            Err(error) => Err(self.update.read_failure(&error).into()),
        }
    }

    /// Also returns the inputs of the last patch, if ignored values or kept items make them differ from the engine's.
    async fn send(&self, start: &mut Start<'_>, model: Model) -> Result<(UpdateOutcome, Option<Preserved>), Failure> {
        let (resource, mut decided) = (self.update.resource(), start.decided.take());
        let secrets = start.secrets([start.live.clone()]);
        self.cloud.conceal(&secrets);
        let update = cloud::Operation { secrets: Some(&secrets), ..self.calls.update.clone() };
        let calls = Calls { read: self.calls.read.clone(), update, ..self.calls };

        let intent = start.intent(&start.state);
        let (mut unreadable, mut sent) = (BTreeSet::new(), None);
        let patch = |model: &Model, message: Option<&str>| {
            let names = |name: &str| message.is_some_and(|message| advice::refusal::names(message, resource, name));
            let refusal = message.map(|message| Refusal { message, names: &names });
            let decision = decided.take().map_or_else(|| patch::decide(intent, model, refusal), Ok);
            match decision.map_err(|error| unconvertible(resource, &error))? {
                Decision::Send { patch, preserved, removals } => {
                    unreadable.extend(patch.unreadable().iter().copied());
                    sent = preserved;
                    Ok((*patch, advice::changed_lists::in_lookalikes(&removals.in_lookalikes)))
                }
                Decision::Stop(reason) => {
                    Err(self.update.stopped(&reason, &patch::reverted::by_refresh(intent, model, &reason)))
                }
            }
        };
        let outcome = converge_or_omit(&self.cloud, resource, &calls, model, patch).await?;

        for warning in report::unreadable(resource, unreadable) {
            self.cloud.warn_once(self.calls.update.urn, &warning).await;
        }
        self.warn(sent.iter().flat_map(|it| advice::ignored::warnings(it, &self.update.plan)).collect()).await;
        Ok((outcome, sent))
    }

    /// Repeats the read after a successful write while it leaves a doubt, because it may be stale.
    async fn confirm(&self, start: &Start<'_>, preserved: Option<&Preserved>, mut after: Map) -> Result<End, Failure> {
        if let Some(end) = start.end_if_broken(&after)? {
            return Ok(end);
        }
        let mut repeats = 0;
        loop {
            let (end, doubts) = start.end_after_write(preserved, after);
            if doubts.needs_read
                && self.cloud.may_read_again(repeats).await
                && let Ok(model) = self.read().await
                && let Ok(reread) = self.update.live(&model)
            {
                (after, repeats) = (reread, repeats + 1);
                continue;
            }
            self.warn(doubts.warnings).await;
            return end;
        }
    }

    async fn warn(&self, warnings: Vec<String>) {
        for warning in warnings {
            self.cloud.warn(self.calls.update.urn, &warning).await;
        }
    }
}
