//! Describes the selected credential source for `doctor` and for comparisons, without any of its secrets.

use super::Resolver;
use crate::config::{Configuration, Credentials};
use crate::identity::sources::Source;

impl Resolver<'_> {
    /// Whether the base credentials come from the profile of this name.
    pub fn uses_profile(&self, configuration: &Configuration, name: &str) -> bool {
        matches!(configuration.credentials, Credentials::Profile(_) | Credentials::Default)
            && self.environment_source(&mut Vec::new()).is_none()
            && self.profile_name() == name
    }

    /// Whether the selected profile exists and has credentials, which one with only a region does not.
    pub(crate) fn has_profile_credentials(&self, credentials: &Credentials) -> bool {
        self.chain(credentials, &mut Vec::new()).is_ok_and(|chain| match chain.source {
            Source::Invalid(_) => false,
            Source::Container(_) | Source::Instance(_) => !chain.roles.is_empty(),
            _ => true,
        })
    }

    /// The account of the selected profile's role or SSO session.
    pub(crate) fn stated_account(&self) -> Option<String> {
        let profile = self.profile()?;
        let of_role = profile.get("role_arn").and_then(|arn| arn.split(':').nth(4));
        of_role.or(profile.get("sso_account_id")).map(str::to_owned)
    }

    /// The source, where it is defined, and the roles that are assumed with it.
    pub fn describe_credentials(&self, configuration: &Configuration) -> String {
        let Ok(chain) = self.chain(&configuration.credentials, &mut Vec::new()) else { return "none".to_owned() };
        let origin = match (&configuration.credentials, self.profile()) {
            (Credentials::Static { .. } | Credentials::WebIdentity(_), _) => "the provider configuration".to_owned(),
            (_, Some(profile)) if self.environment_source(&mut Vec::new()).is_none() => self.describe(profile),
            _ => "the environment".to_owned(),
        };
        let source = match chain.source {
            Source::Keys(_) => format!("access keys from {origin}"),
            Source::WebIdentity(..) => format!("web identity from {origin}"),
            Source::Sso(_) => format!("SSO session from {origin}"),
            Source::Login(_) => format!("`aws login` session from {origin}"),
            Source::Process(_) => format!("credential_process from {origin}"),
            Source::Container(_) => "container endpoint".to_owned(),
            Source::Instance(_) => "EC2 instance metadata".to_owned(),
            Source::Role(role) => role.settings.session.role_arn,
            Source::Invalid(_) => "none".to_owned(),
        };
        let roles = chain.roles.iter().map(|role| &role.settings).chain(&configuration.assume_roles);
        roles.fold(source, |description, role| format!("{description}, then {}", role.session.role_arn))
    }
}
