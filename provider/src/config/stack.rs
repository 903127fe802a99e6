//! The settings that decide whether a resource may move or lose its data.

use std::collections::BTreeMap;

use value::{Map, Urn};

use super::former_region::FormerRegion;
use super::{ConfigError, parse, region};

/// They are apart from [`super::Configuration`], which is released and cannot gain a field.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct StackSettings {
    /// Whether the provider's inputs have a region. One from the environment moves nothing.
    pub(crate) has_region: bool,
    pub(crate) is_region_secret: bool,
    pub(crate) former_region: Option<FormerRegion>,
    protects_data: bool,
    allowed_losses: Vec<String>,
}

impl StackSettings {
    /// Reads the arguments of Configure; see [`super::read`].
    pub(crate) fn read(args: &Map, variables: &BTreeMap<String, String>) -> Result<Self, ConfigError> {
        let values = parse::merge(args, variables);
        let reader = parse::Reader::new(&values);
        Ok(Self {
            has_region: region::configured(&values)?.is_some(),
            is_region_secret: reader.is_secret("region"),
            former_region: FormerRegion::stored(&values),
            protects_data: reader.boolean("protectData")?.unwrap_or(false),
            allowed_losses: reader.strings("allowDataLoss")?.unwrap_or_default(),
        })
    }

    /// Whether `protectData` applies to this resource.
    pub(crate) fn protects_data_of(&self, urn: &Urn) -> bool {
        self.protects_data && !self.allowed_losses.iter().any(|name| name == urn.name() || name == urn.as_str())
    }
}
