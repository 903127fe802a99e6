//! Parses the configured source of credentials. `aws::identity` resolves it.

use super::Environment;
use super::assume_role::WebIdentity;
use super::error::ConfigError;
use super::parse::Reader;
use super::secret::{NOT_SENDABLE, Secret, sendable};

/// The source of base credentials, in order of precedence.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Credentials {
    /// `accessKey`, `secretKey` and `token` of the configuration.
    Static {
        /// The access key id.
        access_key: Secret,
        /// The secret key.
        secret_key: Secret,
        /// The session token, if any.
        token: Option<Secret>,
    },
    /// `assumeRoleWithWebIdentity`.
    WebIdentity(WebIdentity),
    /// The configured profile, which takes precedence over keys in the environment.
    Profile(String),
    /// The default chain of the AWS SDK for Go: environment, web identity, shared files, container, instance.
    Default,
}

impl Credentials {
    /// Reads the source. `expand` expands a leading home directory in a path.
    pub(super) fn read(reader: &Reader<'_>, expand: &dyn Fn(&str) -> String) -> Result<Self, ConfigError> {
        match (key(reader, "accessKey")?, key(reader, "secretKey")?, key(reader, "token")?) {
            (None, None, None) => Ok(match WebIdentity::read(reader, expand)? {
                Some(identity) => Self::WebIdentity(identity),
                None => reader.text("profile")?.map_or(Self::Default, Self::Profile),
            }),
            (Some(access_key), Some(secret_key), token) => Ok(Self::Static {
                access_key: Secret::new(access_key),
                secret_key: Secret::new(secret_key),
                token: token.map(Secret::new),
            }),
            (None, _, _) => Err(ConfigError::IncompleteKeys { missing: "accessKey" }),
            (Some(_), None, _) => Err(ConfigError::IncompleteKeys { missing: "secretKey" }),
        }
    }
}

/// Reads a static key, which must be valid in an HTTP header.
pub(super) fn key(reader: &Reader<'_>, name: &str) -> Result<Option<String>, ConfigError> {
    match reader.text(name)? {
        Some(text) if !sendable(&text) => {
            Err(ConfigError::Shape { key: name.to_owned(), reason: NOT_SENDABLE.to_owned() })
        }
        other => Ok(other),
    }
}

/// The home directory. On Windows `USERPROFILE` takes precedence, because shells such as Git Bash set their own `HOME`.
pub(crate) fn home_directory(environment: Environment<'_>) -> Option<String> {
    let names = if cfg!(windows) { ["USERPROFILE", "HOME"] } else { ["HOME", "USERPROFILE"] };
    names.into_iter().filter_map(environment).find(|path| !path.is_empty())
}

/// Replaces a leading `~` or `%USERPROFILE%` before a path separator with the home directory, if that is known.
pub(crate) fn expand_home(path: &str, home: Option<&str>) -> String {
    let rest = ["~", "%USERPROFILE%"].iter().find_map(|prefix| path.strip_prefix(prefix)?.strip_prefix(['/', '\\']));
    let rest = rest.map(|rest| rest.replace('\\', "/"));
    match (rest, home) {
        (Some(rest), Some(home)) => format!("{}/{rest}", home.trim_end_matches('/')),
        _ => path.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn home_is_expanded() {
        assert_eq!(expand_home("~/creds", Some("/home/u")), "/home/u/creds");
        assert_eq!(expand_home("%USERPROFILE%\\creds", Some("/home/u/")), "/home/u/creds");
        assert_eq!(expand_home("/etc/creds", Some("/home/u")), "/etc/creds");
        assert_eq!(expand_home("~/creds", None), "~/creds");
    }
}
