//! The settings that decide where a resource is looked for, whether it may lose its data, and which rules it may break.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};

use lifecycle::diagnostics::{Argument, ProviderFlags};
use value::{Map, Urn};

use super::consent::Consents;
use super::protection::{self, Protection};
use super::{ConfigError, IgnoredRules, inherit, parse, region, unlisted_items};

/// In a provider's stored inputs, the region that it had before a move. A final `?` marks a guess.
pub const FORMER_REGION: &str = "__formerRegion";

#[derive(Debug, Clone, Default, PartialEq)]
pub struct StackSettings {
    pub is_region_secret: bool,
    is_profile_secret: bool,
    pub ignored_rules: IgnoredRules,
    pub protects_data: Option<bool>,
    allowed_losses: Vec<String>,
    /// False if the program passes `protectData` to the provider, which then ignores the config's `allowDataLoss`.
    pub follows_stack: bool,
    pub consents: Consents,
    /// Whether each item stays.
    pub unlisted_items: BTreeMap<String, bool>,
}

impl StackSettings {
    /// Reads a provider's inputs. `stack_json` is [`inherit::VARIABLE`].
    ///
    /// The stack's config is newer than a provider's inputs, which a destroy takes from the state.
    pub fn read(values: &Map, urn: Option<&Urn>, stack_json: &str) -> Result<Self, ConfigError> {
        let (own, run) = (Protection::read(values)?, Protection::of_run(stack_json)?);
        let is_default = urn.and_then(inherit::default_provider_package) == Some("aws-native");
        let (in_code, deployed) =
            if is_default { (Protection::default(), own) } else { (own, Protection::stored_in(values)?) };
        let follows_stack = in_code.flag.is_none();
        let config = protection::stack_config(stack_json);
        let consents = [protection::consents(values)?, protection::consents(&config)?];
        let of_stack = if follows_stack { run.or_deployed(deployed) } else { Protection::default() };
        Ok(Self {
            is_region_secret: parse::Reader::new(values).is_secret("region"),
            is_profile_secret: parse::Reader::new(values).is_secret("profile"),
            ignored_rules: IgnoredRules::read(values)?,
            protects_data: in_code.flag.or(of_stack.flag),
            follows_stack,
            consents: consents.into_iter().flatten().collect(),
            unlisted_items: unlisted_items::read(&config)?.into_iter().chain(unlisted_items::read(values)?).collect(),
            allowed_losses: in_code.into_exemptions().chain(of_stack.into_exemptions()).collect(),
        })
    }

    /// The value of `protectData`, and whether `allowDataLoss` makes exceptions.
    pub fn protection(&self) -> (Option<bool>, bool) {
        (self.protects_data, !self.allowed_losses.is_empty())
    }

    /// The flags of the commands for the provider `urn`, without its secrets. An engine that sends no URN gets those of
    /// a default provider.
    pub fn flags(&self, urn: Option<&Urn>, region: &str, profile: Option<&str>) -> ProviderFlags {
        ProviderFlags::new(
            urn.is_some_and(|urn| inherit::default_provider_package(urn).is_none()),
            if self.is_region_secret { Argument::Placeholder("REGION") } else { Argument::Known(region) },
            profile
                .map(|it| if self.is_profile_secret { Argument::Placeholder("PROFILE") } else { Argument::Known(it) }),
        )
    }

    /// The items of `allowDataLoss`.
    pub fn into_exemptions(self) -> Vec<String> {
        self.allowed_losses
    }

    /// Whether `allowDataLoss` lists this resource.
    pub fn exempts(&self, urn: &Urn) -> bool {
        self.allowed_losses.iter().any(|name| name == urn.name() || name == urn.as_str())
    }
}

/// A region in which a resource may exist whose state shows none.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct FormerRegion {
    pub name: String,
    /// Whether this provider's own inputs record it. Otherwise a resource there counts only with a generated id.
    pub is_trusted: bool,
}

/// The former regions that DiffConfig and Configure have shown in one run.
#[derive(Default)]
pub struct FormerRegions(Mutex<BTreeSet<FormerRegion>>);

impl FormerRegions {
    /// Adds the regions in a provider's inputs: its own ones, or the old side of a DiffConfig.
    pub fn add(&self, inputs: &Map, are_own: bool) {
        let stored = inputs.get(FORMER_REGION).and_then(|region| region.unsecret().as_str());
        let stored = stored.map(|text| (text.trim_end_matches('?').to_owned(), are_own && !text.ends_with('?')));
        let configured = region::configured(inputs).ok().flatten().filter(|_| !are_own).map(|name| (name, false));
        let regions = stored.into_iter().chain(configured).map(|(name, is_trusted)| FormerRegion { name, is_trusted });
        self.0.lock().unwrap_or_else(PoisonError::into_inner).extend(regions);
    }

    pub fn other_than(&self, current: &str) -> Vec<FormerRegion> {
        let regions = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        regions.iter().filter(|former| !region::is_same(&former.name, current)).cloned().collect()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn config_covers_every_provider_and_lifts_no_protection_in_code() {
        let protects = json!({"protectData": "true"});
        let allows = json!({"protectData": "true", "allowDataLoss": r#"["orders"]"#});
        let groups = json!({"protectData": "true", "allowDataLoss": r#"["a", null, {"x": "b", "y": "orders"}]"#});
        let lifts = json!({"protectData": "false"});
        for (provider, own, config, expected) in [
            ("east", &json!({}), &protects, true),
            ("east", &json!({}), &allows, false),
            ("east", &json!({"allowDataLoss": ["other"]}), &protects, true),
            ("east", &json!({"allowDataLoss": ["orders"]}), &protects, false),
            ("east", &json!({}), &groups, false),
            ("east", &protects, &allows, true),
            ("east", &protects, &lifts, true),
            ("east", &lifts, &protects, false),
            ("default", &json!({}), &protects, true),
            ("default", &protects, &json!({}), true),
            ("default_1_84_0", &protects, &allows, false),
            ("default", &allows, &protects, true),
            ("default", &allows, &json!({"allowDataLoss": "[]"}), true),
            ("default", &protects, &lifts, false),
        ] {
            let urn = |token, name| Urn::new("dev", "test", None, token, name).unwrap();
            let args = value::json::from_json(own).as_object().cloned().unwrap();
            let provider_urn = urn("pulumi:providers:aws-native", provider);
            let settings = StackSettings::read(&args, Some(&provider_urn), &config.to_string());
            let settings = settings.unwrap();
            let is_protected =
                settings.protects_data == Some(true) && !settings.exempts(&urn("aws-native:dynamodb:Table", "orders"));
            assert_eq!(is_protected, expected, "{provider} {own} {config}");
        }
    }
}
