//! Deletes resources, except those that the stack is not known to own.

use lifecycle::cloud::{
    Cause, CloudControl as _, CloudError, CloudErrorKind, Conflict, Ending, Operation, RecordedCreate,
};
use metadata::view::Operation as Handler;
use tokio::time::Instant;

use super::api::{Api, Mutation};
use super::attempt::Submission;
use super::client::{BEST_EFFORT_TIMEOUT, Client};
use super::outcome::OperationFailure;

impl<A: Api> Client<A> {
    /// Deletes the resource, unless this run has just recovered it or its interrupted create leaves it unproven.
    pub(super) async fn delete_owned(
        &self,
        operation: &Operation<'_>,
        identifier: &str,
        create: RecordedCreate<'_>,
    ) -> Result<(), CloudError> {
        self.records.journal.confirm(operation.urn, identifier);
        if self.records.journal.was_resumed(operation.urn, identifier) {
            let warning = format!(
                "{identifier} was not replaced or deleted: this run recovered it from an interrupted create; run \
                 the command again to replace it"
            );
            self.warn(operation.urn, &warning).await;
            return Ok(());
        }

        let started = Instant::now();
        let creation = self.await_creation(operation, identifier, create).await;
        // The state shows that its own create has ended, so the journal has a later one, such as that of a `--replace`.
        let is_later = create.open_request.is_none() && create.is_identifier_chosen;
        if let Some(ending) = creation.filter(|ending| !is_later && ending.disowns(create.is_identifier_chosen)) {
            self.report_disowned(operation, identifier, ending).await;
            return Ok(());
        }

        if let Some(token) = create.open_request
            && creation.is_some_and(|ending| ending.may_disown(create.is_identifier_chosen))
        {
            let message = format!(
                "{identifier} was not deleted, because it may be someone else's: its create is still running, or the \
                 status cannot be read (request token {token}).\n  \
                 If this lasts, check that the caller may use cloudformation:GetResourceRequestStatus."
            );
            return Err(CloudError::new(CloudErrorKind::NotStarted, message));
        }

        match self.run(&operation.since(started), Mutation::Delete { identifier }, Submission::new()).await {
            Ok(_) => self.verify_deletion(operation, identifier).await,
            Err(failure) if failure.is_gone() => {}
            Err(failure) => {
                // Some handlers delete the resource and then report a failure.
                let may_appear = creation == Some(Ending::Open);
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
        self.names.freed(operation.type_name, identifier);
        Ok(())
    }

    async fn report_disowned(&self, operation: &Operation<'_>, identifier: &str, ending: Ending) {
        let is_collision = ending == Ending::Failed(Cause::Collision);
        if !is_collision && self.read_once(operation, identifier).await == Ok(None) {
            return;
        }
        let mut text =
            format!("{identifier} was removed from the state but not deleted: its create {}", ending.disowning());
        if !is_collision {
            text += ".\n  next step: if it is yours, delete it in AWS, or add it to a stack with `pulumi import`.";
        }
        self.warn(operation.urn, &text).await;
    }

    /// Waits for an interrupted creation of the resource, which could otherwise appear after its deletion. Returns
    /// `None` if there is none.
    async fn await_creation(
        &self,
        operation: &Operation<'_>,
        identifier: &str,
        create: RecordedCreate<'_>,
    ) -> Option<Ending> {
        let entry = self.records.journal.unfinished(operation.urn);
        let journaled = entry.filter(|entry| entry.identifier.as_deref() == Some(identifier));
        let token = create.open_request.or_else(|| journaled.as_ref()?.request_token.as_deref())?;
        Some(self.ending_of(operation, token, Some(Handler::Create)).await)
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
