//! Remembers the secrets that functions have returned, and marks them where they come back as inputs.
//!
//! The plain form of a function in the SDKs, such as Python's `get_ssm_parameter_string`, removes the mark.

use std::collections::BTreeSet;
use std::sync::{PoisonError, RwLock};

use lifecycle::diagnostics::{MIN_SECRET_LENGTH, SecretMatcher, collect_secrets, json_document};
use lifecycle::model::detector;
use value::{Map, Value};

/// A shorter secret is part of other strings by chance, so it must be the whole input.
const MIN_PART_LENGTH: usize = 8;

/// The secret results of one run.
#[derive(Default)]
pub(crate) struct SecretResults(RwLock<Learned>);

#[derive(Default)]
struct Learned {
    whole: BTreeSet<String>,
    parts: SecretMatcher,
}

impl SecretResults {
    pub(super) fn learn(&self, arguments: &Map, result: &Map) {
        let mut found = BTreeSet::new();
        result.values().for_each(|value| collect_secrets(value, false, &mut found));
        // A program may take one field of a document. Most, such as a database's host and engine, are harmless.
        for document in Vec::from_iter(found.iter().filter_map(|text| json_document(text))) {
            let fields = document.as_object().into_iter().flatten().filter_map(|(name, it)| Some((name, it.as_str()?)));
            found.extend(fields.filter(|(name, text)| detector::is_doubtful(name, text)).map(|(_, it)| it.to_owned()));
        }

        // A generated user name can repeat the id that selected the resource, which is never encrypted.
        found.retain(|text| !arguments.values().any(|it| matches!(it, Value::String(argument) if argument == text)));

        let mut learned = self.0.write().unwrap_or_else(PoisonError::into_inner);
        for text in found.into_iter().filter(|it| it.len() >= MIN_SECRET_LENGTH && !matches!(&**it, "true" | "false")) {
            if text.len() >= MIN_PART_LENGTH {
                learned.parts.learn(&text, "");
            }
            learned.whole.insert(text);
        }
    }

    pub(crate) fn mark(&self, inputs: &mut Map) {
        let learned = self.0.read().unwrap_or_else(PoisonError::into_inner);
        if !learned.whole.is_empty() {
            inputs.values_mut().for_each(|input| learned.mark(input));
        }
    }
}

impl Learned {
    fn mark(&self, value: &mut Value) {
        match value {
            Value::Secret(_) => {}
            Value::String(text)
                if self.whole.contains(text) || self.parts.replaced(text, MIN_PART_LENGTH).is_some() =>
            {
                *value = Value::secret(std::mem::take(value));
            }
            _ => value.each_child_mut(|child| self.mark(child)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn result_is_marked_whole_or_as_a_long_part_and_harmless_fields_are_not() {
        let results = SecretResults::default();
        let document = r#"{"engine": "postgres", "password": "summer-of-69"}"#;
        let arguments = Map::from([("id".to_owned(), "own-name".into()), ("key".to_owned(), Value::secret("otter"))]);
        for secret in ["otter", "Zk3Jq8Lm2Xv9", "true", "own-name", document] {
            results.learn(
                &arguments,
                &Map::from([("value".to_owned(), Value::secret(secret)), ("arn".to_owned(), "plain-name".into())]),
            );
        }

        for (text, is_secret) in [
            ("otter", true),
            ("potter", false),
            ("Bearer Zk3Jq8Lm2Xv9", true),
            ("user:summer-of-69@db", true),
            ("postgres", false),
            ("true", false),
            ("plain-name", false),
            ("own-name", false),
        ] {
            let mut inputs = Map::from([("list".to_owned(), vec![Value::from(text)].into())]);
            results.mark(&mut inputs);
            assert_eq!(inputs["list"].contains_secret(), is_secret, "{text}");
        }
    }
}
