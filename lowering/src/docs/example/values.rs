//! Generates example values for a resource's required inputs.

use std::cell::Cell;

use cfn::naming::to_sdk;
use cfn::schema::JsonType;
use cfn::{Node, ResourceSchema};
use serde_json::{Map, Value, json};

use super::{groups, strings};
use crate::package::{ObjectType, Package, Token, TypeDefinition, TypeSpec};

/// Exceeds the nesting of required properties in any published schema.
const MAX_DEPTH: usize = 12;

const MAX_ITEMS: u64 = 4;

/// Size limit of an example, including property names. Those of published schemas are under 1,000 bytes.
const MAX_BYTES: usize = 64 << 10;

/// The example exceeds the size limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "the required inputs take more than {MAX_BYTES} bytes: lists or objects in them nest too deeply; lower `minItems` \
     or `required` upstream or with an overlay"
)]
pub(crate) struct TooLarge;

/// Generates values of the package type that satisfy the schema where possible.
pub(crate) struct ValueGenerator<'m> {
    pub(crate) schema: Option<&'m ResourceSchema>,
    /// Resolves package types.
    pub(crate) lookup: &'m dyn Fn(&Token) -> Option<&'m TypeDefinition>,
    /// Bytes generated so far.
    spent: Cell<usize>,
}

/// Generates a resource's required inputs from the package types alone.
pub(super) fn from_types(package: &Package, token: &str) -> Result<Value, TooLarge> {
    let lookup = |token: &Token| package.types.get(token);
    let generator = ValueGenerator::new(None, &lookup);
    let Some(resource) = package.resources.get(token) else { return Ok(Value::Null) };
    let required = resource.required_inputs.iter();
    generator.inputs(required.filter_map(|name| Some((name.as_str(), &resource.inputs.get(name)?.ty, None))))
}

impl<'m> ValueGenerator<'m> {
    pub(crate) fn new(
        schema: Option<&'m ResourceSchema>,
        lookup: &'m dyn Fn(&Token) -> Option<&'m TypeDefinition>,
    ) -> ValueGenerator<'m> {
        ValueGenerator { schema, lookup, spent: Cell::new(0) }
    }

    /// Generates the given inputs, each with its SDK name, type and optional schema.
    pub(crate) fn inputs<'i>(
        &self,
        inputs: impl Iterator<Item = (&'i str, &'i TypeSpec, Option<&'m Node>)>,
    ) -> Result<Value, TooLarge> {
        let inputs: Map<_, _> =
            inputs.map(|(name, spec, node)| (name.to_owned(), self.value(spec, node, name, 0))).collect();
        if self.is_spent() { Err(TooLarge) } else { Ok(Value::Object(inputs)) }
    }

    fn spend(&self, bytes: usize) {
        self.spent.set(self.spent.get().saturating_add(bytes));
    }

    fn is_spent(&self) -> bool {
        self.spent.get() > MAX_BYTES
    }

    /// Generates a value, using the property `name` as a hint. Returns null once the size limit is exceeded.
    fn value(&self, spec: &TypeSpec, node: Option<&'m Node>, name: &str, depth: usize) -> Value {
        self.spend(name.len());
        if self.is_spent() {
            return Value::Null;
        }
        let value = self.generate(spec, node, name, depth);
        self.spend(match &value {
            Value::String(text) => text.len(),
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::Array(_) | Value::Object(_) => 1,
        });
        value
    }

    fn generate(&self, spec: &TypeSpec, node: Option<&'m Node>, name: &str, depth: usize) -> Value {
        let node = node.map(|node| self.schema.and_then(|schema| schema.resolve(node)).unwrap_or(node));
        match spec {
            TypeSpec::Any => any(node, name),
            TypeSpec::Boolean => Value::Bool(true),
            TypeSpec::Integer => integer(self.alternative(node, JsonType::Integer)),
            TypeSpec::Number => number(self.alternative(node, JsonType::Number)),
            TypeSpec::String | TypeSpec::Region => {
                Value::String(strings::text(self.alternative(node, JsonType::String), name))
            }
            TypeSpec::Array(items) => self.list(items, node, name, depth),
            TypeSpec::Map(values) => {
                let value = self.value(values, node.and_then(Node::map_value), name, depth + 1);
                let pattern = node.and_then(|node| node.pattern_properties.names().next());
                let key = pattern.map_or_else(|| "example".to_owned(), strings::key);
                Value::Object(Map::from_iter([(key, value)]))
            }
            TypeSpec::Union(arms) => match arms.first() {
                Some(arm) => self.value(arm, node, name, depth + 1),
                None => Value::Null,
            },
            TypeSpec::Ref(token) => match (self.lookup)(token) {
                Some(TypeDefinition::Enum(definition)) => {
                    definition.values.first().map_or(Value::Null, |first| Value::String(first.value.clone()))
                }
                Some(TypeDefinition::Object(object)) if depth < MAX_DEPTH => self.object(object, node, depth),
                Some(TypeDefinition::Object(_)) | None => json!({}),
            },
        }
    }

    /// Returns the first alternative that allows `ty`, or the node itself if none does or the node has constraints.
    fn alternative(&self, node: Option<&'m Node>, ty: JsonType) -> Option<&'m Node> {
        let outer = node?;
        let branches = outer.any_of.iter().chain(&outer.one_of);
        let mut branches =
            branches.filter_map(|branch| self.schema.map_or(Some(branch), |schema| schema.resolve(branch)));
        let fitting = branches.find(|branch| branch.types.is_empty() || branch.types.contains(ty));
        // The union's own constraints apply to every alternative.
        fitting.filter(|_| outer.enumeration.is_empty() && outer.constraints.is_none()).or(node)
    }

    fn list(&self, items: &TypeSpec, node: Option<&'m Node>, name: &str, depth: usize) -> Value {
        let constraints = node.and_then(|node| node.constraints.as_ref());
        let min = constraints.and_then(|constraints| constraints.min_items).unwrap_or(1).clamp(1, MAX_ITEMS);
        let singular = name.strip_suffix('s').unwrap_or(name);
        let before = self.spent.get();
        let element = self.value(items, node.and_then(|node| node.items.first()), singular, depth + 1);
        let size = self.spent.get().saturating_sub(before);
        self.spend(size.saturating_mul(usize::try_from(min).unwrap_or(1) - 1));
        if self.is_spent() {
            return Value::Null;
        }
        let elements = (0..min).map(|number| match &element {
            Value::String(text) if number > 0 => Value::String(strings::another(text, number)),
            same => same.clone(),
        });
        Value::Array(elements.collect())
    }

    /// Generates the properties required directly or by a group, or else the first of an undeclared union.
    fn object(&self, object: &ObjectType, node: Option<&'m Node>, depth: usize) -> Value {
        let mut wanted = object.required.clone();
        if let (Some(schema), Some(node)) = (self.schema, node) {
            let required = node.required.iter().map(String::as_str);
            let is_known = |name: &str| object.properties.contains_key(&to_sdk(name));
            let members = groups::members(schema, node, required, is_known);
            wanted.extend(members.into_iter().map(to_sdk));
            wanted.sort_unstable();
            wanted.dedup();
        }
        if wanted.is_empty() && self.is_choice(object) {
            wanted.extend(object.properties.keys().next().cloned());
        }
        let members = wanted.iter().filter_map(|name| {
            let property = object.properties.get(name)?;
            let node = node.and_then(|node| self.member(node, name, 0));
            Some((name.clone(), self.value(&property.ty, node, name, depth + 1)))
        });
        Value::Object(members.collect::<Map<_, _>>())
    }

    /// Whether an object looks like an undeclared union: several optional properties that are all objects.
    fn is_choice(&self, object: &ObjectType) -> bool {
        let is_object = |spec: &TypeSpec| match spec {
            TypeSpec::Ref(token) => matches!((self.lookup)(token), Some(TypeDefinition::Object(_))),
            _ => false,
        };
        object.required.is_empty()
            && object.properties.len() > 1
            && object.properties.values().all(|property| is_object(&property.ty))
    }

    /// Finds a property's schema by SDK name, including in alternatives.
    fn member(&self, node: &'m Node, name: &str, depth: usize) -> Option<&'m Node> {
        let own = node.properties.iter().find(|(cfn_name, _)| to_sdk(cfn_name) == name).map(|(_, member)| member);
        if own.is_some() || depth > MAX_DEPTH {
            return own;
        }
        let mut branches = node.one_of.iter().chain(&node.any_of).chain(&node.all_of);
        branches.find_map(|branch| {
            let branch = self.schema.and_then(|schema| schema.resolve(branch)).unwrap_or(branch);
            self.member(branch, name, depth + 1)
        })
    }
}

/// Generates an untyped value.
fn any(node: Option<&Node>, name: &str) -> Value {
    if let Some(listed) = node.and_then(|node| node.enumeration.first()) {
        return listed.clone();
    }
    let types = node.map(Node::completed_types).unwrap_or_default();
    match types.first() {
        Some(JsonType::String) => Value::String(strings::text(node, name)),
        Some(JsonType::Array) => json!([]),
        Some(JsonType::Boolean) => Value::Bool(true),
        Some(JsonType::Integer | JsonType::Number) => json!(1),
        Some(JsonType::Object | JsonType::Null) | None => json!({}),
    }
}

/// Returns the first enum value, or else the allowed integer nearest to 1.
fn integer(node: Option<&Node>) -> Value {
    let listed = node.and_then(|node| node.enumeration.iter().find(|value| value.is_i64()));
    if let Some(listed) = listed {
        return listed.clone();
    }
    let (min, max) = bounds(node);
    json!(1.0_f64.max(min.ceil()).min(max.floor()) as i64)
}

fn number(node: Option<&Node>) -> Value {
    let listed = node.and_then(|node| node.enumeration.iter().find(|value| value.is_number()));
    if let Some(listed) = listed {
        return listed.clone();
    }
    let (min, max) = bounds(node);
    let value = 1.0_f64.max(min).min(max);
    if value.fract() == 0.0 { json!(value as i64) } else { json!(value) }
}

fn bounds(node: Option<&Node>) -> (f64, f64) {
    let constraints = node.and_then(|node| node.constraints.as_ref());
    let of = |inclusive: Option<&serde_json::Number>, exclusive: Option<&serde_json::Number>, step: f64| {
        let exclusive = exclusive.and_then(serde_json::Number::as_f64).map(|bound| bound + step);
        inclusive.and_then(serde_json::Number::as_f64).or(exclusive)
    };
    let min = constraints.and_then(|it| of(it.minimum.as_ref(), it.exclusive_minimum.as_ref(), 1.0));
    let max = constraints.and_then(|it| of(it.maximum.as_ref(), it.exclusive_maximum.as_ref(), -1.0));
    (min.unwrap_or(f64::MIN), max.unwrap_or(f64::MAX))
}
