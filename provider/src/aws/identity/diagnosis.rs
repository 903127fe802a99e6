//! The explanation for missing or unusable AWS credentials.

/// Why there are no credentials.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{what}; {next}")]
pub struct Lack {
    /// The source that failed, and the cause.
    pub what: String,
    /// The next step for the user.
    pub next: String,
}

impl Lack {
    pub(super) fn new(what: impl Into<String>, next: impl Into<String>) -> Self {
        Self { what: what.into(), next: next.into() }
    }

    pub(super) fn timed_out() -> Self {
        Self::new(
            "the source of AWS credentials did not answer in time",
            "check that it is reachable, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
        )
    }
}
