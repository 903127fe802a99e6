//! Recognizes the schemas of a type's account-level settings, which vendors keep beside their resource schemas.

use super::document;

/// The names that the CloudFormation CLI gives these files in a project and in a handler archive.
const FILE_SUFFIXES: [&str; 2] = ["-configuration.json", "configuration-schema.json"];

/// Whether a file is a type configuration schema. It has the `typeName` of its resource, so neither the name nor the
/// content alone distinguishes it from a resource called `Configuration` or from an incomplete resource schema.
pub fn is_type_configuration(file: &str, content: &[u8]) -> bool {
    FILE_SUFFIXES.iter().any(|suffix| file.ends_with(suffix))
        && document(content)
            .is_ok_and(|(root, _)| ["handlers", "primaryIdentifier"].iter().all(|key| root.get(key).is_none()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn needs_both_the_name_and_the_content() {
        for (file, content, expected) in [
            ("acme-status-monitor-configuration.json", r#"{"typeName": "Acme::Status::Monitor"}"#, true),
            ("configuration-schema.json", "\u{feff}{}", true),
            ("acme-status-monitor.json", r#"{"typeName": "Acme::Status::Monitor"}"#, false),
            ("aws-msk-configuration.json", r#"{"primaryIdentifier": ["/properties/Arn"]}"#, false),
            ("aws-msk-configuration.json", "{", false),
        ] {
            assert_eq!(is_type_configuration(file, content.as_bytes()), expected, "{file}: {content}");
        }
    }
}
