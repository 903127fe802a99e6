//! Parses `defaultTags` and `ignoreTags`.

use lifecycle::model::{DefaultTags, TagRules, is_managed_tag};
use value::{Map, Value};

use super::parse::Reader;
use super::{ConfigError, keys};

/// Reads `{"tags": {key: value}}` or a bare `{key: value}`. A `tags` entry that is not an object is itself a tag.
pub(super) fn defaults(reader: &Reader<'_>) -> Result<DefaultTags, ConfigError> {
    let Some(object) = reader.object("defaultTags")? else { return Ok(DefaultTags::new()) };
    let given = Reader::nested(&object, "defaultTags").get("tags");
    let (tags, all_secret) = match given.map(Value::unsecret) {
        Some(Value::Object(tags)) => (tags, given.is_some_and(Value::is_secret)),
        Some(Value::Null) if object.len() == 1 => return Ok(DefaultTags::new()),
        Some(Value::Unknown(_)) => return Err(ConfigError::Unknown { key: "defaultTags.tags".to_owned() }),
        _ => (&object, false),
    };
    let string_map = Reader::nested(tags, "defaultTags").string_map()?;
    let mut defaults = DefaultTags::new();
    for key in tags.keys() {
        if key.is_empty() {
            return Err(ConfigError::Parts { key: "defaultTags", reason: "a tag key is empty".to_owned() });
        }
        if is_managed_tag(key) {
            let reason = format!("{key}: the aws: prefix is reserved; rename or remove this tag");
            return Err(ConfigError::Parts { key: "defaultTags", reason });
        }
    }
    for (key, text) in string_map {
        let is_secret = all_secret || tags.get(&key).is_some_and(Value::is_secret);
        let value = if is_secret { Value::secret(text) } else { Value::from(text) };
        defaults.insert(key, value);
    }
    Ok(defaults)
}

/// Reads `{"keys": […], "keyPrefixes": […]}`.
pub(super) fn ignored(reader: &Reader<'_>) -> Result<TagRules, ConfigError> {
    let Some(object) = reader.object("ignoreTags")? else { return Ok(TagRules::default()) };
    // Ignoring a misspelled rule would remove the tags that it should protect.
    let is_known =
        |name: &str| keys::properties("ignoreTags").iter().any(|it| name == *it || keys::is_snake_case_of(name, it));
    if let Some((name, property)) = keys::shadowed("ignoreTags", &object).next() {
        let reason = format!("{name:?} and {property:?} are the same property; merge them");
        return Err(ConfigError::Parts { key: "ignoreTags", reason });
    }
    if let Some(unknown) = object.keys().find(|name| !is_known(name)) {
        let reason = format!("unknown property {unknown:?}; expected keys or keyPrefixes");
        return Err(ConfigError::Parts { key: "ignoreTags", reason });
    }
    let fields = Reader::nested(&object, "ignoreTags");
    let keys = fields.strings("keys")?.unwrap_or_default();
    let prefixes = fields.strings("keyPrefixes")?.unwrap_or_default();
    if prefixes.iter().any(String::is_empty) {
        let reason = "an empty key prefix would match every tag; remove it".to_owned();
        return Err(ConfigError::Parts { key: "ignoreTags", reason });
    }
    Ok(TagRules::new(keys, prefixes))
}

/// A warning for each default tag that is ignored.
pub(super) fn warnings(news: &Map) -> Vec<String> {
    let reader = Reader::new(news);
    let (Ok(defaults), Ok(rules)) = (defaults(&reader), ignored(&reader)) else { return Vec::new() };
    let ignored = defaults.keys().filter(|key| rules.ignores(key));
    ignored
        .map(|key| {
            format!("defaultTags: the tag {key} matches ignoreTags, so it is not compared or updated after creation")
        })
        .collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)] // a failed unwrap is the test's failure
    use super::*;

    /// Runs `check` on a setting that is typed, a JSON string, and secret.
    fn each(key: &str, json: &str, check: impl Fn(&Reader<'_>)) {
        let typed = value::json::from_json(&serde_json::from_str(json).unwrap());
        for value in [typed.clone(), Value::String(json.to_owned()), Value::secret(typed)] {
            let values = Map::from([(key.to_owned(), value)]);
            check(&Reader::new(&values));
        }
    }

    #[test]
    fn default_tags_in_every_shape() {
        for (json, expected) in [
            (
                r#"{"tags":{"env":"dev","cost-center":42,"on":true,"empty":"","gone":null}}"#,
                "cost-center=42 empty= env=dev on=true",
            ),
            (r#"{"owner":"x","n":1}"#, "n=1 owner=x"),
            (r#"{"tags":{"cost_center":1,"costCenter":null}}"#, "cost_center=1"),
            (r#"{"tags":"x"}"#, "tags=x"),
            (r#"{"tags":"x","env":"dev"}"#, "env=dev tags=x"),
            (r#"{"tags":{}}"#, ""),
            (r#"{"tags":null}"#, ""),
            ("{}", ""),
            ("null", ""),
        ] {
            each("defaultTags", json, |reader| {
                let found = defaults(reader).unwrap();
                let text = |value: &Value| value.unsecret().as_str().map(str::to_owned).unwrap();
                let found: Vec<_> = found.iter().map(|(key, value)| format!("{key}={}", text(value))).collect();
                assert_eq!(found.join(" "), expected, "{json}");
            });
        }
        assert!(defaults(&Reader::new(&Map::new())).unwrap().is_empty());
    }

    /// A secret setting must not become plaintext in resource inputs.
    #[test]
    fn secret_default_tags_stay_secret() {
        let object = |key: &str, value: Value| Value::Object(Map::from([(key.to_owned(), value)]));
        let json = || Value::String(r#"{"tags":{"a":"1"}}"#.to_owned());
        let secret_a = DefaultTags::from([("a".to_owned(), Value::secret("1"))]);
        let plain_a = DefaultTags::from([("a".to_owned(), Value::from("1"))]);
        for (given, expected) in [
            (object("tags", object("a", Value::from("1"))), &plain_a),
            (object("tags", object("a", Value::secret("1"))), &secret_a),
            (object("tags", object("a", Value::secret(1.0))), &secret_a),
            (object("tags", Value::secret(object("a", Value::from("1")))), &secret_a),
            (object("a", Value::secret("1")), &secret_a),
            (Value::secret(object("a", Value::secret("1"))), &secret_a),
            (Value::secret(json()), &secret_a),
            (json(), &plain_a),
        ] {
            let values = Map::from([("defaultTags".to_owned(), given.clone())]);
            assert_eq!(&defaults(&Reader::new(&values)).unwrap(), expected, "{given:?}");
        }
    }

    #[test]
    fn ignored_tags_in_every_shape() {
        let rules = |keys: &[&str], prefixes: &[&str]| {
            let owned = |strings: &[&str]| strings.iter().map(|text| (*text).to_owned()).collect();
            TagRules::new(owned(keys), owned(prefixes))
        };
        for (json, expected) in [
            (r#"{"keys":["owner",7,null,true],"keyPrefixes":["cost:"]}"#, rules(&["owner", "7", "true"], &["cost:"])),
            (r#"{"key_prefixes":["cost_center"]}"#, rules(&[], &["cost_center"])),
            (r#"{"keys":[]}"#, rules(&[], &[])),
            (r#"{"keyPrefixes":null}"#, rules(&[], &[])),
            ("null", rules(&[], &[])),
        ] {
            each("ignoreTags", json, |reader| assert_eq!(ignored(reader).unwrap(), expected, "{json}"));
        }
    }

    #[test]
    fn invalid_tag_settings_are_rejected() {
        for (key, json, expected) in [
            (
                "defaultTags",
                r#"{"tags":{"aws:x":"1"}}"#,
                "defaultTags: aws:x: the aws: prefix is reserved; rename or remove this tag",
            ),
            ("defaultTags", r#"{"":"1"}"#, "defaultTags: a tag key is empty"),
            ("defaultTags", "[1]", "invalid config value for 'defaultTags': expected an object, got a list"),
            (
                "defaultTags",
                r#"{"tags":{"a":{}}}"#,
                "invalid config value for 'defaultTags.a': expected a string, got an object",
            ),
            ("ignoreTags", "true", "invalid config value for 'ignoreTags': expected an object, got a boolean"),
            (
                "ignoreTags",
                r#"{"keys":"a"}"#,
                "invalid config value for 'ignoreTags.keys': expected a list of strings, got a plain string; \
                 write it as JSON, or set its fields with `--path`",
            ),
            (
                "ignoreTags",
                r#"{"prefixes":[]}"#,
                "ignoreTags: unknown property \"prefixes\"; expected keys or keyPrefixes",
            ),
            (
                "ignoreTags",
                r#"{"keyPrefixes":["a"],"key_prefixes":["b"]}"#,
                "ignoreTags: \"key_prefixes\" and \"keyPrefixes\" are the same property; merge them",
            ),
            (
                "ignoreTags",
                r#"{"keyPrefixes":[""]}"#,
                "ignoreTags: an empty key prefix would match every tag; remove it",
            ),
        ] {
            each(key, json, |reader| {
                let error = match key {
                    "defaultTags" => defaults(reader).unwrap_err(),
                    _ => ignored(reader).unwrap_err(),
                };
                assert_eq!(error.to_string(), expected, "{json}");
            });
        }
    }

    #[test]
    fn ignored_default_tags_cause_a_warning() {
        let news = |ignored: &str| {
            let text = |text: &str| Value::String(text.to_owned());
            Map::from([
                ("defaultTags".to_owned(), text(r#"{"tags":{"owner":"x","env":"dev"}}"#)),
                ("ignoreTags".to_owned(), text(ignored)),
            ])
        };
        let found = warnings(&news(r#"{"keyPrefixes":["own"]}"#));
        assert_eq!(found.len(), 1);
        assert!(found[0].starts_with("defaultTags: the tag owner matches ignoreTags"), "{found:?}");
        assert!(warnings(&news("{}")).is_empty() && warnings(&news("[")).is_empty());
    }
}
