//! The explanation for missing or unusable AWS credentials.

/// A problem with the credentials, the shared AWS files or the CA bundle, and the next step.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{what}; {next}")]
pub struct MissingCredentials {
    /// The source that failed, and the cause.
    pub(crate) what: String,
    /// The next step for the user.
    pub(crate) next: String,
}

impl MissingCredentials {
    pub(crate) fn new(what: impl Into<String>, next: impl Into<String>) -> Self {
        Self { what: what.into(), next: next.into() }
    }

    pub(super) fn timed_out() -> Self {
        Self::new(
            "the AWS credential source timed out",
            "check that it is reachable, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
        )
    }
}
