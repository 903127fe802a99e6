//! Selects the one credential source that applies. If it fails later, no other source is tried.
//!
//! `docs/user/configuration.md` lists the order. An empty variable counts as unset. Within a profile, `source_profile`
//! precedes the profile's own credentials. A profile without any, such as one with only a region, leads to the
//! container endpoint and then to instance metadata. So does an `AWS_DEFAULT_PROFILE` that names no profile: after a
//! warning, the run uses no profile, not even `default`, and on EC2 deploys with the instance's role.

use std::collections::BTreeSet;
use std::time::Duration;

use lifecycle::diagnostics::aws_for_profile;

use super::profiles::Profile;
use super::{DEFAULT_PROFILE_VARIABLE, PROFILE_SETTING, PROFILE_VARIABLE, Resolver, expand_home, first_set};
use crate::config::{AssumeRole, Credentials, MAX_ROLES, RoleSession, Secret, WebIdentity, WebToken};
use crate::identity::MissingCredentials;
use crate::identity::rejection::with_stored_settings;
use crate::identity::roles::{Origin, Role};
use crate::identity::sources::{Chain, Container, Instance, Login, Process, Source, Sso};

const MIN_SESSION_SECONDS: u64 = 900;
const ACCESS_KEY_VARIABLES: [&str; 2] = ["AWS_ACCESS_KEY_ID", "AWS_ACCESS_KEY"];
const SECRET_KEY_VARIABLES: [&str; 2] = ["AWS_SECRET_ACCESS_KEY", "AWS_SECRET_KEY"];
const TOKEN_FILE_VARIABLE: &str = "AWS_WEB_IDENTITY_TOKEN_FILE";
const SSO_KEYS: [&str; 5] = ["sso_session", "sso_start_url", "sso_region", "sso_account_id", "sso_role_name"];

impl Resolver<'_> {
    /// The credential source and the roles of its profile. Settings that are ignored are added to `warnings`.
    ///
    /// # Errors
    ///
    /// The selected profile does not exist; for `AWS_DEFAULT_PROFILE` that is only a warning. Other mistakes become
    /// [`Source::Invalid`] and fail on first use.
    pub(crate) fn chain(
        &self,
        configured: &Credentials,
        warnings: &mut Vec<String>,
    ) -> Result<Chain, MissingCredentials> {
        warnings.extend_from_slice(&self.profiles.problems);
        let source = match configured {
            Credentials::Static { access_key, secret_key, token } => {
                Source::keys(access_key.expose(), secret_key.expose(), token.as_ref().map(Secret::expose))
            }
            Credentials::WebIdentity(identity) => Source::WebIdentity(identity.clone(), Origin::Settings),
            Credentials::Profile(_) | Credentials::Default => {
                match self.selection.as_ref().filter(|_| self.profile().is_none()) {
                    Some((setting @ DEFAULT_PROFILE_VARIABLE, name)) => {
                        warnings.push(self.profiles.not_found(name, setting).to_string());
                    }
                    Some((setting @ PROFILE_SETTING, name)) => {
                        let MissingCredentials { what, next } = self.profiles.not_found(name, setting);
                        return Err(MissingCredentials::new(what, with_stored_settings(&next)));
                    }
                    Some((setting, name)) => return Err(self.profiles.not_found(name, setting)),
                    None => {}
                }

                match self.environment_source(warnings) {
                    Some(source) => source,
                    None => {
                        return Ok(self.profile_chain().unwrap_or_else(|diagnosis| Source::Invalid(diagnosis).into()));
                    }
                }
            }
        };
        Ok(source.into())
    }

    /// Keys or a web identity from the environment, unless the selected profile takes precedence.
    pub(super) fn environment_source(&self, warnings: &mut Vec<String>) -> Option<Source> {
        match &self.selection {
            Some((PROFILE_SETTING, _)) => None,
            Some((PROFILE_VARIABLE, name)) => {
                self.environment_keys().filter(|keys| !self.profile_uses(keys)).inspect(|_| {
                    warnings.push(format!(
                        "the access keys in the environment override AWS_PROFILE={name}; to use the profile, unset \
                     them or set `aws-native:profile`"
                    ));
                })
            }
            _ => self.environment_keys().or_else(|| {
                let file = self.variable(TOKEN_FILE_VARIABLE)?;
                Some(match self.variable("AWS_ROLE_ARN") {
                    Some(arn) => web_identity(arn, self.variable("AWS_ROLE_SESSION_NAME"), file),
                    None => Source::Invalid(incomplete_pair(TOKEN_FILE_VARIABLE, "AWS_ROLE_ARN")),
                })
            }),
        }
    }

    /// Whether the selected profile builds on `keys`, as with `credential_source = Environment`. Then they do not compete.
    fn profile_uses(&self, keys: &Source) -> bool {
        let source = self.profile_chain().map(|chain| chain.source);
        matches!((source, keys), (Ok(Source::Keys(profile_keys)), Source::Keys(keys)) if profile_keys == *keys)
    }

    fn environment_keys(&self) -> Option<Source> {
        let (_, access_key) = first_set(self.environment, &ACCESS_KEY_VARIABLES)?;
        let (_, secret_key) = first_set(self.environment, &SECRET_KEY_VARIABLES)?;
        Some(Source::keys(&access_key, &secret_key, self.variable("AWS_SESSION_TOKEN").as_deref()))
    }

    /// Follows `source_profile` from the selected profile to one that has credentials.
    fn profile_chain(&self) -> Result<Chain, MissingCredentials> {
        let Some(mut profile) = self.profile() else { return Ok(self.machine_source().into()) };

        let mut roles = Vec::new();
        let mut visited = BTreeSet::new();
        let source = loop {
            let is_source_profile = !visited.is_empty();
            // A profile may name itself as its source: the second visit contributes only its credentials.
            let role_arn = profile.get("role_arn").filter(|_| visited.insert(profile.name));
            let source_profile =
                role_arn.and(profile.get("source_profile")).filter(|_| !is_source_profile || keys(profile).is_none());
            let role = role_arn.map(|arn| role(arn, profile));
            let Some(source_profile) = source_profile else {
                let source = match self.own_source(profile)? {
                    Some(source) => source,
                    None if is_source_profile => {
                        return Err(self.invalid(profile, "it is a source_profile without credentials"));
                    }
                    None => self.machine_source(),
                };
                // A web identity source assumes the profile's role itself.
                roles.extend(role.filter(|_| !matches!(source, Source::WebIdentity(..))));
                break source;
            };

            if profile.get("credential_source").is_some() {
                return Err(self.invalid(profile, "it has both source_profile and credential_source"));
            }
            if roles.len() == MAX_ROLES {
                return Err(self.invalid(profile, "the chain of source profiles is too long"));
            }

            roles.extend(role);
            profile = self.profiles.get(source_profile).ok_or_else(|| {
                let MissingCredentials { what, next } = self.profiles.not_found(source_profile, "source_profile");
                MissingCredentials::new(
                    format!("the role of {} cannot be assumed: {what}", self.describe(profile)),
                    next,
                )
            })?;
        };

        // The walk began at the role that is assumed last.
        roles.reverse();
        Ok(Chain { source, roles })
    }

    /// The credentials that a profile defines itself, in order of precedence.
    fn own_source(&self, profile: Profile<'_>) -> Result<Option<Source>, MissingCredentials> {
        let has_any = |keys: &[&str]| keys.iter().any(|key| profile.get(key).is_some());
        let (name, origin, role_arn) = (profile.name.to_owned(), self.describe(profile), profile.get("role_arn"));
        Ok(Some(if let Some(keys) = keys(profile) {
            keys
        } else if let Some(kind) = role_arn.and(profile.get("credential_source")) {
            self.named_source(profile, kind)?
        } else if let Some((arn, file)) = role_arn.zip(profile.owned("web_identity_token_file")) {
            web_identity(arn.to_owned(), profile.owned("role_session_name"), file)
        } else if has_any(&SSO_KEYS) {
            Source::Sso(self.sso(profile)?)
        } else if let Some(session) = profile.owned("login_session") {
            let cache_directory = expand_home("~/.aws/login/cache", self.environment).into();
            Source::Login(Login { profile: name, origin, session, cache_directory })
        } else if let Some(command) = profile.owned("credential_process") {
            Source::Process(Process { profile: name, origin, command: Secret::new(command) })
        } else if has_any(&["aws_access_key_id", "aws_secret_access_key"]) {
            return Err(self.invalid(profile, "it needs both aws_access_key_id and aws_secret_access_key"));
        } else if role_arn.is_none() && has_any(&["source_profile", "credential_source", "web_identity_token_file"]) {
            return Err(self.missing_key(profile, "role_arn"));
        } else {
            return Ok(None);
        }))
    }

    fn named_source(&self, profile: Profile<'_>, kind: &str) -> Result<Source, MissingCredentials> {
        let source = match kind.to_lowercase().as_str() {
            "environment" => self.environment_keys(),
            "ecscontainer" => self.container(),
            "ec2instancemetadata" => Some(self.instance()),
            _ => {
                let reason = "credential_source must be Environment, EcsContainer or Ec2InstanceMetadata";
                return Err(self.invalid(profile, reason));
            }
        };
        source.ok_or_else(|| self.invalid(profile, &format!("the variables for credential_source {kind} are not set")))
    }

    fn sso(&self, profile: Profile<'_>) -> Result<Sso, MissingCredentials> {
        let session_name = profile.owned("sso_session");
        let session = match &session_name {
            Some(name) => self
                .profiles
                .section("sso-session", name)
                .ok_or_else(|| self.missing_key(profile, &format!("[sso-session {name}]")))?,
            None => profile,
        };
        let required = |section: Profile<'_>, key| section.owned(key).ok_or_else(|| self.missing_key(profile, key));
        let start_url = required(session, "sso_start_url")?;
        Ok(Sso {
            profile: profile.name.to_owned(),
            origin: self.describe(profile),
            cache_directory: expand_home("~/.aws/sso/cache", self.environment).into(),
            cache_key: session_name.unwrap_or(start_url),
            region: required(session, "sso_region")?,
            account_id: required(profile, "sso_account_id")?,
            role_name: required(profile, "sso_role_name")?,
        })
    }

    fn machine_source(&self) -> Source {
        self.container().unwrap_or_else(|| self.instance())
    }

    fn container(&self) -> Option<Source> {
        let relative = self.variable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI").map(|path| Container::ecs_url(&path));
        Some(Source::Container(Container {
            url: Secret::new(relative.or_else(|| self.variable("AWS_CONTAINER_CREDENTIALS_FULL_URI"))?),
            token: self.variable("AWS_CONTAINER_AUTHORIZATION_TOKEN").map(Secret::new),
            token_file: self.variable("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE"),
        }))
    }

    fn instance(&self) -> Source {
        if self.variable("AWS_EC2_METADATA_DISABLED").is_some_and(|value| value.eq_ignore_ascii_case("true")) {
            return Source::Invalid(self.no_credentials());
        }
        let default = match self.setting("ec2_metadata_service_endpoint_mode") {
            Some(mode) if mode.eq_ignore_ascii_case("ipv6") => "http://[fd00:ec2::254]",
            _ => "http://169.254.169.254",
        };
        let url = self.setting("ec2_metadata_service_endpoint").unwrap_or_else(|| default.to_owned());
        Source::Instance(Instance::new(url, self.is_enabled("ec2_metadata_v1_disabled"), self.no_credentials()))
    }

    /// The error for when the last source, instance metadata, has no credentials either.
    fn no_credentials(&self) -> MissingCredentials {
        let files = self.profiles.describe();
        if let Some(profile) = self.profile().filter(|_| self.selection.is_some()) {
            return MissingCredentials::new(
                format!("{} has no credentials in {files}, and this machine has no role", self.describe(profile)),
                format!(
                    "run `{}`, or select no profile to use the environment",
                    aws_for_profile("configure", profile.name)
                ),
            );
        }
        match [ACCESS_KEY_VARIABLES, SECRET_KEY_VARIABLES].map(|names| first_set(self.environment, &names)) {
            [Some((set, _)), None] => incomplete_pair(set, SECRET_KEY_VARIABLES[0]),
            [None, Some((set, _))] => incomplete_pair(set, ACCESS_KEY_VARIABLES[0]),
            _ => MissingCredentials::new(
                format!(
                    "no AWS credentials found; tried, in this order: the configuration, AWS_ACCESS_KEY_ID and \
                     AWS_SECRET_ACCESS_KEY, AWS_WEB_IDENTITY_TOKEN_FILE, {files}, the container endpoint and EC2 \
                     instance metadata"
                ),
                "set one of them, for example with `aws configure` or `aws sso login`",
            ),
        }
    }

    fn missing_key(&self, profile: Profile<'_>, key: &str) -> MissingCredentials {
        self.invalid(profile, &format!("{key} is missing"))
    }

    fn invalid(&self, profile: Profile<'_>, reason: &str) -> MissingCredentials {
        let next = format!("correct the profile in {}", self.profiles.describe());
        MissingCredentials::new(format!("{} is invalid: {reason}", self.describe(profile)), next)
    }
}

fn keys(profile: Profile<'_>) -> Option<Source> {
    let token = profile.get("aws_session_token");
    Some(Source::keys(profile.get("aws_access_key_id")?, profile.get("aws_secret_access_key")?, token))
}

fn role(arn: &str, profile: Profile<'_>) -> Role {
    let seconds: u64 = profile.get("duration_seconds").and_then(|seconds| seconds.parse().ok()).unwrap_or_default();
    let session = RoleSession {
        role_arn: arn.to_owned(),
        session_name: profile.owned("role_session_name"),
        duration: Duration::from_secs(seconds.max(MIN_SESSION_SECONDS)),
        ..RoleSession::default()
    };
    let external_id = profile.owned("external_id").map(Secret::new);
    let settings = AssumeRole { session, external_id, ..AssumeRole::default() };
    // The role is tried without a code, because its trust policy may not need one, or the source has MFA already.
    let origin = match profile.get("mfa_serial") {
        Some(_) => Origin::MfaProfile(profile.name.to_owned()),
        None => Origin::Machine,
    };
    Role { settings, origin }
}

fn web_identity(role_arn: String, session_name: Option<String>, token_file: String) -> Source {
    let session =
        RoleSession { role_arn, session_name, duration: WebIdentity::DEFAULT_DURATION, ..RoleSession::default() };
    Source::WebIdentity(WebIdentity { session, token: WebToken::File(token_file) }, Origin::Machine)
}

fn incomplete_pair(set: &str, missing: &str) -> MissingCredentials {
    MissingCredentials::new(
        format!("{set} is set in the environment, but {missing} is not"),
        format!("set {missing} too, or remove {set}"),
    )
}
