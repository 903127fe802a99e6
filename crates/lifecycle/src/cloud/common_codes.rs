//! Classifies AWS error codes, regardless of the service that returned them.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Credentials that are unknown, expired or missing.
    Credentials,
    /// A signature mismatch, caused by a wrong secret key or clock skew.
    Signature,
    Throttled,
    Denied,
    /// The service is disabled for the account in this region.
    RegionDisabled,
    Other,
}

impl Kind {
    /// The kind of a code without namespace, with or without `Exception`.
    pub fn of(code: &str) -> Self {
        match code.strip_suffix("Exception").unwrap_or(code) {
            "UnrecognizedClient"
            | "ExpiredToken"
            | "MissingAuthenticationToken"
            | "InvalidClientTokenId"
            | "AuthFailure" => Self::Credentials,
            "InvalidSignature" | "IncompleteSignature" | "SignatureDoesNotMatch" | "RequestExpired" => Self::Signature,
            "Throttling"
            | "Throttled"
            | "RequestThrottled"
            | "EC2Throttled"
            | "TooManyRequests"
            | "RequestLimitExceeded"
            | "LimitExceeded"
            | "BandwidthLimitExceeded"
            | "ProvisionedThroughputExceeded"
            | "SlowDown"
            | "TransactionInProgress"
            | "PriorRequestNotComplete" => Self::Throttled,
            "AccessDenied" | "NotAuthorized" => Self::Denied,
            "RegionDisabled" => Self::RegionDisabled,
            _ => Self::Other,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Kind;

    #[test]
    fn codes_are_classified() {
        for (code, expected) in [
            ("ExpiredToken", Kind::Credentials),
            ("UnrecognizedClientException", Kind::Credentials),
            ("SignatureDoesNotMatch", Kind::Signature),
            ("ThrottlingException", Kind::Throttled),
            ("ThrottledException", Kind::Throttled),
            ("RequestThrottled", Kind::Throttled),
            ("EC2ThrottledException", Kind::Throttled),
            ("ProvisionedThroughputExceededException", Kind::Throttled),
            ("NotAuthorized", Kind::Denied),
            ("AccessDeniedException", Kind::Denied),
            ("RegionDisabledException", Kind::RegionDisabled),
            ("ValidationError", Kind::Other),
            ("", Kind::Other),
        ] {
            assert_eq!(Kind::of(code), expected, "{code}");
        }
    }
}
