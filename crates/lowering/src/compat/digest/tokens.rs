//! Per-token digests (`codegen/compat/digests.tsv`), which detect unintended API changes.
//!
//! A digest covers the token's [`lines`](super::lines) and the other attributes of its properties, such as defaults,
//! secret flags and language overrides, but not descriptions.

use super::{Line, digest};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// The row of the header, the configuration and the provider.
pub(crate) const PACKAGE: &str = "package";

/// Omitted from the rows.
const PREFIX: &str = "aws-native:";

/// Length of a digest.
const DIGITS: usize = 8;

/// Descriptions, and property keys that the fact lines cover (`replaceOnChanges` only on outputs and object types).
const IGNORED_KEYS: &[&str] =
    &["$ref", "additionalProperties", "description", "items", "oneOf", "replaceOnChanges", "type"];

/// JSON pointers of the property maps.
const PROPERTIES: &[&str] =
    &["/properties", "/inputProperties", "/inputs/properties", "/outputs/properties", "/listInputs/properties"];

/// Returns each token's digest, keyed without the package name.
pub fn digests(package: &Value) -> BTreeMap<String, String> {
    let mut facts: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for Line { text, subject, .. } in super::lines(package) {
        facts.entry(subject).or_default().push(text);
    }
    for section in ["resources", "types", "functions"] {
        for (token, value) in super::members(package, section) {
            let token_facts = facts.entry(token.clone()).or_default();
            extra_attributes(value, token_facts);
        }
    }
    let short_digest = |lines: &[String]| {
        let mut hash = digest(lines.iter().map(String::as_str));
        hash.truncate(DIGITS);
        hash
    };
    let mut rows: BTreeMap<String, String> = facts
        .into_iter()
        .map(|(token, lines)| (token.strip_prefix(PREFIX).unwrap_or(&token).to_owned(), short_digest(&lines)))
        .collect();
    rows.insert(PACKAGE.to_owned(), short_digest(&[header(package)]));
    rows
}

/// Appends the property attributes and a function's `required` lists, which the fact lines do not cover.
fn extra_attributes(value: &Value, lines: &mut Vec<String>) {
    for list in PROPERTIES {
        let properties = value.pointer(list).and_then(Value::as_object);
        for (name, property) in properties.into_iter().flatten() {
            let attributes =
                property.as_object().into_iter().flatten().filter(|(key, _)| !IGNORED_KEYS.contains(&key.as_str()));
            lines.extend(attributes.map(|(key, value)| format!("{list}/{name}/{key} {value}")));
        }
    }
    for list in ["/inputs/required", "/outputs/required"] {
        lines.extend(value.pointer(list).map(|required| format!("{list} {required}")));
    }
}

/// Serializes everything except resources, types, functions, descriptions and the download URL.
fn header(package: &Value) -> String {
    let mut header = package.clone();
    if let Some(members) = header.as_object_mut() {
        for section in ["resources", "types", "functions", "description", "pluginDownloadURL"] {
            members.remove(section);
        }
    }
    for pointer in ["/config/variables", "/provider/properties", "/provider/inputProperties"] {
        let properties = header.pointer_mut(pointer).and_then(Value::as_object_mut);
        for property in properties.into_iter().flat_map(|properties| properties.values_mut()) {
            if let Some(property) = property.as_object_mut() {
                property.remove("description");
            }
        }
    }
    if let Some(provider) = header.get_mut("provider").and_then(Value::as_object_mut) {
        provider.remove("description");
    }
    header.to_string()
}

/// Renders the digest file.
pub fn write(digests: &BTreeMap<String, String>) -> String {
    let mut text = String::from("# Digest of every token of the package schema; `make accept` rewrites this file.\n");
    for (token, digest) in digests {
        let _ = writeln!(text, "{token}\t{digest}");
    }
    text
}

/// Parses the digest file, skipping malformed lines.
pub fn read(text: &str) -> BTreeMap<String, String> {
    let rows = text.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once('\t'));
    rows.map(|(token, digest)| (token.to_owned(), digest.to_owned())).collect()
}

/// Lists the added, removed and changed tokens.
pub fn differences(accepted: &BTreeMap<String, String>, found: &BTreeMap<String, String>) -> Vec<String> {
    let removed = accepted.keys().filter(|token| !found.contains_key(*token)).map(|token| format!("removed {token}"));
    let other = found.iter().filter_map(|(token, digest)| match accepted.get(token) {
        Some(known) if known == digest => None,
        Some(_) => Some(format!("changed {token}")),
        None => Some(format!("added {token}")),
    });
    let mut differences: Vec<String> = removed.chain(other).collect();
    differences.sort_unstable();
    differences
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn package(property: Value, provider: Value) -> Value {
        json!({
            "name": "aws-native", "provider": provider,
            "resources": {"aws-native:zoo:Cage": {"inputProperties": {"a": property}}},
            "functions": {"aws-native:index:cidr": {"inputs": {"properties": {"ipBlock": {"type": "string"}}}}}
        })
    }

    #[test]
    fn digest_covers_api_but_not_descriptions() {
        let base = digests(&package(json!({"type": "string"}), json!({})));
        let check = |property: Value, provider: Value, expected: &[&str]| {
            assert_eq!(differences(&base, &digests(&package(property.clone(), provider))), expected, "{property}");
        };
        check(json!({"type": "string", "description": "new"}), json!({"description": "new"}), &[]);
        check(json!({"type": "integer"}), json!({}), &["changed zoo:Cage"]);
        check(json!({"type": "string", "secret": true}), json!({}), &["changed zoo:Cage"]);
        let language = json!({"csharp": {"name": "X"}});
        check(json!({"type": "string", "language": language}), json!({}), &["changed zoo:Cage"]);
        check(json!({"type": "string"}), json!({"requiredInputs": ["region"]}), &["changed package"]);
    }

    #[test]
    fn file_round_trips_and_differences_are_listed() {
        let rows = |rows: &[(&str, &str)]| -> BTreeMap<String, String> {
            rows.iter().map(|(token, digest)| ((*token).to_owned(), (*digest).to_owned())).collect()
        };
        let accepted = rows(&[("a:A", "1"), ("a:B", "2"), ("a:C", "3")]);
        assert_eq!(read(&write(&accepted)), accepted);
        let found = rows(&[("a:A", "1"), ("a:B", "9"), ("a:D", "4")]);
        assert_eq!(differences(&accepted, &found), ["added a:D", "changed a:B", "removed a:C"]);
    }
}
