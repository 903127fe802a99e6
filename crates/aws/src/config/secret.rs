//! Credentials that must not appear in logs or errors.

/// The error for a key that is not [`sendable`].
pub(crate) const NOT_SENDABLE: &str = "contains whitespace or another character that is invalid in an AWS key";

/// Whether a key has only visible ASCII characters, so that an HTTP header can carry it. The usual problem is a
/// trailing newline.
pub(crate) fn sendable(key: &str) -> bool {
    key.bytes().all(|byte| byte.is_ascii_graphic())
}

/// A credential; prints as `[redacted]`.
#[derive(Clone, PartialEq, Eq)]
pub struct Secret(String);

impl Secret {
    /// Wraps `text`.
    pub(crate) fn new(text: String) -> Self {
        Self(text)
    }

    /// Returns the plaintext, which must not be printed.
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl std::fmt::Debug for Secret {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("[redacted]")
    }
}
