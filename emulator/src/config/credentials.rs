//! Preconfigured access keys.

use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

use serde::Deserialize;

use crate::api::scope::is_account;

/// Credentials by access key ID.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize)]
pub struct Credentials(BTreeMap<String, Credential>);

/// The account and secret of an access key.
#[derive(Clone, Default, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub struct Credential {
    /// The key's account, unless the key is itself an account ID. Defaults to the emulator's account.
    pub account: Option<String>,
    /// The secret access key. If omitted, signature verification always fails.
    pub secret: Option<String>,
}

impl fmt::Debug for Credential {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let secret = self.secret.as_ref().map(|_| "…");
        f.debug_struct("Credential").field("account", &self.account).field("secret", &secret).finish()
    }
}

impl Credentials {
    /// Adds or replaces a key.
    pub fn with(mut self, key: impl Into<String>, credential: Credential) -> Credentials {
        self.0.insert(key.into(), credential);
        self
    }

    /// Reads a YAML file with entries like `KEY: { account: "111111111111", secret: … }`. Both fields are optional.
    ///
    /// # Errors
    ///
    /// Returns the cause and position if the file is unreadable or invalid.
    pub fn read(path: &Path) -> Result<Credentials, String> {
        let name = path.display().to_string();
        let text =
            std::fs::read(path).and_then(crate::codec::text::decode).map_err(|error| format!("{name}: {error}"))?;
        Credentials::parse(&name, &text)
    }

    fn parse(name: &str, text: &str) -> Result<Credentials, String> {
        let credentials: Credentials = crate::codec::yaml::read(name, text).map_err(|error| error.to_string())?;
        let invalid = credentials.0.iter().find(|(_, known)| !known.account.as_deref().is_none_or(is_account));
        match invalid {
            Some((key, _)) => Err(format!("{name}: the account of {key} must have 12 digits")),
            None => Ok(credentials),
        }
    }

    pub(crate) fn get(&self, key: &str) -> Option<&Credential> {
        self.0.get(key)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_read_and_secrets_are_not_shown() {
        let text = "AKIDEXAMPLE: { account: \"111111111111\", secret: hidden }\nAKIDOTHER: {}\n";
        let read = Credentials::parse("keys.yaml", text);
        let account = Some("111111111111".to_owned());
        let expected = Credentials::default()
            .with("AKIDEXAMPLE", Credential { account, secret: Some("hidden".to_owned()) })
            .with("AKIDOTHER", Credential::default());
        assert_eq!(read.as_ref(), Ok(&expected));
        assert!(!format!("{read:?}").contains("hidden"));
        for (text, expected) in [
            ("AKID: { account: \"1\" }", "keys.yaml: the account of AKID must have 12 digits"),
            ("AKID: { key: x }", "keys.yaml:1:9: "),
            ("[]", "keys.yaml:1:1: "),
        ] {
            let error = Credentials::parse("keys.yaml", text).err().unwrap_or_default();
            assert!(error.starts_with(expected), "{error}");
        }
    }
}
