//! CheckConfig: reports invalid values and some unknown keys. Conflicts between settings are left to Configure.
//!
//! The engine does not check a provider that it loads from state, so safety must not depend on these checks.

use lifecycle::CheckFailure;
use value::{Map, Value};

use super::parse::Reader;
use super::{
    AccountGuard, AssumeRole, ConfigError, Endpoints, WebIdentity, attempts, auto_naming, credentials, exclusive_lists,
    formats, keys, lock, protection, tags, unlisted_items,
};

/// Settings that are accepted and ignored.
const NO_OP_KEYS: [&str; 3] = ["skipGetEc2Platforms", "skipMetadataApiCheck", "skipRegionValidation"];

/// Returns the failures in `news`, sorted by key.
pub fn failures(news: &Map) -> Vec<CheckFailure> {
    let failure = |(key, value): (&String, &Value)| {
        let reason = match keys::unknown(key) {
            Some(message) => rejects_unknown(news, key).then_some(message),
            None if NO_OP_KEYS.contains(&key.as_str()) => {
                // The Go provider accepts any string.
                let is_valid =
                    matches!(value.unsecret(), Value::Bool(_) | Value::String(_) | Value::Unknown(_) | Value::Null);
                (!is_valid).then(|| format!("{key} must be true or false"))
            }
            None => value_error(key, value),
        };
        Some(CheckFailure::invalid(key.clone(), reason?))
    };
    news.iter().filter_map(failure).collect()
}

/// Whether an unknown key is an error. The Go provider ignores such keys, so they only cause a warning, unless validation
/// is strict or the key is meant to select the account.
pub(super) fn rejects_unknown(news: &Map, key: &str) -> bool {
    keys::selects_account(key) || Reader::new(news).boolean("strictValidation") == Ok(Some(true))
}

/// Parses one known key on its own and returns the error, if any. Unknown values pass.
fn value_error(key: &str, value: &Value) -> Option<String> {
    let values = Map::from([(key.to_owned(), value.clone())]);
    let reader = Reader::new(&values);
    let result = match key {
        "accessKey" | "secretKey" | "token" => credentials::key(&reader, key).map(drop),
        "allowDataLoss" => reader.string_groups(key).map(drop),
        "allowDataLossOnce" => protection::consents(&values).map(drop),
        "allowedAccountIds" | "forbiddenAccountIds" => AccountGuard::read(&reader).map(drop),
        "assumeRole" | "assumeRoles" => AssumeRole::read(&reader).map(drop),
        "assumeRoleWithWebIdentity" => WebIdentity::read(&reader, &str::to_owned).map(drop),
        "autoNaming" => auto_naming::read(&reader).map(drop),
        "defaultTags" => tags::defaults(&reader).map(drop),
        "endpoints" => Endpoints::read(&reader).map(drop),
        "exclusiveLists" => exclusive_lists::read(&reader).map(drop),
        "ignoreRules" => reader.strings(key).map(drop),
        "ignoreTags" => tags::ignored(&reader).map(drop),
        "unlistedItems" => unlisted_items::read(&values).map(drop),
        "maxRetries" => attempts::read(&reader).map(drop),
        lock::KEY => lock::retry_rate_tokens(&reader).map(drop),
        "profile" | "region" | "sharedCredentialsFile" => reader.text(key).map(drop),
        "roleArn" => reader.role_arn(key, formats::cloud_control_role_arn).map(drop),
        "insecure" | "protectData" | "strictValidation" | "verifyDeletes" => reader.boolean(key).map(drop),
        // The remaining settings are optional fallbacks, unused, or parsed leniently as in the Go provider.
        _ => Ok(()),
    };
    match result {
        Ok(()) | Err(ConfigError::Unknown { .. }) => None,
        Err(error) => Some(error.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ignored_key_is_an_error_only_if_it_would_select_the_account() {
        for (key, is_error) in [
            ("assumeRole.roleArn", true),
            ("assume_role.role_arn", true),
            ("assumeRoles[0].roleArn", true),
            ("asumeRole", true),
            ("profil", true),
            ("awsProfile", true),
            ("access_key", true),
            ("allowedAccountIds[0]", true),
            ("defaultTags.tags.profile", false),
            ("roleName", false),
            ("project", false),
            ("regoin", false),
        ] {
            assert_eq!(!failures(&Map::from([(key.to_owned(), "x".into())])).is_empty(), is_error, "{key}");
        }
    }

    #[test]
    fn check_config() {
        let text = |text: &str| Value::String(text.to_owned());
        for (key, value, expected) in [
            ("region", text("eu-west-1"), None),
            ("version", text("1.0.0"), None),
            ("__internal", Value::Null, None),
            ("maxRetryRateTokens", Value::Number(3.0), None),
            ("skipRequestingAccountId", Value::Bool(true), None),
            ("insecure", Value::Bool(true), None),
            ("insecure", text("yes"), Some("invalid config value for 'insecure': \"yes\": expected true or false".to_owned())),
            ("insecure", Value::Bool(false), None),
            ("insecure", text("false"), None),
            ("insecure", text(""), None),
            ("insecure", Value::Null, None),
            ("insecure", Value::secret(Value::Bool(true)), None),
            ("ignoreTags", Value::Object(Map::new()), None),
            ("ignoreTags", Value::Unknown(value::Unknown::String), None),
            ("ignoreTags", Value::Null, None),
            (
                "ignoreTags",
                Value::Bool(true),
                Some("invalid config value for 'ignoreTags': expected an object, got a boolean".to_owned()),
            ),
            (
                "defaultTags",
                text(r#"{"aws:x":"1"}"#),
                Some("defaultTags: aws:x: the aws: prefix is reserved; rename or remove this tag".to_owned()),
            ),
            (
                "roleArn",
                text("Deploy"),
                Some(
                    "invalid config value for 'roleArn': \"Deploy\" is not an ARN; expected \
                     arn:aws:iam::123456789012:role/NAME"
                        .to_owned(),
                ),
            ),
            ("roleArn", text("arn:aws-cn:iam::111122223333:role/D"), None),
            ("roleArn", Value::Unknown(value::Unknown::String), None),
            (
                "assumeRole",
                text(r#"{"roleArn":"arn:aws:iam::111122223333:role/D","durationSeconds":60}"#),
                Some("assumeRole: durationSeconds 60 is out of range; expected 900 to 43200".to_owned()),
            ),
            (
                "maxRetries",
                text("-1"),
                Some("invalid config value for 'maxRetries': \"-1\": must not be negative".to_owned()),
            ),
            (
                "endpoints",
                text(r#"{"sts":"host"}"#),
                Some(
                    "invalid config value for 'endpoints': the URL of sts, \"host\", must start with http:// or https://"
                        .to_owned(),
                ),
            ),
            // Endpoints of other services and account lists that match nothing are accepted.
            ("endpoints", text(r#"{"sns":"http://host"}"#), None),
            ("allowedAccountIds", text(r#"["1"]"#), None),
            ("region", text("nowhere"), None),
            ("skipRequestingAccountId", text("yes"), None),
            ("skipCredentialsValidation", text("yes"), None),
            ("strictValidation", text("true"), None),
            ("verifyDeletes", Value::Bool(true), None),
            ("skipRegionValidation", Value::Bool(true), None),
            ("skipRegionValidation", text("true"), None),
            ("skipRegionValidation", text("false"), None),
            ("skipRegionValidation", text(""), None),
            ("skipRegionValidation", Value::Bool(false), None),
            ("skipGetEc2Platforms", Value::Unknown(value::Unknown::Bool), None),
            ("skipGetEc2Platforms", Value::Number(1.0), Some("skipGetEc2Platforms must be true or false".to_owned())),
            ("skipMetadataApiCheck", Value::secret(Value::Bool(true)), None),
            ("regoin", text("x"), None),
        ] {
            let news = Map::from([(key.to_owned(), value.clone())]);
            let found = failures(&news).into_iter().next().map(|failure| failure.reason);
            assert_eq!(found, expected, "{key} = {value:?}");
        }
    }
}
