//! `protectData` and `allowDataLoss`, and the copy of the stack's values that an explicit provider stores.
//!
//! A destroy may run without the stack's config, as it always does under SST. The copy has a private key, because under
//! their own names the settings would count as set in the program, which the config cannot override.
//!
//! CheckConfig adds `__stackProtection` to the inputs of every explicit provider, including a package's, as in
//! `{"protectData": true, "allowDataLoss": ["orders"]}`. Both fields are optional, and neither is secret. CheckConfig
//! computes the key anew each time, omits it without the settings, and preserves the old value if one of them is
//! invalid. DiffConfig reports a change of it as an update, because the engine configures an unchanged provider with
//! its old inputs.
//!
//! The stored `protectData` applies unless the run sets `protectData` itself. The stored `allowDataLoss` is ignored if
//! the run sets either setting, even to an empty list. A provider to which the program passes `protectData` ignores the
//! key, as does the Go provider.
//!
//! The stack's [consents](super::consent) apply to every provider, and none stores them: a changed input of a provider
//! would invalidate a saved plan.

use std::collections::BTreeMap;

use value::{Map, Urn, Value};

use super::parse::Reader;
use super::{ConfigError, UNLISTED_ITEMS, consent, inherit};

/// The key of the copy in an explicit provider's inputs.
pub const KEY: &str = "__stackProtection";

/// The inputs of a provider that decide on a loss.
pub const KEYS: [&str; 4] = [FLAG, LOSSES, consent::SETTING, KEY];

const FLAG: &str = "protectData";
const LOSSES: &str = "allowDataLoss";

/// The two settings, as one source has them.
#[derive(Default)]
pub(super) struct Protection {
    pub(super) flag: Option<bool>,
    /// The names in `allowDataLoss`. An empty list counts as set.
    losses: Option<Vec<String>>,
}

impl Protection {
    pub(super) fn read(values: &Map) -> Result<Self, ConfigError> {
        let reader = Reader::new(values);
        let (flag, losses) = (reader.boolean(FLAG)?, reader.string_groups(LOSSES)?);
        Ok(Self { flag, losses: reader.get(LOSSES).map(|_| losses.concat()) })
    }

    /// Reads this run's config. `stack_json` is [`inherit::VARIABLE`].
    pub(super) fn of_run(stack_json: &str) -> Result<Self, ConfigError> {
        Self::read(&stack_config(stack_json))
    }

    /// Reads the copy in a provider's inputs.
    pub(super) fn stored_in(inputs: &Map) -> Result<Self, ConfigError> {
        inputs.get(KEY).and_then(|copy| copy.unsecret().as_object()).map_or_else(|| Ok(Self::default()), Self::read)
    }

    /// Completes a run's settings with the last deployment's. Its exemptions lapse if the run has either setting.
    pub(super) fn or_deployed(self, deployed: Self) -> Self {
        if self.flag.is_none() && self.losses.is_none() {
            return deployed;
        }
        Self { flag: self.flag.or(deployed.flag), ..self }
    }

    /// The exempt URNs and logical names.
    pub(super) fn into_exemptions(self) -> impl Iterator<Item = String> {
        self.losses.into_iter().flatten()
    }
}

/// This run's config. `stack_json` is [`inherit::VARIABLE`].
pub(super) fn stack_config(stack_json: &str) -> Map {
    let config: BTreeMap<String, String> = serde_json::from_str(stack_json).unwrap_or_default();
    config.into_iter().map(|(key, text)| (key, Value::from(text))).collect()
}

/// The keys and values of the consents in one source.
pub(super) fn consents(values: &Map) -> Result<BTreeMap<String, String>, ConfigError> {
    let consents = Reader::new(values).object(consent::SETTING);
    let consents = consents.and_then(|it| Reader::nested(&it.unwrap_or_default(), consent::SETTING).string_map());
    consents.map_err(|error| match error {
        ConfigError::Shape { key, reason } => ConfigError::Shape {
            key,
            reason: format!("{reason}; remove the setting, and the next run prints each consent that it needs"),
        },
        other => other,
    })
}

/// The keys that CheckConfig removes from the inputs of the provider `urn`.
///
/// `ignoreChanges` can carry the old copy over. An attached provider gets no `stack_json`, so it needs the consents and
/// answers in its inputs.
pub fn unstored(urn: Option<&Urn>, stack_json: &str) -> impl Iterator<Item = &'static str> + use<> {
    let is_default = urn.and_then(inherit::default_provider_package) == Some("aws-native");
    let config = stack_config(stack_json);
    let answers =
        [consent::SETTING, UNLISTED_ITEMS].into_iter().filter(move |key| is_default && config.contains_key(*key));
    std::iter::once(KEY).chain(answers)
}

/// The value of [`KEY`] that CheckConfig gives the provider `urn`. A default provider has the settings themselves.
pub fn to_store(urn: &Urn, olds: &Map, stack_json: &str) -> Option<Value> {
    if inherit::default_provider_package(urn).is_some() {
        return None;
    }
    // Configure rejects an invalid setting, but the engine may store the provider before it sees that error.
    let Ok(run) = Protection::of_run(stack_json) else { return olds.get(KEY).cloned() };

    let mut copy = Map::new();
    copy.extend(run.flag.map(|flag| (FLAG.to_owned(), Value::from(flag))));
    let names = Vec::from_iter(run.into_exemptions().map(Value::from));
    if !names.is_empty() {
        copy.insert(LOSSES.to_owned(), names.into());
    }
    (!copy.is_empty()).then(|| copy.into())
}
