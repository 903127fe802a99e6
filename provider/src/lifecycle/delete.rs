//! Delete.

use metadata::view::Operation;

use super::{DeleteRequest, Failure, operation};
use crate::aws::cloud_control::CloudControl;
use crate::lifecycle::advice;
use crate::model::resource_type::ResourceType;

/// Deletes the resource. Deleting a missing resource succeeds.
///
/// # Errors
///
/// The delete failed, timed out or was canceled. The resource stays in the state.
pub async fn delete<C: CloudControl>(
    resource_type: impl Into<ResourceType>,
    request: DeleteRequest,
    cloud: &C,
) -> Result<(), Failure> {
    let resource = resource_type.into().resource;
    advice::check_recorded_id(resource, &request.id)?;
    let call = operation(resource, Operation::Delete, &request.urn, request.timeout, request.secrets.as_ref());
    cloud.delete(&call, &request.id).await.map_err(|error| {
        let text = advice::delete(resource, &request.id, &error);
        advice::to_failure(&error, format!("deleting resource: {text}"))
    })
}
