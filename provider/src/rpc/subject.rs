//! Names the resource that a message is about. With `--diff`, the CLI prints messages without their resource.

use aws::config::inherit::default_provider_package;
use value::Urn;

/// Starts a message with the logical name in `urn`. A default provider has no name that the user would know.
///
/// Deduplicate messages before this call, which makes those of different resources differ.
pub(super) fn named(urn: &str, message: &str) -> String {
    match Urn::parse(urn) {
        Ok(urn) if !urn.type_token().starts_with("pulumi:providers:") => {
            format!("resource \"{}\": {message}", urn.name())
        }
        Ok(urn) if default_provider_package(&urn).is_none() => format!("provider \"{}\": {message}", urn.name()),
        Ok(_) | Err(_) => message.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::named;

    #[test]
    fn message_starts_with_the_name_that_the_program_chose() {
        for (urn, expected) in [
            ("urn:pulumi:dev::shop::my:app:Api$aws-native:iam:Role::api", r#"resource "api": m"#),
            ("urn:pulumi:dev::shop::aws-native:ec2:Vpc::default", r#"resource "default": m"#),
            ("urn:pulumi:dev::shop::pulumi:providers:aws-native::east", r#"provider "east": m"#),
            ("urn:pulumi:dev::shop::pulumi:providers:aws-native::default_1_84_0", "m"),
            ("", "m"),
        ] {
            assert_eq!(named(urn, "m"), expected);
        }
    }
}
