//! Generates objects, choosing properties that satisfy `oneOf`, `anyOf` and `allOf`.

use serde_json::{Map, Value};

use super::candidates;
use super::generate::Generator;
use crate::codec::json;
use crate::entropy::Entropy;

/// The maximum number of property combinations to try.
const MAX_COMBINATIONS: usize = 64;

impl Generator<'_> {
    /// Generates an object, with optional properties if `depth` is less than `optional_depth`.
    pub(super) fn object(&self, node: &Value, entropy: &Entropy, depth: usize) -> Option<Value> {
        if depth < self.optional_depth {
            self.full_object(node, entropy, depth)
        } else {
            self.smallest_object(node, entropy, depth)
        }
    }

    /// Generates the required properties plus the first additional set that satisfies the node.
    pub(super) fn smallest_object(&self, node: &Value, entropy: &Entropy, depth: usize) -> Option<Value> {
        let required: Vec<&str> = json::strings(self.resource.keyword(node, "required")).collect();
        let accepted = |holder: &Value, names: &[&str]| {
            let generated = Value::Object(self.fields(holder, names, entropy, depth)?);
            self.validator.accepts(node, &generated).then_some(generated)
        };
        let and_more = |more: &[String], holder: &Value| {
            let more = more.iter().map(String::as_str);
            accepted(holder, &required.iter().copied().chain(more).collect::<Vec<_>>())
        };

        let options = self.options(node, 0);
        if let Some(generated) = options.iter().find_map(|option| and_more(option, node)) {
            return Some(generated);
        }

        let holders = std::iter::once(node).chain(self.branches(node));
        for holder in holders {
            let properties = self.resource.keyword(holder, "properties").and_then(Value::as_object);
            for name in properties.into_iter().flat_map(Map::keys).take(MAX_COMBINATIONS) {
                if let Some(generated) = and_more(std::slice::from_ref(name), holder) {
                    return Some(generated);
                }
            }
        }
        self.free_form(node, entropy, depth)
    }

    /// Generates a map with one entry.
    pub(super) fn free_form(&self, node: &Value, entropy: &Entropy, depth: usize) -> Option<Value> {
        let by_pattern = self.resource.keyword(node, "patternProperties").and_then(Value::as_object);
        let entries = by_pattern.into_iter().flatten().filter_map(|(pattern, schema)| {
            Some((candidates::from_pattern(pattern, 3, entropy), self.value_at(schema, "Value", entropy, depth + 1)?))
        });
        let fallback = std::iter::once((Vec::new(), Value::from("value")));
        entries.chain(fallback).find_map(|(mut keys, value)| {
            keys.push("Key".to_owned());
            keys.into_iter().find_map(|key| {
                let generated = Value::Object(Map::from_iter([(key, value.clone())]));
                self.validator.accepts(node, &generated).then_some(generated)
            })
        })
    }

    /// Returns the property sets that satisfy the `required` lists of a node and its branches.
    fn options(&self, node: &Value, depth: usize) -> Vec<Vec<String>> {
        let own: Vec<String> = json::strings(self.resource.keyword(node, "required")).map(str::to_owned).collect();
        let mut options = vec![own];
        if depth > 4 {
            return options;
        }
        let branches_of = |keyword: &str| {
            self.resource.keyword(node, keyword).and_then(Value::as_array).map(Vec::as_slice).unwrap_or_default()
        };
        for branch in branches_of("allOf") {
            options = product(&options, &self.options(branch, depth + 1));
        }
        for keyword in ["oneOf", "anyOf"] {
            let choices: Vec<Vec<String>> =
                branches_of(keyword).iter().flat_map(|branch| self.options(branch, depth + 1)).collect();
            if !choices.is_empty() {
                options = product(&options, &choices);
            }
        }
        options
    }

    pub(super) fn fields(
        &self,
        node: &Value,
        names: &[&str],
        entropy: &Entropy,
        depth: usize,
    ) -> Option<Map<String, Value>> {
        let mut fields = Map::new();
        for name in names {
            let Some(child) = self.resource.child(node, Some(name)) else { continue };
            if fields.contains_key(*name) || self.is_top_level_read_only(node, name) {
                continue;
            }
            fields.insert((*name).to_owned(), self.value_at(child, name, &entropy.within(name), depth + 1)?);
        }
        Some(fields)
    }

    /// Whether a property is top-level and read-only, so that a desired state must omit it.
    pub(super) fn is_top_level_read_only(&self, node: &Value, name: &str) -> bool {
        std::ptr::eq(node, &self.resource.schema)
            && self.resource.read_only.iter().any(|path| path.segments().len() == 1 && path.short_name() == name)
    }
}

/// Returns the Cartesian product, truncated to the limit.
fn product(left: &[Vec<String>], right: &[Vec<String>]) -> Vec<Vec<String>> {
    let pairs = left.iter().flat_map(|left| right.iter().map(move |right| left.iter().chain(right).cloned().collect()));
    pairs.take(MAX_COMBINATIONS).collect()
}
