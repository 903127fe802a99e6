//! Next steps shared by the errors of several modules.
//!
//! A command has no backticks, so that a message can put it on a line of its own, ready to copy.

/// The next step when an endpoint is unreachable.
pub const CHECK_NETWORK: &str =
    "check the network, the region name and any custom endpoints (`aws-native:endpoints`, `AWS_ENDPOINT_URL`)";

pub(crate) const RENEW_CREDENTIALS: &str =
    "renew the credentials (for example with `aws sso login` or new keys), then retry";

pub(crate) const CHECK_SIGNATURE: &str =
    "check that the secret key matches the access key and that the system clock is correct";

/// Formats the command that imports `identifier` as the resource `urn`.
pub(crate) fn import_command(urn: &str, identifier: &str) -> String {
    match value::Urn::parse(urn) {
        Ok(urn) => import_command_for(urn.type_token(), urn.name(), identifier),
        Err(_) => "pulumi import".to_owned(),
    }
}

/// Formats an import command for a POSIX shell. The identifier is always quoted, the name only if it needs to be.
pub(crate) fn import_command_for(token: &str, name: &str, identifier: &str) -> String {
    let is_plain = !name.is_empty() && name.chars().all(|it| it.is_alphanumeric() || "-_./:@+,".contains(it));
    let name = if is_plain { name.to_owned() } else { shell_quote(name) };
    format!("pulumi import {token} {name} {}", shell_quote(identifier))
}

/// Formats the command that removes an entry from the state and leaves its resource in AWS.
pub(crate) fn state_delete(urn: Option<&value::Urn>) -> String {
    let argument = urn.map(|urn| format!(" {}", shell_quote(urn.as_str()))).unwrap_or_default();
    format!("pulumi state delete{argument}")
}

/// Encloses a string in single quotes for a POSIX shell: `it's` becomes `'it'\''s'`.
pub(crate) fn shell_quote(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}

#[cfg(test)]
mod tests {
    use super::import_command;

    #[test]
    fn import_command_is_quoted_for_a_shell() {
        for (name, identifier, expected) in [
            ("my-queue_1.a", "a|b", "my-queue_1.a 'a|b'"),
            ("my queue", "a", "'my queue' 'a'"),
            ("q[$x]", "a", "'q[$x]' 'a'"),
            ("it's", "o'clock", r"'it'\''s' 'o'\''clock'"),
        ] {
            let urn = format!("urn:pulumi:dev::shop::aws-native:sqs:Queue::{name}");
            assert_eq!(import_command(&urn, identifier), format!("pulumi import aws-native:sqs:Queue {expected}"));
        }
    }
}
