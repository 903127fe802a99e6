//! Compares recorded and actual values.
//!
//! `{any}` matches any substring. A string that is exactly `{NAME}` or `[secret N]` is a placeholder: it binds to one
//! value per transcript, distinct from other placeholders' values.

use std::collections::BTreeMap;

use serde_json::Value as Json;

/// Placeholder bindings.
#[derive(Default)]
pub struct Names {
    known: BTreeMap<String, String>,
    secrets: bool,
}

impl Names {
    /// Also treats `[secret N]` as a placeholder, because the log numbers secrets by first use.
    pub fn with_secrets() -> Self {
        Self { secrets: true, ..Self::default() }
    }

    /// Returns mismatches as `PATH: recorded => actual`.
    pub fn differences(&mut self, recorded: &Json, actual: &Json) -> Vec<String> {
        let mut found = Vec::new();
        self.compare(recorded, actual, "", &mut found);
        found
    }

    fn compare(&mut self, recorded: &Json, actual: &Json, path: &str, found: &mut Vec<String>) {
        match (recorded, actual) {
            (Json::Object(one), Json::Object(other)) => {
                for (name, field) in one {
                    let actual = other.get(name).unwrap_or(&Json::Null);
                    self.compare(field, actual, &format!("{path}.{name}"), found);
                }
                let surplus = other.keys().filter(|name| !one.contains_key(*name));
                found.extend(surplus.map(|name| format!("{path}.{name}: absent => {}", other[name])));
            }
            (Json::Array(one), Json::Array(other)) if one.len() == other.len() => {
                for (index, (item, actual)) in one.iter().zip(other).enumerate() {
                    self.compare(item, actual, &format!("{path}[{index}]"), found);
                }
            }
            (Json::String(one), Json::String(other)) if self.fits(one, other) => {}
            (Json::String(one), _) if one == "{any}" && !actual.is_null() => {}
            _ if recorded == actual => {}
            _ => found.push(format!("{path}: {recorded} => {actual}")),
        }
    }

    fn fits(&mut self, recorded: &str, actual: &str) -> bool {
        if recorded.contains("{any}") {
            return matches_pattern(recorded, actual);
        }
        let is_name = (recorded.starts_with('{') && recorded.ends_with('}') && !recorded.contains('"'))
            || (self.secrets && recorded.starts_with("[secret ") && recorded.ends_with(']'));
        if !is_name {
            return recorded == actual;
        }
        // Relative times never match exactly.
        if recorded.starts_with("{now+") {
            return actual.starts_with("{now+");
        }
        match self.known.get(recorded) {
            Some(known) => known == actual,
            None => {
                let is_new = !self.known.values().any(|known| known == actual);
                self.known.insert(recorded.to_owned(), actual.to_owned());
                is_new
            }
        }
    }
}

/// Matches a pattern with `{any}` wildcards.
fn matches_pattern(pattern: &str, text: &str) -> bool {
    let parts: Vec<&str> = pattern.split("{any}").collect();
    let [first, .., last] = parts.as_slice() else { return pattern == text };
    let Some(rest) = text.strip_prefix(first) else { return false };
    let Some(mut rest) = rest.strip_suffix(last) else { return false };
    parts[1..parts.len() - 1].iter().all(|part| match rest.find(part) {
        Some(at) => {
            rest = &rest[at + part.len()..];
            true
        }
        None => false,
    })
}

#[test]
fn wildcards_and_placeholders() {
    for (pattern, text, fits) in [
        ("{any}", "", true),
        ("a{any}c", "abc", true),
        ("a{any}c", "ac", true),
        ("a{any}c", "ab", false),
        ("a{any}b{any}c", "axxbyyc", true),
        ("a{any}b{any}c", "axxyyc", false),
        ("aa{any}a", "aa", false),
    ] {
        assert_eq!(matches_pattern(pattern, text), fits, "{pattern} {text}");
    }
    let mut names = Names::with_secrets();
    for (recorded, actual, fits) in [
        ("{token 1}", "x", true),
        ("{token 1}", "x", true),
        ("{token 1}", "y", false),
        ("{token 2}", "x", false),
        ("{token 3}", "z", true),
        ("[secret 9]", "[secret 1]", true),
        ("plain", "plain", true),
        ("plain", "other", false),
    ] {
        assert_eq!(names.fits(recorded, actual), fits, "{recorded} {actual}");
    }
    let differences =
        names.differences(&serde_json::json!({"a": [1, {"b": 2}]}), &serde_json::json!({"a": [1, {"c": 2}]}));
    assert_eq!(differences, [".a[1].b: 2 => null", ".a[1].c: absent => 2"]);
}
