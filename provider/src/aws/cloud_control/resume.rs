//! Creates a resource, resuming an interrupted create from the [`crate::aws::journal`].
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

use metadata::view::Operation as Handler;
use serde_json::Value as Json;
use tokio::time::Instant;

use super::api::{Api, Mutation};
use super::attempt::Submission;
use super::awaiter::{Awaiter, End};
use super::client::{BEST_EFFORT_TIMEOUT, Client, MAX_DEADLINE};
use super::codes::Conflict;
use super::error::{CloudErrorKind, CreateFailure};
use super::event::{Event, Status};
use super::name_check::NameCheck;
use super::outcome::{Finished, OperationFailure, RequestState, interrupted};
use super::ownership::{Claim, ReportedResource};
use super::tracking::Receipt;
use super::{CloudControl as _, Created, Operation};
use crate::aws::journal::decide::{self, Resume};
use crate::aws::journal::{Entry, Outcome};
use crate::model::writes;
use crate::process::clock;
use crate::state::outline::Outline;

/// The resumed request is unusable, and a new one is needed.
struct Restart;

/// The effect of an earlier process's create.
enum EarlierCreate {
    /// Nothing to resume or record.
    Nothing,
    /// A create with different inputs that left no provable resource. Holds the outline of those inputs.
    Unknown(Outline),
    /// The same request.
    Same(Entry),
    /// A create with different inputs that left a resource, or whose wait was interrupted, and their outline.
    Other(CreateFailure, Option<Outline>),
}

/// One call of create, across its requests.
struct NewResource<'a> {
    desired: &'a Json,
    document: String,
    /// The outline of the inputs, for the journal. `None` if the caller does not store the receipt.
    sent: Option<&'a Outline>,
    deadline: Instant,
    name: NameCheck,
    receipt: Receipt,
}

impl<A: Api> Client<A> {
    pub(super) async fn create_resource(
        &self,
        operation: &Operation<'_>,
        desired: &Json,
        sent: Option<&Outline>,
    ) -> (Result<Created, CreateFailure>, Receipt) {
        let deadline = Instant::now() + operation.deadline.min(MAX_DEADLINE);
        let mut new = NewResource {
            desired,
            document: desired.to_string(),
            sent,
            deadline,
            name: NameCheck::Unknown,
            receipt: Receipt::default(),
        };
        let outcome = self.create_or_resume(operation, &mut new).await;
        if let Ok(Created { identifier, .. }) | Err(CreateFailure::Partial { identifier, .. }) = &outcome {
            self.new_roles.record(operation.type_name, identifier, desired);
            self.neighbors.created(identifier);
            self.replacements.created(operation.urn, operation.type_name, identifier);
            if self.replacements.is_deployment() {
                self.note_overwriting(operation, identifier, &mut new).await;
            }
        }
        (outcome, new.receipt)
    }

    /// Records the time of a create whose identifier another state may have, and warns if the resource existed before.
    async fn note_overwriting(&self, operation: &Operation<'_>, identifier: &str, new: &mut NewResource<'_>) {
        // A free name is no exception: the state may still list a resource that was deleted outside Pulumi.
        let claim = self.claim(operation, &ReportedResource::running(identifier), new.desired, None);
        if new.receipt.resumed || claim != Claim::Ours {
            new.receipt.created_at = Some((clock::now().as_secs_f64() * 1000.0).round());
        }
        if new.name == NameCheck::Taken(identifier.to_owned())
            && self.replacements.protects(operation.type_name, identifier)
        {
            let warning = format!(
                "a read found {identifier} before it was created, so the create may have overwritten it; this stack now \
                 manages it and will delete it"
            );
            self.warn(operation.urn, &warning).await;
        }
    }

    async fn create_or_resume(
        &self,
        operation: &Operation<'_>,
        new: &mut NewResource<'_>,
    ) -> Result<Created, CreateFailure> {
        let started = Instant::now();
        let mut unresolved_inputs = None;
        let mut resumed = match self.unfinished(operation, &new.document, new.deadline).await {
            EarlierCreate::Nothing => None,
            EarlierCreate::Unknown(earlier_inputs) => {
                unresolved_inputs = Some(earlier_inputs);
                None
            }
            EarlierCreate::Same(entry) => Some(entry),
            EarlierCreate::Other(failure, earlier_inputs) => {
                new.receipt = Receipt { resumed: true, earlier_inputs, ..Receipt::default() };
                return Err(failure);
            }
        };
        // If AWS never received the request, sending it again overwrites whatever has taken the name since.
        if resumed.as_ref().is_some_and(|entry| entry.request_token.is_none())
            && writes::overwrites(operation.type_name)
        {
            self.check_name(operation, new.desired, new.deadline).await.map_err(CreateFailure::Nothing)?;
        }
        // Only a resumed request can cause a second iteration. The read before it is too old to prove anything.
        loop {
            if resumed.is_none() {
                let name = self.check_name(operation, new.desired, new.deadline).await;
                new.name = name.map_err(CreateFailure::Nothing)?;
            }
            if let Ok(outcome) = self.create_once(&operation.since(started), new, resumed.take()).await {
                // Both requests may have the same name, so the resource that a failure leaves can be the earlier one's.
                if !new.receipt.succeeded {
                    new.receipt.earlier_inputs =
                        unresolved_inputs.zip(new.sent).map(|(earlier, sent)| earlier.union(sent));
                }
                return outcome;
            }
        }
    }

    async fn create_once(
        &self,
        operation: &Operation<'_>,
        new: &mut NewResource<'_>,
        entry: Option<Entry>,
    ) -> Result<Result<Created, CreateFailure>, Restart> {
        let sent = new.sent.filter(|_| self.journal.is_on()).map(Outline::to_json);
        let submission = Submission::of_create(entry.clone(), sent, new.name.clone());
        let Finished { event, resumed } =
            match self.run(operation, Mutation::Create { desired: &new.document }, submission).await {
                Ok(finished) => finished,
                Err(failure) => return self.handle_failed_create(operation, new, entry, failure).await.map(Err),
            };
        let mut context = self.context(operation, "CREATE", None);
        context.request_token = event.request_token.as_deref();
        let Some(identifier) = event.identifier.clone().filter(|identifier| !identifier.is_empty()) else {
            // A new request could create a duplicate.
            self.journal.end(operation.urn, Outcome::Open);
            let text = "received nil identifier while awaiting completion";
            let mut error = context.other(CloudErrorKind::Malformed, text);
            error.kept = self.journal.can_resume(operation.urn);
            return Ok(Err(CreateFailure::Nothing(error)));
        };
        context.identifier = Some(&identifier);
        let outcome = match self.read_back(operation, &context, new.deadline).await {
            Ok(model) => Ok(Created { identifier, model }),
            Err(failure) if failure.gone && resumed => return Err(Restart),
            Err(failure) => Err(CreateFailure::Partial { identifier, model: None, error: failure.error }),
        };
        new.receipt = Receipt { succeeded: true, resumed, ..Receipt::default() };
        self.journal.end(operation.urn, Outcome::Made { picked_up: resumed });
        Ok(outcome)
    }

    /// Builds the failure of an unsuccessful create and updates the journal.
    async fn handle_failed_create(
        &self,
        operation: &Operation<'_>,
        new: &mut NewResource<'_>,
        entry: Option<Entry>,
        failed: OperationFailure,
    ) -> Result<CreateFailure, Restart> {
        let (state, resumed) = (failed.state, failed.resumed);
        if resumed
            && state == RequestState::Rejected
            && failed.code.as_deref().and_then(Conflict::of) == Some(Conflict::Token)
        {
            if let Some(entry) = entry {
                let event = self.poll_once(&entry, Instant::now() + BEST_EFFORT_TIMEOUT).await;
                self.warn_about_earlier_create(operation, &entry, event).await;
            }
            return Err(Restart);
        }
        let is_canceled = self.cancellation.is_cancelled();
        if resumed && state == RequestState::Canceled && !is_canceled {
            // A canceled request whose resource does not exist created nothing.
            let identifier = failed.reported.as_ref().map(|reported| reported.identifier.as_str());
            let found = match identifier {
                Some(identifier) => self.read_once(operation, identifier).await,
                None => Ok(None),
            };
            if let Ok(None) = found {
                return Err(Restart);
            }
        }
        new.receipt = Receipt { open_request: failed.open_request.clone(), resumed, ..Receipt::default() };
        let mut failure = self.failed_create(operation, new.desired, &new.name, failed).await;
        if let CreateFailure::Partial { identifier, .. } = &failure {
            self.journal.note(operation.urn, None, Some(identifier));
        }
        // After a signal, the engine may be gone before it receives the state.
        let is_in_state = new.sent.is_some() && new.receipt.open_request.is_some() && !self.shutdown.is_cancelled();
        let outcome = match (&failure, state) {
            (CreateFailure::Partial { .. }, RequestState::Unknown) if !is_in_state => Outcome::Open,
            (CreateFailure::Partial { .. }, _) => Outcome::Made { picked_up: resumed },
            (CreateFailure::Nothing(_), RequestState::Failed) if resumed && !is_canceled => return Err(Restart),
            (CreateFailure::Nothing(_), RequestState::Failed | RequestState::Canceled) => Outcome::Nothing,
            // Rejection of the resubmission reveals nothing about the original request.
            (CreateFailure::Nothing(_), RequestState::Rejected) if resumed => Outcome::Open,
            (CreateFailure::Nothing(_), RequestState::Rejected) => Outcome::Nothing,
            (CreateFailure::Nothing(_), RequestState::Unknown) => Outcome::Open,
        };
        if let (CreateFailure::Nothing(error), Outcome::Open) = (&mut failure, outcome) {
            error.kept = self.journal.can_resume(operation.urn);
        }
        self.journal.end(operation.urn, outcome);
        Ok(failure)
    }

    /// Looks up an interrupted create. Waits for one with different inputs, and warns about one that cannot be resumed.
    async fn unfinished(&self, operation: &Operation<'_>, document: &str, deadline: Instant) -> EarlierCreate {
        if let Some(entry) = self.journal.entry_of_other_provider(operation.urn) {
            self.warn(operation.urn, &decide::other_provider_warning(&entry)).await;
        }
        let entry = self.journal.unfinished(operation.urn);
        let account = self.location.account.as_deref();
        match decide::resume(entry, operation.type_name, account, document, self.journal.now()) {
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
                let event = self.poll_once(&entry, Instant::now() + BEST_EFFORT_TIMEOUT).await;
                self.warn_about_earlier_create(operation, &entry, event).await;
                EarlierCreate::Nothing
            }
        }
    }

    /// Awaits an earlier create with different inputs. If it left no provable resource, the error holds its last event.
    async fn await_earlier_create(
        &self,
        operation: &Operation<'_>,
        entry: &Entry,
        deadline: Instant,
    ) -> Result<CreateFailure, Option<Event>> {
        let started = Instant::now();
        let mut awaiter = Awaiter::new(self.poll_once(entry, started + BEST_EFFORT_TIMEOUT).await.ok_or(None)?);
        let result = match End::of(&awaiter.last().status) {
            Some(_) => Ok(()),
            None => {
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
            error.kept = self.journal.can_resume(operation.urn);
            return Ok(CreateFailure::Nothing(error));
        }
        if let Some(identifier) = identifier.filter(|_| event.status == Status::Success)
            && let Ok(Some(model)) = self.read_once(operation, identifier).await
        {
            let mut error = context.other(CloudErrorKind::MadeBefore, decide::different_inputs_error(entry));
            error.accepted = true;
            self.journal.note(operation.urn, None, Some(identifier));
            self.journal.end(operation.urn, Outcome::Made { picked_up: true });
            return Ok(CreateFailure::Partial { identifier: identifier.to_owned(), model: Some(model), error });
        }
        Err(Some(event.clone()))
    }

    /// Polls a journaled request once, giving up at `until`.
    async fn poll_once(&self, entry: &Entry, until: Instant) -> Option<Event> {
        let token = entry.request_token.as_deref()?;
        self.interruptible(until, self.api.status(token)).await.ok()?.ok()
    }

    /// Warns if an earlier create may have orphaned a resource. `event` is its last known event.
    async fn warn_about_earlier_create(&self, operation: &Operation<'_>, entry: &Entry, event: Option<Event>) {
        if event.as_ref().is_some_and(Event::is_collision) {
            return;
        }
        let has_ended = event
            .as_ref()
            .is_some_and(|event| matches!(event.status, Status::Success | Status::Failed | Status::CancelComplete));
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
        self.warn(operation.urn, &decide::unresumable_warning(entry, identifier.as_deref(), exists)).await;
    }
}
