//! Next steps shared by the errors of several modules.

/// The next step when an endpoint is unreachable.
pub const CHECK_NETWORK: &str =
    "check the network, the region name and any custom endpoints (`aws-native:endpoints`, `AWS_ENDPOINT_URL`)";

pub const RENEW_CREDENTIALS: &str = "renew the credentials (for example with `aws sso login` or new keys), then retry";

pub const CHECK_SIGNATURE: &str =
    "check that the secret key matches the access key and that the system clock is correct";

/// Encloses a string in single quotes for a POSIX shell: `it's` becomes `'it'\''s'`.
pub fn shell_quote(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}
