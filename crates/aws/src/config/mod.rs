//! The provider's typed, validated configuration.
//!
//! [`read`] implements the parsing for Configure; [`check`] and [`diff()`] implement CheckConfig and DiffConfig. This
//! module performs no I/O. [`crate::identity`] resolves profiles, credentials and the account.

use std::collections::BTreeMap;

use lifecycle::Settings;
use value::{Map, Urn};

pub use account_guard::AccountGuard;
pub use assume_role::{AssumeRole, WebIdentity};
pub(crate) use assume_role::{MAX_ROLES, RoleSession, WebToken};
pub(crate) use attempts::DEFAULT_MAX_ATTEMPTS;
pub use connection::Connection;
pub use credentials::Credentials;
pub(crate) use credentials::{expand_home, home_directory};
pub use diff::{ConfigDiff, diff};
pub use endpoints::{Endpoints, SERVICES, shown_url};
pub use error::ConfigError;
pub use frontend::Frontend;
pub use ignored_rules::{COMPOSITE_ID_RULE, IgnoredRules};
pub use secret::Secret;
pub(crate) use secret::{NOT_SENDABLE, sendable};
pub(crate) use service_names::CALLED_SERVICES;
pub use stack::{FORMER_REGION, FormerRegions, StackSettings};
pub use unlisted_items::UNLISTED_ITEMS;
pub use warnings::warnings;

mod account_guard;
mod assume_role;
mod attempts;
mod auto_naming;
pub mod check;
mod connection;
pub mod consent;
mod credentials;
mod diff;
mod endpoints;
mod error;
mod exclusive_lists;
mod formats;
mod frontend;
mod ignored_rules;
pub mod inherit;
pub mod keys;
pub mod lock;
pub mod old_sdk;
mod parse;
pub mod protection;
pub mod redaction;
pub mod region;
mod secret;
mod service_names;
mod stack;
mod tags;
mod unlisted_items;
mod warnings;

/// Looks up an environment variable; empty counts as unset.
pub type Environment<'a> = &'a dyn Fn(&str) -> Option<String>;

/// A validated configuration.
#[derive(Debug, Clone, PartialEq)]
pub struct Configuration {
    /// `region` or its environment variables. If `None`, the profile's region applies.
    pub region: Option<String>,
    /// The source of base credentials.
    pub credentials: Credentials,
    /// `sharedCredentialsFile` or else `AWS_SHARED_CREDENTIALS_FILE`, with the home directory expanded.
    pub shared_credentials_file: Option<String>,
    /// Endpoints per service.
    pub endpoints: Endpoints,
    /// The chain of roles to assume.
    pub assume_roles: Vec<AssumeRole>,
    /// `roleArn`, sent with Cloud Control's resource operations; unrelated to [`Self::assume_roles`].
    pub role_arn: Option<String>,
    /// Attempts per request and per operation, at least 1, by `maxRetries` or `AWS_MAX_ATTEMPTS`.
    pub max_attempts: Option<u32>,
    /// The size of the retry token bucket, if any.
    pub retry_rate_tokens: Option<u32>,
    /// The account restrictions.
    pub guard: AccountGuard,
    /// Skips the STS call in Configure, unless account restrictions need it.
    pub skip_credentials_validation: bool,
    /// Also skips the later STS call, whose failure is harmless.
    pub skip_requesting_account_id: bool,
    /// The settings that affect the lifecycle.
    pub settings: Settings,
    /// The settings that apply to every source of credentials.
    pub connection: Connection,
    /// The settings of the rules across a stack.
    pub stack: StackSettings,
}

impl Configuration {
    /// Attempts per request and per operation.
    pub fn attempts(&self) -> u32 {
        self.max_attempts.unwrap_or(DEFAULT_MAX_ATTEMPTS)
    }
}

/// Parses Configure's typed `args` and string `variables` (`aws-native:config:<key>`).
///
/// An argument that is not null takes precedence. An empty string then counts as unset, and compound values may be JSON
/// strings. Unknown keys are ignored, so that a stack written by another version can be destroyed. The URN of `provider`
/// tells a default provider from an explicit one.
///
/// # Errors
///
/// A setting is invalid. The error names its key.
pub fn read(
    args: &Map,
    variables: &BTreeMap<String, String>,
    provider: Option<&Urn>,
    environment: Environment<'_>,
) -> Result<Configuration, ConfigError> {
    let values = parse::merge(args, variables);
    let reader = parse::Reader::new(&values);
    let environment = |name: &str| environment(name).filter(|text| !text.is_empty());
    let expand = |path: &str| expand_home(path, home_directory(&environment).as_deref());

    Ok(Configuration {
        region: [reader.text("region")?, environment("AWS_REGION"), environment("AWS_DEFAULT_REGION")]
            .into_iter()
            .flatten()
            // Values read from files or commands often end in a newline.
            .map(|region| region.trim().to_owned())
            .find(|region| !region.is_empty()),
        credentials: Credentials::read(&reader, &expand)?,
        shared_credentials_file: reader
            .text("sharedCredentialsFile")?
            .or_else(|| environment("AWS_SHARED_CREDENTIALS_FILE"))
            .map(|path| expand(&path)),
        endpoints: Endpoints::read(&reader)?,
        assume_roles: AssumeRole::read(&reader)?,
        role_arn: reader.role_arn("roleArn", formats::cloud_control_role_arn)?,
        max_attempts: attempts::read(&reader)?
            .or_else(|| environment("AWS_MAX_ATTEMPTS")?.parse().ok().filter(|count| *count > 0)),
        retry_rate_tokens: lock::retry_rate_tokens(&reader)?
            .filter(|tokens| *tokens > 0)
            .map(|tokens| u32::try_from(tokens).unwrap_or(u32::MAX)),
        guard: AccountGuard::read(&reader)?,
        skip_credentials_validation: match reader.lenient_boolean("skipCredentialsValidation")? {
            Some(skip) => skip,
            None => {
                reader.boolean("skipRequestingAccountId")? == Some(true)
                    || environment("AWS_SKIP_CREDENTIALS_VALIDATION").as_deref() == Some("true")
            }
        },
        skip_requesting_account_id: reader.lenient_boolean("skipRequestingAccountId")? == Some(true),
        settings: Settings {
            auto_naming: auto_naming::read(&reader)?,
            default_tags: tags::defaults(&reader)?,
            ignore_tags: tags::ignored(&reader)?,
            exclusive_lists: exclusive_lists::read(&reader)?,
            strict: reader.boolean("strictValidation")?.unwrap_or(false),
            verify_deletes: reader.boolean("verifyDeletes")?.unwrap_or(false),
        },
        connection: Connection::read(&values)?,
        stack: StackSettings::read(&values, provider, &environment(inherit::VARIABLE).unwrap_or_default())?,
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)] // a failed unwrap is the test's failure
    use value::Value;

    use super::*;

    fn configuration(
        args: &[(&str, Value)],
        variables: &[(&str, &str)],
        env: &[(&str, &str)],
    ) -> Result<Configuration, String> {
        let args = args.iter().map(|(key, value)| ((*key).to_owned(), value.clone())).collect();
        let variables =
            variables.iter().map(|(key, text)| (format!("aws-native:config:{key}"), (*text).to_owned())).collect();
        let env = |name: &str| env.iter().find(|(key, _)| *key == name).map(|(_, text)| (*text).to_owned());
        read(&args, &variables, None, &env).map_err(|error| error.to_string())
    }

    #[test]
    fn a_region_comes_from_args_then_variables_then_the_environment() {
        let text = |text: &str| Value::String(text.to_owned());
        let env = [("AWS_REGION", "env-1"), ("AWS_DEFAULT_REGION", "default-1")];
        for (argument, variable, env, expected) in [
            (Some(text("arg-1")), Some("var-1"), &env[..], Some("arg-1")),
            (Some(Value::secret(text("arg-1"))), None, &env, Some("arg-1")),
            (Some(Value::Null), Some("var-1"), &env, Some("var-1")),
            (None, Some(""), &env, Some("env-1")),
            (None, None, &env[1..], Some("default-1")),
            (None, None, &[("AWS_REGION", "")], None),
            (Some(text(" ")), Some("var-1"), &env, Some("env-1")),
            (None, Some("var-1\n"), &env, Some("var-1")),
        ] {
            let args: Vec<_> = argument.into_iter().map(|value| ("region", value)).collect();
            let variables: Vec<_> = variable.into_iter().map(|text| ("region", text)).collect();
            let found = configuration(&args, &variables, env).unwrap().region;
            assert_eq!(found.as_deref(), expected, "args {args:?}, variables {variables:?}, env {env:?}");
        }
    }

    #[test]
    fn bad_values_name_their_key() {
        for (key, text, expected) in [
            ("maxRetries", "many", "invalid config value for 'maxRetries': \"many\": expected an integer"),
            ("maxRetries", "-1", "invalid config value for 'maxRetries': \"-1\": must not be negative"),
            (
                "maxRetryRateTokens",
                "1.5",
                "invalid config value for 'maxRetryRateTokens': \"1.5\": expected an integer",
            ),
            ("strictValidation", "yes", "invalid config value for 'strictValidation': \"yes\": expected true or false"),
            (
                "roleArn",
                "arn:aws:iam::111122223333:user/u",
                "invalid config value for 'roleArn': \"arn:aws:iam::111122223333:user/u\" is not the ARN of an \
                 IAM role; expected arn:aws:iam::123456789012:role/NAME",
            ),
            ("assumeRole", "{}", "assumeRole: roleArn is missing; set it to the ARN of the role to assume"),
            (
                "autoNaming",
                r#"{"randomSuffixMinLength":257}"#,
                "invalid config value for 'autoNaming.randomSuffixMinLength': \"257\": must be at most 256",
            ),
            (
                "autoNaming",
                r#"{"randomSuffixMinLength":"x"}"#,
                "invalid config value for 'autoNaming.randomSuffixMinLength': \"x\": expected an integer",
            ),
            (
                "assumeRole",
                r#"{"roleArn":"arn:aws:iam::111122223333:role/x","durationSeconds":1.5}"#,
                "invalid config value for 'assumeRole.durationSeconds': \"1.5\": expected an integer",
            ),
            ("autoNaming", "7", "invalid config value for 'autoNaming': expected an object, got a number"),
            (
                "accessKey",
                "AK",
                "secretKey is missing: static credentials require both accessKey and secretKey; set secretKey, \
                 or remove the other keys to use a profile or the environment",
            ),
            (
                "defaultTags",
                "{\"tags\":{\"aws:x\":\"1\"}}",
                "defaultTags: aws:x: the aws: prefix is reserved; rename or remove this tag",
            ),
        ] {
            assert_eq!(configuration(&[], &[(key, text)], &[]).unwrap_err(), expected, "{key} = {text}");
        }

        let plain = "got a plain string; write it as JSON, or set its fields with `--path`";
        // Every compound setting that may be a JSON string.
        for (key, expected) in [
            ("allowedAccountIds", "a list of strings"),
            ("forbiddenAccountIds", "a list of strings"),
            ("autoNaming", "an object"),
            ("assumeRole", "an object or a list of objects"),
            ("assumeRoleWithWebIdentity", "an object"),
            ("defaultTags", "an object"),
            ("ignoreTags", "an object"),
            ("endpoints", "a map of services to URLs, or a list of such maps"),
        ] {
            for (text, found) in [
                ("a", plain),
                ("0123", plain),
                (" {\"a\":", "got incomplete JSON"),
                ("[", "got incomplete JSON"),
                ("{\"canary\":\n nul}", "got invalid JSON at line 2, column 5"),
            ] {
                let message = configuration(&[], &[(key, text)], &[]).unwrap_err();
                assert_eq!(
                    message,
                    format!("invalid config value for '{key}': expected {expected}, {found}"),
                    "{text}"
                );
            }
        }
    }

    #[test]
    fn both_forms_of_endpoints_are_read() {
        let list = r#"[{"STS":"http://a"},{"cloudControl":"http://b","s3":null}]"#;
        let map = r#"{"sts":"http://a","CLOUDCONTROL":"http://b","s3":""}"#;
        for json in [list, map] {
            let typed = value::json::from_json(&serde_json::from_str(json).unwrap());
            for found in [
                configuration(&[("endpoints", typed.clone())], &[], &[]),
                configuration(&[("endpoints", Value::secret(typed))], &[], &[]),
                configuration(&[("endpoints", Value::String(json.to_owned()))], &[], &[]),
                configuration(&[], &[("endpoints", json)], &[]),
            ] {
                let found = found.unwrap().endpoints;
                assert_eq!(found.get("sts"), Some("http://a"), "{json}");
                assert_eq!(found.get("cloudcontrol"), Some("http://b"), "{json}");
                assert_eq!(found.get("s3"), None, "{json}");
            }
        }
    }

    #[test]
    fn role_arn_is_trimmed_and_not_quoted_when_secret() {
        let role = "arn:aws-us-gov:iam::111122223333:role/a/R";
        let found = configuration(&[], &[("roleArn", &format!("{role}\n"))], &[]).unwrap();
        assert_eq!(found.role_arn.as_deref(), Some(role));
        assert_eq!(configuration(&[], &[("roleArn", " ")], &[]).unwrap().role_arn, None);
        let secret = Value::secret(Value::from("canary"));
        assert_eq!(
            configuration(&[("roleArn", secret)], &[], &[]).unwrap_err(),
            "invalid config value for 'roleArn': the secret value is not an ARN; expected \
             arn:aws:iam::123456789012:role/NAME"
        );
    }

    #[test]
    fn invalid_secret_values_are_not_quoted() {
        for (key, text) in [
            ("maxRetries", "canary"),
            ("autoNaming", r#"{"autoTrim": "canary"}"#),
            ("assumeRole", r#"{"roleArn": "canary"}"#),
            ("assumeRoles", r#"[{"roleArn": "canary"}]"#),
        ] {
            let args = Map::from([(key.to_owned(), Value::secret(text))]);
            let variables = BTreeMap::new();
            let error = read(&args, &variables, None, &|_| None).err();
            let message = error.map(|error| error.to_string()).unwrap_or_default();
            assert!(message.contains("secret") && !message.contains("canary"), "{key}: {message}");
        }
    }

    #[test]
    fn zero_retries_mean_one_attempt() {
        assert_eq!(configuration(&[], &[("maxRetries", "0")], &[]).unwrap().attempts(), 1);
        assert_eq!(configuration(&[("maxRetries", Value::Number(7.0))], &[], &[]).unwrap().attempts(), 7);
        assert_eq!(configuration(&[], &[], &[]).unwrap().attempts(), DEFAULT_MAX_ATTEMPTS);
    }

    #[test]
    fn configured_credentials_outrank_the_environment() {
        let keys = [("accessKey", "AK"), ("secretKey", "SK"), ("profile", "p")];
        let env = [("AWS_PROFILE", "other")];
        let found = configuration(&[], &keys, &env).unwrap().credentials;
        assert!(matches!(found, Credentials::Static { .. }), "{found:?}");
        assert_eq!(configuration(&[], &keys[2..], &env).unwrap().credentials, Credentials::Profile("p".to_owned()));
        let web =
            ("assumeRoleWithWebIdentity", r#"{"roleArn":"arn:aws:iam::111122223333:role/x","webIdentityToken":"t"}"#);
        for (keys, is_web) in [(&[web][..], true), (&[web, keys[2]], true), (&[web, keys[0], keys[1]], false)] {
            let found = configuration(&[], keys, &env).unwrap().credentials;
            assert_eq!(matches!(found, Credentials::WebIdentity(_)), is_web, "{found:?}");
        }
        assert_eq!(configuration(&[], &[], &env).unwrap().credentials, Credentials::Default);
    }

    #[test]
    fn a_configuration_never_prints_its_keys() {
        let role = r#"{"roleArn":"arn:aws:iam::111122223333:role/x","externalId":"canary-e"}"#;
        let web = r#"{"roleArn":"arn:aws:iam::111122223333:role/x","webIdentityToken":"canary-w"}"#;
        let keys = [("accessKey", "canary-a"), ("secretKey", "canary-s"), ("token", "canary-t"), ("assumeRole", role)];
        for keys in [&keys[..], &[("assumeRoleWithWebIdentity", web), ("assumeRole", &format!("[{role},{role}]"))]] {
            let printed = format!("{:?}", configuration(&[], keys, &[]).unwrap());
            assert!(!printed.contains("canary"), "{printed}");
        }
    }
}
