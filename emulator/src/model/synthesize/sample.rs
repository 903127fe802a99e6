//! Generates valid desired states, for the admin API and for tests.

use serde_json::{Map, Value};

use super::context::Context;
use super::generate::Generator;
use crate::codec::json;
use crate::entropy::Entropy;
use crate::schema::patterns::Patterns;
use crate::schema::validate::Validator;
use crate::schema::{InstancePath, ResourceType};

/// The size of a generated desired state.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Size {
    /// Required properties only, or a few levels of optional ones if that is not valid.
    #[default]
    Minimal,
    /// As many writable properties as are compatible, except deprecated top-level ones, down to at most six levels of
    /// objects and lists. Lists have one element unless the schema requires more.
    Maximal,
}

/// The depth to which a maximal state includes optional properties. Each list and object counts as a level.
const MAX_OPTIONAL_DEPTH: usize = 6;
/// The maximum number of declared properties to try in one object.
const MAX_PROPERTIES: usize = 256;

/// Returns a valid desired state, or `None` if none is found.
pub(crate) fn sample(resource: &ResourceType, patterns: &Patterns, context: &Context<'_>, size: Size) -> Option<Value> {
    let own_name = context.entropy.within("own name").lower(12);
    let generated = |validator, optional_depth: usize| {
        let generator = Generator { resource, validator, context, own_name: own_name.clone(), optional_depth };
        let desired = generator.value(&resource.schema, context.kind, &context.entropy)?;
        make_valid(resource, &validator, desired)
    };
    // A root constraint may require an optional nested property, so even a minimal state may need more levels.
    let levels: &[usize] = match size {
        Size::Minimal => &[0, 2, 3],
        Size::Maximal => &[MAX_OPTIONAL_DEPTH, 4, 2, 0],
    };
    // cfn-lint's conditions make a state more realistic, but the generator cannot meet those that fix other properties.
    let validators = [Validator::new(resource, patterns), Validator::of_requests(resource, patterns)];
    validators.into_iter().find_map(|validator| levels.iter().find_map(|depth| generated(validator, *depth)))
}

/// Removes nested read-only values and, if needed for validity, one conflicting property.
fn make_valid(resource: &ResourceType, validator: &Validator<'_>, mut desired: Value) -> Option<Value> {
    let nested = |path: &&InstancePath| path.segments().len() > 1;
    resource.read_only.iter().filter(nested).for_each(|path| path.remove(&mut desired));
    if validator.model(&desired).is_ok() {
        return Some(desired);
    }
    let names: Vec<String> = desired.as_object()?.keys().cloned().collect();
    names.iter().find_map(|name| {
        let mut without = desired.clone();
        without.as_object_mut()?.remove(name);
        validator.model(&without).is_ok().then_some(without)
    })
}

impl Generator<'_> {
    /// Generates an object with as many compatible properties as possible.
    pub(super) fn full_object(&self, node: &Value, entropy: &Entropy, depth: usize) -> Option<Value> {
        let properties = self.resource.keyword(node, "properties").and_then(Value::as_object);
        let Some(properties) = properties.filter(|properties| !properties.is_empty()) else {
            let free_form = || self.free_form(node, entropy, depth);
            return self
                .smallest_object(node, entropy, depth)
                .filter(|generated| !json::is_empty(generated))
                .or_else(free_form);
        };
        let wanted = properties.keys().filter(|name| !self.is_top_level_deprecated(node, name)).take(MAX_PROPERTIES);
        let mut more: Map<String, Value> = Map::new();
        for name in wanted {
            if let Some(generated) = self.fields(node, &[name.as_str()], entropy, depth) {
                more.extend(generated);
            }
        }
        let all = Value::Object(more.clone());
        if self.validator.accepts(node, &all) {
            return Some(all);
        }
        let smallest = self.smallest_object(node, entropy, depth)?;
        Some(self.add_compatible(node, smallest, more))
    }

    /// Adds properties one at a time, skipping those that make the object invalid.
    fn add_compatible(&self, node: &Value, smallest: Value, more: Map<String, Value>) -> Value {
        let Value::Object(mut fields) = smallest else { return smallest };
        for (name, value) in more {
            let before = fields.insert(name.clone(), value);
            let whole = Value::Object(std::mem::take(&mut fields));
            let is_accepted = self.validator.accepts(node, &whole);
            if let Value::Object(back) = whole {
                fields = back;
            }
            match before {
                _ if is_accepted => {}
                Some(before) => {
                    fields.insert(name, before);
                }
                None => {
                    fields.remove(&name);
                }
            }
        }
        Value::Object(fields)
    }

    fn is_top_level_deprecated(&self, node: &Value, name: &str) -> bool {
        let mut listed = json::strings(self.resource.schema.get("deprecatedProperties"));
        std::ptr::eq(node, &self.resource.schema)
            && listed.any(|pointer| pointer.strip_prefix("/properties/") == Some(name))
    }
}
