//! The known configuration keys.
//!
//! This provider accepts more than the Go provider, which matters to a stack that switches back.
//! Its version 1.74.1 fails on these:
//!
//! | Setting | What it accepts instead |
//! |---|---|
//! | the lock in `maxRetryRateTokens` | a number |
//! | `ignoreTags` | the tags themselves, in the program |
//! | `insecure`, even if false | a private authority in `AWS_CA_BUNDLE` |
//! | `skipRequestingAccountId`, even if false | `skipCredentialsValidation`, which skips the same call to STS |
//! | `skipGetEc2Platforms`, `skipMetadataApiCheck`, `skipRegionValidation`: false on an explicit provider | no value |
//! | `assumeRole` or `endpoints` as a list, or `role_arn` | one object, with `roleArn` |
//! | an account id without quotes, or with dashes in `allowedAccountIds` | twelve digits in quotes |
//! | a region that only the AWS profile has | `region` |
//!
//! It ignores these without a message:
//!
//! - `protectData`, `allowDataLoss`, `allowDataLossOnce`, `strictValidation`, `ignoreRules` and `verifyDeletes`.
//! - `exclusiveLists` and `unlistedItems`, because it treats every list that a program sets as exclusive.
//! - `assumeRoles` and `assumeRoleWithWebIdentity`. It does use a profile's roles, and `AWS_ROLE_ARN` with
//!   `AWS_WEB_IDENTITY_TOKEN_FILE`.
//! - `sourceIdentity` in `assumeRole`, so a trust policy that demands one denies the session.
//! - The lists of accounts under `skipCredentialsValidation`, and a forbidden id with dashes.
//! - `defaultTags` as a plain map, `cloudcontrolapi` in `endpoints`, and keys in snake case such as `auto_trim`.
//! - `defaultTags` for the types that only this provider tags, so it removes those tags.

use lifecycle::diagnostics::{Argument, Pulumi};
use value::{Map, Value};

/// Every setting. The package schema has the same keys, for stack configuration and for explicit providers.
pub const KEYS: &[&str] = &[
    "accessKey",
    "allowDataLoss",
    "allowDataLossOnce",
    "allowedAccountIds",
    "assumeRole",
    "assumeRoleWithWebIdentity",
    "assumeRoles",
    "autoNaming",
    "defaultTags",
    "endpoints",
    "exclusiveLists",
    "forbiddenAccountIds",
    "ignoreRules",
    "ignoreTags",
    "insecure",
    "maxRetries",
    "maxRetryRateTokens",
    "profile",
    "protectData",
    "region",
    "roleArn",
    "s3UsePathStyle",
    "secretKey",
    "sharedCredentialsFile",
    "skipCredentialsValidation",
    "skipGetEc2Platforms",
    "skipMetadataApiCheck",
    "skipRegionValidation",
    "skipRequestingAccountId",
    "strictValidation",
    "token",
    "unlistedItems",
    "verifyDeletes",
];

const ACCOUNT_KEYS: &[&str] = &[
    "accessKey",
    "allowedAccountIds",
    "assumeRole",
    "assumeRoleWithWebIdentity",
    "assumeRoles",
    "forbiddenAccountIds",
    "profile",
    "roleArn",
    "secretKey",
    "sharedCredentialsFile",
];

/// The properties of the compound settings in which an unknown property is ignored with a warning.
pub const PROPERTIES: &[(&str, &[&str])] = &[
    ("assumeRole", ROLE_PROPERTIES),
    ("assumeRoles", ROLE_PROPERTIES),
    (
        "assumeRoleWithWebIdentity",
        &[
            "durationSeconds",
            "policy",
            "policyArns",
            "roleArn",
            "sessionName",
            "webIdentityToken",
            "webIdentityTokenFile",
        ],
    ),
    ("autoNaming", &["autoTrim", "randomSuffixMinLength"]),
];

const ROLE_PROPERTIES: &[&str] = &[
    "durationSeconds",
    "externalId",
    "policy",
    "policyArns",
    "roleArn",
    "sessionName",
    "sourceIdentity",
    "tags",
    "transitiveTagKeys",
];

/// Whether the tables above list `key` under `parent` (empty at the top level), or have no table for `parent`. Every
/// lookup by key asserts this in a development build, and a test compares the tables with the package schema.
#[cfg(development)]
pub(super) fn is_declared(parent: &str, key: &str) -> bool {
    match PROPERTIES.iter().find(|(name, _)| *name == parent) {
        Some((_, properties)) => properties.contains(&key),
        None => !parent.is_empty() || KEYS.contains(&key),
    }
}

/// Whether `name` stands for the declared `property` of an object setting: in any letter case, as for the Go provider, or
/// in snake_case, which the Python SDK sends if the program passes a dict.
pub fn is_spelling(name: &str, property: &str) -> bool {
    name.eq_ignore_ascii_case(property) || is_snake_case_of(name, property)
}

/// Whether `name` is `property` in snake_case, and differs from it.
pub(super) fn is_snake_case_of(name: &str, property: &str) -> bool {
    let spell =
        |letter: char| letter.is_ascii_uppercase().then_some('_').into_iter().chain([letter.to_ascii_lowercase()]);
    name.contains('_') && name.chars().eq(property.chars().flat_map(spell))
}

/// The declared properties of an object setting. The keys of a map, such as tags, are not among them.
pub(super) fn properties(key: &str) -> &'static [&'static str] {
    match key {
        "ignoreTags" => &["keyPrefixes", "keys"],
        _ => PROPERTIES.iter().find(|(name, _)| *name == key).map_or(&[], |(_, properties)| *properties),
    }
}

/// The snake_case keys of an object setting whose property is also set in another spelling, each with that property.
pub(super) fn shadowed<'m>(key: &str, object: &'m Map) -> impl Iterator<Item = (&'m str, &'static str)> + use<'m> {
    let find = move |test: &dyn Fn(&str) -> bool| {
        let is_set = |value: &Value| !value.unsecret().is_null();
        object.iter().find(|(name, value)| test(name) && is_set(value)).map(|(name, _)| name.as_str())
    };
    properties(key).iter().filter_map(move |property| {
        find(&|name| name.eq_ignore_ascii_case(property))?;
        Some((find(&|name| is_snake_case_of(name, property))?, *property))
    })
}

/// The message for a key that belongs to neither the provider nor the engine.
pub(super) fn unknown(key: &str) -> Option<String> {
    if is_engine_key(key) || KEYS.contains(&key) {
        return None;
    }

    let parent = first_segment(key);
    Some(match (KEYS.contains(&parent).then_some(parent), closest(key).or_else(|| closest(parent))) {
        (Some(parent), _) => set_without_path(key, parent),
        (None, Some(known)) => format!("unknown configuration key {key:?}; did you mean {known:?}?"),
        (None, None) => {
            format!("unknown configuration key {key:?}; correct or remove it (configuration.md lists the keys)")
        }
    })
}

/// Whether an unknown key seems meant to select the credentials or to restrict the account. If it were ignored, the run
/// could act on another account.
pub(super) fn selects_account(key: &str) -> bool {
    [key, first_segment(key)].into_iter().filter_map(closest).any(|known| ACCOUNT_KEYS.contains(&known))
}

fn first_segment(key: &str) -> &str {
    key.split(['.', '[']).next().unwrap_or(key)
}

/// Without `--path`, the CLI stores `assumeRole.roleArn` as one key instead of as a property of `parent`.
fn set_without_path(key: &str, parent: &str) -> String {
    let (pulumi, full_key) = (Pulumi::UNKNOWN_STACK, format!("aws-native:{key}"));
    let caution = if parent.starts_with("assumeRole") {
        "\n  \
         caution: the correction can change the AWS account that a deployed stack uses. Existing resources do not \
         move."
    } else {
        ""
    };
    format!(
        "the configuration key {key:?} is ignored, because it was set without `--path`.\n  \
         next step: set it again, adding `--secret` if the value is a secret, and remove the old key:\n    \
         {}\n    \
         {}{caution}",
        pulumi.set_config(&["--path"], &full_key, Argument::Placeholder("VALUE")),
        pulumi.remove_config(&full_key)
    )
}

/// Keys that belong to the engine: the version of the package, where the plugin came from, and internal ones.
pub(crate) fn is_engine_key(key: &str) -> bool {
    key.starts_with("__") || matches!(key, "version" | "pluginDownloadURL" | "parameterization")
}

/// The known key that `key` most likely means, when one is close enough.
pub(crate) fn closest(key: &str) -> Option<&'static str> {
    lifecycle::diagnostics::closest(key, KEYS.iter().copied())
}

#[cfg(test)]
mod tests {
    use super::closest;

    #[test]
    fn near_keys_are_suggested() {
        for (key, expected) in [
            ("regoin", Some("region")),
            ("access_key", Some("accessKey")),
            ("Endpoint", Some("endpoints")),
            ("max-retries", Some("maxRetries")),
            ("zz", None),
            ("", None),
            ("completelyDifferent", None),
        ] {
            assert_eq!(closest(key), expected, "{key}");
        }
    }
}
