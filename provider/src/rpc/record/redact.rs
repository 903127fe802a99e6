//! Replaces secrets in the RPC log: a string with `[secret N]`, and a number with N.
//!
//! A value keeps its number for the life of the process, so the log can be replayed. Secret strings and numbers, the
//! leaves of secret JSON strings, and configured credentials are redacted. Keys, booleans and nulls are not secrets,
//! and the wrappers of reserved keys such as the checkpoint do not count. See also [`lifecycle::diagnostics::Secrets`].

use std::collections::HashMap;

use lifecycle::diagnostics::{MIN_SECRET_LENGTH, SecretMatcher, json_document};
use lifecycle::state::is_envelope;
use protocol::codec::SECRET_SIGNATURE;
use serde_json::{Value as Json, json};
use value::Unknown;
use value::json::SIGNATURE_KEY;

/// Shorter secrets could match ordinary property names.
const MIN_LENGTH_IN_KEYS: usize = 8;

/// The secrets that this process has seen.
#[derive(Default)]
pub(super) struct Redactor {
    /// The N of `[secret N]`, by secret.
    ordinals: HashMap<String, usize>,
    matcher: SecretMatcher,
}

impl Redactor {
    /// Registers every secret in a formatted message.
    pub(super) fn learn(&mut self, json: &Json) {
        self.walk(json, false);
    }

    /// Registers a value that has no envelope as a secret, and redacts its short numbers, which [`Self::hide`] would keep.
    pub(super) fn learn_bare(&mut self, json: &mut Json) {
        match json {
            Json::Array(items) => items.iter_mut().for_each(|item| self.learn_bare(item)),
            Json::Object(fields) => fields.values_mut().for_each(|field| self.learn_bare(field)),
            Json::Number(number) if number.to_string().len() < MIN_SECRET_LENGTH => {
                self.walk(json, true);
                self.hide_below(json, true);
            }
            _ => self.walk(json, true),
        }
    }

    pub(super) fn learn_text(&mut self, text: &str) {
        if text.is_empty() || Unknown::from_sentinel(text).is_some() || self.ordinals.contains_key(text) {
            return;
        }
        let ordinal = self.ordinals.len() + 1;
        self.ordinals.insert(text.to_owned(), ordinal);
        self.matcher.learn(text, &placeholder(ordinal));
        if let Some(document) = json_document(text) {
            self.walk(&document, true);
        }
    }

    fn walk(&mut self, json: &Json, secret: bool) {
        match json {
            Json::String(text) if secret => self.learn_text(text),
            Json::Number(number) if secret => self.learn_text(&number.to_string()),
            Json::Array(items) => items.iter().for_each(|item| self.walk(item, secret)),
            Json::Object(fields) => match secret_content(json) {
                Some(content) => self.walk(content, true),
                None => {
                    for (name, field) in fields {
                        let is_envelope = is_envelope(name);
                        self.walk(if is_envelope { unwrapped(field) } else { field }, secret);
                    }
                }
            },
            Json::Null | Json::Bool(_) | Json::String(_) | Json::Number(_) => {}
        }
    }

    /// Redacts a formatted message.
    pub(super) fn hide(&self, json: &mut Json) {
        if !self.ordinals.is_empty() {
            self.hide_below(json, false);
        }
    }

    /// A short number is redacted only inside a secret envelope.
    fn hide_below(&self, json: &mut Json, secret: bool) {
        match json {
            Json::String(text) => self.hide_text(text),
            Json::Number(number) => {
                let text = number.to_string();
                if let Some(ordinal) = self.ordinals.get(&text).filter(|_| secret || text.len() >= MIN_SECRET_LENGTH) {
                    // The replacement is a number too, so that the value keeps its type in a replay.
                    *json = json!(ordinal);
                }
            }
            Json::Array(items) => items.iter_mut().for_each(|item| self.hide_below(item, secret)),
            Json::Object(fields) => {
                let marked = fields.get(SIGNATURE_KEY).and_then(Json::as_str) == Some(SECRET_SIGNATURE);
                for (name, mut field) in std::mem::take(fields) {
                    if name != SIGNATURE_KEY {
                        self.hide_below(&mut field, secret || (marked && name == "value"));
                    }
                    fields.insert(self.matcher.replaced(&name, MIN_LENGTH_IN_KEYS).unwrap_or(name), field);
                }
            }
            Json::Null | Json::Bool(_) => {}
        }
    }

    /// Redacts a string. A very short secret must match the whole string.
    pub(super) fn hide_text(&self, text: &mut String) {
        if let Some(ordinal) = self.ordinals.get(text.as_str()) {
            *text = placeholder(*ordinal);
        } else if let Some(replaced) = self.matcher.replaced(text, MIN_SECRET_LENGTH) {
            *text = replaced;
        }
    }
}

fn placeholder(number: usize) -> String {
    format!("[secret {number}]")
}

/// Returns the content of a secret envelope.
pub(super) fn secret_content(json: &Json) -> Option<&Json> {
    let signature = json.get(SIGNATURE_KEY)?.as_str()?;
    (signature == SECRET_SIGNATURE).then(|| json.get("value")).flatten()
}

/// Returns a value without its outer secret envelopes.
pub(super) fn unwrapped(mut json: &Json) -> &Json {
    while let Some(content) = secret_content(json) {
        json = content;
    }
    json
}

#[cfg(test)]
mod tests {
    use super::*;

    fn secret(inner: Json) -> Json {
        json!({ SIGNATURE_KEY: SECRET_SIGNATURE, "value": inner })
    }

    #[test]
    fn secret_is_redacted_everywhere() {
        let mut redactor = Redactor::default();
        redactor.learn(&json!({
            "password": secret(json!("hunter22")),
            "short": secret(json!("on")),
            "pin": secret(json!(47_110_815)),
            "policy": secret(json!(r#"{"Key":"inner-canary","N":[5]}"#)),
            "lines": secret(json!("line one\nline \"two\"")),
            "unknown": secret(json!("04da6b54-80e4-46f7-96ec-b56ff0331ba9")),
            "list": secret(json!(["a-canary", {"b": "b-canary"}])),
            "__inputs": secret(secret(json!({"name": "visible", "key": secret(json!("deep-canary"))}))),
        }));

        let hidden = |mut json: Json| {
            redactor.hide(&mut json);
            // The assigned numbers do not matter here.
            let text = json.to_string();
            let parts = text.split("[secret ").map(|part| part.trim_start_matches(|c: char| c.is_ascii_digit()));
            parts.collect::<Vec<_>>().join("[secret ")
        };
        for (before, after) in [
            (json!("hunter22"), r#""[secret ]""#),
            (json!("is hunter22 too weak?"), r#""is [secret ] too weak?""#),
            (json!(["on", "on and on"]), r#"["[secret ]","on and on"]"#),
            (json!("inner-canary"), r#""[secret ]""#),
            (json!(r#"{"A":"line one\nline \"two\""}"#), r#""{\"A\":\"[secret ]\"}""#),
            (json!("a-canary b-canary"), r#""[secret ] [secret ]""#),
            (json!({"x-b-canary-hunter22": 1}), r#"{"x-[secret ]-[secret ]":1}"#),
            (json!("visible deep-canary"), r#""visible [secret ]""#),
            (json!("04da6b54-80e4-46f7-96ec-b56ff0331ba9"), r#""04da6b54-80e4-46f7-96ec-b56ff0331ba9""#),
        ] {
            assert_eq!(hidden(before), after);
        }

        let mut pins = json!({"Pin": 47_110_815, "Other": 5});
        redactor.hide(&mut pins);
        assert!(pins["Pin"].as_u64().is_some_and(|pin| pin < 20) && pins["Other"] == json!(5), "{pins}");
    }

    #[test]
    fn equal_secrets_have_one_number() {
        let mut redactor = Redactor::default();
        redactor.learn(
            &json!({"a": secret(json!("canary-1")), "b": secret(json!("canary-2")), "c": secret(json!("canary-1"))}),
        );
        let mut strings = json!(["canary-1", "canary-2", "canary-1"]);
        redactor.hide(&mut strings);
        assert_eq!(strings, json!(["[secret 1]", "[secret 2]", "[secret 1]"]));
        // A secret that is learned again keeps its number.
        let mut again = json!({"a": secret(json!("canary-1"))});
        redactor.learn(&again);
        redactor.hide(&mut again);
        assert_eq!(again, json!({"a": secret(json!("[secret 1]"))}));
    }

    #[test]
    fn secret_that_contains_another_is_fully_redacted() {
        let mut redactor = Redactor::default();
        redactor.learn(&json!([secret(json!("abcd")), secret(json!("abcdefgh"))]));
        redactor.learn(&secret(json!("secret")));
        let mut text = "abcdefgh abcd of the secret".to_owned();
        redactor.hide_text(&mut text);
        assert_eq!(text, "[secret 2] [secret 1] of the [secret 3]");
    }

    #[test]
    fn short_numbers_are_redacted_only_inside_secrets() {
        let mut redactor = Redactor::default();
        let mut json = json!({"secret": secret(json!([42, true])), "port": 42});
        redactor.learn(&json);
        redactor.hide(&mut json);
        assert_eq!(json, json!({"secret": secret(json!([1, true])), "port": 42}));
    }
}
