//! `sets.yaml`: lists that services treat as sets although the schema does not declare it, and the opposite.

use schemars::JsonSchema;
use serde::Deserialize;

use crate::source::yaml::Located;

/// Rules that identify sets.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct SetRules {
    /// Rules by the property's name.
    pub(crate) rules: Vec<Located<SetRule>>,
    /// Ordered lists that a rule or the schema would otherwise make sets.
    #[serde(default)]
    pub(crate) exceptions: Vec<Located<SetException>>,
}

/// Lists with these names are sets, at any depth outside maps.
#[derive(Debug, Clone, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct SetRule {
    /// `Name` for lists of strings in every type; `AWS::Service::Type/Name` for any list in one type.
    pub(crate) names: Vec<Located<String>>,
    /// The reason that order is irrelevant.
    pub(crate) reason: String,
    /// Link to supporting documentation.
    pub(crate) link: String,
}

/// An ordered list that matches a rule or has `insertionOrder: false`.
#[derive(Debug, Clone, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct SetException {
    /// CloudFormation type name.
    #[serde(rename = "type")]
    pub(crate) cfn_type: String,
    /// CloudFormation property path, separated by `/`, with `*` for list elements.
    pub(crate) path: String,
    /// The reason that order matters.
    pub(crate) reason: String,
    /// Link to supporting documentation.
    pub(crate) link: String,
}

impl SetRules {
    /// Returns the indices of the rule and name that match the list at `path`.
    pub(crate) fn rule(&self, cfn_type: &str, path: &str, of_strings: bool) -> Option<(usize, usize)> {
        let name = path.rsplit('/').find(|segment| *segment != "*")?;
        let applies = |known: &str| match known.strip_suffix(name) {
            Some("") => of_strings,
            Some(owner) => owner.strip_suffix('/') == Some(cfn_type),
            None => false,
        };
        self.rules.iter().enumerate().find_map(|(index, rule)| {
            let position = rule.value.names.iter().position(|known| applies(&known.value))?;
            Some((index, position))
        })
    }

    /// Returns the index of the exception for the list at `path`.
    pub(crate) fn exception(&self, cfn_type: &str, path: &str) -> Option<usize> {
        let is_match =
            |exception: &Located<SetException>| exception.value.cfn_type == cfn_type && exception.value.path == path;
        self.exceptions.iter().position(is_match)
    }
}
