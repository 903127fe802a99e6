//! Locates the journal directory and one program's files in it.

use std::path::PathBuf;

use sha2::{Digest as _, Sha256};

use crate::config::home_directory;

/// The environment variable that sets the directory, or disables the journal with `off`.
pub const VARIABLE: &str = "PULUMI_AWS_NATIVE_JOURNAL";

pub(super) const KEY_LENGTH: usize = 24;

/// Distinguishes stacks that have the same name and may therefore share URNs.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Place {
    /// The program's directory.
    pub program: String,
    /// The state backend, if the environment specifies one.
    pub backend: String,
    /// The region.
    pub region: String,
    /// The custom Cloud Control endpoint, if the configuration or the environment specifies one.
    pub endpoint: String,
    /// The ID of the provider resource, which is unique per stack. A stack can replace its provider, so this is stored
    /// in entries rather than file names.
    pub provider: Option<String>,
}

impl Place {
    /// Returns the file name prefix: a hash of all fields except `provider`.
    pub(crate) fn key(&self) -> String {
        let mut hash = Sha256::new();
        for part in [&self.program, &self.backend, &self.region, &self.endpoint] {
            // The length prefix makes the concatenation unambiguous.
            hash.update(part.len().to_be_bytes());
            hash.update(part.as_bytes());
        }
        hex::encode(&hash.finalize()[..KEY_LENGTH / 2])
    }

    /// The place that the stack's next run has too. SST creates a backend for each run, so there the provider's ID alone
    /// separates stacks. Elsewhere that is not enough, because a copy of a state has the same ID.
    pub fn lasting(&self, variable: &dyn Fn(&str) -> Option<String>) -> Self {
        let is_sst = variable("SST_SERVER").is_some_and(|url| !url.is_empty());
        let has_id = self.provider.as_ref().is_some_and(|id| !id.is_empty());
        if is_sst && has_id { Self { backend: String::new(), ..self.clone() } } else { self.clone() }
    }
}

/// Returns the journal directory, by default under the Pulumi home. `None` if disabled or there is no home.
pub fn folder(variable: &dyn Fn(&str) -> Option<String>) -> Option<PathBuf> {
    let variable = |name: &str| variable(name).filter(|text| !text.is_empty());
    match variable(VARIABLE) {
        Some(text) if text.eq_ignore_ascii_case("off") => return None,
        Some(path) => return Some(PathBuf::from(path)),
        None => {}
    }
    let home = || home_directory(&variable);
    let pulumi = variable("PULUMI_HOME").map(PathBuf::from).or_else(|| Some(PathBuf::from(home()?).join(".pulumi")))?;
    Some(pulumi.join("aws-native").join("requests"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_folder_follows_the_environment() {
        let native_home =
            if cfg!(windows) { "/u/.pulumi/aws-native/requests" } else { "/h/.pulumi/aws-native/requests" };
        for (variables, expected) in [
            (&[][..], None),
            (&[("HOME", "/h")], Some("/h/.pulumi/aws-native/requests")),
            (&[("USERPROFILE", "/u")], Some("/u/.pulumi/aws-native/requests")),
            (&[("HOME", "/h"), ("USERPROFILE", "/u")], Some(native_home)),
            (&[("HOME", "/h"), ("PULUMI_HOME", "/p")], Some("/p/aws-native/requests")),
            (&[("HOME", "/h"), ("PULUMI_HOME", "")], Some("/h/.pulumi/aws-native/requests")),
            (&[("HOME", "/h"), (VARIABLE, "off")], None),
            (&[("HOME", "/h"), (VARIABLE, "OFF")], None),
            (&[("HOME", "/h"), (VARIABLE, "/j")], Some("/j")),
            (&[("HOME", "/h"), (VARIABLE, "")], Some("/h/.pulumi/aws-native/requests")),
        ] {
            let variable = |name: &str| {
                variables.iter().find(|(key, _): &&(&str, &str)| *key == name).map(|(_, text)| (*text).to_owned())
            };
            assert_eq!(folder(&variable), expected.map(PathBuf::from), "{variables:?}");
        }
    }

    #[test]
    fn every_field_except_the_provider_affects_the_key() {
        let place = Place {
            program: "/p".to_owned(),
            backend: "file:///b".to_owned(),
            region: "eu-west-1".to_owned(),
            endpoint: String::new(),
            provider: None,
        };
        let others = [
            Place { program: "/q".to_owned(), ..place.clone() },
            Place { backend: String::new(), ..place.clone() },
            Place { region: "eu-west-2".to_owned(), ..place.clone() },
            Place { endpoint: "http://x".to_owned(), ..place.clone() },
            // The same characters, split differently.
            Place { program: "/pf".to_owned(), backend: "ile:///b".to_owned(), ..place.clone() },
        ];
        let key = place.key();
        assert!(key.len() == KEY_LENGTH && key.bytes().all(|byte| byte.is_ascii_hexdigit()), "{key}");
        for other in others {
            assert_ne!(key, other.key(), "{other:?}");
        }
        assert_eq!(key, Place { provider: Some("id".to_owned()), ..place }.key());
    }
}
