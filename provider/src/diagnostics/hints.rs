//! Next steps shared by the errors of several modules.

/// What to do when nobody answers.
pub const CHECK_NETWORK: &str = "check the network, the region's name and the configured endpoints \
     (`aws-native:endpoints`, `AWS_ENDPOINT_URL`)";

/// The way out of a region without the type; [`crate::diagnostics::regions::named`] says which others there are.
pub(crate) const ANOTHER_REGION: &str = "use another region";

/// What helps with credentials that AWS refuses.
pub(crate) const RENEW_CREDENTIALS: &str =
    "renew the credentials (for example `aws sso login`, or new keys), then run the command again";

/// What to do about a signature that does not fit.
pub(crate) const CHECK_SIGNATURE: &str =
    "check that the secret key belongs to the access key and that this machine's clock is right";
