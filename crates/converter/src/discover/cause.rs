//! Classifies AWS's errors by whether more permissions or another run could help. No other module reads their wording.

use aws::cloud_control::api::RequestError;
use lifecycle::cloud::ErrorClass;
use serde::Serialize;

// The lists of wordings are in lower case.
const ORGANIZATION_DENIAL: &str = "service control policy";
const IAM_DENIALS: [&str; 5] = [
    "not authorized to perform",
    "unauthorizedoperation",
    "explicit deny",
    "no identity-based policy",
    ORGANIZATION_DENIAL,
];
const OTHER_DENIALS: [&str; 3] = ["not authorized", "accessdenied", "access denied"];
/// With the code of a denial, these show that a service has reworded IAM's decision.
const REWORDED_DENIALS: [&str; 7] =
    ["authoriz", "denied", "forbidden", "have access", "permission", "privilege", "security token"];
/// A shorter message gives no other reason for a denial than its code.
const MIN_REASON_WORDS: usize = 3;
/// The ways in which services report that the account does not use them.
const UNUSED: [&str; 26] = [
    "account is not authorized to call",
    "account is not authorized to make",
    "allowlist",
    "delegated admin",
    "landing zone first",
    "management account",
    "master account",
    "needs a subscription",
    "new customers",
    "no default admin",
    "no longer available",
    "not a member of an organization",
    "not available in",
    "not been enabled",
    "not enabled",
    "not initialized",
    "not onboarded",
    "not registered",
    "not signed up",
    "not subscribed",
    "not supported in this region",
    "opt-in",
    "organizationsnotinuse",
    "region is not supported",
    "setup from",
    "subscription does not exist",
];
/// The ways in which a list handler fails if it needs an input that its schema does not declare.
const MISSING_INPUTS: [&str; 3] = ["cannot be empty", "is required", "must not be null"];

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
    /// The request was not sent, because it would have left an emulator for AWS.
    Skipped,
}

impl Cause {
    pub fn is_permanent(self) -> bool {
        matches!(self, Self::Unsupported | Self::Unavailable | Self::Refused)
    }

    /// `is_in_use` is set if the service has returned a resource that led to this request.
    pub fn of(error: &RequestError, is_in_use: bool) -> Self {
        let reason = service_message(&error.message);
        let has = |wordings: &[&str]| mentions(&reason, wordings);
        let class = error.code().map(ErrorClass::of);
        // Many handlers report a denial or throttling as a general failure, with the service's message.
        let has_denial_code =
            class == Some(ErrorClass::AccessDenied) || mentions(&error.message, &["handlererrorcode: accessdenied"]);
        let is_explained = reason.split_whitespace().count() >= MIN_REASON_WORDS && !has(&REWORDED_DENIALS);
        match class {
            Some(ErrorClass::Throttling) => Self::Throttled,
            _ if mentions(&error.message, &["rate exceeded", "handlererrorcode: throttling"]) => Self::Throttled,
            _ if mentions(&error.message, &IAM_DENIALS) => Self::Denied,
            Some(ErrorClass::TypeNotFound | ErrorClass::UnsupportedAction) => Self::Unsupported,
            Some(ErrorClass::RegionDisabled) => Self::Unavailable,
            Some(_) if !is_in_use && has(&UNUSED) => Self::Unavailable,
            _ if has_denial_code && is_explained && !is_in_use => Self::Unavailable,
            _ if has_denial_code || has(&OTHER_DENIALS) => Self::Denied,
            Some(ErrorClass::InvalidRequest | ErrorClass::Validation | ErrorClass::NotFound) => Self::Refused,
            Some(_) if !is_in_use && has(&MISSING_INPUTS) => Self::Refused,
            _ => Self::Failed,
        }
    }

    /// Classifies a failed call to another service than Cloud Control. It is never permanent, because it leaves owners unknown.
    pub fn of_call(error: &RequestError) -> Self {
        match (error.code(), Self::of(error, true)) {
            (Some("UnauthorizedOperation"), _) => Self::Denied,
            (Some("RequestLimitExceeded"), _) => Self::Throttled,
            (_, cause) if cause.is_permanent() => Self::Failed,
            (_, cause) => cause,
        }
    }
}

pub(super) fn is_by_organization(error: &RequestError) -> bool {
    mentions(&error.message, &[ORGANIZATION_DENIAL])
}

/// CloudFormation has no error code for it.
pub(super) fn is_missing_stack(error: &RequestError) -> bool {
    error.code() == Some("ValidationError") && mentions(&error.message, &["does not exist"])
}

/// Removes what Cloud Control and the handler's SDK add around a message, such as the type's name and the error code.
fn service_message(message: &str) -> String {
    let message = message.split_once("Handler returned status FAILED:").map_or(message, |(_, rest)| rest);
    let end = ["(Service:", "(HandlerErrorCode:"].iter().filter_map(|it| message.find(it)).min();
    message[..end.unwrap_or(message.len())].replace('’', "'").replace("n't ", " not ")
}

fn mentions(message: &str, wordings: &[&str]) -> bool {
    let message = message.to_lowercase();
    wordings.iter().any(|it| message.contains(it))
}

#[cfg(test)]
mod tests {
    use lifecycle::cloud::CloudErrorKind;

    use super::*;

    fn error(code: &str, message: &str) -> RequestError {
        RequestError {
            kind: CloudErrorKind::Service { code: code.to_owned() },
            call: "ListResources",
            message: message.to_owned(),
            request_id: None,
            transient: false,
            request_token: None,
        }
    }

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
            ("HandlerInternalFailureException", "Parameter 'apiId' must not be null", false, Cause::Refused),
            ("GeneralServiceException", "The account isn’t onboarded to the service.", false, Cause::Unavailable),
            ("ResourceNotFoundException", "The subscription does not exist.", false, Cause::Unavailable),
        ] {
            assert_eq!(Cause::of(&error(code, message), is_in_use), expected, "{message}");
        }
    }

    #[test]
    fn wrapper_of_cloud_control_is_not_a_denial() {
        for (reason, expected) in [
            ("Please complete AWS Audit Manager setup from home page to enable this action", Cause::Unavailable),
            ("Service role not found.", Cause::Unavailable),
            ("Your account is not authorized to make this call.", Cause::Unavailable),
            ("Insufficient privileges to perform this action.", Cause::Denied),
            ("You don't have access to this resource.", Cause::Denied),
            ("null", Cause::Denied),
        ] {
            let message = format!(
                "AWS::Lambda::Permission Handler returned status FAILED: {reason} (Service: A, Status Code: 403) \
                 (HandlerErrorCode: AccessDenied, RequestToken: 1)"
            );
            assert_eq!(Cause::of(&error("AccessDeniedException", &message), false), expected, "{reason}");
        }
    }

    #[test]
    fn failed_call_for_owners_is_never_permanent() {
        for (code, expected) in [
            ("UnauthorizedOperation", Cause::Denied),
            ("AccessDenied", Cause::Denied),
            ("RequestLimitExceeded", Cause::Throttled),
            ("OptInRequired", Cause::Failed),
            ("ValidationException", Cause::Failed),
        ] {
            assert_eq!(Cause::of_call(&error(code, "")), expected, "{code}");
        }
    }
}
