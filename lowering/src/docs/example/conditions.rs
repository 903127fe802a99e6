//! Rewrites the keywords that [`cfn::Node`] omits as equivalent ones that it has, so that examples are validated
//! against the rules that the provider's Check applies. The result is only for validation: its unions would change types.

use cfn::ResourceSchema;
use serde_json::{Map, Value, json};

const KEYWORDS: [&str; 5] =
    [r#""if""#, r#""contains""#, r#""dependencies""#, r#""dependentExcluded""#, r#""enumCaseInsensitive""#];

/// Limits conditions inside conditions, because each level doubles the result.
const MAX_NESTING: usize = 3;

/// Parses a schema with its conditions. Returns `None` if it has none, or a malformed one.
pub(super) fn parse(document: &str) -> Option<ResourceSchema> {
    if !KEYWORDS.iter().any(|keyword| document.contains(keyword)) {
        return None;
    }
    let mut document = serde_json::from_str(document).ok()?;
    rewrite(&mut document, 0);
    ResourceSchema::from_value(document).ok()
}

fn rewrite(schema: &mut Value, nesting: usize) {
    if *schema == false {
        *schema = json!({"not": {}});
    }
    let Some(schema) = schema.as_object_mut() else { return };
    if nesting >= MAX_NESTING {
        schema.remove("if");
    }
    for (keyword, value) in schema.iter_mut() {
        match (keyword.as_str(), value) {
            ("definitions" | "dependencies" | "patternProperties" | "properties", Value::Object(schemas)) => {
                schemas.values_mut().for_each(|schema| rewrite(schema, nesting));
            }
            ("allOf" | "anyOf" | "items" | "oneOf", Value::Array(schemas)) => {
                schemas.iter_mut().for_each(|schema| rewrite(schema, nesting));
            }
            ("contains" | "else" | "items" | "not" | "then", schema) => rewrite(schema, nesting),
            ("if", schema) => rewrite(schema, nesting + 1),
            _ => {}
        }
    }
    let rules = take_rules(schema);
    if !rules.is_empty()
        && let Value::Array(all) = schema.entry("allOf").or_insert(json!([]))
    {
        all.extend(rules);
    }
}

/// Removes the [`KEYWORDS`] of one schema and returns their equivalents.
fn take_rules(schema: &mut Map<String, Value>) -> Vec<Value> {
    let mut rules = Vec::new();
    if let Some(condition) = schema.remove("if") {
        rules.extend(schema.remove("then").map(|then| implies(&condition, &then)));
        rules.extend(schema.remove("else").map(|otherwise| json!({"anyOf": [condition, otherwise]})));
    }
    if let Some(element) = schema.remove("contains") {
        rules.push(json!({"not": {"type": "array", "items": {"not": element}}}));
    }
    if let Some(values) = schema.remove("enumCaseInsensitive") {
        rules.push(json!({"enum": values, "enumCaseInsensitive": values}));
    }
    if let Some(Value::Object(dependencies)) = schema.remove("dependencies") {
        for (name, needed) in dependencies {
            let needed = if needed.is_array() { json!({"required": needed}) } else { needed };
            rules.push(implies(&json!({"required": [name]}), &needed));
        }
    }
    if let Some(Value::Object(exclusions)) = schema.remove("dependentExcluded") {
        for (name, others) in exclusions {
            let others = others.as_array().into_iter().flatten();
            rules.extend(others.map(|other| json!({"not": {"required": [name, other]}})));
        }
    }
    rules
}

fn implies(condition: &Value, consequence: &Value) -> Value {
    json!({"anyOf": [{"not": condition}, consequence]})
}
