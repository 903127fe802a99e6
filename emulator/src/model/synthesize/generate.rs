//! Generates small, plausible values that satisfy a schema node.

use serde_json::Value;

use super::candidates::{self, Hints};
use super::context::Context;
use crate::entropy::Entropy;
use crate::schema::ResourceType;
use crate::schema::validate::Validator;

/// Bounds the expansion of recursive definitions.
const MAX_DEPTH: usize = 8;
/// Caps the `minLength` of generated strings, and is the default `maxLength` of names.
const MAX_STRING_LENGTH: u64 = 2048;
/// Generates values for one type.
pub(crate) struct Generator<'g> {
    pub(crate) resource: &'g ResourceType,
    pub(crate) validator: Validator<'g>,
    pub(crate) context: &'g Context<'g>,
    /// The resource's name, used in names and ARNs.
    pub(crate) own_name: String,
    /// The depth to which optional properties and elements are included; 0 for a minimal value.
    pub(crate) optional_depth: usize,
}

impl Generator<'_> {
    /// Generates a value, or returns `None` if no candidate is valid.
    pub(crate) fn value(&self, node: &Value, name: &str, entropy: &Entropy) -> Option<Value> {
        self.value_at(node, name, entropy, 0)
    }

    /// Like `value`, but with at most four levels of nesting.
    pub(crate) fn shallow(&self, node: &Value, name: &str, entropy: &Entropy) -> Option<Value> {
        self.value_at(node, name, entropy, MAX_DEPTH - 4)
    }

    pub(super) fn value_at(&self, node: &Value, name: &str, entropy: &Entropy, depth: usize) -> Option<Value> {
        if depth > MAX_DEPTH {
            return None;
        }

        let keyword = |keyword: &str| self.resource.keyword(node, keyword);
        if let Some(only) = keyword("const") {
            return Some(only.clone());
        }
        // Also respect cfn-lint's case-insensitive enums: the real service rejects other values.
        let allowed = ["enum", "enumCaseInsensitive"].into_iter().find_map(|name| keyword(name)?.as_array());
        if let Some(ready_state) = allowed.and_then(|allowed| candidates::ready_state(allowed)) {
            return Some(ready_state.clone());
        }
        // An empty default is a placeholder, and could not serve as an identifier.
        if let Some(default) =
            keyword("default").filter(|default| *default != "" && self.validator.accepts(node, default))
        {
            return Some(default.clone());
        }

        for kind in self.kinds(node) {
            let generated = match kind {
                "string" => self.text(node, name, entropy),
                "integer" | "number" => self.number(node, name, kind == "integer"),
                "boolean" => Some(Value::Bool(false)),
                "array" => self.array(node, name, entropy, depth),
                "object" => self.object(node, entropy, depth),
                _ => None,
            };
            if generated.is_some() {
                return generated;
            }
        }

        self.branches(node).find_map(|branch| {
            let generated = self.value_at(branch, name, entropy, depth + 1)?;
            self.validator.accepts(node, &generated).then_some(generated)
        })
    }

    /// Returns a node's types, inferred from its keywords if `type` is missing.
    fn kinds<'n>(&'n self, node: &'n Value) -> Vec<&'n str> {
        match self.resource.keyword(node, "type") {
            Some(Value::String(one)) => vec![one],
            Some(Value::Array(several)) => several.iter().filter_map(Value::as_str).collect(),
            _ if ["properties", "patternProperties"].iter().any(|name| self.resource.keyword(node, name).is_some()) => {
                vec!["object"]
            }
            _ if self.resource.keyword(node, "items").is_some() => vec!["array"],
            _ if self.resource.keyword(node, "pattern").is_some() => vec!["string"],
            _ if self.branches(node).next().is_some() => Vec::new(),
            _ => vec!["string"],
        }
    }

    pub(super) fn branches<'n>(&'n self, node: &'n Value) -> impl Iterator<Item = &'n Value> {
        ["allOf", "oneOf", "anyOf"]
            .into_iter()
            .filter_map(|keyword| self.resource.keyword(node, keyword)?.as_array())
            .flatten()
    }

    fn hints<'n>(&'n self, node: &'n Value) -> Hints<'n> {
        let keyword = |keyword: &str| {
            let own = self.resource.keyword(node, keyword);
            own.or_else(|| self.branches(node).find_map(|branch| self.resource.keyword(branch, keyword)))
        };
        let text = |name: &str| keyword(name).and_then(Value::as_str);
        let min = keyword("minLength").and_then(Value::as_u64).unwrap_or(0).min(MAX_STRING_LENGTH) as usize;
        Hints { pattern: text("pattern"), format: text("format"), min }
    }

    fn text(&self, node: &Value, name: &str, entropy: &Entropy) -> Option<Value> {
        let strings = candidates::strings(self.context, name, &self.own_name, &self.hints(node), entropy);
        self.first_accepted(node, strings)
    }

    /// Generates a resource name.
    pub(crate) fn name(&self, node: &Value, entropy: &Entropy) -> Option<Value> {
        let max_length =
            self.resource.keyword(node, "maxLength").and_then(Value::as_u64).unwrap_or(MAX_STRING_LENGTH) as usize;
        let mut names = candidates::names(self.context, &self.hints(node), entropy);
        // Truncate from the front to preserve the random suffix.
        let cut = |name: &String| name.chars().skip(name.chars().count().saturating_sub(max_length)).collect();
        let shortened: Vec<String> = names.iter().map(cut).collect();
        names.extend(shortened);
        self.first_accepted(node, names)
    }

    /// Returns the first valid candidate. The empty string is tried last because it cannot be an identifier.
    fn first_accepted(&self, node: &Value, mut strings: Vec<String>) -> Option<Value> {
        strings.sort_by_key(String::is_empty);
        strings.into_iter().map(Value::String).find(|text| self.validator.accepts(node, text))
    }

    fn number(&self, node: &Value, name: &str, is_integer: bool) -> Option<Value> {
        let bound = |keyword: &str| self.resource.keyword(node, keyword).and_then(Value::as_f64);
        let name = name.to_ascii_lowercase();
        let by_name = if name.ends_with("time") || name.ends_with("edat") || name.ends_with("date") {
            self.context.epoch() as f64
        } else if name.ends_with("port") {
            443.0
        } else if name.ends_with("version") || name.ends_with("revision") {
            1.0
        } else {
            0.0
        };

        let min = bound("minimum").or_else(|| bound("exclusiveMinimum").map(|min| min + 1.0));
        let unit = bound("multipleOf");
        let proposals = [
            Some(by_name),
            min,
            min.zip(unit).map(|(min, unit)| (min / unit).ceil() * unit),
            unit,
            bound("maximum"),
            Some(0.0),
            Some(1.0),
        ];

        let as_value = |number: f64| {
            if number.fract() == 0.0 && (is_integer || number.abs() < 1e15) {
                Value::from(number as i64)
            } else {
                Value::from(number)
            }
        };
        proposals.into_iter().flatten().map(as_value).find(|value| self.validator.accepts(node, value))
    }

    fn array(&self, node: &Value, name: &str, entropy: &Entropy, depth: usize) -> Option<Value> {
        let mut min = self.resource.keyword(node, "minItems").and_then(Value::as_u64).unwrap_or(0).min(64);
        let adds_optional_element = min == 0 && depth < self.optional_depth;
        if adds_optional_element && self.resource.keyword(node, "maxItems").and_then(Value::as_u64) != Some(0) {
            min = 1;
        }

        let each = self.resource.keyword(node, "items");
        let singular = name.strip_suffix('s').unwrap_or(name);
        let mut items = Vec::new();
        for index in 0..min {
            let item = match each {
                Some(each) => {
                    let entropy = entropy.within(&index.to_string());
                    match self.distinct(each, singular, &entropy, depth, &items) {
                        Some(item) => item,
                        // Omit an optional element that cannot be generated.
                        None if adds_optional_element => break,
                        None => return None,
                    }
                }
                None => Value::from(index),
            };
            items.push(item);
        }

        Some(Value::Array(items))
    }

    /// Generates an element that differs from `items`, if possible.
    fn distinct(&self, each: &Value, name: &str, entropy: &Entropy, depth: usize, items: &[Value]) -> Option<Value> {
        let first = self.value_at(each, name, entropy, depth + 1)?;
        if !items.contains(&first) {
            return Some(first);
        }
        let mut others = self.resource.keyword(each, "enum").and_then(Value::as_array).into_iter().flatten();
        if let Some(other) = others.find(|other| !items.contains(other)) {
            return Some(other.clone());
        }
        let renamed = Generator { own_name: entropy.clone().lower(12), ..*self };
        let other = renamed.value_at(each, name, entropy, depth + 1)?;
        if !items.contains(&other) || self.optional_depth > depth {
            return Some(other);
        }
        // Elements without required properties can differ only in optional ones.
        Generator { optional_depth: depth + 3, ..renamed }.value_at(each, name, entropy, depth + 1)
    }
}
