//! The error type.

/// A schema, or a definition in it, is malformed.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The document is not a package schema.
    #[error("invalid package schema: {0}")]
    Document(#[source] serde_json::Error),
    /// `meta.moduleFormat` is not a regular expression.
    #[error("invalid `meta.moduleFormat` in the package schema: {0}")]
    ModuleFormat(#[source] regex_lite::Error),
    /// One definition is malformed.
    #[error("invalid definition of `{token}` in the package schema: {source}")]
    Definition {
        /// The token of the definition.
        token: String,
        /// The JSON error, with a position relative to the definition.
        source: serde_json::Error,
    },
}
