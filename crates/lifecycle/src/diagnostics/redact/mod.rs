//! Redacts secrets from AWS error messages, which may quote a rejected value and which the engine stores.
//!
//! The RPC log shares the matcher but has different rules, because it must be replayable:
//!
//! | | messages ([`Secrets`]) | RPC log |
//! |---|---|---|
//! | secrets of | one request | all messages so far |
//! | placeholder | `[secret]` | `[secret N]`, so that equal values stay equal |
//! | very short secrets | redacted between quotes | redacted as whole strings |
//! | booleans | redacted in documents | preserved, so that values keep their type |
//! | inside a secret JSON string | long strings | all strings and numbers |

use std::collections::BTreeSet;
use std::sync::Arc;

use cfn::json::depth;
use serde_json::Value as Json;
use value::{Map, Value};

use matcher::{MIN_SECRET_LENGTH, SecretMatcher};

mod encodings;
pub(crate) mod matcher;

/// Shorter strings inside secret JSON are usually keywords, which also occur in messages.
const MIN_LEAF_LENGTH: usize = 8;
const MAX_JSON_DEPTH: usize = 64;
const QUOTES: [&str; 4] = ["\"", "'", "`", "\\\""];

const PLACEHOLDER: &str = "[secret]";

/// The secrets found in a set of values.
#[derive(Clone, Default)]
pub struct Secrets {
    /// Strings and numbers to redact wherever they occur. `None` if there are no secrets.
    matcher: Option<Arc<SecretMatcher>>,
    /// The secret scalars as unescaped strings, for exact matches.
    scalars: BTreeSet<String>,
}

impl std::fmt::Debug for Secrets {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{} secrets", self.scalars.len())
    }
}

impl Secrets {
    /// The empty set.
    pub const NONE: Self = Self { matcher: None, scalars: BTreeSet::new() };

    /// Collects the scalars inside secret values.
    #[must_use]
    pub fn of<'a>(maps: impl IntoIterator<Item = &'a Map>) -> Self {
        let mut found = BTreeSet::new();
        maps.into_iter().flat_map(Map::values).for_each(|value| collect(value, false, &mut found));
        if found.is_empty() {
            return Self::NONE;
        }
        let mut matcher = SecretMatcher::default();
        for text in &found {
            if !matches!(text.as_str(), "true" | "false") {
                matcher.learn(text, PLACEHOLDER);
            }
            leaves(text).iter().for_each(|leaf| matcher.learn(leaf, PLACEHOLDER));
        }
        Self { matcher: Some(Arc::new(matcher)), scalars: found }
    }

    /// The secrets that are not booleans.
    pub fn strings(&self) -> impl Iterator<Item = &String> {
        self.scalars.iter().filter(|text| !matches!(text.as_str(), "true" | "false"))
    }

    /// Redacts secret scalars of any length, and secrets embedded in strings.
    #[must_use]
    pub fn hide_json(&self, document: &Json) -> Json {
        let is_secret = |scalar: &Json| match scalar {
            Json::String(text) => self.scalars.contains(text),
            Json::Number(_) | Json::Bool(_) => self.scalars.contains(&scalar.to_string()),
            Json::Null | Json::Array(_) | Json::Object(_) => false,
        };
        match document {
            Json::Array(items) => items.iter().map(|item| self.hide_json(item)).collect(),
            Json::Object(members) => {
                let member = |(name, member): (&String, &Json)| (self.hide(name.clone()), self.hide_json(member));
                Json::Object(members.iter().map(member).collect())
            }
            scalar if is_secret(scalar) => PLACEHOLDER.into(),
            Json::String(text) => self.hide(text.clone()).into(),
            other => other.clone(),
        }
    }

    /// Redacts secrets, also in common encodings. Very short secrets are redacted only between quotes, and booleans
    /// not at all.
    #[must_use]
    pub fn hide(&self, mut text: String) -> String {
        if let Some(replaced) = self.matcher.as_ref().and_then(|matcher| matcher.replaced(&text, MIN_SECRET_LENGTH)) {
            text = replaced;
        }
        if self.scalars.is_empty() {
            return text;
        }

        // Candidates come from the text, so that the cost does not depend on the number of secrets.
        let starts = text.match_indices(['"', '\'', '`']).map(|(at, _)| at + 1);
        let ranges = starts.flat_map(|start| (1..MIN_SECRET_LENGTH).map(move |length| start..start + length));
        let short: BTreeSet<&String> = ranges.filter_map(|range| self.scalars.get(text.get(range)?)).collect();
        for secret in short {
            for quote in QUOTES {
                let quoted = format!("{quote}{secret}{quote}");
                if text.contains(&quoted) {
                    text = text.replace(&quoted, &format!("{quote}{PLACEHOLDER}{quote}"));
                }
            }
        }
        text
    }
}

/// Parses a string that contains a JSON object or array.
pub fn document(text: &str) -> Option<Json> {
    let looks_like_json = text.trim_start().starts_with(['{', '[']) && depth(text.as_bytes()) <= MAX_JSON_DEPTH;
    looks_like_json.then(|| serde_json::from_str(text).ok()).flatten()
}

/// Returns the long strings inside a JSON-encoded string.
fn leaves(text: &str) -> Vec<String> {
    let mut found = Vec::new();
    let mut pending = Vec::from_iter(document(text));
    while let Some(json) = pending.pop() {
        match json {
            Json::String(text) if text.len() >= MIN_LEAF_LENGTH => found.push(text),
            Json::Array(items) => pending.extend(items),
            Json::Object(members) => pending.extend(members.into_iter().map(|(_, member)| member)),
            Json::Null | Json::Bool(_) | Json::Number(_) | Json::String(_) => {}
        }
    }
    found
}

/// Adds the secret scalars of `value` to `found`; all of its scalars if `secret` is set.
pub fn collect(value: &Value, secret: bool, found: &mut BTreeSet<String>) {
    match value {
        Value::Secret(inner) => collect(inner, true, found),
        Value::Array(items) => items.iter().for_each(|item| collect(item, secret, found)),
        Value::Object(members) => members.values().for_each(|member| collect(member, secret, found)),
        Value::String(text) if secret && !text.is_empty() => {
            found.insert(text.clone());
        }
        Value::Number(number) if secret => {
            found.insert(number.to_string());
        }
        Value::Bool(boolean) if secret => {
            found.insert(boolean.to_string());
        }
        Value::Output(output) => {
            if let Some(inner) = &output.value {
                collect(inner, secret || output.secret, found);
            }
        }
        Value::Null
        | Value::Bool(_)
        | Value::String(_)
        | Value::Number(_)
        | Value::Asset(_)
        | Value::Archive(_)
        | Value::Unknown(_)
        | Value::Reference(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use value::{Map, Value};

    use super::Secrets;

    fn map(members: &[(&str, Value)]) -> Map {
        members.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect()
    }

    fn secret(text: &str) -> Value {
        Value::secret(Value::from(text))
    }

    #[test]
    fn secrets_are_redacted_anywhere() {
        let nested = Value::Object(map(&[("a", Value::Array(vec![secret("inner-canary")]))]));
        let inputs = map(&[("password", secret("hunter22")), ("nested", nested), ("name", Value::from("visible"))]);
        let secrets = Secrets::of([&inputs]);
        for (text, expected) in [
            ("nothing here", "nothing here"),
            ("value hunter22 is too weak", "value [secret] is too weak"),
            ("hunter22 and inner-canary", "[secret] and [secret]"),
            ("visible stays", "visible stays"),
        ] {
            assert_eq!(secrets.hide(text.to_owned()), expected);
        }
    }

    #[test]
    fn nested_secrets_are_fully_redacted() {
        let inputs = map(&[("a", secret("abcd")), ("b", secret("abcdefgh"))]);
        assert_eq!(Secrets::of([&inputs]).hide("abcdefgh abcd".to_owned()), "[secret] [secret]");
    }

    #[test]
    fn overlapping_secrets_are_fully_redacted() {
        let inputs = map(&[("user", secret("user")), ("password", secret("er-long-password"))]);
        for (text, expected) in [
            ("user-long-password", "[secret]"),
            ("by user-long-password of user", "by [secret] of [secret]"),
            ("user er-long-password", "[secret] [secret]"),
        ] {
            assert_eq!(Secrets::of([&inputs]).hide(text.to_owned()), expected);
        }
    }

    #[test]
    fn json_escaped_secrets_are_redacted() {
        let inputs = map(&[("a", secret("line one\nline two"))]);
        assert_eq!(Secrets::of([&inputs]).hide(r#"{"A":"line one\nline two"}"#.to_owned()), r#"{"A":"[secret]"}"#);
    }

    #[test]
    fn encoded_secrets_are_redacted() {
        let document = r#"{"user":"u","password":"inner-canary"}"#;
        let inputs =
            map(&[("a", secret("p w/ü=1\n")), ("b", secret("first line\nsecond line")), ("c", secret(document))]);
        let secrets = Secrets::of([&inputs]);
        for (text, expected) in [
            (r#"{\"A\":\"p w/ü=1\\n\"}"#, r#"{\"A\":\"[secret]\"}"#),
            (r#"{"A":"p w/\u00fc=1\n"}"#, r#"{"A":"[secret]"}"#),
            ("https://x/?p=p%20w%2F%C3%BC%3D1%0A&q=1", "https://x/?p=[secret]&q=1"),
            ("password=p+w%2F%C3%BC%3D1", "password=[secret]"),
            ("the key 'p w/ü=1' is bad", "the key '[secret]' is bad"),
            ("at 'second line' of it", "at '[secret]' of it"),
            ("inner-canary is too weak", "[secret] is too weak"),
        ] {
            assert_eq!(secrets.hide(text.to_owned()), expected);
        }
        let header = aws_smithy_types::base64::encode("u:p w/ü=1\n");
        let hidden = secrets.hide(format!("Authorization: Basic {header}"));
        assert!(hidden.contains("[secret]") && !hidden.contains(&header), "{hidden}");
    }

    #[test]
    fn each_of_many_lines_is_redacted_alone() {
        let lines = Vec::from_iter((0..1000).map(|n| format!("10.0.{}.{}/32", n / 250, n % 250)));
        let secrets = Secrets::of([&map(&[("a", secret(&lines.join("\n")))])]);
        for line in lines {
            assert_eq!(secrets.hide(format!("invalid block '{line}'")), "invalid block '[secret]'");
        }
    }

    #[test]
    fn secret_document_may_start_with_whitespace() {
        let inputs = map(&[("a", secret("\n  {\"password\": \"inner-canary\"}"))]);
        assert_eq!(Secrets::of([&inputs]).hide("bad inner-canary".to_owned()), "bad [secret]");
    }

    #[test]
    fn short_secrets_are_redacted_in_documents() {
        let inputs = map(&[
            ("a", secret("on")),
            ("b", Value::secret(Value::from(42.0))),
            ("c", Value::secret(Value::from(true))),
            ("d", secret("hunter22")),
        ]);
        let document = json!([{"op": "add", "path": "/A", "value": {"A": "on", "B": 42, "C": true, "D": ["x hunter22"],
            "hunter22": null, "E": "one", "F": false}}]);
        let expected = json!([{"op": "add", "path": "/A", "value": {"A": "[secret]", "B": "[secret]", "C": "[secret]",
            "D": ["x [secret]"], "[secret]": null, "E": "one", "F": false}}]);
        assert_eq!(Secrets::of([&inputs]).hide_json(&document), expected);
        assert_eq!(Secrets::NONE.hide_json(&document), document);
    }

    #[test]
    fn short_secrets_are_not_redacted_in_running_text() {
        let secrets = Secrets::of([&map(&[("a", secret("on")), ("b", Value::secret(Value::from(7.0)))])]);
        for (text, expected) in [
            ("on and on", "on and on"),
            ("value 'on' of \"on\" is on", "value '[secret]' of \"[secret]\" is on"),
            (r#"{\"A\":\"7\"}"#, r#"{\"A\":\"[secret]\"}"#),
        ] {
            assert_eq!(secrets.hide(text.to_owned()), expected);
        }
    }
}
