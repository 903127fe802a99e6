//! Fault rules and their selectors, as written in profiles and admin requests.

use std::fmt;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::{Error as _, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::action::Action;
use super::glob::Glob;
use super::span::Span;
use crate::api::NAMES;
use crate::codec::{json, typed, yaml};

/// A fault injection rule.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Rule {
    /// The rule's name in logs. Defaults to `rule-N`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// The calls to match. Defaults to all calls.
    #[serde(default)]
    pub when: Selector,
    /// The fault to inject.
    pub then: Action,
}

impl Rule {
    /// Creates a rule that fires on every call to which its action applies.
    pub fn new(then: Action) -> Rule {
        Rule { id: None, when: Selector::default(), then }
    }

    /// Parses one rule or a list of rules from YAML or JSON.
    ///
    /// # Errors
    ///
    /// Returns the parse error with its line and column.
    pub fn read(text: &str) -> Result<Vec<Rule>, String> {
        let text = text.trim_start_matches('\u{feff}');
        let mut content = text.lines().map(|line| line.strip_prefix("---").unwrap_or(line).trim_start());
        let first_line = content.find(|line| !line.is_empty() && !line.starts_with('#'));
        let is_list = first_line.is_some_and(|line| line.starts_with(['-', '[']));
        let from_yaml =
            || if is_list { yaml::read("rules", text) } else { yaml::read("rule", text).map(|rule| vec![rule]) };
        if json::parse(text).is_err() {
            return from_yaml().map_err(|error| error.to_string());
        }
        // JSON allows some characters that YAML does not, while the YAML parser converts more scalars.
        let from_json = if is_list { typed::from_str(text) } else { typed::from_str(text).map(|rule| vec![rule]) };
        from_json.or_else(|error| from_yaml().map_err(|_| error))
    }
}

/// Selects the calls on which a rule fires. All given conditions must hold.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub struct Selector {
    /// An operation or a list of them: an API name, or create, update, delete, read, list, poll, any.
    pub operation: Operations,
    /// A wildcard pattern for the type name. A poll has the type of its request.
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    pub type_name: Option<Glob>,
    /// A wildcard pattern for the identifier. A create has an identifier only once it is accepted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub identifier: Option<Glob>,
    /// A wildcard pattern for the account.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub account: Option<Glob>,
    /// A wildcard pattern for the region.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub region: Option<Glob>,
    /// The digest of the call's content, as shown in the log. Used by replayed rules.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// Fires only on the Nth match, starting at 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nth: Option<u64>,
    /// Fires on every Nth match.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub every: Option<u64>,
    /// Skips the first N matches.
    #[serde(skip_serializing_if = "is_zero")]
    pub after: u64,
    /// Fires at most N times.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub times: Option<u64>,
    /// The probability of firing, from 0 to 1. The seed and the call's content determine the result.
    #[serde(deserialize_with = "fraction", skip_serializing_if = "is_one")]
    pub probability: f64,
    /// The counter used by `nth`, `every`, `after` and `times`.
    #[serde(skip_serializing_if = "Per::is_rule")]
    pub per: Per,
    /// Starts matching this long after the rule was added, in emulator time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<Span>,
    /// Stops matching this long after the rule was added, in emulator time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<Span>,
}

impl Default for Selector {
    fn default() -> Selector {
        Selector {
            operation: Operations::default(),
            type_name: None,
            identifier: None,
            account: None,
            region: None,
            subject: None,
            nth: None,
            every: None,
            after: 0,
            times: None,
            probability: 1.0,
            per: Per::Rule,
            from: None,
            until: None,
        }
    }
}

fn is_zero(count: &u64) -> bool {
    *count == 0
}

fn is_one(fraction: &f64) -> bool {
    *fraction >= 1.0
}

pub(crate) fn fraction<'de, D: Deserializer<'de>>(deserializer: D) -> Result<f64, D::Error> {
    let fraction = f64::deserialize(deserializer)?;
    if (0.0..=1.0).contains(&fraction) { Ok(fraction) } else { Err(D::Error::custom("expected a number from 0 to 1")) }
}

/// The scope of a rule's match counter.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Per {
    /// One counter for the rule, incremented in call order.
    #[default]
    Rule,
    /// One counter for each distinct call content, independent of other calls.
    Subject,
}

impl Per {
    fn is_rule(&self) -> bool {
        *self == Per::Rule
    }
}

/// A set of operations.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Operations(Vec<Glob>);

/// Short names of operations.
const SHORT_NAMES: [(&str, &str); 7] = [
    ("create", "CreateResource"),
    ("update", "UpdateResource"),
    ("delete", "DeleteResource"),
    ("read", "GetResource"),
    ("list", "ListResources"),
    ("poll", "GetResourceRequestStatus"),
    ("any", "*"),
];

impl Operations {
    /// Creates a set from API names or short names.
    ///
    /// # Errors
    ///
    /// Fails on the first unknown name.
    pub fn of(names: &[&str]) -> Result<Operations, String> {
        names.iter().map(|name| operation(name)).collect::<Result<Vec<Glob>, String>>().map(Operations)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn contains(&self, name: &str) -> bool {
        self.0.iter().any(|glob| glob.matches(name))
    }
}

impl Default for Operations {
    fn default() -> Operations {
        Operations(vec![Glob::new("*")])
    }
}

fn operation(name: &str) -> Result<Glob, String> {
    let full = SHORT_NAMES.iter().find(|(short, _)| *short == name).map_or(name, |(_, full)| *full);
    if full == "*" || NAMES.contains(&full) {
        return Ok(Glob::new(full));
    }
    let short: Vec<&str> = SHORT_NAMES.iter().map(|(short, _)| *short).collect();
    Err(format!("unknown operation {name}; expected one of {}, {}", short.join(", "), NAMES.join(", ")))
}

/// Expands a short name, ignoring case. Other names are returned unchanged.
pub(crate) fn full_name(name: &str) -> &str {
    SHORT_NAMES.iter().find(|(short, _)| short.eq_ignore_ascii_case(name)).map_or(name, |(_, full)| *full)
}

pub(crate) fn short_name(full: &str) -> Option<&'static str> {
    SHORT_NAMES.iter().find(|(_, name)| *name == full).map(|(short, _)| *short)
}

fn short(glob: &Glob) -> &str {
    short_name(glob.as_str()).unwrap_or(glob.as_str())
}

impl Serialize for Operations {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0.as_slice() {
            [one] => serializer.serialize_str(short(one)),
            many => serializer.collect_seq(many.iter().map(short)),
        }
    }
}

impl<'de> Deserialize<'de> for Operations {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Operations, D::Error> {
        struct OneOrMany;
        impl<'de> Visitor<'de> for OneOrMany {
            type Value = Operations;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an operation or a list of operations")
            }

            fn visit_str<E: serde::de::Error>(self, name: &str) -> Result<Operations, E> {
                operation(name).map(|glob| Operations(vec![glob])).map_err(E::custom)
            }

            fn visit_seq<A: SeqAccess<'de>>(self, mut names: A) -> Result<Operations, A::Error> {
                let mut globs = Vec::new();
                while let Some(name) = names.next_element::<String>()? {
                    globs.push(operation(&name).map_err(A::Error::custom)?);
                }
                Ok(Operations(globs))
            }
        }
        deserializer.deserialize_any(OneOrMany)
    }
}

impl JsonSchema for Operations {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        "Operations".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        let names: Vec<&str> = SHORT_NAMES.iter().map(|(short, _)| *short).chain(NAMES).collect();
        json_schema!({"anyOf": [{"enum": names}, {"type": "array", "items": {"enum": names}}]})
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[test]
    fn rules_round_trip_through_yaml_and_json() {
        let yaml = "id: x\nwhen: { operation: [create, DeleteResource], type: \"AWS::SQS::*\", probability: 0.5, from: 10s }\nthen: { fail: { code: NotStabilized } }";
        let rules = Rule::read(yaml).unwrap();
        let json = serde_json::to_string(&rules).unwrap();
        assert_eq!(Rule::read(&json).unwrap(), rules, "{json}");
        assert!(rules[0].when.operation.contains("CreateResource"));
        assert!(!rules[0].when.operation.contains("GetResource"));
        for text in ["then: twice", "---\nthen: twice", "# comment\r\n\r\n- then: twice", "--- [{then: twice}]"] {
            assert_eq!(Rule::read(text).unwrap(), [Rule::new(Action::Twice)], "{text}");
        }
        let odd = Rule { id: Some("\u{fffe}\u{7f}\u{0}~".to_owned()), ..Rule::new(Action::Twice) };
        assert_eq!(Rule::read(&serde_json::to_string(&odd).unwrap()).unwrap(), [odd]);
    }

    #[test]
    fn rule_errors_include_their_position() {
        for (text, expected) in [
            ("then: { fail: { code: Nope } }", "rule:1:"),
            ("when: { operation: creat }\nthen: twice", "unknown operation creat; expected one of create, update"),
            ("when: { probability: 2 }\nthen: twice", "expected a number from 0 to 1"),
            ("when: { kind: x }\nthen: twice", "kind"),
            ("when: { from: 10 }\nthen: twice", "is not a duration like 250ms"),
            ("- then: explode", "rules:1:"),
            ("{}", "then"),
        ] {
            let message = Rule::read(text).unwrap_err();
            assert!(message.contains(expected), "{text}: {message}");
        }
    }
}
