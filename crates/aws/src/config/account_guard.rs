//! Restricts the AWS accounts that the provider may use.

use super::ConfigError;
use super::formats::ACCOUNT_ID_DIGITS;
use super::parse::Reader;

/// Lists of allowed and forbidden accounts; an empty list restricts nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AccountGuard {
    /// `allowedAccountIds`.
    pub(crate) allowed: Vec<String>,
    /// `forbiddenAccountIds`.
    pub(crate) forbidden: Vec<String>,
}

impl AccountGuard {
    /// Reads both lists. An entry that cannot be an account ID is an error, because it would protect nothing.
    pub(super) fn read(reader: &Reader<'_>) -> Result<Self, ConfigError> {
        let accounts = |key: &str| -> Result<Vec<String>, ConfigError> {
            let parse = |(index, entry): (usize, &String)| {
                account(entry).ok_or_else(|| {
                    let is_secret = reader.get(key).is_some_and(value::Value::contains_secret);
                    let shown = if is_secret { "[secret]" } else { entry };
                    let reason = format!("{shown:?} is not an account ID; write one ID of 12 digits per list entry");
                    ConfigError::Shape { key: format!("{key}[{index}]"), reason }
                })
            };
            reader.strings(key)?.unwrap_or_default().iter().enumerate().map(parse).collect()
        };
        Ok(Self { allowed: accounts("allowedAccountIds")?, forbidden: accounts("forbiddenAccountIds")? })
    }

    /// Whether the account must be known, even when validation of credentials is skipped.
    pub fn is_active(&self) -> bool {
        !self.allowed.is_empty() || !self.forbidden.is_empty()
    }

    /// Checks an account against both lists.
    ///
    /// # Errors
    ///
    /// [`ConfigError::ForbiddenAccount`] takes precedence over [`ConfigError::AccountNotAllowed`].
    pub fn admit(&self, account: &str) -> Result<(), ConfigError> {
        let listed = |list: &[String]| list.iter().any(|entry| entry == account);
        if listed(&self.forbidden) {
            return Err(ConfigError::ForbiddenAccount(account.to_owned()));
        }
        if !self.allowed.is_empty() && !listed(&self.allowed) {
            return Err(ConfigError::AccountNotAllowed(account.to_owned()));
        }
        Ok(())
    }
}

/// The account ID as STS returns it. The console groups the digits, and JSON and YAML numbers lose leading zeros.
fn account(entry: &str) -> Option<String> {
    let entry = entry.trim();
    let id = if entry.contains(['-', ' ']) {
        entry.replace(['-', ' '], "")
    } else {
        format!("{entry:0>ACCOUNT_ID_DIGITS$}")
    };
    (!entry.is_empty() && id.len() == ACCOUNT_ID_DIGITS && id.bytes().all(|byte| byte.is_ascii_digit())).then_some(id)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Formatting must not let a forbidden account through.
    #[test]
    fn account_ids_are_normalized() {
        for entry in ["012345678901", "12345678901", " 012345678901\n", "0123-4567-8901", "0123 4567 8901"] {
            assert_eq!(account(entry).as_deref(), Some("012345678901"), "{entry:?}");
        }
        for entry in ["", "a", "-1", "0123-4567-890", "1234567890123", "123456789012,111122223333"] {
            assert_eq!(account(entry), None, "{entry:?}");
        }
    }

    #[test]
    fn accounts_are_admitted_by_both_lists() {
        for (allowed, forbidden, expected) in [
            (&[][..], &[][..], None),
            (&["1"], &[], None),
            (&["2"], &[], Some("account ID not allowed (1)")),
            (&[], &["1"], Some("forbidden account ID (1)")),
            (&["1"], &["1"], Some("forbidden account ID (1)")),
            (&[], &["2"], None),
        ] {
            let owned = |list: &[&str]| list.iter().map(|text| (*text).to_owned()).collect();
            let guard = AccountGuard { allowed: owned(allowed), forbidden: owned(forbidden) };
            let found = guard.admit("1").err().map(|error| error.to_string());
            let found = found.as_deref().and_then(|text| text.split(':').next());
            assert_eq!(found, expected, "allowed {allowed:?}, forbidden {forbidden:?}");
        }
    }
}
