//! Inputs as a JSON Schema instance: under CloudFormation names, with secrets and unknowns tracked.

use metadata::view::{Properties, Type};
use value::{Map, Value};

use super::path::Step;
use crate::model::{keyed_list, union};

/// Deeper values are not validated. Real schemas nest 13 levels deep.
const MAX_DEPTH: usize = 100;

/// An input value. It contains plaintext secrets and must not be printed.
#[derive(Clone)]
pub(super) struct Instance<'a> {
    pub(crate) shape: Shape<'a>,
    /// Whether it is inside a secret. It must not be quoted, and missing properties may be supplied later.
    pub(crate) secret: bool,
    /// Whether the metadata declares no type for it.
    pub(crate) is_free_form: bool,
}

#[derive(Clone)]
pub(super) enum Shape<'a> {
    /// Unknown or opaque.
    Unknown,
    Bool(bool),
    Number(f64),
    String(&'a str),
    Items(Vec<Instance<'a>>),
    Members(Members<'a>),
}

/// The non-null entries of an object or map.
#[derive(Clone)]
pub(super) struct Members<'a> {
    /// Sorted by CloudFormation name.
    entries: Vec<(&'a str, (Step<'a>, Instance<'a>))>,
    /// The declared properties, if any.
    properties: Option<Properties>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Presence {
    Given,
    /// Unknown, possibly supplied later, or read-only.
    Maybe,
    Absent,
}

impl<'a> Instance<'a> {
    /// The inputs of a resource.
    pub(super) fn root(inputs: &'a Map, properties: Properties) -> Self {
        Self { shape: Shape::Members(declared(inputs, properties, false, 0)), secret: false, is_free_form: false }
    }

    /// A value that already has CloudFormation names.
    pub(super) fn free_form(value: &'a Value) -> Self {
        Self::of(value, Type::Any, false, 0)
    }

    /// Looks up a property of an object by CloudFormation name.
    pub(super) fn member(&self, name: &str) -> Option<&Self> {
        match &self.shape {
            Shape::Members(members) => members.get(name),
            _ => None,
        }
    }

    fn of(value: &'a Value, ty: Type, secret: bool, depth: usize) -> Self {
        let secret = secret || value.is_secret();
        let value = value.unsecret();
        // The schema describes the map that such a list becomes.
        let is_keyed_list = value.as_array().is_some_and(|items| keyed_list::is_map(ty, items));
        let ty = match ty {
            Type::Union(arms) => union::choose(arms, value),
            other => other,
        };
        let is_free_form = matches!(ty, Type::Any);

        let shape = match (value, ty) {
            _ if depth > MAX_DEPTH || is_keyed_list => Shape::Unknown,
            (Value::Bool(boolean), _) => Shape::Bool(*boolean),
            (Value::Number(number), _) => Shape::Number(*number),
            (Value::String(text), _) => Shape::String(text),
            (Value::Array(items), ty) => {
                let element = match ty {
                    Type::Array(element) => element.get(),
                    _ => Type::Any,
                };
                Shape::Items(items.iter().map(|item| Self::of(item, element, secret, depth + 1)).collect())
            }
            (Value::Object(members), Type::Object(object)) if !object.properties().is_empty() => {
                Shape::Members(declared(members, object.properties(), secret, depth))
            }
            (Value::Object(members), ty) => {
                let element = match ty {
                    Type::Map(element) => element.get(),
                    _ => Type::Any,
                };
                let present = members.iter().filter(|(_, value)| !value.unsecret().is_null());
                let entries = present.map(|(key, value)| {
                    (key.as_str(), (Step::key(key, secret), Self::of(value, element, secret, depth + 1)))
                });
                Shape::Members(Members { entries: entries.collect(), properties: None })
            }
            _ => Shape::Unknown,
        };
        Self { shape, secret, is_free_form }
    }
}

fn declared(members: &Map, properties: Properties, secret: bool, depth: usize) -> Members<'_> {
    let present = members.iter().filter(|(_, value)| !value.unsecret().is_null());
    let entries = present.map(|(name, value)| match properties.get(name) {
        Some(property) => {
            let instance = Instance::of(value, property.ty(), secret, depth + 1);
            (property.cfn_name(), (Step::Member(name), instance))
        }
        None => (name.as_str(), (Step::key(name, secret), Instance::of(value, Type::Any, secret, depth + 1))),
    });
    let mut entries = Vec::from_iter(entries);
    // With both `queueName` and a misspelled `QueueName`, the declared property counts.
    entries.sort_unstable_by_key(|(name, (step, _))| (*name, !matches!(step, Step::Member(_))));
    entries.dedup_by_key(|(name, _)| *name);
    Members { entries, properties: Some(properties) }
}

impl<'a> Members<'a> {
    /// Iterates in order of CloudFormation name.
    pub(super) fn iter(&self) -> impl ExactSizeIterator<Item = (&'a str, Step<'a>, &Instance<'a>)> {
        self.entries.iter().map(|(name, (step, instance))| (*name, *step, instance))
    }

    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = (&'a str, Step<'a>, &mut Instance<'a>)> {
        self.entries.iter_mut().map(|(name, (step, instance))| (*name, *step, instance))
    }

    /// The declared properties, unless the object is a map or free-form.
    pub(super) fn properties(&self) -> Option<Properties> {
        self.properties
    }

    /// Looks up a property by CloudFormation name.
    pub(super) fn get(&self, name: &str) -> Option<&Instance<'a>> {
        // A test for equality usually ends at the lengths, so it is faster for the few members of most objects.
        let at = match self.entries.len() {
            ..=16 => self.entries.iter().position(|(other, _)| *other == name)?,
            _ => self.entries.binary_search_by_key(&name, |(name, _)| name).ok()?,
        };
        self.entries.get(at).map(|(_, (_, instance))| instance)
    }

    pub(super) fn is_given(&self, name: &str) -> bool {
        self.get(name).is_some_and(|instance| !matches!(instance.shape, Shape::Unknown))
    }

    /// Returns the object with only some of its properties, by CloudFormation name.
    pub(super) fn select(&self, names: &[&str]) -> Self {
        let entries = self.entries.iter().filter(|(name, _)| names.contains(name));
        Self { entries: entries.cloned().collect(), properties: self.properties }
    }

    /// Returns the object with an absent property set to the empty string, which no condition lists.
    pub(super) fn with_placeholder(&self, name: &'a str) -> Self {
        let placeholder = Instance { shape: Shape::String(""), secret: false, is_free_form: false };
        let mut members = self.clone();
        let at = members.entries.partition_point(|(other, _)| *other < name);
        members.entries.insert(at, (name, (Step::Key(name), placeholder)));
        members
    }

    /// Whether a property is present. `secret` is the secretness of the object.
    pub(super) fn presence(&self, name: &str, secret: bool) -> Presence {
        match self.get(name) {
            Some(Instance { shape: Shape::Unknown, .. }) => Presence::Maybe,
            Some(_) => Presence::Given,
            None if secret || self.is_output(name) => Presence::Maybe,
            None => Presence::Absent,
        }
    }

    fn is_output(&self, name: &str) -> bool {
        self.properties.and_then(|properties| properties.get_cfn(name)).is_some_and(|property| !property.input())
    }

    pub(super) fn sdk_name<'n>(&self, name: &'n str) -> &'n str {
        self.properties.and_then(|properties| properties.get_cfn(name)).map_or(name, |property| property.name())
    }
}
