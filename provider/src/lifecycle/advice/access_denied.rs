//! Next steps for permission errors.
//!
//! Many handlers report a denial under a generic code, so the message is inspected too.

use metadata::view::{Operation, Resource};

use crate::aws::cloud_control::classify::ErrorClass;
use crate::aws::cloud_control::message_patterns::{DENIALS, EXPLICIT_DENIALS, contains_any};

/// Returns the next step when the caller is denied.
pub(super) fn next_step(resource: Resource, operation: Operation, message: &str) -> String {
    let actions = describe_actions(resource, operation);
    match contains_any(message, EXPLICIT_DENIALS) {
        true => format!(
            "an explicit deny overrides any allow; change the policy named in the AWS error above to permit \
             these IAM actions: {actions}"
        ),
        false => format!("grant the caller these IAM actions: {actions}"),
    }
}

/// Returns the next step when either the caller or the resource's role may be denied.
pub(super) fn caller_or_role(resource: Resource, operation: Operation) -> String {
    format!(
        "if the caller was denied, grant it these IAM actions: {}; if a role was denied, grant it the action in \
         the AWS error above",
        describe_actions(resource, operation)
    )
}

/// Whether a failure with a generic code has a message about permissions.
pub(super) fn in_message(class: ErrorClass, message: &str) -> bool {
    let is_generic = matches!(
        class,
        ErrorClass::GeneralService
            | ErrorClass::HandlerFailure
            | ErrorClass::InvalidRequest
            | ErrorClass::NotStabilized
            | ErrorClass::ServiceFailure
            | ErrorClass::Other
    );
    is_generic && contains_any(message, DENIALS)
}

const CLOUD_CONTROL_ACTIONS: [&str; 5] = [
    "cloudformation:CreateResource",
    "cloudformation:GetResource",
    "cloudformation:UpdateResource",
    "cloudformation:DeleteResource",
    "cloudformation:ListResources",
];

/// Lists the operation's IAM actions, then the Cloud Control actions of the other operations.
fn describe_actions(resource: Resource, operation: Operation) -> String {
    let actions = actions(resource, operation);
    let other_calls: Vec<&str> = CLOUD_CONTROL_ACTIONS.into_iter().filter(|action| !actions.contains(action)).collect();
    format!("{} (other operations also need {})", actions.join(", "), other_calls.join(", "))
}

/// Returns the IAM actions for an operation and the read after a create or update: Cloud Control's, then the handlers'.
pub(crate) fn actions(resource: Resource, operation: Operation) -> Vec<&'static str> {
    const READ: &str = "cloudformation:GetResource";
    const WAIT: &str = "cloudformation:GetResourceRequestStatus";
    let (calls, handlers): (&[_], &[_]) = match operation {
        Operation::Create => (&["cloudformation:CreateResource", WAIT, READ], &[Operation::Create, Operation::Read]),
        Operation::Read => (&[READ], &[Operation::Read]),
        Operation::Update => (&["cloudformation:UpdateResource", WAIT, READ], &[Operation::Update, Operation::Read]),
        Operation::Delete => (&["cloudformation:DeleteResource", WAIT], &[Operation::Delete]),
        Operation::List => (&["cloudformation:ListResources"], &[Operation::List]),
    };
    let mut actions = calls.to_vec();
    for handler in handlers.iter().filter_map(|handler| resource.handler(*handler)) {
        for action in handler.permissions.iter() {
            if !actions.contains(&action) {
                actions.push(action);
            }
        }
    }
    actions
}

#[cfg(test)]
mod tests {
    use super::in_message;
    use crate::aws::cloud_control::classify::ErrorClass;

    #[test]
    fn denials_under_generic_codes_are_recognized() {
        for (code, message, expected) in [
            ("GeneralServiceException", "User: arn:x is not authorized to perform: sqs:CreateQueue", true),
            ("GeneralService", "You are not authorized to perform this operation. UnauthorizedOperation", true),
            ("InvalidRequest", "Access Denied (Service: S3, Status Code: 403, Request ID: x)", true),
            ("HandlerInternalFailure", "AccessDeniedException: no", true),
            ("InternalFailure", "not authorized to perform", true),
            ("NotStabilized", "role r does not have permission to write", true),
            ("ServiceInternalError", "AuthorizationError", true),
            ("", "access denied", true),
            ("GeneralService", "the queue is full", false),
            ("AlreadyExists", "access denied", false),
            ("Throttling", "not authorized to perform", false),
            ("Validation", "access denied", false),
        ] {
            assert_eq!(in_message(ErrorClass::of(code), message), expected, "{code} {message}");
        }
    }
}
