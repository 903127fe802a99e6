//! The crate's error type.

/// An error parsing, converting or modifying a value, path or URN.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// An invalid property path.
    #[error("malformed property path {text:?}: {reason}")]
    Path {
        /// The input, truncated if long.
        text: String,
        /// A description of the problem.
        reason: &'static str,
    },
    /// A property path does not match the value's structure.
    #[error("cannot set {path}: {reason}")]
    PathMismatch {
        /// The path up to the mismatch.
        path: String,
        /// The expected and actual type, or the length of the array.
        reason: String,
    },
    /// An invalid URN.
    #[error("malformed URN {text:?}: expected urn:pulumi:STACK::PROJECT::TYPE::NAME")]
    Urn {
        /// The input, truncated if long.
        text: String,
    },
    /// An invalid provider reference.
    #[error("malformed provider reference {text:?}: expected the URN of a provider resource, then `::` and its id")]
    ProviderReference {
        /// The input, truncated if long.
        text: String,
    },
    /// The value cannot be represented as JSON.
    #[error("{path}: {kind} cannot be written as JSON")]
    NoJsonForm {
        /// The value's path, or `value` for the root.
        path: String,
        /// The kind of value.
        kind: &'static str,
    },
    /// The text is not JSON, or is nested deeper than [`crate::MAX_DEPTH`].
    #[error("cannot read JSON: {reason}")]
    Json {
        /// The parser error, with line and column.
        reason: String,
    },
}

/// Shortens text that goes into an error message, so that hostile input cannot flood a log.
pub(crate) fn shorten(text: &str) -> String {
    const LIMIT: usize = 200;
    match text.char_indices().nth(LIMIT) {
        None => text.to_owned(),
        Some((end, _)) => format!("{}…", &text[..end]),
    }
}
