//! Normalizes error codes, which appear with or without the `Exception` suffix.

/// The cause of a conflict.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Conflict {
    /// A different request used the same client token.
    Token,
    /// Another request on the resource is in progress.
    Concurrent,
    AlreadyExists,
}

impl Conflict {
    pub fn of(code: &str) -> Option<Self> {
        match handler_code(code) {
            "ClientTokenConflict" => Some(Self::Token),
            "ConcurrentOperation" => Some(Self::Concurrent),
            "AlreadyExists" => Some(Self::AlreadyExists),
            _ => None,
        }
    }
}

/// Strips the `Exception` suffix, except from `GeneralServiceException`, which is itself a handler error code.
pub fn handler_code(code: &str) -> &str {
    match code {
        "GeneralServiceException" => code,
        _ => code.strip_suffix("Exception").unwrap_or(code),
    }
}

/// Whether the code reports a missing resource, as opposed to a missing type.
pub fn is_not_found(code: &str) -> bool {
    matches!(handler_code(code), "ResourceNotFound" | "NotFound")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_may_have_the_names_of_exceptions() {
        for (code, expected) in [
            ("ThrottlingException", "Throttling"),
            ("Throttling", "Throttling"),
            ("ServiceInternalErrorException", "ServiceInternalError"),
            ("GeneralServiceException", "GeneralServiceException"),
            ("", ""),
        ] {
            assert_eq!(handler_code(code), expected, "{code}");
        }
    }

    #[test]
    fn conflicts_have_two_names_each() {
        for (code, expected) in [
            ("ClientTokenConflict", Some(Conflict::Token)),
            ("ClientTokenConflictException", Some(Conflict::Token)),
            ("ConcurrentOperation", Some(Conflict::Concurrent)),
            ("ConcurrentOperationException", Some(Conflict::Concurrent)),
            ("AlreadyExists", Some(Conflict::AlreadyExists)),
            ("AlreadyExistsException", Some(Conflict::AlreadyExists)),
            ("ResourceConflict", None),
            ("ConcurrentModification", None),
            ("", None),
        ] {
            assert_eq!(Conflict::of(code), expected, "{code}");
        }
    }

    #[test]
    fn missing_type_is_not_a_missing_resource() {
        for (code, expected) in [
            ("NotFound", true),
            ("NotFoundException", true),
            ("ResourceNotFound", true),
            ("ResourceNotFoundException", true),
            ("TypeNotFoundException", false),
            ("TypeNotFound", false),
            ("RequestTokenNotFoundException", false),
            ("", false),
        ] {
            assert_eq!(is_not_found(code), expected, "{code}");
        }
    }
}
