//! Check is idempotent with default and ignored tags, for every tag style and random tags, including secrets and
//! unknowns.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle::model::{ResourceType, TagRules};
use lifecycle::{CheckRequest, CheckResult, Code, Settings};
use metadata::model::Type::{self, Any, Boolean, String as Text};
use metadata::model::{Tags, TagsStyle};
use metadata::view::Resource;
use value::{Map, Unknown, Urn, Value};

use crate::invariants::driver::same;
use crate::invariants::models::{list, map, object, prop, resource};
use crate::support::calls::check;
use crate::support::rng::Random;
use crate::support::stored::Failure;

/// Samples per style.
const VALUES: u64 = 500;

/// Each style, and whether default tags apply to it.
const STYLES: [(TagsStyle, bool); 8] = [
    (TagsStyle::Unknown, false),
    (TagsStyle::Untyped, false),
    (TagsStyle::StringMap, true),
    (TagsStyle::KeyValueArray, true),
    (TagsStyle::KeyValueArrayCreateOnly, true),
    (TagsStyle::KeyValueArrayWithExtraProperties, true),
    (TagsStyle::KeyValueArrayWithAlternateType, true),
    (TagsStyle::NestedKeyValueArrayWithResourceType, false),
];

/// Tag keys, overlapping with both the default and the ignored tags.
const KEYS: [&str; 6] = ["env", "team", "owner", "cost:center", "", "x/y"];

/// A substring of every secret.
const CANARY: &str = "canary";

fn tagged(style: TagsStyle) -> Resource {
    resource(|model| {
        let pair = object(model, [prop("key", Text), prop("value", Text)]);
        let ty = match style {
            TagsStyle::StringMap => map(Text),
            TagsStyle::KeyValueArray | TagsStyle::KeyValueArrayCreateOnly => list(pair),
            TagsStyle::KeyValueArrayWithAlternateType => {
                let other = object(model, [prop("tagKey", Text), prop("tagValue", Text)]);
                list(Type::Union(vec![pair, other]))
            }
            TagsStyle::KeyValueArrayWithExtraProperties => {
                list(object(model, [prop("key", Text), prop("value", Text), prop("propagateAtLaunch", Boolean)]))
            }
            TagsStyle::NestedKeyValueArrayWithResourceType => {
                let nested = list(pair);
                list(object(model, [prop("resourceType", Text), prop("tags", nested)]))
            }
            TagsStyle::Untyped | TagsStyle::Unknown => Any,
        };
        model.properties = vec![prop("name", Text), prop("tags", ty)];
        model.tags = Some(Tags { property: "tags".to_owned(), style, updatable: true });
    })
}

/// Generates absent, valid and invalid tags.
struct TagGenerator {
    random: Random,
    style: TagsStyle,
}

impl TagGenerator {
    fn tags(&mut self) -> Option<Value> {
        let tags = match self.random.below(12) {
            0 => return None,
            1 => Value::Null,
            2 => Value::Unknown(Unknown::String),
            3 => self.wrong(),
            _ if self.style == TagsStyle::StringMap => {
                let keys: Vec<&str> = KEYS.into_iter().filter(|_| self.random.once_in(3)).collect();
                Value::object(keys.into_iter().map(|key| (key, self.text("v"))).collect::<Vec<_>>())
            }
            _ => (0..self.random.below(5)).map(|_| self.tag()).collect(),
        };
        Some(self.maybe_secret(tags, 6))
    }

    fn tag(&mut self) -> Value {
        let tag = match self.random.below(24) {
            0 => Value::Unknown(Unknown::String),
            1 => Value::Null,
            2 => self.wrong(),
            _ => {
                let alternate = self.style == TagsStyle::KeyValueArrayWithAlternateType && self.random.once_in(2);
                let names = if alternate { ("tagKey", "tagValue") } else { ("key", "value") };
                let key = *self.random.pick(&KEYS);
                let key = match self.random.below(12) {
                    0 => Value::Unknown(Unknown::String),
                    1 => Value::secret(key),
                    _ => Value::from(key),
                };
                Value::object([(names.0, key), (names.1, self.text("v"))])
            }
        };
        self.maybe_secret(tag, 12)
    }

    /// A value of the wrong type.
    fn wrong(&mut self) -> Value {
        let text = self.text("wrong");
        self.random
            .pick(&[text, Value::Bool(true), Value::Number(7.0), Value::object([("value", "x".into())]), Value::Null])
            .clone()
    }

    fn text(&mut self, text: &str) -> Value {
        match self.random.below(8) {
            0 => Value::secret(format!("{text}-{CANARY}")),
            1 => Value::Unknown(Unknown::String),
            _ => Value::from(text),
        }
    }

    fn maybe_secret(&mut self, value: Value, once_in: usize) -> Value {
        if self.random.once_in(once_in) { Value::secret(value) } else { value }
    }
}

/// Collects plaintext strings.
fn collect_plaintext(value: &Value, found: &mut String) {
    match value {
        Value::String(text) => found.push_str(text),
        Value::Object(props) => props.values().for_each(|field| collect_plaintext(field, found)),
        Value::Array(items) => items.iter().for_each(|item| collect_plaintext(item, found)),
        _ => {}
    }
}

/// The known tag keys.
fn keys(tags: &Value) -> BTreeSet<String> {
    match tags.unsecret() {
        Value::Object(props) => props.keys().cloned().collect(),
        Value::Array(items) => {
            let key = |tag: &Value| {
                let names = ["key", "tagKey"].iter();
                names.clone().find_map(|name| tag.unsecret().get(name)?.unsecret().as_str().map(str::to_owned))
            };
            items.iter().filter_map(key).collect()
        }
        _ => BTreeSet::new(),
    }
}

/// Whether unknowns hide the set of keys.
fn has_unknown_keys(tags: &Value) -> bool {
    let tags = tags.unsecret();
    tags.is_unknown() || tags.as_array().is_some_and(|tags| tags.iter().any(|tag| tag.unsecret().is_unknown()))
}

/// The program's tags without nulls, as Check returns them.
fn kept(tags: &Value) -> Value {
    match tags {
        Value::Secret(inner) => Value::secret(kept(inner)),
        Value::Array(items) => items.iter().filter(|item| !item.unsecret().is_null()).map(kept).collect(),
        other => other.clone(),
    }
}

/// Checks that `after` is `before` followed only by `added`.
fn extended(before: &Value, after: &Value, added: &BTreeSet<String>) -> Result<(), String> {
    same("still secret", after.is_secret(), before.is_secret())?;
    match (kept(before).unsecret(), after.unsecret()) {
        (Value::Array(before), Value::Array(after)) => {
            same("own tags", &after[..before.len()], &before[..])?;
            let rest = keys(&after[before.len()..].iter().cloned().collect());
            same("added tags", &rest, added)
        }
        (Value::Object(before), Value::Object(after)) => {
            let own: Map = after.iter().filter(|(key, _)| before.contains_key(*key)).map(owned).collect();
            same("own tags", &own, before)?;
            let rest: BTreeSet<_> = after.keys().filter(|key| !before.contains_key(*key)).cloned().collect();
            same("added tags", &rest, added)
        }
        (Value::Null, after) => same("added tags", &keys(after), added),
        (before, after) => Err(format!("{before:?} became {after:?}")),
    }
}

fn owned((key, value): (&String, &Value)) -> (String, Value) {
    (key.clone(), value.clone())
}

#[test]
fn check_is_idempotent_with_default_and_ignored_tags() {
    let defaults =
        BTreeMap::from([("env", "dev"), ("owner", "us"), ("zone", "")].map(|(key, value)| (key.into(), value.into())));
    let ignore_tags = TagRules::new(vec!["owner".into()], vec!["cost:".into()]);
    let ignoring = &*Box::leak(Box::new(Settings { ignore_tags, ..Settings::default() }));
    let rules = &ignoring.ignore_tags;
    let settings = Settings { default_tags: defaults, ignore_tags: rules.clone(), ..Settings::default() };

    let mut met: BTreeMap<&str, usize> = BTreeMap::new();
    for ((style, takes), seed) in STYLES.into_iter().flat_map(|style| (0..VALUES).map(move |seed| (style, seed))) {
        let subject = ResourceType { resource: tagged(style), settings: ignoring };
        let run_check = |news: Map| -> Result<CheckResult, Failure> {
            let urn = Urn::new("dev", "test", None, "aws-native:test:Thing", "thing").unwrap();
            check(subject, CheckRequest { urn, olds: None, news, random_seed: vec![1; 32], naming: None }, &settings)
        };

        let given = TagGenerator { random: Random::new(seed), style }.tags();
        let inputs: Map = given.iter().map(|tags| ("tags".to_owned(), tags.clone())).collect();
        let shown = || format!("{style:?}, seed {seed}: {given:?}");
        let response = match run_check(inputs) {
            Ok(response) => response,
            Err(Failure::Refused { code: Code::InvalidArgument, message }) => {
                assert!(takes && message.starts_with("expected tags to be "), "{message}: {}", shown());
                assert!(!message.contains(CANARY), "{message}");
                *met.entry("refused").or_default() += 1;
                continue;
            }
            Err(other) => panic!("{other:?}: {}", shown()),
        };

        let show = || -> Result<(), String> {
            let tags = response.inputs.get("tags").cloned().unwrap_or_default();
            let before = given.clone().unwrap_or_default();
            // Nulls, even secret ones, are dropped before tags are merged.
            let before = if before.unsecret().is_null() { Value::Null } else { before };
            let missing: BTreeSet<String> =
                settings.default_tags.keys().filter(|key| !keys(&before).contains(*key)).cloned().collect();
            let wanted = if takes && !has_unknown_keys(&before) { missing } else { BTreeSet::new() };
            match has_unknown_keys(&before) || !takes {
                true => same("tags that are left alone", &tags, &kept(&before))?,
                false => extended(&before, &tags, &wanted)?,
            }

            let mut found = String::new();
            collect_plaintext(&tags, &mut found);
            response.warnings.iter().for_each(|warning| found.push_str(warning));
            response.failures.iter().for_each(|failure| found.push_str(&failure.reason));
            same("secrets in plaintext", found.contains(CANARY), false)?;

            if response.failures.is_empty() {
                let again = run_check(response.inputs.clone()).map_err(|failure| format!("{failure:?}"))?;
                same("checked again", &again.inputs, &response.inputs)?;
                same("failures of the second", again.failures.len(), 0)?;
            }
            Ok(())
        };
        show().unwrap_or_else(|problem| panic!("{problem}: {}", shown()));

        for (what, there) in [
            ("tags that were added", takes && given.as_ref().is_some_and(|tags| !has_unknown_keys(tags))),
            ("unknown tags", given.as_ref().is_some_and(has_unknown_keys)),
            ("secret tags", given.as_ref().is_some_and(Value::contains_secret)),
            ("tags that are ignored", response.warnings.iter().any(|warning| warning.contains("matches ignoreTags"))),
        ] {
            *met.entry(what).or_default() += usize::from(there);
        }
    }

    assert!(met.len() == 5 && met.values().all(|count| *count > 100), "{met:?}");
}
