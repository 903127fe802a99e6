//! Next steps for permission errors.
//!
//! Only the message counts: many handlers report a denial under a generic code, and some use AccessDenied without one.

use metadata::view::{Operation, Resource};

use crate::cloud::classify::ErrorClass;
use crate::cloud::denial;
use crate::cloud::message_patterns::{ROLE_NOT_PROPAGATED, contains_any};
use crate::diagnostics::commands;
use crate::diagnostics::manual::{Advice, Topic};
use crate::model::resource_type::is_extension;
use crate::model::writes;

/// Returns the advice for a message that reports a denial.
pub(super) fn advice(resource: Resource, operation: Operation, message: &str) -> Advice {
    // Without a named identity, these denials are not about the caller's permissions in IAM.
    if denial::named_principal(message).is_none() {
        if writes::has_data_access_policy(resource.cfn_type()) {
            return Topic::ACCESS_DENIED.step(
                "add the caller to a data access policy of the collection, with permissions for this index. The caller \
                 also needs the IAM action aoss:APIAccessAll",
            );
        }
        if contains_any(message, ROLE_NOT_PROPAGATED) && denial::named_action(message).is_none() {
            return Topic::ACCESS_DENIED
                .step("check the permissions and the trust policy of the role that this resource uses");
        }
    }

    let action = denial::named_action(message).and_then(|name| {
        let is_named = |action: &&str| action.split_once(':').is_some_and(|(_, it)| it == name);
        if name.contains(':') { Some(name) } else { actions(resource, operation).into_iter().find(is_named) }
    });
    // IAM names whom it has denied, which may be a role that the resource uses.
    let identity = if message.contains(" is not authorized") { "the identity that AWS names" } else { "the caller" };
    let token = resource.token();
    let is_explained = token.starts_with("aws-native:") && !is_extension(token);
    let explain = is_explained.then(|| format!("`{}`", commands::own(&format!("explain {token}"))));
    let step = match (action.map(|action| denial::next_step(identity, action, message)), explain) {
        (Some(step), Some(explain)) => Some(format!("{step}; {explain} lists all that it needs")),
        (None, Some(explain)) => Some(format!("compare the permissions of {identity} with those that {explain} lists")),
        (step, None) => step,
    };
    Advice { step, topic: Topic::ACCESS_DENIED }
}

/// Whether the message reports a denial, and the code leaves that possible.
pub(super) fn in_message(class: ErrorClass, message: &str) -> bool {
    let may_be_denial = matches!(
        class,
        ErrorClass::AccessDenied
            | ErrorClass::GeneralService
            | ErrorClass::HandlerFailure
            | ErrorClass::InvalidRequest
            | ErrorClass::NotStabilized
            | ErrorClass::ServiceFailure
            | ErrorClass::Other
    );
    may_be_denial && denial::is_reported(message)
}

/// Returns the IAM actions for an operation and the read after a create or update: Cloud Control's, then the handlers'.
pub fn actions(resource: Resource, operation: Operation) -> Vec<&'static str> {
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
    use crate::cloud::classify::ErrorClass;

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
