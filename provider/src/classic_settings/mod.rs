//! Compares the account and the region in effect with those that a stack's `aws:*` settings select.
//!
//! Only the classic provider gets those settings, although they look as if they applied to the whole stack. A Create and
//! `doctor` share this comparison. A fact that is unknown, such as an encrypted value, is never a difference.

pub(crate) mod files;
mod message;

use std::collections::{BTreeMap, BTreeSet};

use aws::config::{self, Configuration, region};
use aws::identity::Session;
use serde_json::Value as Json;
use value::Map;

const REGION: &str = "region";
const PROFILE: &str = "profile";
const WEB_IDENTITY: &str = "assumeRoleWithWebIdentity";
const ALLOWED: &str = "allowedAccountIds";
/// The sources of the first credentials.
const SOURCES: [&str; 5] = ["accessKey", "secretKey", "token", PROFILE, WEB_IDENTITY];
/// The roles that are assumed with those. The second is the name before version 7 of the classic provider.
const ROLES: [&str; 2] = ["assumeRoles", "assumeRole"];
const ACCOUNT_LISTS: [&str; 2] = [ALLOWED, "forbiddenAccountIds"];
/// With one of these, the classic provider's credentials do not come from a profile in the files that this one reads.
const OTHER_SOURCES: [&str; 4] = ["accessKey", WEB_IDENTITY, "sharedConfigFiles", "sharedCredentialsFiles"];

/// The settings of a stack, without their namespaces.
#[derive(Default)]
pub(crate) struct Settings {
    classic: BTreeMap<String, Setting>,
    /// The keys that this provider has. Each is a choice that needs no second look.
    own: BTreeSet<String>,
}

struct Setting {
    value: Json,
    is_secret: bool,
}

/// The configured provider.
#[derive(Clone, Copy)]
pub(crate) struct InEffect<'a> {
    pub(crate) configuration: &'a Configuration,
    pub(crate) session: &'a Session,
    pub(crate) account: Option<&'a str>,
    pub(crate) variables: fn(&str) -> Option<String>,
}

/// A classic setting that selects another account or region.
struct Difference {
    key: &'static str,
    /// `None` if it is secret, or if the setting only excludes the account in effect.
    selected: Option<String>,
    in_effect: String,
}

/// The differences, of which there is at least one.
pub(crate) struct Mismatch<'a> {
    settings: &'a Settings,
    account: Option<Difference>,
    region: Option<Difference>,
    /// Whether `aws:profile` can become this provider's setting on this machine.
    has_profile: bool,
}

impl Settings {
    /// Adds an `aws:*` setting. An object or a list may be JSON in a string.
    pub(crate) fn set_classic(&mut self, key: &str, value: Json, is_secret: bool) {
        let json = value.as_str().filter(|text| text.trim_start().starts_with(['{', '[']));
        let value = json.and_then(|text| serde_json::from_str(text).ok()).unwrap_or(value);
        if is_empty(&value) {
            self.classic.remove(key);
        } else {
            self.classic.insert(key.to_owned(), Setting { value, is_secret });
        }
    }

    /// Adds the keys of this provider's arguments.
    pub(crate) fn set_own(&mut self, args: &Map) {
        let is_set = |value: &value::Value| !value.is_null() && value.as_str().is_none_or(|it| !it.trim().is_empty());
        self.own.extend(args.iter().filter(|(_, value)| is_set(value.unsecret())).map(|(key, _)| key.clone()));
    }

    /// Whether the comparison needs [`InEffect::account`].
    pub(crate) fn needs_account(&self) -> bool {
        !self.own.contains(ALLOWED)
            && SOURCES.iter().chain(&ROLES).chain(&ACCOUNT_LISTS).any(|key| self.classic.contains_key(*key))
    }

    pub(crate) async fn compare(&self, in_effect: InEffect<'_>) -> Option<Mismatch<'_>> {
        let InEffect { configuration, session, variables, .. } = in_effect;
        let account = in_effect.account.filter(|_| self.needs_account() && !self.has_own(&ROLES));

        let mut profile = None;
        if let Some(name) = self.profile() {
            let is_skipped = self.classic.get("skipRequestingAccountId").is_some_and(|it| is_true(&it.value));
            let may_request = account.is_some() && self.role().is_none() && !is_skipped;
            profile = session.locate_profile(name, configuration, &variables, may_request).await;
        }
        let (profile_account, profile_region) = profile.clone().map_or((None, None), |it| (it.account, it.region));

        let account = account.and_then(|account| self.other_account(account, profile_account));
        let region = self.other_region(&session.region, profile_region);
        let has_profile = profile.is_some();
        (account.is_some() || region.is_some()).then_some(Mismatch { settings: self, account, region, has_profile })
    }

    fn other_account(&self, in_effect: &str, of_profile: Option<String>) -> Option<Difference> {
        let selected = match self.role() {
            Some(WEB_IDENTITY) if self.has_own(&SOURCES) => None,
            Some(key) => self.role_account(key).map(|account| (key, account.to_owned())),
            None => of_profile.map(|account| (PROFILE, account)),
        };
        match selected {
            Some((key, account)) => (account != in_effect).then(|| self.difference(key, Some(account), in_effect)),
            None => {
                let key = ACCOUNT_LISTS.into_iter().find(|key| self.excludes(key, in_effect))?;
                Some(self.difference(key, None, in_effect))
            }
        }
    }

    fn other_region(&self, in_effect: &str, of_profile: Option<String>) -> Option<Difference> {
        let (key, name) = match self.classic.contains_key(REGION) {
            true => (REGION, self.text(REGION)?.to_owned()),
            false => (PROFILE, of_profile?),
        };
        (!self.own.contains(REGION) && !region::is_same(&name, in_effect))
            .then(|| self.difference(key, Some(name), in_effect))
    }

    fn difference(&self, key: &'static str, selected: Option<String>, in_effect: &str) -> Difference {
        Difference { key, selected: selected.filter(|_| !self.is_secret(key)), in_effect: in_effect.to_owned() }
    }

    /// The classic provider's profile, unless this provider has its own source of credentials.
    fn profile(&self) -> Option<&str> {
        let is_overridden = self.has_own(&SOURCES) || OTHER_SOURCES.iter().any(|key| self.classic.contains_key(*key));
        self.text(PROFILE).filter(|_| !is_overridden)
    }

    /// The key of the role that the classic provider assumes last.
    fn role(&self) -> Option<&'static str> {
        ROLES.into_iter().chain([WEB_IDENTITY]).find(|key| self.classic.contains_key(*key))
    }

    fn role_account(&self, key: &str) -> Option<&str> {
        let value = &self.classic.get(key)?.value;
        let last = value.as_array().and_then(|chain| chain.last()).unwrap_or(value);
        let account = last.get("roleArn")?.as_str()?.split(':').nth(4)?;
        (account.len() == 12 && account.bytes().all(|byte| byte.is_ascii_digit())).then_some(account)
    }

    /// Reads an account list as this provider reads its own.
    fn excludes(&self, key: &str, account: &str) -> bool {
        self.classic.get(key).is_some_and(|list| {
            let args = Map::from([(key.to_owned(), value::json::from_json(&list.value))]);
            config::read(&args, &BTreeMap::new(), None, &|_| None).is_ok_and(|it| it.guard.admit(account).is_err())
        })
    }

    fn text(&self, key: &str) -> Option<&str> {
        self.classic.get(key)?.value.as_str().map(str::trim)
    }

    fn is_secret(&self, key: &str) -> bool {
        self.classic.get(key).is_some_and(|setting| setting.is_secret)
    }

    fn has_own(&self, keys: &[&str]) -> bool {
        keys.iter().any(|key| self.own.contains(*key))
    }
}

/// The classic provider ignores such a value, as it does a role without an ARN.
fn is_empty(value: &Json) -> bool {
    match value {
        Json::Null => true,
        Json::String(text) => text.trim().is_empty(),
        Json::Array(items) => items.iter().all(is_empty),
        Json::Object(fields) => fields.values().all(is_empty),
        Json::Bool(_) | Json::Number(_) => false,
    }
}

fn is_true(value: &Json) -> bool {
    *value == true || *value == "true"
}
