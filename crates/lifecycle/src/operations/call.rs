//! Helpers shared by the operations that call Cloud Control.

use std::time::Duration;

use metadata::view::{Operation, Resource};
use value::Urn;

use crate::cloud;
use crate::diagnostics::redact::Secrets;
use crate::model::convert::ConvertError;
use crate::requests::Failure;

/// Returns the Cloud Control parameters of an operation. Only the program's custom timeout bounds a mutation as a
/// whole, retries included.
pub(super) fn operation<'a>(
    resource: Resource,
    operation: Operation,
    urn: &'a Urn,
    timeout: Option<Duration>,
    secrets: Option<&'a Secrets>,
) -> cloud::Operation<'a> {
    let default = match operation {
        Operation::Read | Operation::List => cloud::DEFAULT_DEADLINE,
        Operation::Create | Operation::Update | Operation::Delete => cloud::UNBOUNDED,
    };
    cloud::Operation {
        urn: urn.as_str(),
        type_name: resource.cfn_type(),
        deadline: timeout.filter(|timeout| !timeout.is_zero()).unwrap_or(default),
        secrets,
    }
}

/// Returns the failure for inputs or a model that cannot be converted.
pub fn unconvertible(resource: Resource, error: &ConvertError) -> Failure {
    let message = format!("failed to convert value for {}: {error}", resource.token());
    Failure::invalid_argument(message)
}
