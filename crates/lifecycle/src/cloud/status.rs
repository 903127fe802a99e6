//! Maps Cloud Control errors to gRPC status codes.
//!
//! The engine never retries. It treats `UNKNOWN`, `INTERNAL` and `DATA_LOSS` as "the resource may have changed" and all
//! other codes as "nothing happened", so an accepted operation always maps to `UNKNOWN`.
//!
//! A request whose response was lost may also have been accepted. The code does not matter then: a journaled create is
//! resumed by its client token, an update is recorded as interrupted, and a delete can be repeated.

use crate::cloud::classify::ErrorClass;
use crate::cloud::{CloudError, CloudErrorKind};
use crate::model::requests::Code;

/// Returns the gRPC code for an error.
pub fn code(error: &CloudError) -> Code {
    if error.accepted {
        return Code::Unknown;
    }
    match &error.kind {
        CloudErrorKind::Unreachable => Code::Unavailable,
        CloudErrorKind::Credentials { .. } => Code::Unauthenticated,
        CloudErrorKind::TimedOut => Code::DeadlineExceeded,
        CloudErrorKind::Canceled | CloudErrorKind::NotStarted => Code::Canceled,
        CloudErrorKind::Malformed | CloudErrorKind::MadeBefore => Code::Unknown,
        CloudErrorKind::Service { code } => for_class(ErrorClass::of(code)),
    }
}

/// Returns the gRPC code for a rejected request.
pub fn for_class(class: ErrorClass) -> Code {
    match class {
        ErrorClass::InvalidRequest | ErrorClass::Validation | ErrorClass::NotUpdatable => Code::InvalidArgument,
        ErrorClass::AccessDenied | ErrorClass::RegionDisabled => Code::PermissionDenied,
        ErrorClass::AlreadyExists => Code::AlreadyExists,
        ErrorClass::NotFound => Code::NotFound,
        ErrorClass::ResourceConflict | ErrorClass::ConcurrentOperation | ErrorClass::ClientTokenConflict => {
            Code::Aborted
        }
        ErrorClass::Throttling | ErrorClass::ServiceLimitExceeded => Code::ResourceExhausted,
        ErrorClass::InvalidCredentials => Code::Unauthenticated,
        ErrorClass::TypeNotFound | ErrorClass::UnsupportedAction => Code::Unimplemented,
        // These errors may follow partial effects.
        ErrorClass::GeneralService
        | ErrorClass::HandlerFailure
        | ErrorClass::Hook
        | ErrorClass::NotStabilized
        | ErrorClass::PrivateType
        | ErrorClass::RequestUnknown
        | ErrorClass::ServiceFailure
        | ErrorClass::Unreadable
        | ErrorClass::Other => Code::Unknown,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn service_errors_map_to_grpc_codes() {
        for (error_code, expected) in [
            ("InvalidRequest", Code::InvalidArgument),
            ("ValidationException", Code::InvalidArgument),
            ("ValidationError", Code::InvalidArgument),
            ("NotAuthorized", Code::PermissionDenied),
            ("NotUpdatable", Code::InvalidArgument),
            ("NotUpdatableException", Code::InvalidArgument),
            ("AccessDenied", Code::PermissionDenied),
            ("AccessDeniedException", Code::PermissionDenied),
            ("UnauthorizedTaggingOperation", Code::PermissionDenied),
            ("AlreadyExists", Code::AlreadyExists),
            ("AlreadyExistsException", Code::AlreadyExists),
            ("NotFound", Code::NotFound),
            ("ResourceNotFoundException", Code::NotFound),
            ("ResourceConflict", Code::Aborted),
            ("ConcurrentOperationException", Code::Aborted),
            ("ClientTokenConflictException", Code::Aborted),
            ("Throttling", Code::ResourceExhausted),
            ("ThrottlingException", Code::ResourceExhausted),
            ("ServiceLimitExceeded", Code::ResourceExhausted),
            ("TypeNotFoundException", Code::Unimplemented),
            ("UnsupportedActionException", Code::Unimplemented),
            ("InvalidCredentials", Code::Unauthenticated),
            ("InvalidCredentialsException", Code::Unauthenticated),
            ("TooManyRequestsException", Code::ResourceExhausted),
            ("ConcurrentModificationException", Code::Aborted),
            ("OptInRequired", Code::PermissionDenied),
            ("NotStabilized", Code::Unknown),
            ("GeneralServiceException", Code::Unknown),
            ("HandlerInternalFailureException", Code::Unknown),
            ("Exception", Code::Unknown),
            ("", Code::Unknown),
        ] {
            let rejected = CloudError::new(CloudErrorKind::Service { code: error_code.to_owned() }, "m");
            assert_eq!(code(&rejected), expected, "{error_code}");
            // An accepted operation may have had effects.
            assert_eq!(code(&CloudError { accepted: true, ..rejected }), Code::Unknown, "{error_code}");
        }
    }

    #[test]
    fn local_errors_keep_their_code_unless_accepted() {
        for (kind, expected) in [
            (CloudErrorKind::Unreachable, Code::Unavailable),
            (CloudErrorKind::Credentials { next: "n".to_owned() }, Code::Unauthenticated),
            (CloudErrorKind::TimedOut, Code::DeadlineExceeded),
            (CloudErrorKind::Canceled, Code::Canceled),
            (CloudErrorKind::NotStarted, Code::Canceled),
            (CloudErrorKind::Malformed, Code::Unknown),
            (CloudErrorKind::MadeBefore, Code::Unknown),
        ] {
            let error = CloudError::new(kind.clone(), "m");
            assert_eq!(code(&error), expected, "{kind:?}");
            assert_eq!(code(&CloudError { accepted: true, ..error }), Code::Unknown, "{kind:?}");
        }
    }
}
