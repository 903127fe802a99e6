//! `equality.yaml`: properties whose values a service normalizes.

use cfn::Node;
use cfn::schema::JsonType;
use metadata::model::EqualityHint;
use schemars::JsonSchema;
use serde::Deserialize;

use crate::source::yaml::Located;

/// A custom comparison for some inputs.
#[derive(Debug, Clone, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct EqualityRule {
    /// The comparison.
    pub(crate) hint: Hint,
    /// Exact CloudFormation property names. They match at any depth outside maps if the hint applies to their type.
    #[serde(default)]
    pub(crate) names: Vec<Located<String>>,
    /// Individual properties.
    #[serde(default)]
    pub(crate) paths: Vec<Located<TypePath>>,
    /// The service behavior that justifies the rule.
    pub(crate) reason: String,
    /// Link to supporting documentation.
    pub(crate) link: String,
}

/// A property of one type.
#[derive(Debug, Clone, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct TypePath {
    /// CloudFormation type name.
    #[serde(rename = "type")]
    pub(crate) cfn_type: String,
    /// CloudFormation property path, separated by `/`, with `*` for list elements.
    pub(crate) path: String,
}

/// A kind of equivalence between values.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Hint {
    /// A name or ID equals the ARN that ends in it.
    ArnOrId,
    /// Case is ignored.
    CaseInsensitive,
    /// A JSON string, whose whitespace and key order are ignored.
    JsonDocument,
    /// An IAM policy document: order is ignored, and a value equals a list of that value.
    PolicyDocument,
    /// The trailing dot of a domain name is ignored.
    TrailingDot,
    /// A number equals its string representation.
    NumberAsText,
    /// The service completes a version: `8.0` matches `8.0.35`.
    VersionPrefix,
}

impl Hint {
    pub(crate) fn model(self) -> EqualityHint {
        match self {
            Self::ArnOrId => EqualityHint::ArnOrId,
            Self::CaseInsensitive => EqualityHint::CaseInsensitive,
            Self::JsonDocument => EqualityHint::JsonDocument,
            Self::PolicyDocument => EqualityHint::PolicyDocument,
            Self::TrailingDot => EqualityHint::TrailingDot,
            Self::NumberAsText => EqualityHint::NumberAsText,
            Self::VersionPrefix => EqualityHint::VersionPrefix,
        }
    }

    /// Whether the hint applies to values of this schema.
    pub(crate) fn fits(self, node: &Node) -> bool {
        let has = |ty| node.types.contains(ty);
        match self {
            Self::ArnOrId | Self::CaseInsensitive | Self::TrailingDot | Self::VersionPrefix => has(JsonType::String),
            Self::JsonDocument | Self::PolicyDocument => {
                has(JsonType::String) || has(JsonType::Object) || node.types.is_empty()
            }
            Self::NumberAsText => has(JsonType::String) || has(JsonType::Number) || has(JsonType::Integer),
        }
    }
}

/// Returns a property's rule index, index within the rule, and hint. Paths take precedence over names.
pub(crate) fn rule(rules: &[Located<EqualityRule>], cfn_type: &str, path: &str) -> Option<(usize, usize, Hint)> {
    let is_match = |one: &Located<TypePath>| one.value.cfn_type == cfn_type && one.value.path == path;
    let by_path = rules.iter().enumerate().find_map(|(index, rule)| {
        let position = rule.value.paths.iter().position(is_match)?;
        Some((index, rule.value.names.len() + position, rule.value.hint))
    });
    let name = path.rsplit('/').find(|segment| *segment != "*").unwrap_or_default();
    by_path.or_else(|| {
        rules.iter().enumerate().find_map(|(index, rule)| {
            let position = rule.value.names.iter().position(|known| known.value == name)?;
            Some((index, position, rule.value.hint))
        })
    })
}
