//! Classifies Cloud Control error codes.
//!
//! A handler error code (`NotUpdatable`) and its exception (`NotUpdatableException`) have the same class. Retries also
//! depend on the operation and the message.

use crate::cloud::common_codes::Kind;

/// A class of error codes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ErrorClass {
    /// The caller or the handler's role lacks a permission.
    AccessDenied,
    /// A resource with this identifier exists.
    AlreadyExists,
    /// The client token belongs to another request.
    ClientTokenConflict,
    /// The resource or the request is being modified concurrently.
    ConcurrentOperation,
    /// A downstream error that only the message describes.
    GeneralService,
    /// The handler failed unexpectedly.
    HandlerFailure,
    /// A CloudFormation hook failed.
    Hook,
    /// The handler's credentials are not accepted.
    InvalidCredentials,
    /// The handler rejected the properties or the identifier.
    InvalidRequest,
    /// The resource or one that it refers to does not exist.
    NotFound,
    /// The resource did not become ready.
    NotStabilized,
    /// Only a replacement can change this.
    NotUpdatable,
    /// The handler of a private type returned an invalid response.
    PrivateType,
    /// The account has no access to the service or the region.
    RegionDisabled,
    /// The request token is unknown.
    RequestUnknown,
    /// The resource is in use.
    ResourceConflict,
    /// The downstream service failed or timed out.
    ServiceFailure,
    /// A quota is exceeded.
    ServiceLimitExceeded,
    /// Too many requests.
    Throttling,
    /// The type is not in the registry of the account and region.
    TypeNotFound,
    /// The endpoint could not parse the request.
    Unreadable,
    /// The type has no handler for this.
    UnsupportedAction,
    /// Cloud Control rejected the request before calling the handler.
    Validation,
    /// An unrecognized code.
    Other,
}

/// Known error codes, without the `Exception` suffix.
const CODES: [(&str, ErrorClass); 42] = [
    ("AccessDenied", ErrorClass::AccessDenied),
    ("AlreadyExists", ErrorClass::AlreadyExists),
    ("ClientTokenConflict", ErrorClass::ClientTokenConflict),
    ("ConcurrentModification", ErrorClass::ConcurrentOperation),
    ("ConcurrentOperation", ErrorClass::ConcurrentOperation),
    ("GeneralService", ErrorClass::GeneralService),
    ("HandlerFailure", ErrorClass::HandlerFailure),
    ("HandlerInternalFailure", ErrorClass::HandlerFailure),
    ("InternalFailure", ErrorClass::HandlerFailure),
    ("InternalServerError", ErrorClass::ServiceFailure),
    ("InvalidCredentials", ErrorClass::InvalidCredentials),
    ("InvalidRequest", ErrorClass::InvalidRequest),
    ("InvalidTypeConfiguration", ErrorClass::Hook),
    ("NetworkFailure", ErrorClass::ServiceFailure),
    ("NonCompliant", ErrorClass::Hook),
    ("NotAuthorized", ErrorClass::AccessDenied),
    ("NotFound", ErrorClass::NotFound),
    ("NotStabilized", ErrorClass::NotStabilized),
    ("NotUpdatable", ErrorClass::NotUpdatable),
    ("OptInRequired", ErrorClass::RegionDisabled),
    ("PrivateType", ErrorClass::PrivateType),
    ("RegionDisabled", ErrorClass::RegionDisabled),
    ("RequestTokenNotFound", ErrorClass::RequestUnknown),
    ("ResourceConflict", ErrorClass::ResourceConflict),
    ("ResourceNotFound", ErrorClass::NotFound),
    ("Serialization", ErrorClass::Unreadable),
    ("ServiceInternalError", ErrorClass::ServiceFailure),
    ("ServiceLimitExceeded", ErrorClass::ServiceLimitExceeded),
    ("ServiceTimeout", ErrorClass::ServiceFailure),
    ("ServiceUnavailable", ErrorClass::ServiceFailure),
    ("SubscriptionRequired", ErrorClass::RegionDisabled),
    ("Throttling", ErrorClass::Throttling),
    ("TypeNotFound", ErrorClass::TypeNotFound),
    ("UnauthorizedTaggingOperation", ErrorClass::AccessDenied),
    ("UnknownOperation", ErrorClass::Unreadable),
    ("UnsupportedAction", ErrorClass::UnsupportedAction),
    ("UnsupportedOperation", ErrorClass::UnsupportedAction),
    ("UnsupportedTarget", ErrorClass::Hook),
    ("Validation", ErrorClass::Validation),
    // Codes common to all AWS services.
    ("ValidationError", ErrorClass::Validation),
    ("InvalidAction", ErrorClass::Unreadable),
    ("MalformedQueryString", ErrorClass::Unreadable),
];

impl ErrorClass {
    /// Classifies a handler error code or exception name.
    pub fn of(code: &str) -> Self {
        let name = code.strip_suffix("Exception").unwrap_or(code);
        match CODES.iter().find(|(known, _)| *known == name) {
            Some((_, class)) => *class,
            None => match Kind::of(name) {
                Kind::Throttled => Self::Throttling,
                Kind::Denied => Self::AccessDenied,
                Kind::RegionDisabled => Self::RegionDisabled,
                Kind::Credentials | Kind::Signature => Self::InvalidCredentials,
                Kind::Other => Self::Other,
            },
        }
    }

    /// Returns this module's codes, without the `Exception` suffix, and their classes. [`Self::of`] recognizes more.
    pub fn known() -> impl Iterator<Item = (&'static str, Self)> {
        CODES.into_iter()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    /// The `HandlerErrorCode`s of the API's model.
    const HANDLERS: [&str; 16] = [
        "NotUpdatable",
        "InvalidRequest",
        "AccessDenied",
        "UnauthorizedTaggingOperation",
        "InvalidCredentials",
        "AlreadyExists",
        "NotFound",
        "ResourceConflict",
        "Throttling",
        "ServiceLimitExceeded",
        "NotStabilized",
        "GeneralServiceException",
        "ServiceInternalError",
        "ServiceTimeout",
        "NetworkFailure",
        "InternalFailure",
    ];
    /// The exceptions in the API model, followed by unmodeled ones.
    const EXCEPTIONS: [&str; 28] = [
        "AlreadyExistsException",
        "ClientTokenConflictException",
        "ConcurrentModificationException",
        "ConcurrentOperationException",
        "GeneralServiceException",
        "HandlerFailureException",
        "HandlerInternalFailureException",
        "InvalidCredentialsException",
        "InvalidRequestException",
        "NetworkFailureException",
        "NotStabilizedException",
        "NotUpdatableException",
        "PrivateTypeException",
        "RequestTokenNotFoundException",
        "ResourceConflictException",
        "ResourceNotFoundException",
        "ServiceInternalErrorException",
        "ServiceLimitExceededException",
        "ThrottlingException",
        "TypeNotFoundException",
        "UnsupportedActionException",
        "ValidationException",
        "AccessDeniedException",
        "SerializationException",
        "UnknownOperationException",
        "InternalFailure",
        "ServiceUnavailable",
        "ServiceUnavailableException",
    ];

    #[test]
    fn every_code_of_the_api_and_its_handlers_is_known() {
        for code in HANDLERS.into_iter().chain(EXCEPTIONS) {
            let name = code.strip_suffix("Exception").unwrap_or(code);
            assert!(ErrorClass::known().any(|(known, _)| known == name), "{code}");
            assert_ne!(ErrorClass::of(code), ErrorClass::Other, "{code}");
        }
        let names: BTreeSet<_> = ErrorClass::known().map(|(name, _)| name).collect();
        assert_eq!(names.len(), CODES.len(), "a name stands twice");
    }

    #[test]
    fn common_aws_codes_are_classified() {
        for (code, expected) in [
            ("TooManyRequestsException", ErrorClass::Throttling),
            ("ExpiredTokenException", ErrorClass::InvalidCredentials),
            ("ValidationError", ErrorClass::Validation),
            ("RegionDisabledException", ErrorClass::RegionDisabled),
            ("BucketNotEmpty", ErrorClass::Other),
            ("Exception", ErrorClass::Other),
            ("Unknown", ErrorClass::Other),
            ("", ErrorClass::Other),
        ] {
            assert_eq!(ErrorClass::of(code), expected, "{code}");
        }
    }
}
