//! Converts between CloudFormation and SDK names.
//!
//! The rules match the Go provider's, quirks included: digits count as uppercase, adjacent acronyms merge, and nothing
//! is pluralized. The test tables below are the specification.

use std::borrow::Cow;
use std::ops::Range;

/// Digits count as capitals: `S3Bucket` starts with the run `S3B`.
fn is_capital_or_digit(byte: u8) -> bool {
    byte.is_ascii_uppercase() || byte.is_ascii_digit()
}

/// Finds the first run of two or more capitals or digits, or a trailing run of any length.
fn first_run(text: &[u8]) -> Option<Range<usize>> {
    let mut start = None;
    for (at, &byte) in text.iter().enumerate() {
        match (is_capital_or_digit(byte), start) {
            (true, None) => start = Some(at),
            (false, Some(from)) if at - from >= 2 => return Some(from..at),
            (false, Some(_)) => start = None,
            (true, Some(_)) | (false, None) => {}
        }
    }
    start.map(|from| from..text.len())
}

/// A plural `s` after an acronym belongs to it: `ARNs`, `ARNsList`.
fn starts_with_plural_s(rest: &[u8]) -> bool {
    match rest {
        [b's'] => true,
        [b's', next, ..] => is_capital_or_digit(*next),
        _ => false,
    }
}

/// The first run, minus its last character if that starts the next word.
fn first_acronym(text: &[u8]) -> Option<Range<usize>> {
    let run = first_run(text)?;
    let rest = text.get(run.end..).unwrap_or_default();
    if rest.is_empty() || starts_with_plural_s(rest) { Some(run) } else { Some(run.start..run.end - 1) }
}

/// Lowercases all but the first letter of each acronym: `VPCId` becomes `VpcId`.
pub fn lower_acronyms(name: &str) -> Cow<'_, str> {
    let mut lowered: Option<String> = None;
    let mut from = 0;
    // Only ASCII case changes, so offsets are valid in both strings.
    while let Some(acronym) = first_acronym(name.as_bytes().get(from..).unwrap_or_default()) {
        let (start, end) = (from + acronym.start + 1, from + acronym.end);
        if start < end {
            let text = lowered.get_or_insert_with(|| name.to_owned());
            if let Some(part) = text.get_mut(start..end) {
                part.make_ascii_lowercase();
            }
        }
        from = end;
    }
    lowered.map_or(Cow::Borrowed(name), Cow::Owned)
}

/// Whether the name has an acronym of two or more capitals or digits, even if lowering it changes nothing (`S3Bucket`).
pub fn has_acronym(name: &str) -> bool {
    let mut rest = name.as_bytes();
    while let Some(acronym) = first_acronym(rest) {
        if acronym.len() > 1 {
            return true;
        }
        rest = rest.get(acronym.end..).unwrap_or_default();
    }
    false
}

/// Converts a CloudFormation name to its SDK name by lowercasing acronyms and the first letter.
pub fn to_sdk(cfn_name: &str) -> String {
    let mut name = lower_acronyms(cfn_name).into_owned();
    if let Some(first) = name.get_mut(..1) {
        first.make_ascii_lowercase();
    }
    name
}

/// Guesses a CloudFormation name by uppercasing the first letter. Exact names come from the metadata.
pub fn to_cfn(sdk_name: &str) -> String {
    let mut name = sdk_name.to_owned();
    if let Some(first) = name.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    name
}

/// Converts an enum value to PascalCase, dropping punctuation: `us-east-1` becomes `UsEast1`.
pub(crate) fn upper_camel(value: &str) -> String {
    let lowered;
    let value = if value.to_uppercase() == value {
        lowered = value.to_lowercase();
        &lowered
    } else {
        value
    };
    let mut name = String::with_capacity(value.len());
    let mut capitalize_next = true;
    for character in value.trim_matches(' ').chars() {
        match character {
            'A'..='Z' | '0'..='9' => name.push(character),
            'a'..='z' if capitalize_next => name.push(character.to_ascii_uppercase()),
            'a'..='z' => name.push(character),
            _ => {}
        }
        capitalize_next = matches!(character, '_' | ' ' | '-' | '.');
    }
    name
}

/// The member name for an enum value. Empty if the value has no ASCII letters or digits.
pub fn enum_member(value: &str) -> String {
    lower_acronyms(&upper_camel(value)).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn acronyms() {
        for (name, lowered, acronym) in [
            ("VPCId", "VpcId", true),
            ("DBInstanceARN", "DbInstanceArn", true),
            ("ConsoleURLs", "ConsoleUrls", true),
            ("OIDCProviderARNsList", "OidcProviderArnsList", true),
            ("WebACLARN", "WebAclarn", true),
            ("SSEKMSKeyId", "SsekmsKeyId", true),
            ("LoRaWAN", "LoRaWan", true),
            ("IPv6Pool", "IPv6Pool", false),
            ("S3Bucket", "S3Bucket", true),
            ("Route53Zone", "Route53Zone", true),
            ("S3S3Class", "S3s3Class", true),
            ("FSxLustre", "FSxLustre", false),
            ("ANewIPAddress", "ANewIpAddress", true),
            ("vCpu", "vCpu", false),
            ("", "", false),
            ("A", "A", false),
            ("ÄÖÜName", "ÄÖÜName", false),
        ] {
            assert_eq!(lower_acronyms(name), lowered, "lower_acronyms({name:?})");
            assert_eq!(has_acronym(name), acronym, "has_acronym({name:?})");
        }
    }

    #[test]
    fn sdk_names() {
        for (cfn_name, sdk_name) in [
            ("", ""),
            ("VPCId", "vpcId"),
            ("ARNs", "arns"),
            ("EC2SecurityGroupIds", "ec2SecurityGroupIds"),
            ("IPv6CidrBlock", "iPv6CidrBlock"),
            ("FSxLustre", "fSxLustre"),
            ("DNSSEC", "dnssec"),
            ("vCpu", "vCpu"),
            ("EncryptionConfiguration.KeyArn", "encryptionConfiguration.KeyArn"),
            ("*", "*"),
            ("Überschrift", "Überschrift"),
        ] {
            assert_eq!(to_sdk(cfn_name), sdk_name, "to_sdk({cfn_name:?})");
        }
    }

    #[test]
    fn cfn_names() {
        for (sdk_name, cfn_name) in [("", ""), ("vpcId", "VpcId"), ("VpcId", "VpcId"), ("*", "*"), ("ü", "ü")] {
            assert_eq!(to_cfn(sdk_name), cfn_name, "to_cfn({sdk_name:?})");
        }
    }

    #[test]
    fn enum_members() {
        for (value, name) in [
            ("AWS_IAM", "AwsIam"),
            ("us-east-1", "UsEast1"),
            ("aws:kms", "Awskms"),
            ("t2.micro", "T2Micro"),
            ("AES256", "Aes256"),
            ("16x", "16x"),
            ("AWS::S3::Object", "Awss3Object"),
            ("TLSv1.2_2021", "TlSv122021"),
            ("use_HTTP2_thing", "UseHttp2Thing"),
            ("*", ""),
            ("$default", "default"),
            ("noTermination", "NoTermination"),
            ("", ""),
        ] {
            assert_eq!(enum_member(value), name, "enum_member({value:?})");
        }
    }

    proptest! {
        #[test]
        fn naming_never_panics_and_keeps_the_length(name in any::<String>()) {
            prop_assert_eq!(lower_acronyms(&name).len(), name.len());
            prop_assert_eq!(to_sdk(&name).len(), name.len());
            let _ = (has_acronym(&name), to_cfn(&name), enum_member(&name));
        }
    }
}
