//! Resolves region, credential source, CA bundle, proxies and endpoints, modeled on the AWS SDK for Go v2.
//!
//! The Rust SDK orders the sources differently and ignores several settings, so its loader could select another account
//! than the Go provider. This module reads the shared files and sends no request; [`super::sources`] fetches credentials.
//!
//! The result differs from the Go provider's only in these cases:
//!
//! | input | Go provider | this provider |
//! |---|---|---|
//! | `AWS_PROFILE` and keys in the environment | uses the profile | uses the keys, unless the profile builds on them |
//! | a region only in the profile | fails | uses it |
//! | a shared file in UTF-16 or with a byte order mark | misses profiles | reads it |
//! | an authority with a P-521 key, or with ECDSA and SHA-512 | trusts it | fails, and names the algorithm |
//! | a misspelled key of an account list, or an invalid ID in one | ignores it | fails |
//! | an account list with `skipCredentialsValidation` | ignores the list | enforces it |
//! | a misspelled service in `endpoints` | sends requests to AWS | fails or warns |
//! | `AWS_ENDPOINT_URL` or `endpoint_url` | not for a profile's or web identity's credentials | for every service |
//! | the endpoint that renews `aws login` | also from `endpoints` or the profile | only from the environment |
//! | server errors at the renewal of `aws login` | outlasts four | fails after three attempts |

use super::{IdentityError, MissingCredentials};
use crate::config::{self, ConfigError, Connection, Environment};
use profiles::{Profile, Profiles};

pub(crate) use endpoints::ServiceUrls;
pub(crate) use ini::decode;
pub(crate) use proxy::Proxies;

mod chain;
mod describe;
mod endpoints;
mod ini;
mod profiles;
mod proxy;

const PROFILE_SETTING: &str = "aws-native:profile";
const PROFILE_VARIABLE: &str = "AWS_PROFILE";
const DEFAULT_PROFILE_VARIABLE: &str = "AWS_DEFAULT_PROFILE";

/// The environment and the shared files, with one profile selected.
pub struct Resolver<'a> {
    environment: Environment<'a>,
    profiles: Profiles,
    /// The setting that selects a profile, and the profile's name.
    selection: Option<(&'static str, String)>,
}

impl<'a> Resolver<'a> {
    /// Reads the shared files and selects the profile.
    pub fn load(connection: &Connection, environment: Environment<'a>) -> Self {
        let path = |configured: Option<String>, variable: &'static str, default: &str| {
            let path = configured.or_else(|| Some(first_set(environment, &[variable])?.1));
            expand_home(path.as_deref().unwrap_or(default), environment)
        };
        let profiles = Profiles::load(
            &path(None, "AWS_CONFIG_FILE", "~/.aws/config"),
            &path(connection.credentials_file.clone(), "AWS_SHARED_CREDENTIALS_FILE", "~/.aws/credentials"),
        );
        let configured = connection.profile.clone().map(|name| (PROFILE_SETTING, name));
        let selection = configured.or_else(|| first_set(environment, &[PROFILE_VARIABLE, DEFAULT_PROFILE_VARIABLE]));
        Self { environment, profiles, selection }
    }

    /// The region that applies when none is configured, as `(origin, region)`.
    pub fn fallback_region(&self) -> Option<(String, String)> {
        let variable = |name: &str| Some((name.to_owned(), self.variable(name)?.trim().to_owned()));
        let variables = ["AWS_REGION", "AWS_DEFAULT_REGION"].into_iter().filter_map(variable);
        let profile = self.profile().and_then(|profile| Some((self.describe(profile), profile.owned("region")?)));
        variables.chain(profile).find(|(_, region)| !region.is_empty())
    }

    /// The fallback region, if it is that of the default profile and no setting names that profile.
    pub fn implicit_region(&self) -> Option<String> {
        let (origin, region) = self.fallback_region()?;
        (self.selection.is_none() && origin == self.describe(self.profile()?)).then_some(region)
    }

    /// The region in effect.
    pub(super) fn region(&self, configured: Option<&str>) -> Result<String, IdentityError> {
        match configured.map(str::to_owned).or_else(|| Some(self.fallback_region()?.1)) {
            Some(region) => Ok(region),
            None if self.profiles.problems.is_empty() => {
                Err(ConfigError::MissingRegion { cause: self.missing_region_cause() }.into())
            }
            None => Err(IdentityError::Profile(MissingCredentials::new(
                format!("found no region in {}", self.profiles.describe()),
                "correct the file, or set `aws-native:region`",
            ))),
        }
    }

    /// Explains why [`Self::fallback_region`] finds nothing.
    fn missing_region_cause(&self) -> String {
        let profile = match self.profile() {
            Some(profile) => format!("{} has no region", self.describe(profile)),
            None => format!("the AWS profile `{}` does not exist", self.profile_name()),
        };
        format!("AWS_REGION and AWS_DEFAULT_REGION are unset, and {profile}")
    }

    /// The path of the PEM file that replaces the system's root certificates.
    pub(super) fn ca_bundle(&self) -> Option<String> {
        let home = config::home_directory(self.environment);
        self.setting("ca_bundle").map(|path| config::expand_home(&path, home.as_deref()))
    }

    /// A boolean [`Self::setting`].
    pub(super) fn is_enabled(&self, key: &str) -> bool {
        self.setting(key).is_some_and(|value| value.eq_ignore_ascii_case("true"))
    }

    /// The variable `AWS_<KEY>`, or else `key` in the selected profile.
    fn setting(&self, key: &str) -> Option<String> {
        self.variable(&format!("AWS_{}", key.to_uppercase())).or_else(|| self.profile()?.owned(key))
    }

    fn variable(&self, name: &str) -> Option<String> {
        first_set(self.environment, &[name]).map(|(_, value)| value)
    }

    fn profile(&self) -> Option<Profile<'_>> {
        self.profiles.get(self.profile_name())
    }

    fn profile_name(&self) -> &str {
        self.selection.as_ref().map_or("default", |(_, name)| name)
    }

    /// Names a profile in a message, with the setting that selected it.
    fn describe(&self, profile: Profile<'_>) -> String {
        match &self.selection {
            Some((setting, name)) if name == profile.name => format!("the AWS profile `{name}` (`{setting}`)"),
            _ => format!("the AWS profile `{}`", profile.name),
        }
    }
}

/// Expands a leading `~`. Without a variable for the home directory, that of the user's account applies.
fn expand_home(path: &str, environment: Environment<'_>) -> String {
    let home = config::home_directory(environment).or_else(|| Some(std::env::home_dir()?.to_str()?.to_owned()));
    config::expand_home(path, home.as_deref())
}

/// The name and value of the first variable that is set and not empty.
fn first_set<'n>(environment: Environment<'_>, names: &[&'n str]) -> Option<(&'n str, String)> {
    names.iter().find_map(|name| Some((*name, environment(name).filter(|value| !value.is_empty())?)))
}
