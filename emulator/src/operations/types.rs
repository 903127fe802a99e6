//! Resolves the resource type of a call.

use std::sync::Arc;

use serde_json::Value;

use super::{Call, authorization};
use crate::api::error::{ApiError, Code};
use crate::api::members::Members;
use crate::engine::persist::Table;
use crate::schema::{Handler, ResourceType};

/// The only version of a private type.
const VERSION: &str = "00000001";

/// Looks up the call's type and checks its version, region, handler and configuration, and the permissions of read and
/// list handlers.
pub(super) fn resource_type(
    call: &Call<'_>,
    members: &Members<'_>,
    handler: Handler,
) -> Result<Arc<ResourceType>, ApiError> {
    let type_name = members.text("TypeName");
    // Any version of a public type is accepted.
    let is_other_version = members.optional("TypeVersionId").is_some_and(|version| version != VERSION);
    if is_private(type_name) && is_other_version {
        return Err(ApiError::type_not_found(type_name));
    }
    if !call.core.regions.has(&call.scope.region, type_name) {
        return Err(ApiError::type_not_found(type_name));
    }

    let resource = call.core.resource_type(type_name, handler)?;
    if is_private(type_name)
        && needs_configuration(&resource)
        && call.txn().blob(Table::TypeConfigurations, type_name).is_none()
    {
        let text = format!("Invalid request provided: the type configuration of {type_name} is not set");
        return Err(ApiError::new(Code::InvalidRequest, text));
    }

    // Mutating handlers fail asynchronously instead.
    if matches!(handler, Handler::Read | Handler::List) {
        authorization::check_read_handler(call, members, &resource, handler)?;
    }
    Ok(resource)
}

pub(crate) fn is_private(type_name: &str) -> bool {
    !type_name.starts_with("AWS::")
}

pub(crate) fn needs_configuration(resource: &ResourceType) -> bool {
    resource.schema.get("typeConfiguration").is_some_and(Value::is_object)
}
