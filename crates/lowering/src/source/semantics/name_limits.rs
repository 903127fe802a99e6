//! `name-limits.yaml`: name constraints that schemas omit or get wrong.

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
    /// Lengths that the pinned schemas now declare. They are retained for parity on older schemas
    /// (`codegen/compat/README.md`).
    #[serde(default)]
    pub(crate) stated: Vec<Length>,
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

/// One of the two lengths of an entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Length {
    /// `min`.
    Min,
    /// `max`.
    Max,
}

impl Length {
    fn part(self) -> &'static str {
        match self {
            Length::Min => "min",
            Length::Max => "max",
        }
    }
}

impl NameLimit {
    /// Reports mismatches between the `redundant` fields and those declared in `stated`.
    pub(crate) fn faults(&self, redundant: &[&'static str]) -> Vec<String> {
        let stated: Vec<_> = self.stated.iter().map(|length| length.part()).collect();
        let redundant_parts = redundant.iter().filter(|part| !stated.contains(part));
        let redundant_parts = redundant_parts.map(|part| format!("{part} of {} repeats the schema", self.cfn_type));
        let unstated = stated.iter().filter(|part| !redundant.contains(part));
        let unstated = unstated.map(|part| format!("the schema of {} does not state {part}", self.cfn_type));
        redundant_parts.chain(unstated).collect()
    }

    /// Applies the published suffix, and the published lengths that the schema omits. Returns the lengths applied.
    pub(crate) fn publish(&self, name: &mut AutoName) -> Vec<&'static str> {
        let mut effective = Vec::new();
        if self.published.contains(&Published::Lengths) {
            let lengths = [("min", &mut name.min_length, self.min), ("max", &mut name.max_length, self.max)];
            for (part, length, limit) in lengths {
                if let (0, Some(limit @ 1..)) = (*length, limit) {
                    *length = limit;
                    effective.push(part);
                }
            }
        }
        if self.published.contains(&Published::Suffix) {
            name.suffix_rule = self.suffix.as_ref().map(Suffix::rule);
        }
        effective
    }

    /// Applies all constraints to `name`. Returns the fields that had no effect.
    pub(crate) fn complete(&self, name: &mut AutoName) -> Vec<&'static str> {
        let mut redundant = Vec::new();
        if let Some(min) = self.min {
            set(&mut name.min_length, min, "min", &mut redundant);
        }
        if let Some(max) = self.max {
            set(&mut name.max_length, max, "max", &mut redundant);
        }
        if let Some(Letters::Lower) = self.letters {
            set(&mut name.form.lower_case, true, "letters", &mut redundant);
        }
        if let Some(separator) = self.separator {
            let separator = match separator {
                Separator::Dash => model::Separator::Dash,
                Separator::Underscore => model::Separator::Underscore,
                Separator::Nothing => model::Separator::Nothing,
            };
            set(&mut name.form.separator, separator, "separator", &mut redundant);
        }
        if let Some(suffix) = &self.suffix {
            name.suffix_rule = Some(suffix.rule());
        }
        redundant
    }
}

fn set<T: PartialEq>(target: &mut T, value: T, part: &'static str, redundant: &mut Vec<&'static str>) {
    if *target == value {
        redundant.push(part);
    }
    *target = value;
}

impl Suffix {
    fn rule(&self) -> model::SuffixRule {
        model::SuffixRule { field: self.when.clone(), equals: true, suffix: self.text.clone() }
    }
}
