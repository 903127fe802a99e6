//! Digests for comparing generators or versions without storing their output.
//!
//! Each fact in the table becomes a line, and the sorted lines are hashed. The input is JSON, so any generator's output
//! works.
//!
//! | kind | line | subject |
//! |---|---|---|
//! | `O`, `I` | `O resource output type req\|opt roc\|-`, `I resource input type req\|opt` | resources |
//! | `Q` | `Q resource`, `Q resource input type req\|opt` | list inputs |
//! | `A`, `B` | `A getter input type`, `B getter output type` | functions |
//! | `T` | `T type`, `T type property type req\|opt roc\|-` | object types |
//! | `E` | `E type index name value` | enum types |
//!
//! Types are written as `any`, `string`, `[T]`, `{T}`, `(A|B)` or a token. [`metadata`] has the other kinds.

pub mod metadata;
pub mod table;
pub mod tokens;

use serde_json::{Map, Value};
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;

/// One fact.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Line {
    /// The whole line. Lines sort by it.
    pub text: String,
    /// The token that the fact is about.
    pub subject: String,
    /// The line's first word.
    pub kind: &'static str,
}

impl Line {
    fn new(kind: &'static str, subject: &str, rest: &[&str]) -> Line {
        let mut text = format!("{kind} {subject}");
        for field in rest {
            text.push(' ');
            text.push_str(field);
        }
        Line { text, subject: subject.to_owned(), kind }
    }

    /// Whether the subject is generated from a schema rather than hand-written.
    pub(crate) fn is_generated(&self) -> bool {
        let hand_written = ["aws-native:index:", "aws-native:config:", "aws-native:cloudcontrol:"];
        !hand_written.iter().any(|prefix| self.subject.starts_with(prefix))
            && !crate::package::header::is_in_service_module(&self.subject)
    }
}

/// Returns the sorted facts of a package schema. Missing sections are skipped.
pub(crate) fn lines(package: &Value) -> Vec<Line> {
    let mut lines = Vec::new();
    for (token, resource) in members(package, "resources") {
        properties(&mut lines, "O", token, resource, ("properties", "required"), true);
        properties(&mut lines, "I", token, resource, ("inputProperties", "requiredInputs"), false);
        if let Some(list) = resource.get("listInputs") {
            lines.push(Line::new("Q", token, &[]));
            properties(&mut lines, "Q", token, list, ("properties", "required"), false);
        }
    }

    for (token, function) in members(package, "functions") {
        for (kind, part) in [("A", "inputs"), ("B", "outputs")] {
            let part = function.get(part).unwrap_or(&Value::Null);
            for (name, property) in members(part, "properties") {
                lines.push(Line::new(kind, token, &[name, &type_text(property)]));
            }
        }
    }

    for (token, definition) in members(package, "types") {
        if let Some(values) = definition.get("enum").and_then(Value::as_array) {
            for (index, value) in values.iter().enumerate() {
                let text = |key: &str| value.get(key).and_then(Value::as_str).unwrap_or_default();
                lines.push(Line::new("E", token, &[&index.to_string(), text("name"), text("value")]));
            }
        } else {
            lines.push(Line::new("T", token, &[]));
            properties(&mut lines, "T", token, definition, ("properties", "required"), true);
        }
    }

    lines.sort_unstable();
    lines
}

fn properties(
    lines: &mut Vec<Line>,
    kind: &'static str,
    subject: &str,
    parent: &Value,
    (list, required): (&str, &str),
    with_mark: bool,
) {
    let required: BTreeSet<&str> = strings(parent, required).collect();
    for (name, property) in members(parent, list) {
        let presence = if required.contains(name.as_str()) { "req" } else { "opt" };
        let mark = if property.get("replaceOnChanges") == Some(&Value::Bool(true)) { "roc" } else { "-" };
        let ty = type_text(property);
        let fields: &[&str] = if with_mark { &[name, &ty, presence, mark] } else { &[name, &ty, presence] };
        lines.push(Line::new(kind, subject, fields));
    }
}

fn type_text(spec: &Value) -> String {
    if let Some(reference) = spec.get("$ref").and_then(Value::as_str) {
        return match reference {
            "pulumi.json#/Any" => "any".to_owned(),
            other => other.strip_prefix("#/types/").unwrap_or(other).to_owned(),
        };
    }
    if let Some(arms) = spec.get("oneOf").and_then(Value::as_array) {
        return format!("({})", arms.iter().map(type_text).collect::<Vec<_>>().join("|"));
    }
    match (spec.get("type").and_then(Value::as_str), spec.get("items"), spec.get("additionalProperties")) {
        (Some("array"), Some(items), _) => format!("[{}]", type_text(items)),
        (Some("object"), _, Some(values)) => format!("{{{}}}", type_text(values)),
        (Some(name), ..) => name.to_owned(),
        (None, ..) => "any".to_owned(),
    }
}

/// Iterates over the object under `key`, if any.
fn members<'v>(parent: &'v Value, key: &str) -> impl Iterator<Item = (&'v String, &'v Value)> {
    parent.get(key).and_then(Value::as_object).into_iter().flat_map(Map::iter)
}

/// Iterates over the strings in the array under `key`, if any.
fn strings<'v>(parent: &'v Value, key: &str) -> impl Iterator<Item = &'v str> {
    parent.get(key).and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str)
}

/// Returns the hexadecimal SHA-256 of the lines in the given order, with a line feed added to each.
pub(crate) fn digest<'l>(lines: impl IntoIterator<Item = &'l str>) -> String {
    let mut hash = Sha256::new();
    for line in lines {
        hash.update(line);
        hash.update("\n");
    }
    hex::encode(hash.finalize())
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn every_fact_is_a_line() {
        let package = json!({
            "resources": {"aws-native:zoo:Cage": {
                "properties": {"a": {"type": "string", "replaceOnChanges": true}, "b": {"$ref": "pulumi.json#/Any"}},
                "required": ["a"],
                "inputProperties": {"a": {"type": "array", "items": {"type": "integer"}}},
                "listInputs": {"type": "object", "properties": {"z": {"type": "boolean"}}, "required": ["z"]}
            }},
            "functions": {"aws-native:zoo:getCage": {
                "inputs": {"properties": {"id": {"type": "string"}}},
                "outputs": {"properties": {"t": {"oneOf": [{"type": "number"}, {"$ref": "#/types/aws-native:zoo:T"}]}}}
            }},
            "types": {
                "aws-native:zoo:T": {"type": "object", "properties": {
                    "m": {"type": "object", "additionalProperties": {"type": "string"}}}},
                "aws-native:zoo:E": {"type": "string", "enum": [{"name": "A", "value": "a"}, {"value": "*"}]}
            }
        });

        let strings: Vec<_> = lines(&package).into_iter().map(|line| line.text).collect();
        let expected = [
            "A aws-native:zoo:getCage id string",
            "B aws-native:zoo:getCage t (number|aws-native:zoo:T)",
            "E aws-native:zoo:E 0 A a",
            "E aws-native:zoo:E 1  *",
            "I aws-native:zoo:Cage a [integer] opt",
            "O aws-native:zoo:Cage a string req roc",
            "O aws-native:zoo:Cage b any opt -",
            "Q aws-native:zoo:Cage",
            "Q aws-native:zoo:Cage z boolean req",
            "T aws-native:zoo:T",
            "T aws-native:zoo:T m {string} opt -",
        ];
        assert_eq!(strings, expected);
        assert!(lines(&json!([1])).is_empty());
    }

    #[test]
    fn hand_written_tokens_are_not_generated() {
        for (token, generated) in [
            ("aws-native:s3:Bucket", true),
            ("aws-native:index:Tag", false),
            ("aws-native:config:Endpoints", false),
            ("aws-native:cloudformation:CustomResourceEmulator", false),
            ("aws-native:s3:BucketObject", false),
        ] {
            assert_eq!(Line::new("T", token, &[]).is_generated(), generated, "{token}");
        }
    }

    #[test]
    fn lines_are_hashed_with_their_line_feeds() {
        // The SHA-256 of "a\n".
        let expected = "87428fc522803d31065e7bce3cf03fe475096631e5e07bbd7a0fde60c4cf25c7";
        assert_eq!(digest(["a"]), expected);
    }
}
