//! Parses profile files and resolves `extends`.

use std::collections::BTreeMap;
use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::{Error as _, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};

use super::Switches;
use super::profile::Profile;
use super::switches::SWITCHES;
use crate::codec::yaml;
use crate::codec::yaml::YamlError;
use crate::config::function_rule::FunctionRule;
use crate::config::recorded_facts;
use crate::config::recorded_facts::ModelFacts;
use crate::config::service_data::file::Latencies;
use crate::faults::{Glob, Rule, Throttling};

/// The maximum length of an `extends` chain.
const MAX_EXTENDS_DEPTH: usize = 8;

const BUILT_IN: [(&str, &str); 4] = [
    ("test", include_str!("../../data/profiles/test.yaml")),
    ("fast", include_str!("../../data/profiles/fast.yaml")),
    ("realistic", include_str!("../../data/profiles/realistic.yaml")),
    ("chaos", include_str!("../../data/profiles/chaos.yaml")),
];

/// An error from loading a profile.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ProfileError {
    /// The file cannot be read.
    #[error("{path}: {reason}", path = path.display())]
    Unreadable {
        /// The file.
        path: PathBuf,
        /// The operating system error.
        reason: String,
    },
    /// The profile or its facts table is invalid. The message starts with file and line.
    #[error("{0}")]
    Invalid(String),
    /// The base of a profile given to [`Profile::parse`] is not built in, or the `extends` chain is cyclic or too long.
    #[error("{file}: {reason}")]
    Extends {
        /// The extending profile.
        file: String,
        /// The cause.
        reason: String,
    },
}

impl From<YamlError> for ProfileError {
    fn from(error: YamlError) -> ProfileError {
        ProfileError::Invalid(error.to_string())
    }
}

/// An emulator profile. All fields are optional.
#[derive(Debug, Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub(crate) struct ProfileFile {
    /// The base profile: test (the default), fast, realistic, chaos, or a path relative to this file.
    extends: Option<String>,
    /// The seed for generated values and random faults. `--seed` overrides it.
    seed: Option<u64>,
    /// The duration multiplier; 0 disables waiting.
    #[schemars(range(min = 0.0, max = 1000.0))]
    time_scale: Option<f64>,
    /// The number of polls required before a request can finish.
    looks: Option<u32>,
    /// Switch values, keyed by flag name.
    switches: Settings,
    /// Latency classes by type pattern and operation. The longest matching pattern wins.
    latency: BTreeMap<Glob, Latencies>,
    /// The rate limit for each operation, account and region.
    throttle: Option<RateLimit>,
    /// Fault rules, evaluated in order before those of the base profile.
    rules: Vec<Rule>,
    /// Lambda function rules, evaluated before those of the base profile.
    functions: Vec<FunctionRule>,
    /// Model behavior recorded from AWS: embedded, off, or the path of a facts table relative to this file.
    model_facts: Option<String>,
}

/// A rate limit.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct RateLimit {
    /// Average calls per second.
    rate: f64,
    /// The burst size. Defaults to the rate.
    #[serde(default)]
    burst: Option<f64>,
}

/// Validated switch names and values.
#[derive(Debug, Default)]
struct Settings(Vec<(String, String)>);

/// A scalar, converted to a string. Booleans become `on` and `off`.
struct Text(String);

impl<'de> Deserialize<'de> for Text {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Text, D::Error> {
        struct Scalar;
        impl Visitor<'_> for Scalar {
            type Value = Text;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a string or a number")
            }

            fn visit_str<E>(self, text: &str) -> Result<Text, E> {
                Ok(Text(text.to_owned()))
            }

            fn visit_u64<E>(self, number: u64) -> Result<Text, E> {
                Ok(Text(number.to_string()))
            }

            fn visit_i64<E>(self, number: i64) -> Result<Text, E> {
                Ok(Text(number.to_string()))
            }

            fn visit_f64<E>(self, number: f64) -> Result<Text, E> {
                Ok(Text(number.to_string()))
            }

            fn visit_bool<E>(self, value: bool) -> Result<Text, E> {
                Ok(Text(if value { "on" } else { "off" }.to_owned()))
            }
        }
        deserializer.deserialize_any(Scalar)
    }
}

impl<'de> Deserialize<'de> for Settings {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Settings, D::Error> {
        struct Pairs;
        impl<'de> Visitor<'de> for Pairs {
            type Value = Settings;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("switches with their values")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Settings, A::Error> {
                let mut pairs = Vec::new();
                while let Some((name, Text(text))) = map.next_entry::<String, Text>()? {
                    Switches::default().set(&name, &text).map_err(A::Error::custom)?;
                    pairs.push((name, text));
                }
                Ok(Settings(pairs))
            }
        }
        deserializer.deserialize_map(Pairs)
    }
}

impl JsonSchema for Settings {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        "Switches".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        let property = |switch: &super::Switch| {
            let mut schema = json_schema!({"description": format!("{}.", switch.help)});
            if switch.values.is_empty() {
                schema.insert("type".to_owned(), vec!["string", "number"].into());
            } else {
                schema.insert("enum".to_owned(), switch.values.into());
            }
            (switch.name.to_owned(), schema.to_value())
        };
        let properties: serde_json::Map<String, serde_json::Value> = SWITCHES.iter().map(property).collect();
        json_schema!({"type": "object", "additionalProperties": false, "properties": properties})
    }
}

pub(super) fn built_in(name: &str) -> Option<Profile> {
    let (name, text) = BUILT_IN.iter().find(|(known, _)| *known == name)?;
    // A test ensures that every built-in profile parses.
    parse(name, text, None).ok()
}

pub(super) fn read(path: &Path) -> Result<Profile, ProfileError> {
    read_at(path, 1)
}

#[allow(clippy::disallowed_methods, reason = "profiles are read from user files")]
fn read_file(path: &Path) -> Result<String, ProfileError> {
    std::fs::read(path)
        .and_then(crate::codec::text::decode)
        .map_err(|error| ProfileError::Unreadable { path: path.to_owned(), reason: error.to_string() })
}

fn read_at(path: &Path, depth: usize) -> Result<Profile, ProfileError> {
    let text = read_file(path)?;
    let folder = path.parent().unwrap_or(Path::new(""));
    parse(&path.display().to_string(), &text, Some((folder, depth)))
}

/// Parses a profile. `origin` is its directory and its depth in the `extends` chain.
pub(super) fn parse(name: &str, text: &str, origin: Option<(&Path, usize)>) -> Result<Profile, ProfileError> {
    let file: ProfileFile = yaml::read(name, text)?;
    let error = |reason: String| ProfileError::Extends { file: name.to_owned(), reason };
    let is_built_in = origin.is_none() && BUILT_IN.iter().any(|(known, _)| *known == name);
    let mut base = match file.extends.as_deref() {
        None if is_built_in => Profile { looks: 0, ..Profile::default() },
        None => Profile::test(),
        Some(base) => match (built_in(base), origin) {
            (Some(profile), _) => profile,
            (None, Some((_, depth))) if depth >= MAX_EXTENDS_DEPTH => {
                return Err(error(format!("more than {MAX_EXTENDS_DEPTH} profiles extend one another")));
            }
            (None, Some((folder, depth))) => read_at(&folder.join(base), depth + 1)?,
            (None, None) => {
                return Err(error(format!("unknown profile {base}; expected one of {}", Profile::NAMES.join(", "))));
            }
        },
    };
    if let Some(source) = &file.model_facts {
        base.model_facts = read_facts(source, origin.map_or(Path::new(""), |(folder, _)| folder))?.map(Arc::new);
    }
    Ok(file.apply_to(base, name))
}

fn read_facts(source: &str, folder: &Path) -> Result<Option<ModelFacts>, ProfileError> {
    let facts = match source {
        "off" => return Ok(None),
        "embedded" => ModelFacts::parse(recorded_facts::EMBEDDED),
        file => ModelFacts::parse(&read_file(&folder.join(file))?),
    };
    facts.map(Some).map_err(|error| ProfileError::Invalid(format!("{source}:{error}")))
}

impl ProfileFile {
    fn apply_to(self, base: Profile, name: &str) -> Profile {
        let mut profile = base;
        profile.name = name.to_owned();
        profile.seed = self.seed.or(profile.seed);
        profile.time_scale = self.time_scale.unwrap_or(profile.time_scale).max(0.0);
        profile.looks = self.looks.unwrap_or(profile.looks);
        profile.switches.extend(self.switches.0);
        if let Some(RateLimit { rate, burst }) = self.throttle {
            profile.switches.push((
                "throttle".to_owned(),
                format!("{rate}/{}", burst.unwrap_or_else(|| Throttling::default_burst(rate))),
            ));
        }
        profile.latency.extend(self.latency);
        profile.rules.splice(0..0, self.rules);
        profile.functions.splice(0..0, self.functions);
        profile
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;
    use crate::faults::action::Class;

    #[test]
    fn built_in_profiles_can_be_read() {
        for (name, text) in BUILT_IN {
            let profile = parse(name, text, None).unwrap_or_else(|error| panic!("{error}"));
            profile.apply(&mut Switches::default()).unwrap();
            assert!(Profile::NAMES.contains(&name));
        }
    }

    #[test]
    fn profile_overrides_its_base() {
        let text = "extends: chaos\nseed: 7\ntime-scale: 0.5\nswitches: { system-tags: off, page-size: 3 }\nthrottle: { rate: 5 }\nlatency: { 'AWS::*': { create: slow }, 'AWS::RDS::*': { create: glacial } }\nrules: [{ id: own, then: twice }]\nfunctions: [{ name: f, then: not-ready }]\n";
        let profile = Profile::parse("mine", text).unwrap();
        assert_eq!((profile.name.as_str(), profile.seed, profile.time_scale), ("mine", Some(7), 0.5));
        assert_eq!((profile.rules.len(), profile.rules[0].id.as_deref()), (6, Some("own")));
        assert_eq!(profile.functions.iter().map(|rule| rule.name.as_str()).collect::<Vec<_>>(), ["f"]);
        let mut switches = Switches::default();
        profile.apply(&mut switches).unwrap();
        assert!(!switches.system_tags);
        assert_eq!((switches.page_size, switches.throttle.map(|throttle| throttle.burst)), (3, Some(5.0)));
        let class = |name: &str| profile.latency(name).and_then(|latencies| latencies.create);
        assert_eq!(class("AWS::RDS::DBInstance"), Some(Class::Glacial));
        assert_eq!((class("AWS::SQS::Queue"), class("Own::A::B")), (Some(Class::Slow), None));
    }

    #[test]
    fn files_extend_files_and_cycles_are_rejected() {
        let folder = tempfile::tempdir().unwrap();
        let write = |name: &str, text: &str| std::fs::write(folder.path().join(name), text).unwrap();
        write("base.yaml", "looks: 5");
        write("mine.yaml", "extends: base.yaml\nseed: 3");
        write("circle.yaml", "extends: circle.yaml");
        let profile = Profile::read(&folder.path().join("mine.yaml")).unwrap();
        assert_eq!((profile.looks, profile.seed), (5, Some(3)));
        let message = Profile::read(&folder.path().join("circle.yaml")).unwrap_err().to_string();
        assert!(message.ends_with("more than 8 profiles extend one another"), "{message}");
        let message = Profile::read(&folder.path().join("none.yaml")).unwrap_err().to_string();
        assert!(message.contains("none.yaml: "), "{message}");
    }

    #[test]
    fn profile_errors_include_their_line() {
        for (text, expected) in [
            ("looks: 1\nlook: 2\n", "p.yaml:2:1: "),
            ("looks: 1\nrules:\n  - id: x\n    then: { fail: { cod: x } }\n", "p.yaml:4:"),
            ("looks: 1\nrules:\n  - id: x\n    then: { fail: { code: Nothing } }\n", "p.yaml:4:"),
            ("looks: 1\nrules:\n  - when: { operation: creat }\n    then: twice\n", "p.yaml:3:"),
            ("switches:\n  page-size: 3\n  coerce: much\n", "p.yaml:"),
            ("switches:\n  none: 3\n", "unknown switch none"),
            ("latency: { 'AWS::*': { create: slowly } }\n", "p.yaml:1:"),
            ("extends: none\n", "p.yaml: unknown profile none; expected one of test, fast, realistic, chaos"),
        ] {
            let message = Profile::parse("p.yaml", text).unwrap_err().to_string();
            assert!(message.contains(expected), "{text}: {message}");
        }
    }
}
