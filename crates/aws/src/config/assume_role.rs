//! Parses `assumeRole`, `assumeRoles` and `assumeRoleWithWebIdentity`.

use std::collections::BTreeMap;
use std::time::Duration;

use super::parse::Reader;
use super::{ConfigError, Secret, formats};

/// A role to assume with the base credentials, or with those of the previous role in a chain.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AssumeRole {
    pub(crate) session: RoleSession,
    /// The external ID that the trust policy requires, treated as a secret.
    pub(crate) external_id: Option<Secret>,
    /// Session tags.
    pub(crate) tags: BTreeMap<String, String>,
    /// Session tags that persist through role chaining.
    pub(crate) transitive_tag_keys: Vec<String>,
    /// The source identity that CloudTrail records.
    pub(crate) source_identity: Option<String>,
}

/// A role to assume with an OpenID Connect token.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WebIdentity {
    pub(crate) session: RoleSession,
    pub(crate) token: WebToken,
}

/// The source of an OpenID Connect token.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum WebToken {
    /// The token itself.
    Text(Secret),
    /// A token file, which is reread on every refresh because tokens rotate.
    File(String),
}

/// Each role nests one SDK call in another, so the length of a chain is bounded.
pub(crate) const MAX_ROLES: usize = 16;

/// STS's own limits for `DurationSeconds`.
const DURATION_SECONDS: std::ops::RangeInclusive<i64> = 900..=43_200;

/// The settings shared by both kinds of role.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct RoleSession {
    pub(crate) role_arn: String,
    /// Generated if `None`.
    pub(crate) session_name: Option<String>,
    /// The lifetime of the credentials, 15 minutes to 12 hours.
    pub(crate) duration: Duration,
    /// An inline session policy, as JSON.
    pub(crate) policy: Option<String>,
    /// Managed session policies.
    pub(crate) policy_arns: Vec<String>,
}

impl RoleSession {
    fn read(fields: &Reader<'_>, key: &'static str, default: Duration) -> Result<Self, ConfigError> {
        let invalid = |reason| ConfigError::Parts { key, reason };
        let Some(role_arn) = fields.role_arn("roleArn", formats::role_arn)? else {
            return Err(invalid("roleArn is missing; set it to the ARN of the role to assume".to_owned()));
        };
        // Zero selects the default, as in the Go provider.
        let seconds = fields.integer("durationSeconds")?.filter(|seconds| *seconds != 0);
        if let Some(seconds) = seconds.filter(|seconds| !DURATION_SECONDS.contains(seconds)) {
            return Err(invalid(format!(
                "durationSeconds {} is out of range; expected {} to {}",
                fields.shown("durationSeconds", &seconds.to_string()),
                DURATION_SECONDS.start(),
                DURATION_SECONDS.end()
            )));
        }
        Ok(Self {
            role_arn,
            session_name: fields.text("sessionName")?,
            duration: seconds.map_or(default, |seconds| Duration::from_secs(seconds.unsigned_abs())),
            policy: fields.text("policy")?,
            policy_arns: fields.strings("policyArns")?.unwrap_or_default(),
        })
    }
}

impl AssumeRole {
    /// As in the Go provider. The session is renewed with the credentials that began it.
    const DEFAULT_DURATION: Duration = Duration::from_mins(15);

    /// Reads `assumeRole` or `assumeRoles`: one role, or a list in which each is assumed with the previous one.
    pub(super) fn read(reader: &Reader<'_>) -> Result<Vec<Self>, ConfigError> {
        let (key, roles) = match (reader.objects("assumeRole")?, reader.objects("assumeRoles")?) {
            (roles, chain) if chain.is_empty() => ("assumeRole", roles),
            (roles, chain) if roles.is_empty() => ("assumeRoles", chain),
            _ => {
                let reason = "conflicts with assumeRole; list all roles in assumeRoles".to_owned();
                return Err(ConfigError::Parts { key: "assumeRoles", reason });
            }
        };
        if roles.len() > MAX_ROLES {
            return Err(ConfigError::Parts { key, reason: format!("a chain can have at most {MAX_ROLES} roles") });
        }
        roles.iter().map(|object| Self::read_one(&Reader::nested(object, key), key)).collect()
    }

    fn read_one(fields: &Reader<'_>, key: &'static str) -> Result<Self, ConfigError> {
        let session = RoleSession::read(fields, key, Self::DEFAULT_DURATION)?;
        let tags = fields.object("tags")?.unwrap_or_default();
        let tags = Reader::nested(&tags, "assumeRole.tags").string_map()?;
        Ok(Self {
            session,
            external_id: fields.text("externalId")?.map(Secret::new),
            tags,
            transitive_tag_keys: fields.strings("transitiveTagKeys")?.unwrap_or_default(),
            source_identity: fields.text("sourceIdentity")?,
        })
    }
}

impl WebIdentity {
    const KEY: &'static str = "assumeRoleWithWebIdentity";
    /// The default of STS, which every role allows. A token often expires within minutes, so a renewal may be impossible.
    pub(crate) const DEFAULT_DURATION: Duration = Duration::from_hours(1);

    /// Reads the setting, if present. `expand` expands a leading home directory in a path.
    pub(super) fn read(reader: &Reader<'_>, expand: &dyn Fn(&str) -> String) -> Result<Option<Self>, ConfigError> {
        let Some(object) = reader.object(Self::KEY)? else { return Ok(None) };
        let fields = Reader::nested(&object, Self::KEY);
        let session = RoleSession::read(&fields, Self::KEY, Self::DEFAULT_DURATION)?;
        let token = match (fields.text("webIdentityToken")?, fields.text("webIdentityTokenFile")?) {
            (Some(text), None) => WebToken::Text(Secret::new(text.trim().to_owned())),
            (None, Some(path)) => WebToken::File(expand(&path)),
            _ => {
                let reason = "set exactly one of webIdentityToken and webIdentityTokenFile".to_owned();
                return Err(ConfigError::Parts { key: Self::KEY, reason });
            }
        };
        Ok(Some(Self { session, token }))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)] // a failed unwrap is the test's failure
    use super::*;
    use value::Value;

    fn read(json: &str) -> Result<Vec<AssumeRole>, String> {
        let values = value::Map::from([("assumeRole".to_owned(), Value::String(json.to_owned()))]);
        AssumeRole::read(&Reader::new(&values)).map_err(|error| error.to_string())
    }

    fn web(json: &str) -> Result<Option<WebIdentity>, String> {
        let values = value::Map::from([("assumeRoleWithWebIdentity".to_owned(), Value::String(json.to_owned()))]);
        let expand = |path: &str| path.replace('~', "/home/u");
        WebIdentity::read(&Reader::new(&values), &expand).map_err(|error| error.to_string())
    }

    #[test]
    fn roles_may_be_chained() {
        let arns =
            |json: &str| -> Vec<String> { read(json).unwrap().into_iter().map(|role| role.session.role_arn).collect() };
        let one = r#"{"roleArn":"arn:aws:iam::111122223333:role/a"}"#;
        let other = r#"{"roleArn":"arn:aws:iam::222233334444:role/b"}"#;
        assert_eq!(arns(one), ["arn:aws:iam::111122223333:role/a"]);
        assert_eq!(
            arns(&format!("[{one},null,{other}]")),
            ["arn:aws:iam::111122223333:role/a", "arn:aws:iam::222233334444:role/b"]
        );
        assert!(arns("[]").is_empty() && arns("null").is_empty() && arns("").is_empty());
        let error = read(&format!("[{one},7]")).unwrap_err();
        let expected = "invalid config value for 'assumeRole': expected an object or a list of objects, got a number";
        assert_eq!(error, expected);
    }

    #[test]
    fn web_identity_token_is_inline_or_in_a_file() {
        let role = |rest: &str| format!(r#"{{"roleArn":"arn:aws:iam::111122223333:role/x"{rest}}}"#);
        for (rest, expected) in [
            (r#","webIdentityToken":"e.y.J\n""#, Ok(WebToken::Text(Secret::new("e.y.J".to_owned())))),
            (r#","webIdentityTokenFile":"~/token""#, Ok(WebToken::File("/home/u/token".to_owned()))),
            ("", Err("assumeRoleWithWebIdentity: set exactly one of webIdentityToken and webIdentityTokenFile")),
            (
                r#","webIdentityToken":"a","webIdentityTokenFile":"b""#,
                Err("assumeRoleWithWebIdentity: set exactly one of webIdentityToken and webIdentityTokenFile"),
            ),
            (
                r#","webIdentityToken":"a","durationSeconds":1"#,
                Err("assumeRoleWithWebIdentity: durationSeconds 1 is out of range; expected 900 to 43200"),
            ),
        ] {
            let found = web(&role(rest)).map(|identity| identity.unwrap().token);
            assert_eq!(found, expected.map_err(str::to_owned), "{rest}");
        }
        assert_eq!(web(""), Ok(None));
    }

    #[test]
    fn web_identity_lasts_an_hour_by_default() {
        for (setting, seconds) in [("", 3600), (r#","durationSeconds":0"#, 3600), (r#","durationSeconds":900"#, 900)] {
            let json = format!(r#"{{"roleArn":"arn:aws:iam::111122223333:role/x","webIdentityToken":"t"{setting}}}"#);
            assert_eq!(web(&json).unwrap().unwrap().session.duration.as_secs(), seconds, "{setting}");
        }
    }

    #[test]
    fn every_field_is_read() {
        let found = read(
            r#"{"roleArn":"arn:aws:iam::111122223333:role/Deploy","sessionName":"ci","durationSeconds":1800,
                "externalId":"e","policy":"{}","policyArns":["p"],"tags":{"team":"infra"},"transitiveTagKeys":["team"],
                "sourceIdentity":"ann"}"#,
        );
        let expected = AssumeRole {
            session: RoleSession {
                role_arn: "arn:aws:iam::111122223333:role/Deploy".to_owned(),
                session_name: Some("ci".to_owned()),
                duration: Duration::from_secs(1800),
                policy: Some("{}".to_owned()),
                policy_arns: vec!["p".to_owned()],
            },
            external_id: Some(Secret::new("e".to_owned())),
            tags: BTreeMap::from([("team".to_owned(), "infra".to_owned())]),
            transitive_tag_keys: vec!["team".to_owned()],
            source_identity: Some("ann".to_owned()),
        };
        assert_eq!(found.unwrap(), [expected]);
    }

    #[test]
    fn properties_may_be_in_snake_case() {
        let camel = r#"{"roleArn":"arn:aws:iam::111122223333:role/x","sessionName":"ci","durationSeconds":1800,
            "externalId":"e","policyArns":["p"],"tags":{"cost_center":"1"},"transitiveTagKeys":["cost_center"],
            "sourceIdentity":"ann"}"#;
        let snake = r#"{"role_arn":"arn:aws:iam::111122223333:role/x","session_name":"ci","duration_seconds":1800,
            "external_id":"e","policy_arns":["p"],"tags":{"cost_center":"1"},"transitive_tag_keys":["cost_center"],
            "source_identity":"ann"}"#;
        assert_eq!(read(snake).unwrap(), read(camel).unwrap());
        assert!(read(snake).unwrap()[0].tags.contains_key("cost_center"));
        let both = camel.replacen('{', r#"{"role_arn":"arn:aws:iam::111122223333:role/other","#, 1);
        assert_eq!(read(&both).unwrap(), read(camel).unwrap());
        let identity = web(r#"{"role_arn":"arn:aws:iam::111122223333:role/x","web_identity_token_file":"~/token"}"#);
        assert_eq!(identity.unwrap().unwrap().token, WebToken::File("/home/u/token".to_owned()));
    }

    #[test]
    fn tag_values_become_strings() {
        let role = |tags: &str| format!(r#"{{"roleArn":"arn:aws:iam::111122223333:role/x","tags":{tags}}}"#);
        let found = read(&role(r#"{"cost":42,"on":true,"empty":"","gone":null}"#)).unwrap().remove(0).tags;
        let found: Vec<_> = found.iter().map(|(key, value)| format!("{key}={value}")).collect();
        assert_eq!(found, ["cost=42", "empty=", "on=true"]);
        let error = read(&role(r#"{"a":[]}"#)).unwrap_err();
        assert_eq!(error, "invalid config value for 'assumeRole.tags.a': expected a string, got a list");
    }

    #[test]
    fn invalid_settings_are_rejected() {
        for (json, expected) in [
            (r#"{"sessionName":"x"}"#, "assumeRole: roleArn is missing; set it to the ARN of the role to assume"),
            (
                r#"{"roleArn":"Deploy"}"#,
                "invalid config value for 'assumeRole.roleArn': \"Deploy\" is not an ARN; expected \
                 arn:aws:iam::123456789012:role/NAME",
            ),
            (
                r#"{"roleArn":"arn:aws:iam::111122223333:role/x","durationSeconds":60}"#,
                "assumeRole: durationSeconds 60 is out of range; expected 900 to 43200",
            ),
        ] {
            assert_eq!(read(json).unwrap_err(), expected, "{json}");
        }
    }
}
