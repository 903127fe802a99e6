//! One call of create: the read before it, its requests, and what [`mod@verdict`] makes of a failure.

use lifecycle::cloud::{
    CloudControl as _, CloudErrorKind, Conflict, CreateFailure, Created, Ending, Existence, Model, Operation, Receipt,
};
use lifecycle::state::{Creation, Outline};
use serde_json::Value as Json;
use tokio::time::Instant;

use super::api::{Api, Mutation};
use super::attempt::Submission;
use super::client::{BEST_EFFORT_TIMEOUT, Client, MAX_DEADLINE};
use super::outcome::{Finished, OperationFailure};
use crate::clock;
use crate::journal::{Entry, Outcome};
use name_check::NameCheck;
use ownership::{Provenance, ReportedResource};
use resume::EarlierCreate;
use verdict::{Facts, Note, Read, Resource, Verdict, verdict};

pub(super) mod name_check;
pub(super) mod ownership;
mod resume;
pub(super) mod turns;
mod verdict;

/// One call of create, across its requests.
pub(super) struct Creator<'a, A> {
    client: &'a Client<A>,
    operation: &'a Operation<'a>,
    desired: &'a Json,
    document: String,
    /// The outline of the inputs, for the journal. `None` if the caller does not store the receipt.
    sent: &'a Outline,
    started: Instant,
    deadline: Instant,
    name: NameCheck,
    receipt: Receipt,
}

impl<'a, A: Api> Creator<'a, A> {
    pub(super) fn new(
        client: &'a Client<A>,
        operation: &'a Operation<'a>,
        desired: &'a Json,
        sent: &'a Outline,
    ) -> Self {
        let started = Instant::now();
        Self {
            client,
            operation,
            desired,
            document: desired.to_string(),
            sent,
            started,
            deadline: started + operation.deadline.min(MAX_DEADLINE),
            name: NameCheck::Unknown,
            receipt: Receipt::default(),
        }
    }

    pub(super) async fn run(mut self) -> (Result<Created, CreateFailure>, Receipt) {
        let (client, outcome) = (self.client, self.create_or_resume().await);
        if let Ok(Created { identifier, .. }) | Err(CreateFailure::Partial { identifier, .. }) = &outcome {
            client.new_roles.record(self.operation.type_name, identifier, self.desired);
            client.neighbors.created(identifier);
            if client.records.is_deployment() {
                self.note_overwriting(identifier).await;
                client.forget_deleted_creates(self.operation).await;
            }
        }
        (outcome, self.receipt)
    }

    /// Records the time of a create whose identifier another state may have, and warns if the resource existed before.
    async fn note_overwriting(&mut self, identifier: &str) {
        // A free name is no exception: the state may still list a resource that was deleted outside Pulumi.
        let claim = self.client.claim(self.operation, &ReportedResource::running(identifier), self.desired, None);
        self.receipt.is_identifier_generated = claim == Provenance::Ours;
        if self.receipt.resumed || claim != Provenance::Ours {
            self.receipt.created_at = Some((clock::now().as_secs_f64() * 1000.0).round());
        }
        if self.was_taken(identifier) {
            let warning = format!(
                "a read found {identifier} before it was created, so the create may have overwritten it; this stack now \
                 manages it and will delete it"
            );
            self.client.warn(self.operation.urn, &warning).await;
        }
    }

    fn was_taken(&self, identifier: &str) -> bool {
        matches!(&self.name, NameCheck::Taken(taken) if taken == identifier)
            && self.client.protects(self.operation.type_name, identifier)
    }

    async fn create_or_resume(&mut self) -> Result<Created, CreateFailure> {
        let (client, operation) = (self.client, self.operation);
        let (mut resumed, unresolved_inputs) = match client.unfinished(operation, &self.document, self.deadline).await {
            EarlierCreate::Nothing => (None, None),
            EarlierCreate::Unknown(earlier_inputs) => (None, Some(earlier_inputs)),
            EarlierCreate::Same(entry) => (Some(entry), None),
            EarlierCreate::Other(failure, earlier_inputs) => {
                self.receipt = Receipt { resumed: true, earlier_inputs, ..Receipt::default() };
                return Err(failure);
            }
        };

        // If AWS never received the request, sending it again is a first create, which can overwrite or fail halfway.
        // A taken name proves nothing, because the request may have arrived after all.
        if resumed.as_ref().is_some_and(|entry| entry.request_token.is_none()) {
            let name = self.check_name().await?;
            self.name = if name.free_identifier().is_some() { name } else { NameCheck::Unknown };
        }

        // Only a resumed request can cause a second iteration. The read before it is too old to prove anything.
        loop {
            if resumed.is_none() {
                self.name = self.check_name().await?;
            }
            let Some(outcome) = self.request(resumed.take()).await else { continue };
            // Both requests may have the same name, so the resource that a failure leaves can be the earlier one's.
            if self.receipt.creation != Creation::Unread {
                self.receipt.earlier_inputs = unresolved_inputs.map(|earlier| earlier.union(self.sent));
            }
            return outcome;
        }
    }

    async fn check_name(&mut self) -> Result<NameCheck, CreateFailure> {
        let name = self.client.check_name(self.operation, self.desired, self.deadline).await;
        self.receipt.existence = match &name {
            Ok(NameCheck::Unknown) => Existence::Unknown,
            Ok(NameCheck::Free(_)) => Existence::Absent,
            Ok(NameCheck::Taken(identifier)) => Existence::Found(identifier.clone()),
            Err(error) => error.existing.as_deref().map_or(Existence::Unknown, |it| Existence::Found(it.to_owned())),
        };
        name.map_err(CreateFailure::Nothing)
    }

    /// Sends or resumes a request. Returns `None` if a resumed one is of no use.
    async fn request(&mut self, entry: Option<Entry>) -> Option<Result<Created, CreateFailure>> {
        let (client, operation) = (self.client, &self.operation.since(self.started));
        let sent = client.records.journal.is_on().then(|| self.sent.to_json());
        let submission = Submission::of_create(entry.clone(), sent, self.name.clone());
        let Finished { event, resumed } =
            match client.run(operation, Mutation::Create { desired: &self.document }, submission).await {
                Ok(finished) => finished,
                Err(failure) if failure.resumed && self.is_obsolete(entry, &failure).await => return None,
                Err(failure) => return self.failed(failure).await.map(Err),
            };
        let mut context = client.context(operation, "CREATE", None);
        context.request_token = event.request_token.as_deref();
        let Some(identifier) = event.identifier.clone().filter(|identifier| !identifier.is_empty()) else {
            // The journal entry stays open, because a new request could create a duplicate.
            let mut error =
                context.other(CloudErrorKind::Malformed, "received nil identifier while awaiting completion");
            error.kept = client.records.journal.can_resume(operation.urn);
            return Some(Err(CreateFailure::Nothing(error)));
        };
        context.identifier = Some(&identifier);
        let outcome = match client.read_back(operation, &context, self.deadline).await {
            Ok(model) => Ok(Created { identifier, model }),
            Err(failure) if failure.gone && resumed => return None,
            Err(failure) => Err(CreateFailure::Partial { identifier, model: None, error: failure.error }),
        };
        self.receipt = Receipt { creation: Creation::Unread, resumed, ..Receipt::default() };
        client.records.journal.end(operation.urn, Outcome::Made { picked_up: resumed });
        Some(outcome)
    }

    /// Whether AWS rejects the token of a resumed request, or the request was canceled before it created anything.
    async fn is_obsolete(&self, entry: Option<Entry>, failure: &OperationFailure) -> bool {
        match (failure.ending, &failure.reported) {
            (Ending::Rejected, _) if failure.code.as_deref().and_then(Conflict::of) == Some(Conflict::Token) => {
                if let Some(entry) = entry {
                    self.client.report_earlier_create(self.operation, &entry).await;
                }
                true
            }
            (Ending::Canceled, _) if self.client.cancellation.is_cancelled() => false,
            (Ending::Canceled, Some(reported)) => {
                self.client.read_once(self.operation, &reported.identifier).await == Ok(None)
            }
            (ending, _) => ending == Ending::Canceled,
        }
    }

    /// Gathers the facts of a failure and applies their verdict. Returns `None` for a restart.
    async fn failed(&mut self, failure: OperationFailure) -> Option<CreateFailure> {
        let (client, urn) = (self.client, self.operation.urn);
        let reported = failure.resource(self.name.free_identifier());
        // Cancel and read concurrently, so that an unresponsive service costs only one timeout.
        let cancel = client.cancel_request(self.operation, failure.to_cancel.as_deref(), BEST_EFFORT_TIMEOUT);
        let ((), (resource, model)) = tokio::join!(cancel, self.examine(reported.as_ref(), failure.reported.is_some()));

        let OperationFailure { mut error, ending, resumed, open_request, may_have_orphans, .. } = failure;
        let identifier = reported.map(|reported| reported.identifier).unwrap_or_default();
        let facts = Facts {
            ending,
            resource,
            is_resumed: resumed,
            is_interrupted: client.cancellation.is_cancelled(),
            // After a signal, the engine may be gone before it receives the state.
            is_request_stored: open_request.is_some() && !client.shutdown.is_cancelled(),
        };

        match verdict(facts) {
            Verdict::Restart => None,
            Verdict::Record { journal, creation } => {
                // A later run cannot follow a request without its token.
                let creation = if open_request.is_some() { creation } else { Creation::Failed };
                self.receipt = Receipt { creation, open_request, resumed, ..Receipt::default() };
                client.records.journal.note(urn, None, Some(&identifier));
                client.records.journal.end(urn, journal);
                Some(CreateFailure::Partial { identifier, model, error })
            }
            Verdict::Report { journal, note } => {
                error.message.extend(note.text(&identifier).map(|text| format!("\n  note: {text}")));
                if note == Note::Unproven(Read::Found) {
                    self.receipt.existence = Existence::Found(identifier.clone());
                }
                error.existing = note.may_exist().then(|| identifier.into());
                error.accepted = may_have_orphans || (error.accepted && note.may_have_effects(ending));
                error.kept = journal == Outcome::Open && client.records.journal.can_resume(urn);
                client.records.journal.end(urn, journal);
                Some(CreateFailure::Nothing(error))
            }
        }
    }

    /// Finds out whose the named resource is and, unless it is foreign, whether it exists.
    async fn examine(
        &self,
        reported: Option<&ReportedResource>,
        is_reported: bool,
    ) -> (Option<Resource>, Option<Model>) {
        let Some(reported) = reported else { return (None, None) };
        let claim = match self.client.claim(self.operation, reported, self.desired, self.name.free_identifier()) {
            // A handler without an existence check can fail to stabilize a foreign resource.
            Provenance::Ours if self.was_taken(&reported.identifier) => Provenance::Unproven,
            claim => claim,
        };
        let found = match claim {
            Provenance::Foreign => Err(()),
            Provenance::Ours | Provenance::Unproven => self.client.read_reported(self.operation, reported).await,
        };
        let read = match &found {
            Ok(Some(_)) => Read::Found,
            Ok(None) => Read::Absent,
            Err(()) => Read::Unavailable,
        };
        (Some(Resource { claim, read, has_failed: reported.code.is_some(), is_reported }), found.ok().flatten())
    }
}
