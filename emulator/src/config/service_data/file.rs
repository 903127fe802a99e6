//! The formats of the files in `data/services/` and of `data/common.yaml`.
//!
//! Every type entry cites a public observation in `reason` and, if possible, `link`. Unknown keys are errors.

#![allow(dead_code, reason = "`reason` and `link` only document the data")]

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use schemars::JsonSchema;
use serde::de::{SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::Value;

use super::template::Template;
use crate::api::error::Code;
use crate::config::Detail;
use crate::faults::action::Class;

/// Behavior of one service that its schemas do not describe.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct ServiceFacts {
    /// The second part of the type names.
    pub(crate) namespace: String,
    /// The service segment of ARNs. Defaults to the lowercase namespace.
    pub(crate) arn: Option<String>,
    /// The letter case of generated names.
    #[serde(default)]
    pub(crate) names: Names,
    /// Whether resources are global, with no region in their ARNs.
    #[serde(default)]
    pub(crate) global: bool,
    #[serde(default)]
    pub(crate) reason: Option<String>,
    #[serde(default)]
    pub(crate) link: Option<String>,
    #[serde(default)]
    pub(crate) ids: Ids,
    /// Templates of generated values for all types of the service, by property name.
    #[serde(default)]
    pub(crate) values: BTreeMap<String, ValueRule>,
    /// ARN formats from the Service Authorization Reference, keyed by the last part of the type name. Placeholders
    /// other than partition, region and account use that reference's names.
    #[serde(default)]
    pub(crate) arns: BTreeMap<String, Template>,
    /// Per-type data, keyed by the last part of the type name.
    #[serde(default, deserialize_with = "shared")]
    #[schemars(with = "BTreeMap<String, TypeFacts>")]
    pub(crate) types: BTreeMap<String, Arc<TypeFacts>>,
}

fn shared<'de, D: Deserializer<'de>>(deserializer: D) -> Result<BTreeMap<String, Arc<TypeFacts>>, D::Error> {
    let types = BTreeMap::<String, TypeFacts>::deserialize(deserializer)?;
    Ok(types.into_iter().map(|(kind, facts)| (kind, Arc::new(facts))).collect())
}

/// How a service spells names that it makes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Names {
    /// Any case.
    #[default]
    Mixed,
    Lower,
}

/// Prefixes of IDs that end with 17 hexadecimal digits.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Ids {
    #[serde(default)]
    pub(crate) reason: Option<String>,
    /// Prefixes by property name.
    #[serde(default)]
    pub(crate) properties: BTreeMap<String, String>,
    /// Prefixes by the last part of the type name.
    #[serde(default)]
    pub(crate) types: BTreeMap<String, String>,
}

/// Behavior of one type that its schema does not describe.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub(crate) struct TypeFacts {
    pub(crate) reason: Option<String>,
    pub(crate) link: Option<String>,
    /// Templates of generated values, by property pointer.
    pub(crate) values: BTreeMap<String, ValueRule>,
    /// Defaults for omitted properties.
    pub(crate) defaults: Vec<DefaultRule>,
    /// Normalization that the service applies to inputs.
    pub(crate) normalize: Vec<Normalize>,
    pub(crate) latency: Latencies,
    /// The detail of models in lists.
    pub(crate) list: Option<Detail>,
    /// The detail of models in events.
    pub(crate) event: Option<Detail>,
    /// Pointers of properties that the service accepts but does not store.
    pub(crate) drops: Vec<String>,
    /// Whether the type is global even if its service is regional.
    pub(crate) global: bool,
    /// Whether names are unique across all accounts and regions.
    pub(crate) everywhere: bool,
    /// Property values that prevent deletion.
    pub(crate) protection: Vec<Protection>,
    /// Update rules for conditionally create-only properties.
    pub(crate) conditional: Vec<ConditionalChange>,
    /// Maps list inputs that are not properties to the properties they filter.
    pub(crate) list_inputs: BTreeMap<String, String>,
    /// Items that the list also returns, in profiles with model facts.
    pub(crate) also_lists: Vec<AlsoListed>,
    /// Whether an update with an empty list of tags fails.
    pub(crate) refuses_empty_tags: bool,
    /// Types of dependent resources whose references do not block a delete.
    pub(crate) deletes_with: Vec<String>,
    /// Properties that reference another resource by a bare identifier.
    pub(crate) plain_identifiers: Vec<String>,
}

/// Items that a list returns although they are not resources of its type and region.
#[derive(Debug, Clone, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct AlsoListed {
    /// The type that has one resource for each item. For the list's own type, these are the resources of other regions.
    pub(crate) each: String,
    /// The prefix of an id that is derived from that resource's. By default, the item has the same identifier.
    #[serde(default)]
    pub(crate) id_prefix: Option<String>,
    /// The error of a read. By default, a read returns the properties that both types have.
    #[serde(default)]
    pub(crate) read_fails: Option<ReadFailure>,
}

/// The error of a read.
#[derive(Debug, Clone, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ReadFailure {
    pub(crate) code: Code,
    pub(crate) message: String,
}

/// A template for a generated value, or a list of cases of which the first applicable one is used.
#[derive(Debug, Clone, JsonSchema)]
#[schemars(untagged)]
pub(crate) enum ValueRule {
    One(Template),
    Cases(Vec<ValueCase>),
}

/// A conditional template.
#[derive(Debug, Clone, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ValueCase {
    pub(crate) value: Template,
    /// An optional condition.
    #[serde(default)]
    pub(crate) when: Option<When>,
}

impl<'de> Deserialize<'de> for ValueRule {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<ValueRule, D::Error> {
        deserializer.deserialize_any(ValueRuleVisitor)
    }
}

struct ValueRuleVisitor;

impl<'de> Visitor<'de> for ValueRuleVisitor {
    type Value = ValueRule;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a template or a list of templates with conditions")
    }

    fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<ValueRule, E> {
        Template::parse(text).map(ValueRule::One).map_err(E::custom)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<ValueRule, A::Error> {
        let mut cases = Vec::new();
        while let Some(case) = items.next_element()? {
            cases.push(case);
        }
        Ok(ValueRule::Cases(cases))
    }
}

/// A default value.
#[derive(Debug, Clone, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DefaultRule {
    pub(crate) path: String,
    pub(crate) value: Value,
    /// An optional condition.
    #[serde(default)]
    pub(crate) when: Option<When>,
    #[serde(default)]
    pub(crate) reason: Option<String>,
    #[serde(default)]
    pub(crate) link: Option<String>,
}

/// A condition on another property. Set one of `is`, `absent` and `present`.
#[derive(Debug, Clone, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct When {
    pub(crate) path: String,
    #[serde(default)]
    pub(crate) is: Option<Value>,
    #[serde(default)]
    pub(crate) absent: bool,
    #[serde(default)]
    pub(crate) present: bool,
}

/// A normalization rule for one property.
#[derive(Debug, Clone, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Normalize {
    pub(crate) path: String,
    pub(crate) to: Conversion,
}

/// A conversion that a service applies to a value.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Conversion {
    Lower,
    Upper,
    NoTrailingSlash,
    NoTrailingDot,
    TrailingDot,
    TrailingNewline,
    JsonObject,
    JsonText,
    Text,
    /// A bare name becomes an ARN; `{value}` in the template is the name.
    Arn(Template),
    /// A KMS key ID or alias becomes the key's ARN.
    KeyArn,
    /// An ARN becomes the name after its resource type.
    NameOfArn,
    /// A JSON document in a string gets other whitespace and key order.
    ReformattedJson,
    /// One specific value becomes another, as `LATEST` becomes a version number.
    Alias {
        from: String,
        to: String,
    },
}

/// Latency classes by operation.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Latencies {
    /// The class of creates.
    pub create: Option<Class>,
    /// The class of updates.
    pub update: Option<Class>,
    /// The class of deletes.
    pub delete: Option<Class>,
}

/// A property value that prevents deletion.
#[derive(Debug, Clone, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Protection {
    pub(crate) property: String,
    pub(crate) is: Value,
}

/// An update rule for a conditionally create-only property.
#[derive(Debug, Clone, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ConditionalChange {
    pub(crate) path: String,
    pub(crate) rule: ChangeRule,
}

/// The changes that a property allows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum ChangeRule {
    Never,
    NeverDecreases,
    NeverIncreases,
}

/// Data that applies to every type.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct CommonFacts {
    pub(crate) reason: String,
    pub(crate) protection: Vec<Protection>,
    /// Templates for references to other services' resources, by property name.
    pub(crate) values: BTreeMap<String, ValueRule>,
}
