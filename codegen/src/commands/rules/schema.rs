//! Rewrites a rule's schema into the subset of JSON Schema that the provider evaluates.
//!
//! The result has no boolean schema, no annotation and no keyword beside a `$ref`. References lead to numbered
//! definitions. Any keyword that the provider would ignore is an error, because under `if` or `not` that would invent
//! findings.

use serde_json::{Map, Value, json};

/// The reason to omit a rule that needs more than one resource.
pub const SEVERAL_RESOURCES: &str = "it relates several resources";

/// `cfnLint` links to rules that are written in Python.
const ANNOTATIONS: [&str; 8] =
    ["$comment", "$id", "$schema", "cfnLint", "default", "definitions", "description", "title"];
/// `expected` is ours: it describes the allowed values for a message.
const ASSERTIONS: [&str; 19] = [
    "const",
    "dependentRequired",
    "enum",
    "exclusiveMaximum",
    "exclusiveMinimum",
    "expected",
    "format",
    "maxItems",
    "maxProperties",
    "maximum",
    "minItems",
    "minProperties",
    "minimum",
    "multipleOf",
    "pattern",
    "required",
    "requiredXor",
    "type",
    "uniqueKeys",
];
const ONE_SCHEMA: [&str; 8] =
    ["additionalProperties", "contains", "else", "if", "items", "not", "propertyNames", "then"];

/// Copies each document that the schema refers to, as in `policy#/definitions/Action`, into its definitions.
pub fn inline_documents(schema: &mut Value, load: impl Fn(&str) -> Option<Value>) -> Result<(), String> {
    let mut names = Vec::new();
    rewrite_references(schema, &mut |reference| match reference.split_once('#') {
        Some((name, pointer)) if !name.is_empty() => {
            names.push(name.to_owned());
            format!("#/definitions/{name}{pointer}")
        }
        _ => reference.to_owned(),
    });
    names.dedup();
    for name in names {
        let mut document = load(&name).ok_or_else(|| format!("it refers to the missing document {name}"))?;
        rewrite_references(&mut document, &mut |reference| {
            reference.replacen('#', &format!("#/definitions/{name}"), 1)
        });
        let definitions = schema.as_object_mut().map(|root| root.entry("definitions").or_insert_with(|| json!({})));
        definitions.and_then(Value::as_object_mut).ok_or("its definitions are malformed")?.insert(name, document);
    }
    Ok(())
}

fn rewrite_references(value: &mut Value, rewrite: &mut dyn FnMut(&str) -> String) {
    match value {
        Value::Object(members) => {
            for (key, member) in members {
                match member {
                    Value::String(reference) if key == "$ref" => *reference = rewrite(reference),
                    other => rewrite_references(other, rewrite),
                }
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| rewrite_references(item, rewrite)),
        _ => {}
    }
}

/// Returns the normalized schema, or the reason that the provider cannot evaluate it.
pub fn normalize(schema: &Value) -> Result<Map<String, Value>, String> {
    let mut normalizer = Normalizer::default();
    let mut root = match schema.get("cfnGather") {
        Some(gather) => normalizer.gathered(gather)?,
        None => normalizer.node(schema)?,
    };
    let mut definitions = Map::new();
    while let Some(pointer) = normalizer.pointers.get(definitions.len()).cloned() {
        let target = schema.pointer(&pointer).ok_or_else(|| format!("it refers to the missing #{pointer}"))?;
        definitions.insert(definitions.len().to_string(), normalizer.node(target)?.into());
    }
    if !definitions.is_empty() {
        root.insert("definitions".to_owned(), definitions.into());
    }
    Ok(root)
}

#[derive(Default)]
struct Normalizer {
    /// The targets of references, by the number of their definition.
    pointers: Vec<String>,
    /// What `$data` pointers start with.
    data_prefix: Option<String>,
}

impl Normalizer {
    /// `cfnGather` collects properties of several resources. With only the resource's own, it is an ordinary schema.
    fn gathered(&mut self, gather: &Value) -> Result<Map<String, Value>, String> {
        let entries = Vec::from_iter(gather["gather"].as_object().into_iter().flatten());
        let several = || SEVERAL_RESOURCES.to_owned();
        let [(name, entry)] = entries[..] else { return Err(several()) };
        if entry.get("reference").is_some() {
            return Err(several());
        }
        let mut properties = entry["properties"].as_object().into_iter().flatten();
        let schema = &gather["schema"]["properties"][name];
        if !properties.all(|(name, source)| *source == json!({"path": format!("/{name}")}))
            || gather["schema"] != json!({"properties": {name: schema}})
        {
            return Err("it uses an unsupported form of cfnGather".to_owned());
        }
        self.data_prefix = Some(format!("/{name}/"));
        self.node(schema)
    }

    fn node(&mut self, schema: &Value) -> Result<Map<String, Value>, String> {
        let keywords = match schema {
            Value::Object(keywords) => keywords,
            Value::Bool(true) => return Ok(Map::new()),
            Value::Bool(false) => return Ok(Map::from_iter([("not".to_owned(), json!({}))])),
            _ => return Err("it has a subschema that is not an object".to_owned()),
        };

        let mut node = Map::new();
        for (keyword, value) in keywords.iter().filter(|(keyword, _)| !ANNOTATIONS.contains(&keyword.as_str())) {
            let value = match (keyword.as_str(), value) {
                ("$ref", Value::String(reference)) => self.reference(reference).into(),
                ("additionalProperties", Value::Bool(false)) => value.clone(),
                ("allOf" | "anyOf" | "oneOf", Value::Array(arms)) => {
                    arms.iter().map(|arm| self.node(arm)).collect::<Result<Value, _>>()?
                }
                ("properties" | "patternProperties", Value::Object(members)) => {
                    let members = members.iter().map(|(name, member)| Ok((name.clone(), self.node(member)?)));
                    members.collect::<Result<Value, String>>()?
                }
                ("minimum" | "maximum", Value::Object(_)) => self.data(value)?,
                (keyword, _) if ONE_SCHEMA.contains(&keyword) => self.node(value)?.into(),
                (keyword, _) if ASSERTIONS.contains(&keyword) && value.get("$data").is_none() => value.clone(),
                (keyword, _) => return Err(format!("it uses the unsupported keyword {keyword}")),
            };
            node.insert(keyword.clone(), value);
        }

        if node.len() > 1
            && let Some(reference) = node.remove("$ref")
            && let Value::Array(arms) = node.entry("allOf").or_insert_with(|| json!([]))
        {
            arms.insert(0, json!({"$ref": reference}));
        }
        Ok(node)
    }

    fn reference(&mut self, reference: &str) -> String {
        let pointer = reference.trim_start_matches('#').trim_end_matches('/');
        let number = self.pointers.iter().position(|known| known == pointer).unwrap_or_else(|| {
            self.pointers.push(pointer.to_owned());
            self.pointers.len() - 1
        });
        format!("#/definitions/{number}")
    }

    /// A bound that another property sets becomes that property's name.
    fn data(&self, bound: &Value) -> Result<Value, String> {
        let pointer = bound["$data"].as_str().zip(self.data_prefix.as_ref());
        let name = pointer.and_then(|(pointer, prefix)| pointer.strip_prefix(prefix.as_str()));
        name.map(Value::from).ok_or_else(|| "it uses an unsupported form of $data".to_owned())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[test]
    fn references_and_boolean_schemas_are_rewritten() {
        let mut schema = json!({"title": "t", "properties": {"A": false, "B": {"$ref": "other#/x", "type": "object"}}});
        inline_documents(&mut schema, |_| Some(json!({"x": {"items": {"$ref": "#/x"}}, "unused": 1}))).unwrap();
        let expected = json!({
            "properties": {"A": {"not": {}}, "B": {"allOf": [{"$ref": "#/definitions/0"}], "type": "object"}},
            "definitions": {"0": {"items": {"$ref": "#/definitions/0"}}},
        });
        assert_eq!(Value::from(normalize(&schema).unwrap()), expected);
    }

    #[test]
    fn unsupported_schemas_give_a_reason() {
        for (schema, reason) in [
            (json!({"not": {"prefixItems": []}}), "it uses the unsupported keyword prefixItems"),
            (json!({"const": {"$data": "/a"}}), "it uses the unsupported keyword const"),
            (json!({"$ref": "#/gone"}), "it refers to the missing #/gone"),
            (json!({"cfnGather": {"gather": {"a": {"reference": "/A"}}}}), "it relates several resources"),
        ] {
            assert_eq!(normalize(&schema).unwrap_err(), reason);
        }
    }
}
