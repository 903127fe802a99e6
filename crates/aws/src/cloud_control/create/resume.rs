//! Finds out what became of an earlier process's create in the [`crate::journal`].
//!
//! A journaled create with the same desired state is resubmitted with its client token, so AWS returns the original
//! request:
//!
//! | original request | action |
//! |---|---|
//! | running or succeeded | continue normally |
//! | succeeded, but the resource no longer exists | send a new request |
//! | failed or canceled, leaving a resource that it owns | report a partial create |
//! | failed otherwise, or canceled without leaving a resource | send a new request |
//! | canceled otherwise | fail |
//! | ClientTokenConflict | warn, then send a new request |
//!
//! A journaled create with a different desired state is awaited. If it succeeded, its resource is recorded as a partial
//! create for the next run to update. Otherwise, or if its type or account differs, the provider warns about a possible
//! orphan and sends a new request.
//!
//! For example, a run is killed while AWS creates a queue, and the user changes `delaySeconds` before the next run. The
//! old client token is only valid for the old desired state, and a new token would create a second queue or collide
//! with the first. So the provider waits for the old request and returns its queue as a partial create.

use lifecycle::cloud::{Cause, CloudControl as _, CloudErrorKind, CreateFailure, Ending, Event, Operation};
use lifecycle::state::Outline;
use metadata::view::Operation as Handler;
use tokio::time::Instant;

use crate::cloud_control::api::Api;
use crate::cloud_control::awaiter::Awaiter;
use crate::cloud_control::client::{BEST_EFFORT_TIMEOUT, Client};
use crate::cloud_control::outcome::interrupted;
use crate::journal::decide::{self, Resume};
use crate::journal::{Entry, Outcome};

/// The effect of an earlier process's create.
pub(crate) enum EarlierCreate {
    /// Nothing to resume or record.
    Nothing,
    /// A create with different inputs that left no provable resource. Holds the outline of those inputs.
    Unknown(Outline),
    /// The same request.
    Same(Entry),
    /// A create with different inputs that left a resource, or whose wait was interrupted, and their outline.
    Other(CreateFailure, Option<Outline>),
}

impl<A: Api> Client<A> {
    /// Looks up an interrupted create. Waits for one with different inputs, and warns about one that cannot be resumed.
    pub(in crate::cloud_control) async fn unfinished(
        &self,
        operation: &Operation<'_>,
        document: &str,
        deadline: Instant,
    ) -> EarlierCreate {
        if let Some(entry) = self.records.journal.entry_of_other_provider(operation.urn) {
            self.warn(operation.urn, &decide::other_provider_warning(&entry)).await;
        }

        let entry = self.records.journal.unfinished(operation.urn);
        let account = self.location.account.as_deref();
        match decide::resume(entry, operation.type_name, account, document, self.records.journal.now()) {
            Resume::Fresh => EarlierCreate::Nothing,
            Resume::SameRequest(entry) => {
                let deadline = Instant::now() + BEST_EFFORT_TIMEOUT;
                self.show_status(operation, deadline, &decide::resumed_status(&entry)).await;
                EarlierCreate::Same(entry)
            }
            Resume::OtherInputs(entry) => {
                let sent = entry.sent.as_ref().map(|sent| Outline::parse(&value::json::from_json(sent)));
                match self.await_earlier_create(operation, &entry, deadline).await {
                    Ok(failure) => EarlierCreate::Other(failure, sent),
                    Err(event) => {
                        self.warn_about_earlier_create(operation, &entry, event).await;
                        sent.map_or(EarlierCreate::Nothing, EarlierCreate::Unknown)
                    }
                }
            }
            Resume::Other(entry) => {
                self.report_earlier_create(operation, &entry).await;
                EarlierCreate::Nothing
            }
        }
    }

    /// Awaits an earlier create with different inputs. If it left no provable resource, the error holds its last event.
    #[expect(clippy::result_large_err, reason = "the copy costs nothing beside a wait for AWS")]
    async fn await_earlier_create(
        &self,
        operation: &Operation<'_>,
        entry: &Entry,
        deadline: Instant,
    ) -> Result<CreateFailure, Option<Event>> {
        let started = Instant::now();
        let mut awaiter = Awaiter::new(self.poll_once(entry, started + BEST_EFFORT_TIMEOUT).await.ok_or(None)?);
        let result = match Ending::of(awaiter.last()) == Ending::Open {
            false => Ok(()),
            true => {
                let deadline = self.request_deadline(operation, Handler::Create, deadline);
                self.show_status(operation, deadline, &decide::waiting_status(entry)).await;
                self.wait(&mut awaiter, deadline, None).await.map(|_| ())
            }
        };

        let event = awaiter.last();
        let identifier = event.identifier.as_deref().or(entry.identifier.as_deref()).filter(|id| !id.is_empty());
        let mut context = self.context(operation, "CREATE", identifier);
        context.request_token = entry.request_token.as_deref();
        if let Err(interrupt) = result {
            let mut error = interrupted(&context, interrupt, started.elapsed(), Some(event.status.name()));
            error.accepted = true;
            error.kept = self.records.journal.can_resume(operation.urn);
            return Ok(CreateFailure::Nothing(error));
        }

        if let Some(identifier) = identifier.filter(|_| Ending::of(event) == Ending::Succeeded)
            && let Ok(Some(model)) = self.read_once(operation, identifier).await
        {
            let mut error = context.other(CloudErrorKind::MadeBefore, decide::different_inputs_error(entry));
            error.accepted = true;
            self.records.journal.note(operation.urn, None, Some(identifier));
            self.records.journal.end(operation.urn, Outcome::Made { picked_up: true });
            return Ok(CreateFailure::Partial { identifier: identifier.to_owned(), model: Some(model), error });
        }
        Err(Some(event.clone()))
    }

    /// Drops the earlier answered creates of this URN whose resources are gone, so that the run does not report them.
    /// The engine sends no Delete for a resource that goes with another, as under `deletedWith`.
    pub(super) async fn forget_deleted_creates(&self, operation: &Operation<'_>) {
        for identifier in self.records.journal.answered_earlier(operation.urn) {
            if self.read_once(operation, &identifier).await == Ok(None) {
                self.records.journal.confirm(operation.urn, &identifier);
            }
        }
    }

    /// Repeats that at the end of a run, because a replacement that creates first deletes the other resource later.
    /// The run's operations are canceled by then, so the caller limits the time.
    pub async fn forget_creates_deleted_since(&self) {
        for Entry { urn, type_name, identifier, .. } in self.records.journal.unrecorded() {
            if let Some(identifier) = identifier
                && self.get(&type_name, &identifier).await.is_err_and(|error| error.is_gone())
            {
                self.records.journal.confirm(&urn, &identifier);
            }
        }
    }

    /// Warns if a create that cannot be resumed may have orphaned a resource.
    pub(super) async fn report_earlier_create(&self, operation: &Operation<'_>, entry: &Entry) {
        let event = self.poll_once(entry, Instant::now() + BEST_EFFORT_TIMEOUT).await;
        self.warn_about_earlier_create(operation, entry, event).await;
    }

    /// Polls a journaled request once, giving up at `until`.
    async fn poll_once(&self, entry: &Entry, until: Instant) -> Option<Event> {
        let token = entry.request_token.as_deref()?;
        self.interruptible(until, self.api.status(token)).await.ok()?.ok()
    }

    /// Warns if an earlier create may have orphaned a resource. `event` is its last known event.
    async fn warn_about_earlier_create(&self, operation: &Operation<'_>, entry: &Entry, event: Option<Event>) {
        let has_ended = match event.as_ref().map(Ending::of) {
            Some(Ending::Failed(Cause::Collision)) => return,
            ending => matches!(ending, Some(Ending::Succeeded | Ending::Failed(_) | Ending::Canceled)),
        };
        let identifier = event.and_then(|event| event.identifier).or_else(|| entry.identifier.clone());
        let exists = match &identifier {
            Some(identifier) => match self.read_once(operation, identifier).await {
                Ok(Some(_)) => true,
                Ok(None) if has_ended => return,
                Ok(None) | Err(()) => false,
            },
            None if has_ended => return,
            None => false,
        };
        let warning = decide::unresumable_warning(&self.records.flags, entry, identifier.as_deref(), exists);
        self.warn(operation.urn, &warning).await;
    }
}
