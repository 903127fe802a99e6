//! The default next step for each error class. [`super`] refines some using the inputs and the plan.

use metadata::view::{Operation, Resource};

use super::{CHECK_ENDPOINT, access_denied, id_format, mentions};
use crate::aws::cloud_control::classify::ErrorClass;
use crate::aws::cloud_control::failure::HOOKS;
use crate::aws::cloud_control::message_patterns::{NOT_UPDATABLE, contains_any};
use crate::diagnostics::hints::ANOTHER_REGION;
use crate::diagnostics::unsupported_types;

const FIX_AND_RETRY: &str = "fix the problem in the AWS error above, then retry; if the cause is unclear, look for failed calls in the \
     CloudTrail event history";
const RETRY_LATER: &str = "this is an AWS service error; retry later, and if it persists, contact AWS Support with the request token \
     or request id above";
const REPORT_BUG: &str = "report this message as a bug in the aws-native provider";

/// Returns the next step for an error class and its AWS message.
pub(super) fn next_step(resource: Resource, operation: Operation, class: ErrorClass, message: &str) -> String {
    let cfn_type = resource.cfn_type();
    if message.contains(HOOKS) {
        return next_step(resource, operation, ErrorClass::Hook, "");
    }
    if access_denied::in_message(class, message) {
        return access_denied::caller_or_role(resource, operation);
    }
    let if_retired = match operation {
        Operation::Read | Operation::Delete => "; if AWS has retired the type, run `pulumi state delete`",
        Operation::Create | Operation::Update | Operation::List => "",
    };
    match class {
        ErrorClass::AccessDenied => access_denied::next_step(resource, operation, message),
        ErrorClass::AlreadyExists => {
            "another resource already uses this name or value; choose a different one, or remove that resource"
                .to_owned()
        }
        ErrorClass::ClientTokenConflict => {
            "AWS may have executed a different request with the same client token; run `pulumi refresh`, then \
             retry"
                .to_owned()
        }
        ErrorClass::ConcurrentOperation => {
            "wait for the other operation on the resource to finish, then retry".to_owned()
        }
        ErrorClass::GeneralService | ErrorClass::Other => FIX_AND_RETRY.to_owned(),
        ErrorClass::HandlerFailure => format!(
            "the {cfn_type} handler crashed; retry, and if it fails again, check the property values against the \
             service's documentation or contact AWS Support with the request token or request id above"
        ),
        ErrorClass::Hook => {
            "a CloudFormation hook rejected the operation; fix the problem that it reports, or ask the hook's \
             owner for an exception"
                .to_owned()
        }
        ErrorClass::InvalidCredentials => {
            "the service rejected the handler's credentials; check the role in `aws-native:roleArn` or renew \
             your credentials, then retry"
                .to_owned()
        }
        ErrorClass::InvalidRequest => invalid(resource, operation, message),
        ErrorClass::NotFound => match operation {
            Operation::Update => {
                "if the resource no longer exists, run `pulumi refresh`; otherwise a resource that it refers to \
                 is missing, so check the names, IDs and ARNs in its properties"
                    .to_owned()
            }
            Operation::Create | Operation::Read | Operation::Delete | Operation::List => {
                "a referenced resource does not exist in this account and region; check the names, IDs and ARNs \
                 in the properties"
                    .to_owned()
            }
        },
        ErrorClass::NotStabilized => {
            "check the service's console and events to see why the resource did not stabilize, fix the cause, \
             then retry"
                .to_owned()
        }
        ErrorClass::NotUpdatable => {
            "this change cannot be made in place; run `pulumi up --replace` with the resource's URN".to_owned()
        }
        ErrorClass::PrivateType => format!(
            "the handler of the private type {cfn_type} timed out or returned an invalid response; check its \
             logs, or contact the type's publisher"
        ),
        ErrorClass::RegionDisabled => {
            "the account has no access to this service or region; enable it in the account settings, or switch \
             regions"
                .to_owned()
        }
        ErrorClass::RequestUnknown => {
            "AWS does not recognize the request token, which is valid for seven days in one account and region; \
             run `pulumi refresh`, then retry"
                .to_owned()
        }
        ErrorClass::ResourceConflict => match operation {
            Operation::Delete => {
                "the resource is in use or being modified; remove the dependency named in the AWS error above or \
                 wait, then retry"
                    .to_owned()
            }
            Operation::Create | Operation::Read | Operation::Update | Operation::List => {
                "the resource or one that it refers to is in use or being modified; wait, then retry".to_owned()
            }
        },
        ErrorClass::ServiceFailure => RETRY_LATER.to_owned(),
        ErrorClass::ServiceLimitExceeded => {
            "request an increase in Service Quotas, or delete unused resources".to_owned()
        }
        ErrorClass::Throttling => "retry later, or reduce concurrency with `--parallel`".to_owned(),
        ErrorClass::TypeNotFound => format!(
            "{cfn_type} is not available in this region, or is a third-party type that is not activated; \
             {ANOTHER_REGION}, or activate the type{if_retired}"
        ),
        ErrorClass::Unreadable => format!("{CHECK_ENDPOINT}; if so, {REPORT_BUG}"),
        ErrorClass::UnsupportedAction => format!(
            "Cloud Control cannot {} {cfn_type}; use {}{if_retired}",
            verb(operation),
            unsupported_types::alternatives(cfn_type, None)
        ),
        ErrorClass::Validation => validation(resource, operation, message),
    }
}

/// Whether a failed update may be the handler's rejection of a change that the schema allows. Handlers report that under
/// generic codes and in any wording; under a specific code, only the message can show it.
pub(super) fn may_need_replacement(class: ErrorClass, message: &str) -> bool {
    let is_generic = matches!(
        class,
        ErrorClass::InvalidRequest
            | ErrorClass::GeneralService
            | ErrorClass::HandlerFailure
            | ErrorClass::UnsupportedAction
            | ErrorClass::Other
    );
    (is_generic && !access_denied::in_message(class, message) && !message.contains(HOOKS))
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

/// Returns the next step for a ValidationException, which names a request field or properties.
fn validation(resource: Resource, operation: Operation, message: &str) -> String {
    match mentions::request_field(message) {
        Some("roleArn") => {
            "set `aws-native:roleArn` to an IAM role ARN, such as arn:aws:iam::123456789012:role/NAME".to_owned()
        }
        Some("desiredState" | "patchDocument") => {
            "the properties exceed Cloud Control's limit of 262,144 characters; shorten the largest, or store it \
             in S3 if the type allows that"
                .to_owned()
        }
        Some("identifier") => check_identifier(resource),
        Some(_) => REPORT_BUG.to_owned(),
        None => invalid(resource, operation, message),
    }
}

/// Returns the next step for invalid properties or an invalid identifier.
fn invalid(resource: Resource, operation: Operation, message: &str) -> String {
    match operation {
        Operation::Create | Operation::Update => match mentions::properties(resource, message).as_slice() {
            // An extension resource uses CloudFormation's names.
            [] if resource.token().ends_with(":ExtensionResource") => FIX_AND_RETRY.to_owned(),
            [] => "fix the properties named in the AWS error above, then retry; a name such as `BucketName` is \
                 `bucketName` in the program"
                .to_owned(),
            names => {
                let names: Vec<String> = names.iter().map(|name| format!("`{name}`")).collect();
                format!("fix {} in the program, then retry", names.join(", "))
            }
        },
        Operation::Read | Operation::List => check_identifier(resource),
        Operation::Delete => {
            "fix the problem that blocks the deletion (see the AWS error above), then retry".to_owned()
        }
    }
}

fn check_identifier(resource: Resource) -> String {
    format!(
        "check the ID: it must be the Cloud Control identifier in the format `{}`, which is not always the name \
         or ARN",
        id_format(resource)
    )
}
