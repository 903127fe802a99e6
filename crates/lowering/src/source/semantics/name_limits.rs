//! `name-limits.yaml`: name constraints that schemas omit or get wrong.
//!
//! An entry may agree with its schema. AWS adds limits in most weeks, and a refresh must not need an edit for that.

use metadata::model::{self, AutoName};
use schemars::JsonSchema;
use serde::Deserialize;

/// Name constraints of one type. Omitted fields default to the schema's.
#[derive(Debug, Clone, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NameLimit {
    /// CloudFormation type name.
    #[serde(rename = "type")]
    pub(crate) cfn_type: String,
    /// CloudFormation name of the property that gets a generated name.
    pub(crate) property: String,
    /// Minimum length in bytes.
    pub(crate) min: Option<u32>,
    /// Maximum length in bytes.
    pub(crate) max: Option<u32>,
    /// `lower` if the service rejects uppercase letters.
    pub(crate) letters: Option<Letters>,
    /// Overrides the separator derived from the schema's pattern.
    pub(crate) separator: Option<Separator>,
    /// A suffix that another property requires.
    pub(crate) suffix: Option<Suffix>,
    /// The constraints that the Go provider's metadata also has. Do not add to this list.
    #[serde(default)]
    pub(crate) published: Vec<Published>,
    /// Link to the documentation of the limit.
    pub(crate) link: String,
    /// A free-form note.
    pub note: Option<String>,
}

/// The letter case that a service allows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Letters {
    /// Lowercase only.
    Lower,
}

/// The separator in a generated name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Separator {
    /// `-`, if the service accepts it although the pattern does not.
    Dash,
    /// `_`.
    Underscore,
    /// No separator.
    Nothing,
}

/// A suffix required when another property is true. It counts toward the maximum length.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Suffix {
    /// SDK name of the other property.
    pub(crate) when: String,
    /// The suffix.
    pub(crate) text: String,
}

/// A part of an entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Published {
    /// `min` and `max`.
    Lengths,
    /// `suffix`.
    Suffix,
}

impl NameLimit {
    /// Applies the published suffix, and the published lengths that the schema omits.
    pub(crate) fn publish(&self, name: &mut AutoName) {
        if self.published.contains(&Published::Lengths) {
            for (length, limit) in [(&mut name.min_length, self.min), (&mut name.max_length, self.max)] {
                if let (0, Some(limit)) = (*length, limit) {
                    *length = limit;
                }
            }
        }
        if self.published.contains(&Published::Suffix) {
            name.suffix_rule = self.suffix.as_ref().map(Suffix::rule);
        }
    }

    /// Applies all constraints to `name`.
    pub(crate) fn complete(&self, name: &mut AutoName) {
        name.min_length = self.min.unwrap_or(name.min_length);
        name.max_length = self.max.unwrap_or(name.max_length);
        name.form.lower_case |= self.letters == Some(Letters::Lower);
        if let Some(separator) = self.separator {
            name.form.separator = match separator {
                Separator::Dash => model::Separator::Dash,
                Separator::Underscore => model::Separator::Underscore,
                Separator::Nothing => model::Separator::Nothing,
            };
        }
        if let Some(suffix) = &self.suffix {
            name.suffix_rule = Some(suffix.rule());
        }
    }
}

impl Suffix {
    fn rule(&self) -> model::SuffixRule {
        model::SuffixRule { field: self.when.clone(), equals: true, suffix: self.text.clone() }
    }
}
