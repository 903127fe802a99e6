//! Delete.

use metadata::view::Operation;

use super::{Lifecycle, operation};
use crate::cloud::receipt::RecordedCreate;
use crate::cloud::{CloudControl, CloudError};
use crate::operations::advice;
use crate::requests::{DeleteRequest, Failure};
use crate::state::entry::Creation;
use crate::state::stored::StoredState;

/// A failed Delete.
#[derive(Debug)]
pub struct FailedDelete {
    /// What the engine gets.
    pub failure: Failure,
    /// Cloud Control's error, unless nothing was sent.
    pub cause: Option<Box<CloudError>>,
}

impl Lifecycle<'_> {
    /// Deletes the resource. Deleting a missing resource succeeds.
    ///
    /// # Errors
    ///
    /// The ID is empty, or the delete failed, timed out or was canceled. The resource stays in the state.
    pub async fn delete(self, request: DeleteRequest, cloud: &impl CloudControl) -> Result<(), FailedDelete> {
        let resource_type = self.resource_type;
        let resource = resource_type.resource;
        advice::check_recorded_id(resource, &request.id).map_err(|failure| FailedDelete { failure, cause: None })?;

        let state = StoredState::of(resource_type, request.state, None);
        let create = RecordedCreate {
            open_request: state.open_request().filter(|_| state.creation() == Creation::Open),
            is_identifier_chosen: state.is_identifier_chosen(),
        };
        let call = operation(resource, Operation::Delete, &request.urn, request.timeout, request.secrets.as_ref());
        // A handler that cannot read its resource cannot delete it either, and reports NotFound.
        let is_unreadable =
            state.creation() == Creation::Unread && matches!(cloud.find(&call, &request.id).await, Ok(None));
        let ineffective_inputs =
            state.inputs().map(|inputs| advice::unseen_inputs::of_delete(resource, inputs)).unwrap_or_default();

        if let Err(error) = cloud.delete(&call, &request.id, create).await {
            let records = self.records.filter(|records| records.is_deployment());
            let is_replaced = records.is_some_and(|it| it.is_replaced(&request.urn, &request.id));
            let mut text = advice::delete(resource, &request.urn, &request.id, is_replaced, &error);
            text.extend(ineffective_inputs.iter().map(|note| format!("\n  note: {note}")));
            let failure = advice::to_failure(&error, format!("deleting resource: {text}"));
            return Err(FailedDelete { failure, cause: Some(Box::new(error)) });
        }

        for warning in ineffective_inputs {
            cloud.warn(call.urn, &warning).await;
        }
        if is_unreadable {
            cloud.warn(call.urn, &advice::unfinished::never_read(&request.id)).await;
        }
        Ok(())
    }
}
