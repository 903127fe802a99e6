//! A failed request, and whether more permissions or another run could help.

use std::fmt;

use metadata::view::{Operation, Resource};
use provider::aws::cloud_control::api::RequestError;
use provider::aws::cloud_control::classify::ErrorClass;
use serde::Serialize;

use super::plan;

const MAX_MESSAGE_LENGTH: usize = 400;

// The lists of wordings are in lower case.
const IAM_DENIALS: [&str; 5] = [
    "not authorized to perform",
    "unauthorizedoperation",
    "explicit deny",
    "no identity-based policy",
    "service control policy",
];
const OTHER_DENIALS: [&str; 3] = ["not authorized", "accessdenied", "access denied"];
/// The ways in which services report that the account does not use them.
const UNUSED: [&str; 17] = [
    "allowlist",
    "delegated admin",
    "management account",
    "master account",
    "new customers",
    "no longer available",
    "not a member of an organization",
    "not available in",
    "not been enabled",
    "not enabled",
    "not onboarded",
    "not registered",
    "not signed up",
    "not subscribed",
    "opt-in",
    "organizationsnotinuse",
    "needs a subscription",
];
const REDIRECTS: [&str; 3] =
    ["status code: 301", "permanentredirect", "must be addressed using the specified endpoint"];

#[derive(Debug, Clone, Serialize)]
pub(super) struct Problem {
    pub subject: Subject,
    pub cause: Cause,
    /// The first error.
    pub message: String,
    /// The number of requests that failed or were not sent.
    pub requests: usize,
    /// The IAM actions that these requests need.
    pub actions: Vec<String>,
}

/// The thing that was looked up.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Subject {
    Type(&'static str),
    /// The stacks of the searched region.
    Stacks,
    OtherStacks,
    Network,
}

impl Subject {
    pub fn type_name(self) -> Option<&'static str> {
        if let Self::Type(name) = self { Some(name) } else { None }
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Type(name) => name,
            Self::Stacks => "CloudFormation stacks",
            Self::OtherStacks => "The stacks of other regions, which may own global resources",
            Self::Network => "The default VPC and main route tables",
        })
    }
}

impl Serialize for Subject {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Cause {
    Denied,
    Throttled,
    Unsupported,
    /// The account has not enabled the service.
    Unavailable,
    /// The handler rejects the request itself, or returns what its schema forbids.
    Refused,
    Slow,
    Failed,
}

impl Problem {
    pub fn new(subject: Subject, cause: Cause, message: &str, actions: Vec<String>) -> Self {
        let mut message = message.split_whitespace().collect::<Vec<_>>().join(" ");
        if let Some((end, _)) = message.char_indices().nth(MAX_MESSAGE_LENGTH) {
            message.replace_range(end.., "…");
        }
        Self { subject, cause, message, requests: 1, actions }
    }

    pub fn of_type(resource: Resource, operation: Operation, cause: Cause, message: &str) -> Self {
        Self::new(Subject::Type(resource.cfn_type()), cause, message, plan::actions(resource, operation))
    }

    pub fn summary(&self) -> String {
        format!("{}: {}", self.subject, self.reason())
    }

    pub fn reason(&self) -> String {
        let cause = match self.cause {
            Cause::Denied => "denied",
            Cause::Throttled => "throttled",
            Cause::Unsupported => "unsupported",
            Cause::Unavailable => "not in use",
            Cause::Refused => "refused",
            Cause::Slow => "too slow",
            Cause::Failed => "failed",
        };
        let count = if self.requests > 1 { format!(" ({} requests)", self.requests) } else { String::new() };
        format!("{cause}{count}: {}", self.message)
    }

    pub fn help(&self) -> String {
        let actions = self.actions.join(", ");
        let step = match self.cause {
            Cause::Denied => return format!("grant {actions}"),
            Cause::Throttled => "run again when the account is less busy, or with a longer `--timeout`",
            Cause::Slow => "run again with a longer `--timeout`",
            _ => "run again, or add its resources with `--resource TYPE=ID`",
        };
        if actions.is_empty() { step.to_owned() } else { format!("{step}; it needs {actions}") }
    }
}

impl Cause {
    pub fn is_permanent(self) -> bool {
        matches!(self, Self::Unsupported | Self::Unavailable | Self::Refused)
    }

    /// `is_in_use` is set if the service has returned a resource that led to this request.
    pub fn of(error: &RequestError, is_in_use: bool) -> Self {
        let has = |wordings: &[&str]| mentions(&error.message, wordings);
        let class = error.code().map(ErrorClass::of);
        // Many handlers report a denial or throttling as a general failure, with the service's message.
        match class {
            Some(ErrorClass::Throttling) => Self::Throttled,
            _ if has(&["rate exceeded", "handlererrorcode: throttling"]) => Self::Throttled,
            _ if has(&IAM_DENIALS) => Self::Denied,
            Some(ErrorClass::TypeNotFound | ErrorClass::UnsupportedAction) => Self::Unsupported,
            Some(ErrorClass::RegionDisabled) => Self::Unavailable,
            Some(
                ErrorClass::AccessDenied
                | ErrorClass::GeneralService
                | ErrorClass::InvalidRequest
                | ErrorClass::NotFound,
            ) if !is_in_use && has(&UNUSED) => Self::Unavailable,
            _ if has(&OTHER_DENIALS) => Self::Denied,
            Some(ErrorClass::AccessDenied) if is_in_use || has(&["permission"]) => Self::Denied,
            Some(ErrorClass::AccessDenied) => Self::Unavailable,
            Some(ErrorClass::InvalidRequest | ErrorClass::Validation | ErrorClass::NotFound) => Self::Refused,
            _ => Self::Failed,
        }
    }

    /// Classifies a failed call to another service than Cloud Control.
    pub fn of_message(message: &str) -> Self {
        if mentions(message, &IAM_DENIALS) || mentions(message, &OTHER_DENIALS) { Self::Denied } else { Self::Failed }
    }
}

/// Whether a read failed because the resource is in another region. S3 lists the buckets of all regions.
pub(super) fn is_redirect(error: &RequestError) -> bool {
    mentions(&error.message, &REDIRECTS)
}

fn mentions(message: &str, wordings: &[&str]) -> bool {
    let message = message.to_lowercase();
    wordings.iter().any(|it| message.contains(it))
}

#[cfg(test)]
mod tests {
    use provider::aws::cloud_control::CloudErrorKind;

    use super::*;

    #[test]
    fn only_what_permissions_or_a_rerun_can_fix_is_open() {
        for (code, message, is_in_use, expected) in [
            (
                "AccessDeniedException",
                "User: a is not authorized to perform: sns:ListSubscriptions",
                false,
                Cause::Denied,
            ),
            ("AccessDeniedException", "Access denied for operation 'ListSubscriptions'.", false, Cause::Denied),
            ("GeneralServiceException", "Access Denied (Service: S3, Status Code: 403)", false, Cause::Denied),
            ("AccessDeniedException", "Access denied: Macie is not enabled", false, Cause::Unavailable),
            ("AccessDeniedException", "Please complete the setup first", false, Cause::Unavailable),
            ("AccessDeniedException", "Forbidden", true, Cause::Denied),
            ("InvalidRequestException", "Account 1 is not subscribed to AWS Security Hub", false, Cause::Unavailable),
            ("InvalidRequestException", "The association has no subnet", true, Cause::Refused),
            ("GeneralServiceException", "Rate exceeded (Service: Route53)", true, Cause::Throttled),
            ("GeneralServiceException", "AWS::SNS::Subscription Handler returned status FAILED", false, Cause::Failed),
            ("HandlerInternalFailureException", "Internal error", false, Cause::Failed),
        ] {
            let error = RequestError {
                kind: CloudErrorKind::Service { code: code.to_owned() },
                call: "ListResources",
                message: message.to_owned(),
                request_id: None,
                transient: false,
                request_token: None,
            };
            assert_eq!(Cause::of(&error, is_in_use), expected, "{message}");
        }
    }
}
