//! The rule that a stack's AWS resources are managed only in the account and region that have them.
//!
//! Elsewhere they appear deleted: a refresh or a Destroy would remove them from the state and leave them in AWS.

use std::collections::BTreeSet;
use std::fmt;

use serde_json::Value as Json;

use crate::artifact::{Settings, digest};
use crate::error::{Error, Result};

/// The stack tag of an AWS provider has this prefix and the value `ACCOUNT/REGION`.
pub(crate) const TAG_PREFIX: &str = "ubx:location:";

/// A part is `None` if it is unknown.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Location {
    pub account: Option<String>,
    pub region: Option<String>,
}

impl Location {
    pub(crate) fn from_tag(value: &str) -> Self {
        let (account, region) = value.split_once('/').unwrap_or((value, ""));
        let known = |part: &str| (!part.is_empty()).then(|| part.to_owned());
        Self { account: known(account), region: known(region) }
    }

    pub(crate) fn to_tag(&self) -> String {
        format!("{}/{}", self.account.as_deref().unwrap_or_default(), self.region.as_deref().unwrap_or_default())
    }

    /// Infers the location of a provider without a tag. One ARN that agrees with `current` suffices, because global
    /// services have theirs in a fixed region.
    pub(crate) fn from_arns(arns: &[String], current: &Self) -> Self {
        let is_account = |part: &String| part.len() == 12 && part.bytes().all(|byte| byte.is_ascii_digit());
        let parts = |index| arns.iter().filter_map(move |arn| arn.split(':').nth(index)).map(String::from);
        let choose = |mut found: BTreeSet<String>, current: &Option<String>| {
            current.clone().filter(|current| found.contains(current)).or_else(|| found.pop_first())
        };
        Self {
            account: choose(parts(4).filter(is_account).collect(), &current.account),
            region: choose(parts(3).filter(|part| part.contains('-')).collect(), &current.region),
        }
    }

    /// Fills the unknown parts from `other`.
    pub(crate) fn or(self, other: &Self) -> Self {
        Self {
            account: self.account.or_else(|| other.account.clone()),
            region: self.region.or_else(|| other.region.clone()),
        }
    }

    /// Rejects a `current` location that contradicts this one. `source` names the origin of `current`.
    pub(crate) fn check(&self, current: &Self, provider: &str, source: &str, advice: &str) -> Result<()> {
        let differs = |old: &Option<String>, new: &Option<String>| old.is_some() && new.is_some() && old != new;
        if !differs(&self.account, &current.account) && !differs(&self.region, &current.region) {
            return Ok(());
        }
        let reason =
            format!("its resources are in {self}, but {source} selects {current}; nothing was changed; {advice}");
        Err(Error::invalid(format!("provider {provider:?}"), reason))
    }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = [("account", &self.account), ("region", &self.region)];
        let known = parts.iter().filter_map(|(noun, part)| Some(format!("{noun} {}", part.as_ref()?)));
        f.write_str(&Vec::from_iter(known).join(", "))
    }
}

/// Returns the name of a provider's tag. It depends on the configured region, as the tags of earlier releases do.
pub(crate) fn tag(provider: &str, settings: &Settings) -> String {
    format!("{TAG_PREFIX}{:.16}", digest([provider, &configured_region(settings).unwrap_or_default()]))
}

/// Returns an empty string for a region that is secret or computed.
fn configured_region(settings: &Settings) -> Option<String> {
    match settings.get("region")? {
        Json::String(region) => Some(region.trim().to_ascii_lowercase()).filter(|region| !region.is_empty()),
        Json::Null => None,
        _ => Some(String::new()),
    }
}
