//! The advice for an error that AWS has returned. [`super`] refines some using the inputs and the plan.
//!
//! Handlers misuse their codes, so a code selects only the manual's entry. A next step needs a fact in the message, or an
//! error that Cloud Control raises itself.

use metadata::view::{Operation, Resource};

use super::{access_denied, id_format, mentions};
use crate::cloud::CloudError;
use crate::cloud::classify::ErrorClass;
use crate::cloud::message_patterns::{
    BLOCKED_AFTER_DELETE, INVALID_TOKEN, NOT_UPDATABLE, QUOTA_REACHED, TEMPORARY, THROTTLED, UNAVAILABLE, contains_any,
};
use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::manual::{Advice, Topic};
use crate::diagnostics::unsupported_types;

/// Returns the advice for an error class and its AWS message.
pub(super) fn advice(
    resource: Resource,
    operation: Operation,
    pulumi: Pulumi<'_>,
    class: ErrorClass,
    message: &str,
) -> Advice {
    let cfn_type = resource.cfn_type();
    if access_denied::in_message(class, message) {
        return access_denied::advice(resource, operation, message);
    }
    if contains_any(message, INVALID_TOKEN) {
        return Topic::ACCESS_DENIED.alone();
    }
    if operation == Operation::Create && contains_any(message, BLOCKED_AFTER_DELETE) {
        return Topic::SERVICE_ERROR
            .step("try again in ten minutes; AWS blocks the name for about that long after a delete");
    }

    let if_retired = match operation {
        Operation::Read => format!("; if AWS has retired the type, run `{}`", pulumi.state_delete(None)),
        Operation::Create | Operation::Update | Operation::Delete | Operation::List => String::new(),
    };
    match class {
        ErrorClass::AccessDenied => Topic::ACCESS_DENIED.alone(),
        ErrorClass::ClientTokenConflict | ErrorClass::RequestUnknown => Topic::INTERRUPTED
            .step(format!("the outcome of the request is unknown; run `{}`, then retry", pulumi.refresh())),
        ErrorClass::InvalidRequest | ErrorClass::Validation => invalid(resource, operation, class, message),
        ErrorClass::NotUpdatable => Topic::REPLACEMENT.alone(),
        ErrorClass::ServiceLimitExceeded if contains_any(message, QUOTA_REACHED) => {
            Topic::SERVICE_ERROR.step("request an increase in Service Quotas")
        }
        // A delete concerns a resource that exists in this region, and has advice of its own.
        ErrorClass::TypeNotFound | ErrorClass::UnsupportedAction if operation == Operation::Delete => {
            Topic::FAILED_DELETE.alone()
        }
        ErrorClass::TypeNotFound => Topic::TYPE_NOT_FOUND.step(match cfn_type.starts_with("AWS::") {
            true => format!("use a region that offers {cfn_type}{if_retired}"),
            false => format!("activate {cfn_type} in the CloudFormation registry of this account and region"),
        }),
        ErrorClass::Unreadable => Topic::UNEXPECTED_RESPONSE.alone(),
        ErrorClass::UnsupportedAction => Topic::UNSUPPORTED_TYPE.step(format!(
            "Cloud Control cannot {} {cfn_type}; use {}{if_retired}",
            verb(operation),
            unsupported_types::alternatives(cfn_type, None)
        )),
        ErrorClass::AlreadyExists
        | ErrorClass::ConcurrentOperation
        | ErrorClass::GeneralService
        | ErrorClass::HandlerFailure
        | ErrorClass::Hook
        | ErrorClass::InvalidCredentials
        | ErrorClass::NotFound
        | ErrorClass::NotStabilized
        | ErrorClass::PrivateType
        | ErrorClass::RegionDisabled
        | ErrorClass::ResourceConflict
        | ErrorClass::ServiceFailure
        | ErrorClass::ServiceLimitExceeded
        | ErrorClass::Throttling
        | ErrorClass::Other => passing(message),
    }
}

/// Advises a retry if the message describes a condition that passes.
fn passing(message: &str) -> Advice {
    if contains_any(message, THROTTLED) {
        Topic::SERVICE_ERROR.step("retry with a lower `--parallel`")
    } else if contains_any(message, TEMPORARY) || contains_any(message, UNAVAILABLE) {
        Topic::SERVICE_ERROR.step("retry later")
    } else {
        Topic::SERVICE_ERROR.alone()
    }
}

/// Whether a failed update may be the handler's rejection of a change that the schema allows. Handlers report that under
/// generic codes and in any wording; under a specific code, only the message can show it.
pub(super) fn may_need_replacement(class: ErrorClass, error: &CloudError) -> bool {
    let (message, has_failed_hooks) = (error.aws_message(), !error.failed_hooks().is_empty());
    // A busy resource can be reported as one that "cannot" be updated.
    if contains_any(message, TEMPORARY) || contains_any(message, INVALID_TOKEN) {
        return false;
    }

    let is_generic = matches!(
        class,
        ErrorClass::InvalidRequest
            | ErrorClass::GeneralService
            | ErrorClass::HandlerFailure
            | ErrorClass::UnsupportedAction
            | ErrorClass::Other
    );
    (is_generic && !access_denied::in_message(class, message) && !has_failed_hooks)
        || contains_any(message, NOT_UPDATABLE)
}

fn verb(operation: Operation) -> &'static str {
    match operation {
        Operation::Create => "create",
        Operation::Read => "read",
        Operation::Update => "update",
        Operation::Delete => "delete",
        Operation::List => "list",
    }
}

/// Returns the advice for a rejection, which may name a field of Cloud Control's request or properties.
fn invalid(resource: Resource, operation: Operation, class: ErrorClass, message: &str) -> Advice {
    let is_validation = class == ErrorClass::Validation;
    let check_id = || {
        Topic::INVALID_ID.step(format!(
            "check the ID: it must be the Cloud Control identifier in the format `{}`, which is not always the name \
             or ARN",
            id_format(resource)
        ))
    };
    match (mentions::request_field(message).filter(|_| is_validation), operation) {
        (Some("roleArn"), _) => Topic::SERVICE_ERROR
            .step("set `aws-native:roleArn` to an IAM role ARN, such as arn:aws:iam::123456789012:role/NAME"),
        (Some("desiredState"), _) => Topic::SERVICE_ERROR.step(
            "the properties exceed Cloud Control's limit of 262,144 characters; shorten the largest, or store it in S3 \
             if the type allows that",
        ),
        (Some("patchDocument"), _) => Topic::PATCH_SIZE.alone(),
        (Some("clientToken" | "requestToken"), _) => {
            Topic::SERVICE_ERROR.step("report this message as a bug in the aws-native provider")
        }
        (Some("identifier"), _) => check_id(),
        // The identifier is all that a read sends.
        (None, Operation::Read) if is_validation => check_id(),
        (_, Operation::Create | Operation::Update) => match mentions::properties(resource, message).as_slice() {
            [] => passing(message),
            names => Topic::SERVICE_ERROR.step(format!("fix `{}` in the program, then retry", names.join("`, `"))),
        },
        (_, Operation::Read | Operation::Delete | Operation::List) => passing(message),
    }
}
