//! Decoding errors.

/// An error decoding a property value. Messages that quote a `key` start like the Go provider's.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CodecError {
    /// The value is nested too deeply.
    #[error("{path}: nested deeper than {} levels; flatten the value or pass it as JSON text", value::MAX_DEPTH)]
    TooDeep {
        /// The property path.
        path: String,
    },
    /// The input is not valid protobuf.
    #[error("{path}: malformed property value: {reason}")]
    Malformed {
        /// The property path.
        path: String,
        /// A description of the problem.
        reason: &'static str,
    },
    /// The `kind` oneof is unset.
    #[error("{path}: malformed property value: no kind is set (use null_value for null)")]
    NoKind {
        /// The property path.
        path: String,
    },
    /// A string or property name is not UTF-8.
    #[error("{path}: malformed property value: {what} is not valid UTF-8; encode binary data, for example as base64")]
    InvalidUtf8 {
        /// The property path.
        path: String,
        /// The kind of string, for example `a property name`.
        what: &'static str,
    },
    /// A secret has no content.
    #[error("malformed RPC secret: missing value for {key:?}{}", at(.path, .key))]
    SecretWithoutValue {
        /// The nearest property name.
        key: String,
        /// The property path.
        path: String,
    },
    /// An object has an unknown signature.
    #[error("unrecognized signature '{signature}' in property map for {key:?}{}", at(.path, .key))]
    UnrecognizedSignature {
        /// The signature, or its type if it is not a string.
        signature: String,
        /// The nearest property name.
        key: String,
        /// The property path.
        path: String,
    },
    /// An envelope has a missing or mistyped field.
    #[error("{path}: malformed {kind}: {reason}")]
    MalformedEnvelope {
        /// The property path.
        path: String,
        /// The kind of envelope.
        kind: &'static str,
        /// A description of the problem.
        reason: &'static str,
    },
    /// An asset is not allowed here.
    #[error("unexpected Asset property value for {key:?}{}", at(.path, .key))]
    UnexpectedAsset {
        /// The nearest property name.
        key: String,
        /// The property path.
        path: String,
    },
    /// An archive is not allowed here.
    #[error("unexpected Asset Archive property value for {key:?}{}", at(.path, .key))]
    UnexpectedArchive {
        /// The nearest property name.
        key: String,
        /// The property path.
        path: String,
    },
}

/// Formats the path, unless it equals the key.
fn at(path: &str, key: &str) -> String {
    match path == key {
        true => String::new(),
        false => format!(" at {path}"),
    }
}
