//! Finds the account and the region of a profile that the provider does not use.

use super::{Resolver, Session, connect};
use crate::config::{Configuration, Credentials};

/// Where a program works that has only the name of this profile.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProfileLocation {
    /// `None` if it is unknown or was not requested.
    pub account: Option<String>,
    /// From the environment, or else from the profile.
    pub region: Option<String>,
}

impl Session {
    /// Returns `None` if this session has the profile already, or if this machine has no credentials for it.
    ///
    /// If the profile does not state its account and `may_request` is set, this asks STS once, but only at the session's
    /// own endpoint: the accounts of an emulator say nothing about those of AWS.
    pub async fn locate_profile(
        &self,
        name: &str,
        configuration: &Configuration,
        environment: &(dyn Fn(&str) -> Option<String> + Sync),
        may_request: bool,
    ) -> Option<ProfileLocation> {
        if Resolver::load(&configuration.connection, environment).uses_profile(configuration, name) {
            return None;
        }
        let mut other = configuration.clone();
        other.region = Some(self.region.clone());
        other.credentials = Credentials::Profile(name.to_owned());
        other.connection.profile = Some(name.to_owned());
        other.assume_roles.clear();

        let (mut account, region) = {
            let resolver = Resolver::load(&other.connection, environment);
            if !resolver.has_profile_credentials(&other.credentials) {
                return None;
            }
            (resolver.stated_account(), resolver.fallback_region().map(|(_, name)| name))
        };
        if account.is_none()
            && may_request
            && let Ok(session) = connect(&other, environment, &mut Vec::new())
            && session.urls.get("sts") == self.urls.get("sts")
        {
            account = session.try_account().await.map(str::to_owned);
        }
        Some(ProfileLocation { account, region })
    }
}
