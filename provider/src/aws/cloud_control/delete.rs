//! Deletes resources, except those that the stack still needs or never owned.

use metadata::view::Operation as Handler;
use tokio::time::Instant;

use super::api::{Api, Mutation};
use super::attempt::Submission;
use super::awaiter::End;
use super::client::{BEST_EFFORT_TIMEOUT, Client};
use super::codes::Conflict;
use super::event::Event;
use super::outcome::OperationFailure;
use super::tracking::RecordedCreate;
use super::{CloudControl as _, CloudError, CloudErrorKind, Operation};

impl<A: Api> Client<A> {
    /// Deletes the resource, unless the state still needs it or its interrupted create failed with AlreadyExists.
    pub(super) async fn delete_owned(
        &self,
        operation: &Operation<'_>,
        identifier: &str,
        create: RecordedCreate<'_>,
    ) -> Result<(), CloudError> {
        self.journal.confirm(operation.urn, identifier);
        if let Some(warning) = self.reason_to_retain(operation, identifier, create) {
            self.warn(operation.urn, &warning).await;
            return Ok(());
        }
        let started = Instant::now();
        let create_event = self.await_creation(operation, identifier, create).await;
        if create_event.as_ref().is_some_and(Event::is_collision) {
            let warning = format!(
                "{identifier} was removed from the state but not deleted: its create failed with AlreadyExists, \
                 so this stack does not own it"
            );
            self.warn(operation.urn, &warning).await;
            return Ok(());
        }
        match self.run(&operation.since(started), Mutation::Delete { identifier }, Submission::new()).await {
            Ok(_) => self.verify_deletion(operation, identifier).await,
            Err(failure) if failure.is_gone() => {}
            Err(failure) => {
                // Some handlers delete the resource and then report a failure.
                let may_appear = create_event.is_some_and(|event| End::of(&event.status).is_none());
                let is_gone = async {
                    !may_appear
                        && read_is_conclusive(&failure)
                        && self.read_once(operation, identifier).await == Ok(None)
                };
                if !tokio::join!(
                    self.cancel_request(operation, failure.to_cancel.as_deref(), BEST_EFFORT_TIMEOUT),
                    is_gone
                )
                .1
                {
                    return Err(failure.error);
                }
            }
        }
        self.neighbors.deleted(operation.urn, identifier);
        self.replacements.deleted(operation.urn, identifier);
        self.replacements.freed(operation.type_name, identifier);
        Ok(())
    }

    /// The warning for a resource that a later create returned, and that the state therefore still needs.
    fn reason_to_retain(
        &self,
        operation: &Operation<'_>,
        identifier: &str,
        create: RecordedCreate<'_>,
    ) -> Option<String> {
        if self.journal.was_resumed(operation.urn, identifier) {
            return Some(format!(
                "{identifier} was not replaced or deleted: this run recovered it from an interrupted create; run \
                 the command again to replace it"
            ));
        }
        if self.replacements.is_superseded(operation.type_name, identifier, create.created_at) {
            return Some(format!("{identifier} was not deleted: its replacement in the state has the same identifier"));
        }
        self.replacements.retains(operation.type_name, identifier).then(|| {
            format!("{identifier} was not deleted: the resource that this run created has the same identifier")
        })
    }

    /// Waits for an interrupted creation of the resource, which could otherwise appear after its deletion. Returns the last
    /// event of that creation, if there is one and its status is available.
    async fn await_creation(
        &self,
        operation: &Operation<'_>,
        identifier: &str,
        create: RecordedCreate<'_>,
    ) -> Option<Event> {
        let entry = self.journal.unfinished(operation.urn);
        let journaled = entry.filter(|entry| entry.identifier.as_deref() == Some(identifier));
        let token = create.open_request.or_else(|| journaled.as_ref()?.request_token.as_deref())?;
        self.last_event(operation, token, Some(Handler::Create)).await.ok()
    }

    /// Warns if `verifyDeletes` is set and the deleted resource is still readable.
    async fn verify_deletion(&self, operation: &Operation<'_>, identifier: &str) {
        if self.verify_deletes && matches!(self.read_once(operation, identifier).await, Ok(Some(_))) {
            let type_name = operation.type_name;
            let text = format!("AWS reported {type_name} {identifier} as deleted, but still returns it");
            self.warn(operation.urn, &text).await;
        }
    }
}

/// Whether AWS returned an error other than ConcurrentOperation, whose other request could still create the resource.
fn read_is_conclusive(failure: &OperationFailure) -> bool {
    matches!(&failure.error.kind, CloudErrorKind::Service { code } if Conflict::of(code) != Some(Conflict::Concurrent))
}
