//! Describes a mismatch, with the commands of both ways out of it.

use lifecycle::diagnostics::{Argument, Pulumi, Topic};

use super::{ACCOUNT_LISTS, ALLOWED, Difference, Mismatch, PROFILE, REGION, ROLES, SOURCES};

impl Mismatch<'_> {
    pub(crate) fn message(&self, pulumi: Pulumi<'_>) -> String {
        let differences = [("account", &self.account), ("region", &self.region)];
        let differences = differences.into_iter().filter_map(|(noun, it)| Some(describe(noun, it.as_ref()?)));
        let credentials = if self.list().is_some() { "use credentials that they allow, and " } else { "" };
        format!(
            "a new aws-native resource would go to another account or region than the classic ones:{}\n  \
             If the stack already has aws-native resources, take the second step below: they do not move, so the \
             first would split the stack.\n  \
             next step: to follow the `aws:*` settings, {credentials}run:{}\n  \
             Or, to stay where aws-native is now, run:{}{}",
            lines(differences),
            lines(self.keys_to_copy().into_iter().map(|key| self.copy(key, pulumi))),
            lines(self.confirmations(pulumi)),
            Topic::CLASSIC_SETTINGS
        )
    }

    /// The account list that shows the difference, if no other setting does.
    fn list(&self) -> Option<&'static str> {
        self.account.as_ref().map(|difference| difference.key).filter(|key| ACCOUNT_LISTS.contains(key))
    }

    /// A role needs the credentials that may assume it, and other credentials may come without a region.
    fn keys_to_copy(&self) -> Vec<&'static str> {
        let settings = self.settings;
        let mut keys = Vec::from_iter((!settings.own.contains(REGION)).then_some(REGION));
        if self.account.is_some() || self.region.as_ref().is_some_and(|difference| difference.key == PROFILE) {
            if !settings.has_own(&SOURCES) {
                keys.extend(SOURCES.into_iter().filter(|key| *key != PROFILE || self.has_profile));
            }
            keys.extend(settings.role().filter(|key| ROLES.contains(key) && !settings.has_own(&ROLES)));
            keys.extend(self.list());
        }
        keys.retain(|key| settings.classic.contains_key(*key));
        keys
    }

    /// Prints only a region or a profile. A role may have an external id, which is often stored in clear.
    fn copy(&self, key: &str, pulumi: Pulumi<'_>) -> String {
        let (own, is_secret) = (format!("aws-native:{key}"), self.settings.is_secret(key));
        match self.settings.text(key) {
            Some(value) if !is_secret && [REGION, PROFILE].contains(&key) => {
                pulumi.set_config(&[], &own, Argument::Known(value))
            }
            _ => {
                let is_credential = key != PROFILE && SOURCES.contains(&key);
                pulumi.copy_config(&format!("aws:{key}"), &own, is_secret || is_credential)
            }
        }
    }

    fn confirmations(&self, pulumi: Pulumi<'_>) -> impl Iterator<Item = String> {
        let account = self.account.as_ref().map(|it| (ALLOWED, serde_json::json!([it.in_effect]).to_string()));
        let region = self.region.as_ref().map(|it| (REGION, it.in_effect.clone()));
        let settings = account.into_iter().chain(region);
        settings.map(move |(key, value)| pulumi.set_config(&[], &format!("aws-native:{key}"), Argument::Known(&value)))
    }
}

fn describe(noun: &str, Difference { key, selected, in_effect }: &Difference) -> String {
    let selected = selected.as_ref().map_or_else(|| format!("another {noun}"), |name| format!("the {noun} {name}"));
    format!("the stack sets `aws:{key}` for {selected}, but aws-native uses {in_effect}")
}

fn lines(items: impl Iterator<Item = String>) -> String {
    items.flat_map(|item| ["\n    ".to_owned(), item]).collect()
}
