//! Configuration errors.

use super::region;

/// An invalid configuration.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ConfigError {
    /// Neither configuration, environment nor profile names a region.
    #[error("no AWS region is set: {cause}; run `{}`, or set AWS_REGION", region::command())]
    MissingRegion {
        /// What the environment and the profile lack.
        cause: String,
    },
    /// Invalid JSON, or a value of the wrong type or format.
    #[error("invalid config value for '{key}': {reason}")]
    Shape {
        /// The path of the setting.
        key: String,
        reason: String,
    },
    /// An invalid or out-of-range integer.
    #[error("invalid config value for '{key}': {text:?}: {reason}")]
    Integer {
        /// The path of the setting.
        key: String,
        /// The configured value.
        text: String,
        /// The violated constraint.
        reason: String,
    },
    /// An invalid boolean.
    #[error("invalid config value for '{key}': {text:?}: expected true or false")]
    Boolean {
        key: String,
        /// The configured value.
        text: String,
    },
    /// A value that is known only after the deployment.
    #[error(
        "cannot configure the provider: {key} is not known yet; use a value that does not depend on a new resource"
    )]
    Unknown { key: String },
    /// Static credentials that lack `accessKey` or `secretKey`.
    #[error(
        "{missing} is missing: static credentials require both accessKey and secretKey; set {missing}, or remove \
         the other keys to use a profile or the environment"
    )]
    IncompleteKeys {
        /// The absent key.
        missing: &'static str,
    },
    /// The parts of a role to assume or of a setting for tags are incomplete, conflicting or out of range.
    #[error("{key}: {reason}")]
    Parts { key: &'static str, reason: String },
    /// The account is in `forbiddenAccountIds`.
    #[error(
        "forbidden account ID ({0}): it is listed in `aws-native:forbiddenAccountIds`; use credentials for \
         another account, or remove it from the list"
    )]
    ForbiddenAccount(String),
    /// The account is not in `allowedAccountIds`.
    #[error(
        "account ID not allowed ({0}): it is not listed in `aws-native:allowedAccountIds`; use credentials for a \
         listed account, or add it to the list"
    )]
    AccountNotAllowed(String),
}
