//! Next steps shared by the errors of several modules.

/// The next step when an endpoint is unreachable.
pub const CHECK_NETWORK: &str =
    "check the network, the region name and any custom endpoints (`aws-native:endpoints`, `AWS_ENDPOINT_URL`)";

/// [`super::regions::named`] appends the regions that offer the type.
pub(crate) const ANOTHER_REGION: &str = "use another region";

pub(crate) const RENEW_CREDENTIALS: &str =
    "renew the credentials (for example with `aws sso login` or new keys), then retry";

pub(crate) const CHECK_SIGNATURE: &str =
    "check that the secret key matches the access key and that the system clock is correct";

/// Formats the command that imports `identifier` as the resource `urn`.
pub(crate) fn import_command(urn: &str, identifier: &str) -> String {
    match value::Urn::parse(urn) {
        Ok(urn) => format!("`pulumi import {} {} '{identifier}'`", urn.type_token(), urn.name()),
        Err(_) => "`pulumi import`".to_owned(),
    }
}
