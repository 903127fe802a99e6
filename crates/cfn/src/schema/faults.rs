//! Lints a schema for an unknown `$schema`, dangling references and unknown keywords.
//!
//! Works on the JSON document, because [`Node`](super::Node) discards unknown keywords.

use crate::location::escape_token;
use serde_json::{Map, Value};

use super::MAX_DEPTH;

/// A non-fatal problem in a schema.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fault {
    /// JSON pointer to it, as a fragment (`#/properties/Name/maxLenght`).
    pub pointer: String,
    /// The problem, its effect and the suggested fix.
    pub what: String,
}

/// A substring of every URL of the resource provider meta-schema.
const META_SCHEMA: &str = "provider.definition.schema";

/// The name by which the inputs of a list handler refer to the schema that contains them.
const OWN_FILE: &str = "resource-schema.json";

/// Keywords valid only at the root.
#[rustfmt::skip] // Several keywords per line.
const ROOT: &[&str] = &[
    "$schema", "additionalIdentifiers", "conditionalCreateOnlyProperties", "createOnlyProperties", "definitions",
    "deprecatedProperties", "documentationUrl", "handlers", "lifecycle", "nonPublicDefinitions", "nonPublicProperties",
    "primaryIdentifier", "propertyTransform", "readOnlyProperties", "replacementStrategy", "resourceLink", "sourceUrl",
    "taggable", "tagging", "typeConfiguration", "typeName", "writeOnlyProperties",
];

/// Keywords valid in any subschema, including extensions from CloudFormation and the pinned source. `expected` is ours,
/// and describes a pattern in messages.
#[rustfmt::skip] // Several keywords per line.
const SCHEMA: &[&str] = &[
    "$comment", "$id", "$ref", "additionalItems", "additionalProperties", "allOf", "anyOf", "arrayType", "const", "contains",
    "contentEncoding", "contentMediaType", "default", "dependencies", "dependentExcluded", "dependentRequired", "description",
    "else", "enum", "enumCaseInsensitive", "examples", "exclusiveMaximum", "exclusiveMinimum", "expected", "format", "id",
    "if", "insertionOrder", "items", "maxItems", "maxLength", "maxProperties", "maxUniqueItems", "maximum", "minItems", "minLength",
    "minProperties", "minimum", "multipleOf", "not", "oneOf", "pattern", "patternProperties", "prefixItems", "properties",
    "propertyNames", "readOnly", "relationshipRef", "required", "requiredOr", "requiredXor", "then", "title", "type",
    "uniqueItems", "uniqueKeys", "writeOnly",
];

/// Returns the lint findings, those in `definitions` last.
///
/// Subschemas that the parser does not read, such as those under `if` or `contains`, are not checked.
pub fn faults(document: &Value) -> Vec<Fault> {
    let mut linter = Linter { document, faults: Vec::new(), pointer: "#".to_owned() };
    let Value::Object(root) = document else { return Vec::new() };
    if let Some(meta_schema) = root.get("$schema").filter(|meta_schema| !is_known_meta_schema(meta_schema)) {
        let what = format!(
            "{meta_schema} is not the resource provider meta-schema; check that the file is a resource type schema"
        );
        linter.fault("$schema", what);
    }
    linter.schema(root, ROOT, 0);
    if let Some(Value::Object(definitions)) = root.get("definitions") {
        linter.within("definitions", |linter| linter.each(definitions, 0));
    }
    linter.faults
}

fn is_known_meta_schema(meta_schema: &Value) -> bool {
    meta_schema.as_str().is_some_and(|meta_schema| meta_schema.contains(META_SCHEMA))
}

struct Linter<'d> {
    document: &'d Value,
    faults: Vec<Fault>,
    pointer: String,
}

impl Linter<'_> {
    fn fault(&mut self, key: &str, what: String) {
        self.faults.push(Fault { pointer: format!("{}/{}", self.pointer, escape_token(key)), what });
    }

    fn within(&mut self, key: &str, visit: impl FnOnce(&mut Self)) {
        let length = self.pointer.len();
        self.pointer.push('/');
        self.pointer.push_str(&escape_token(key));
        visit(self);
        self.pointer.truncate(length);
    }

    fn schema(&mut self, schema: &Map<String, Value>, extra_keywords: &[&str], depth: usize) {
        if depth > MAX_DEPTH {
            return;
        }
        for (key, value) in schema {
            let key = key.as_str();
            match (key, value) {
                ("$ref", Value::String(target)) => self.reference(target),
                ("properties" | "patternProperties", Value::Object(schemas)) => {
                    self.within(key, |linter| linter.each(schemas, depth + 1));
                }
                ("items" | "additionalProperties" | "not", Value::Object(inner)) => {
                    self.within(key, |linter| linter.schema(inner, &[], depth + 1));
                }
                ("items" | "anyOf" | "oneOf" | "allOf", Value::Array(inner)) => self.within(key, |linter| {
                    for (index, inner) in inner.iter().enumerate() {
                        if let Value::Object(inner) = inner {
                            linter.within(&index.to_string(), |linter| linter.schema(inner, &[], depth + 1));
                        }
                    }
                }),
                _ if SCHEMA.contains(&key) || extra_keywords.contains(&key) => {}
                _ => self.fault(key, "unknown keyword ignored; correct its spelling, or remove it".to_owned()),
            }
        }
    }

    fn each(&mut self, schemas: &Map<String, Value>, depth: usize) {
        for (name, schema) in schemas {
            if let Value::Object(schema) = schema {
                self.within(name, |linter| linter.schema(schema, &[], depth));
            }
        }
    }

    /// The messages do not advise an overlay, because a user's package has none.
    fn reference(&mut self, target: &str) {
        let (file, pointer) = target.split_once('#').map_or((target, None), |(file, pointer)| (file, Some(pointer)));
        let existing = pointer.filter(|pointer| self.document.pointer(pointer).is_some());
        // Without `#` or an extension, as in `definitions/Arn`, the target is a mistyped pointer.
        let is_other_file = !["", OWN_FILE].contains(&file) && (pointer.is_some() || file.contains('.'));
        let what = match existing {
            _ if is_other_file => format!(
                "{target} is in another file, and other files are not read, so any value is accepted; copy it into \
                 this schema's definitions, and refer to it as #/definitions/NAME"
            ),
            Some(_) if file.is_empty() => return,
            Some(pointer) => format!(
                "{target} is followed only in the inputs of a list handler, so any value is accepted; refer to it as \
                 #{pointer}"
            ),
            None => {
                format!("{target} is undefined, so any value is accepted; add the definition, or correct the reference")
            }
        };
        self.fault("$ref", what);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn findings_include_their_location() {
        let check = |document: Value, expected: &[(&str, &str)]| {
            let faults = faults(&document);
            let short: Vec<_> = faults.iter().map(|fault| (fault.pointer.as_str(), first_words(&fault.what))).collect();
            assert_eq!(short, expected, "{document}");
        };
        check(json!({"$schema": "https://example.com/provider.definition.schema.v1.json", "typeName": "A::B::C"}), &[]);
        let draft = "http://json-schema.org/draft-07/schema#";
        check(json!({"$schema": draft}), &[("#/$schema", "\"http://json-schema.org/draft-07/schema#\" is not")]);
        check(json!({"$schema": 7}), &[("#/$schema", "7 is not")]);
        check(json!({"propertys": {}}), &[("#/propertys", "unknown keyword ignored;")]);
        check(
            json!({"properties": {"A/B": {"items": {"maxLenght": 1}}, "typeName": {"typeName": "x"}}}),
            &[
                ("#/properties/A~1B/items/maxLenght", "unknown keyword ignored;"),
                ("#/properties/typeName/typeName", "unknown keyword ignored;"),
            ],
        );
        check(
            json!({"definitions": {"D": {"oneOf": [{}, {"$ref": "#/definitions/Gone"}]}}, "properties": {"A": {"$ref": "#/definitions/D"}, "B": {"$ref": "other.json"}}}),
            &[
                ("#/properties/B/$ref", "other.json is in"),
                ("#/definitions/D/oneOf/1/$ref", "#/definitions/Gone is undefined,"),
            ],
        );
        check(json!([]), &[]);
    }

    #[test]
    fn unresolved_reference_gets_its_real_reason() {
        let warnings = |target: &str| {
            let document = json!({"definitions": {"Arn": {}}, "properties": {"Owner": {"$ref": target}}});
            Vec::from_iter(faults(&document).into_iter().map(|fault| fault.what))
        };
        let other_file = "is in another file, and other files are not read,";
        for (target, reason) in [
            ("shared/common.json#/definitions/Arn", other_file),
            ("../common#/definitions/Tag", other_file),
            ("https://example.com/owner.json", other_file),
            ("shared/resource-schema.json#/definitions/Arn", other_file),
            ("resource-schema.json#/definitions/Arn", "is followed only in the inputs of a list handler,"),
            ("resource-schema.json#/definitions/Gone", "is undefined,"),
            ("#/definitions/Gone", "is undefined,"),
            ("definitions/Arn", "is undefined,"),
        ] {
            let [warning] = <[String; 1]>::try_from(warnings(target)).unwrap();
            assert!(warning.starts_with(&format!("{target} {reason}")) && !warning.contains("overlay"), "{warning}");
        }
        assert_eq!(warnings("#/definitions/Arn"), [""; 0]);
    }

    #[test]
    fn list_handler_may_refer_to_its_own_schema_by_file_name() {
        let inputs = json!({"properties": {"Zone": {"$ref": "resource-schema.json#/properties/Zone"}}});
        assert_eq!(faults(&json!({"properties": {"Zone": {}}, "handlers": {"list": {"handlerSchema": inputs}}})), []);
    }

    fn first_words(text: &str) -> &str {
        let end = text.match_indices(' ').nth(2).map_or(text.len(), |(at, _)| at);
        text.get(..end).unwrap_or(text)
    }
}
