//! Accounts, regions and partitions.

use serde::{Deserialize, Serialize};

use crate::api::name::Name;

/// An account and region.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Scope {
    pub(crate) account: Name,
    pub(crate) region: Name,
}

impl Scope {
    pub(crate) fn new(account: impl Into<Name>, region: impl Into<Name>) -> Scope {
        Scope { account: account.into(), region: region.into() }
    }

    /// The partition of ARNs.
    pub(crate) fn partition(&self) -> &'static str {
        self.partition_and_suffix().0
    }

    /// The partition's DNS suffix.
    pub(crate) fn suffix(&self) -> &'static str {
        self.partition_and_suffix().1
    }

    fn partition_and_suffix(&self) -> (&'static str, &'static str) {
        const PARTITIONS: [(&str, &str, &str); 7] = [
            ("cn-", "aws-cn", "amazonaws.com.cn"),
            ("us-gov-", "aws-us-gov", "amazonaws.com"),
            ("us-isob-", "aws-iso-b", "sc2s.sgov.gov"),
            ("us-isof-", "aws-iso-f", "csp.hci.ic.gov"),
            ("us-iso-", "aws-iso", "c2s.ic.gov"),
            ("eu-isoe-", "aws-iso-e", "cloud.adc-e.uk"),
            ("eusc-", "aws-eusc", "amazonaws.eu"),
        ];
        let known = PARTITIONS.iter().find(|(prefix, _, _)| self.region.starts_with(prefix));
        known.map_or(("aws", "amazonaws.com"), |(_, partition, suffix)| (*partition, *suffix))
    }
}

/// Whether a string is a well-formed account ID.
pub(crate) fn is_account(text: &str) -> bool {
    text.len() == 12 && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a string is a well-formed region name.
pub(crate) fn is_region(text: &str) -> bool {
    !text.is_empty()
        && text.len() <= 32
        && text.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-')
}

/// Checks that an account ID and a region name are well formed.
pub(crate) fn check(account: &str, region: &str) -> Result<(), String> {
    if !is_account(account) {
        return Err(format!("{account:?} is not a valid account ID: expected 12 digits"));
    }
    if !is_region(region) {
        return Err(format!(
            "{region:?} is not a valid region: expected up to 32 lowercase letters, digits and hyphens"
        ));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn region_names_are_validated() {
        for (text, expected) in [("eu-west-1", true), ("local", true), ("", false), ("EU WEST", false), ("a_b", false)]
        {
            assert_eq!(is_region(text), expected, "{text}");
        }
    }

    #[test]
    fn malformed_scopes_are_rejected() {
        for (account, region, expected) in [
            ("123456789012", "eu-west-1", None),
            ("12345678901", "eu-west-1", Some("\"12345678901\" is not a valid account ID")),
            ("x\0y", "eu-west-1", Some("\"x\\0y\" is not a valid account ID")),
            ("", "", Some("\"\" is not a valid account ID")),
            ("123456789012", "", Some("\"\" is not a valid region")),
            ("123456789012", "EU WEST", Some("\"EU WEST\" is not a valid region")),
            ("123456789012", "eu\0", Some("\"eu\\0\" is not a valid region")),
        ] {
            let reason = check(account, region).err();
            assert_eq!(reason.is_some(), expected.is_some(), "{account:?} {region:?}");
            assert!(reason.is_none_or(|reason| reason.starts_with(expected.unwrap_or_default())), "{account:?}");
        }
    }

    #[test]
    fn partitions_follow_regions() {
        for (region, expected) in [
            ("eu-west-1", ("aws", "amazonaws.com")),
            ("cn-north-1", ("aws-cn", "amazonaws.com.cn")),
            ("us-gov-west-1", ("aws-us-gov", "amazonaws.com")),
            ("us-isob-east-1", ("aws-iso-b", "sc2s.sgov.gov")),
        ] {
            let scope = Scope::new("1", region);
            assert_eq!((scope.partition(), scope.suffix()), expected, "{region}");
        }
    }
}
