//! Validates an example against its CloudFormation schema.
//!
//! Properties match by SDK name, or by CloudFormation name as used in free-form JSON.

use std::cell::Cell;

use cfn::naming::to_sdk;
use cfn::path::top_level_sdk_name;
use cfn::schema::{AdditionalProperties, Constraints, JsonType};
use cfn::{Node, ResourceSchema, java_pattern};
use serde_json::{Map, Number, Value};

/// Deeper than any example.
const MAX_DEPTH: usize = 64;

/// Limits the work on nested alternatives. Published schemas need a hundredth of it.
const MAX_STEPS: usize = 200_000;

/// A violated constraint.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Violation {
    /// SDK property path.
    pub(crate) path: String,
    /// The schema keyword.
    pub(crate) rule: &'static str,
}

/// Returns the violations, or `None` if the work limit is reached. Top-level `required` is ignored because of
/// auto-naming. `format` is not checked, and keywords such as `if` only in a schema from [`super::conditions`].
pub(crate) fn violations(schema: &ResourceSchema, inputs: &Value) -> Option<Vec<Violation>> {
    let steps = Cell::new(0);
    let mut check = Check { schema, violations: Vec::new(), steps: &steps };
    let Some(inputs) = inputs.as_object() else { return Some(Vec::new()) };
    for (cfn_name, node) in schema.properties.iter() {
        let name = top_level_sdk_name(cfn_name);
        if let Some(value) = inputs.get(&name) {
            check.node(node, value, &name, 0);
        }
    }
    check.root(&schema.rules, inputs, "", 0);
    (steps.get() < MAX_STEPS).then_some(check.violations)
}

struct Check<'s> {
    schema: &'s ResourceSchema,
    violations: Vec<Violation>,
    /// Number of nodes visited.
    steps: &'s Cell<usize>,
}

impl Check<'_> {
    fn expect(&mut self, is_valid: bool, path: &str, rule: &'static str) {
        if !is_valid {
            self.violations.push(Violation { path: path.to_owned(), rule });
        }
    }

    fn is_valid(&self, node: &Node, value: &Value, depth: usize) -> bool {
        let mut check = Check { schema: self.schema, violations: Vec::new(), steps: self.steps };
        check.node(node, value, "", depth + 1);
        check.violations.is_empty()
    }

    fn node(&mut self, node: &Node, value: &Value, path: &str, depth: usize) {
        if depth > MAX_DEPTH || self.steps.get() >= MAX_STEPS {
            return;
        }
        self.steps.set(self.steps.get() + 1);
        let Some(node) = self.schema.resolve(node) else { return };
        let is_type = node.types.is_empty() || node.types.iter().any(|ty| has_type(value, ty));
        self.expect(is_type, path, "type");
        let is_same = |listed: &Value| match (listed, value) {
            (Value::String(listed), Value::String(text)) if node.ignores_case => listed.eq_ignore_ascii_case(text),
            _ => listed == value,
        };
        self.expect(node.enumeration.is_empty() || node.enumeration.iter().any(is_same), path, "enum");
        let constraints = node.constraints.as_deref();
        if let Some(constant) = constraints.and_then(|constraints| constraints.constant.as_ref()) {
            self.expect(constant == value, path, "const");
        }
        match value {
            Value::String(text) => self.text(constraints, text, path),
            Value::Number(number) => self.number(constraints, number, path),
            Value::Array(elements) => self.elements(node, elements, path, depth),
            Value::Object(members) => self.object(node, members, path, depth),
            Value::Null | Value::Bool(_) => {}
        }
        self.alternatives(node, value, path, depth);
    }

    fn alternatives(&mut self, node: &Node, value: &Value, path: &str, depth: usize) {
        let matching = |branches: &[Node]| branches.iter().filter(|branch| self.is_valid(branch, value, depth)).count();
        let (one, any) = (matching(&node.one_of), matching(&node.any_of));
        self.expect(node.one_of.is_empty() || one == 1, path, "oneOf");
        self.expect(node.any_of.is_empty() || any > 0, path, "anyOf");
        for part in &node.all_of {
            self.node(part, value, path, depth + 1);
        }
        if let Some(not) = node.constraints.as_ref().and_then(|constraints| constraints.not.as_ref()) {
            self.expect(!self.is_valid(not, value, depth), path, "not");
        }
    }

    fn text(&mut self, constraints: Option<&Constraints>, text: &str, path: &str) {
        let Some(constraints) = constraints else { return };
        let length = text.chars().count() as u64;
        self.expect(constraints.min_length.is_none_or(|min| min <= length), path, "minLength");
        self.expect(constraints.max_length.is_none_or(|max| length <= max), path, "maxLength");
        if let Some(pattern) = constraints.pattern.as_deref().and_then(java_pattern::compile) {
            self.expect(pattern.is_found(text) == Some(true), path, "pattern");
        }
    }

    fn number(&mut self, constraints: Option<&Constraints>, number: &Number, path: &str) {
        let (Some(constraints), Some(number)) = (constraints, number.as_f64()) else { return };
        let to_f64 = |bound: &Option<Number>| bound.as_ref().and_then(Number::as_f64);
        self.expect(to_f64(&constraints.minimum).is_none_or(|min| min <= number), path, "minimum");
        self.expect(to_f64(&constraints.maximum).is_none_or(|max| number <= max), path, "maximum");
        self.expect(to_f64(&constraints.exclusive_minimum).is_none_or(|min| min < number), path, "exclusiveMinimum");
        self.expect(to_f64(&constraints.exclusive_maximum).is_none_or(|max| number < max), path, "exclusiveMaximum");
        let is_multiple =
            to_f64(&constraints.multiple_of).is_none_or(|step| step == 0.0 || (number / step).fract() == 0.0);
        self.expect(is_multiple, path, "multipleOf");
    }

    fn elements(&mut self, node: &Node, elements: &[Value], path: &str, depth: usize) {
        if let Some(constraints) = node.constraints.as_deref() {
            let count = elements.len() as u64;
            self.expect(constraints.min_items.is_none_or(|min| min <= count), path, "minItems");
            self.expect(constraints.max_items.is_none_or(|max| count <= max), path, "maxItems");
            let is_repeated =
                elements.iter().enumerate().any(|(index, one)| elements.iter().skip(index + 1).any(|two| one == two));
            self.expect(constraints.unique_items != Some(true) || !is_repeated, path, "uniqueItems");
        }
        for (index, element) in elements.iter().enumerate() {
            // A single schema applies to all elements; several describe a tuple.
            if let Some(items) = node.items.get(index).or_else(|| node.items.first().filter(|_| node.items.len() == 1))
            {
                self.node(items, element, &format!("{path}[{index}]"), depth + 1);
            }
        }
    }

    fn object(&mut self, node: &Node, members: &Map<String, Value>, path: &str, depth: usize) {
        let has = |name: &str| members.contains_key(&to_sdk(name)) || members.contains_key(name);
        self.expect(node.required.iter().all(|name| has(name)), path, "required");
        for (name, value) in members {
            let path = format!("{path}.{name}");
            let declared = node.properties.iter().find(|(cfn_name, _)| cfn_name == name || to_sdk(cfn_name) == *name);
            let matching = |pattern: &str| {
                java_pattern::compile(pattern).is_some_and(|compiled| compiled.is_found(name) == Some(true))
            };
            let patterned = node.pattern_properties.iter().find(|(pattern, _)| matching(pattern));
            match (declared.or(patterned), &node.additional_properties) {
                (Some((_, node)), _) => self.node(node, value, &path, depth + 1),
                (None, AdditionalProperties::Schema(node)) => self.node(node, value, &path, depth + 1),
                (None, AdditionalProperties::None) => self.expect(false, &path, "additionalProperties"),
                (None, AdditionalProperties::Any) => {}
            }
        }
        self.groups(node, members, path);
    }

    /// Checks the root's cross-property constraints.
    fn root(&mut self, rules: &Node, members: &Map<String, Value>, path: &str, depth: usize) {
        self.groups(rules, members, path);
        self.alternatives(rules, &Value::Object(members.clone()), path, depth);
    }

    fn groups(&mut self, node: &Node, members: &Map<String, Value>, path: &str) {
        let Some(constraints) = node.constraints.as_deref() else { return };
        let has = |name: &String| members.contains_key(&to_sdk(name)) || members.contains_key(name);
        let count = |names: &[String]| names.iter().filter(|name| has(name)).count();
        let (xor, or) = (&constraints.required_xor, &constraints.required_or);
        self.expect(xor.is_empty() || count(xor) == 1, path, "requiredXor");
        self.expect(or.is_empty() || count(or) > 0, path, "requiredOr");
        let lacks = |(name, dependencies): &(String, Vec<String>)| has(name) && !dependencies.iter().all(has);
        self.expect(!constraints.dependent_required.iter().any(lacks), path, "dependentRequired");
        let property_count = members.len() as u64;
        self.expect(constraints.min_properties.is_none_or(|min| min <= property_count), path, "minProperties");
        self.expect(constraints.max_properties.is_none_or(|max| property_count <= max), path, "maxProperties");
    }
}

fn has_type(value: &Value, ty: JsonType) -> bool {
    match ty {
        JsonType::Null => value.is_null(),
        JsonType::Boolean => value.is_boolean(),
        JsonType::Integer => value.is_i64() || value.is_u64(),
        JsonType::Number => value.is_number(),
        JsonType::String => value.is_string(),
        JsonType::Array => value.is_array(),
        JsonType::Object => value.is_object(),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use serde_json::json;

    use super::*;

    #[test]
    fn nested_alternatives_are_bounded() {
        let lock = || json!({"$ref": "#/definitions/Lock"});
        let schema = ResourceSchema::from_value(json!({
            "typeName": "AWS::Zoo::Cage",
            "properties": {"Lock": lock()},
            "definitions": {"Lock": {"properties": {"Key": {"type": "string"}}, "anyOf": [lock(), lock(), lock()]}},
        }))
        .unwrap();
        assert_eq!(violations(&schema, &json!({"lock": {"key": "k"}})), None);
    }

    #[test]
    fn violations_have_path_and_keyword() {
        let schema = ResourceSchema::from_value(json!({
            "typeName": "AWS::Zoo::Cage",
            "properties": {
                "Id": {"type": "string", "pattern": "^[a-z]+$"},
                "Size": {"type": "integer", "maximum": 9},
                "Bars": {"type": "array", "minItems": 1, "uniqueItems": true, "items": {"enum": ["A", "B"]}},
                "Lock": {"type": "object", "additionalProperties": false, "properties": {"Key": {"type": "string"}},
                         "oneOf": [{"required": ["Key"]}, {"required": ["Code"]}]},
                "Free": {"type": "object", "required": ["Some"]},
            },
            "requiredXor": ["Size", "Bars"],
        }))
        .unwrap();
        for (inputs, expected) in [
            (json!({"awsId": "a", "size": 9, "lock": {"key": "k"}, "free": {"Some": 1}}), vec![]),
            (json!({"awsId": "1", "size": 9}), vec![("awsId", "pattern")]),
            (json!({"awsId": 1, "size": 10}), vec![("awsId", "type"), ("size", "maximum")]),
            (json!({"bars": []}), vec![("bars", "minItems")]),
            (json!({"bars": ["A", "A"]}), vec![("bars", "uniqueItems")]),
            (json!({"bars": ["A", "C"]}), vec![("bars[1]", "enum")]),
            (json!({"size": 1, "lock": {}}), vec![("lock", "oneOf")]),
            (json!({"size": 1, "lock": {"key": "k", "x": 1}}), vec![("lock.x", "additionalProperties")]),
            (json!({"size": 1, "free": {}}), vec![("free", "required")]),
            (json!({}), vec![("", "requiredXor")]),
            (json!({"size": 1, "bars": ["A"]}), vec![("", "requiredXor")]),
        ] {
            let found = violations(&schema, &inputs).unwrap();
            let found: Vec<_> = found.iter().map(|violation| (violation.path.as_str(), violation.rule)).collect();
            assert_eq!(found, expected, "{inputs}");
        }
    }
}
