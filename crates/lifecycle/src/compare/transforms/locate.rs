//! Finds the objects on which a transform can be evaluated.
//!
//! An expression may be relative to any ancestor of its value, and uses CloudFormation names.

use std::borrow::Cow;

use serde_json::{Map as JsonMap, Value as Json};
use value::{Map, Value};

use super::split::Alternative;
use super::unknowns::Unknowns;
use crate::compare::input_context::Step;
use crate::model::place::{Object, Place, Shape};

/// An input value's position and ancestors.
pub struct Leaf {
    /// The CloudFormation name of the nearest declared property.
    pub(crate) name: String,
    /// The path in the desired state.
    steps: Vec<String>,
    /// The enclosing objects, outermost first.
    enclosing: Vec<Ancestor>,
}

struct Ancestor {
    /// The length of its path.
    depth: usize,
    /// Its properties that contain unknowns.
    unknown: Vec<String>,
}

/// The input object of an evaluation.
pub(crate) struct Context {
    /// The properties that the expression reads, spelled as in the expression.
    pub(crate) members: JsonMap<String, Json>,
    /// The steps from the object to the leaf.
    steps: Vec<String>,
}

impl Context {
    /// Replaces the leaf's value.
    pub(crate) fn put(&mut self, value: &Json) {
        let Some((first, rest)) = self.steps.split_first() else { return };
        let mut found = self.members.get_mut(first);
        for step in rest {
            found = found.and_then(|found| member(found, step));
        }
        if let Some(found) = found {
            *found = value.clone();
        }
    }
}

fn member<'j>(json: &'j mut Json, step: &str) -> Option<&'j mut Json> {
    match json {
        Json::Object(members) => members.get_mut(step),
        Json::Array(items) => items.get_mut(step.parse::<usize>().ok()?),
        _ => None,
    }
}

impl Leaf {
    /// The value that `steps` lead to from the root of inputs.
    pub(crate) fn find(desired: &Map, object: Object, unknowns: &Unknowns, steps: &[Step<'_>]) -> Option<Self> {
        let mut leaf = Self { name: String::new(), steps: Vec::new(), enclosing: Vec::new() };
        let mut shape = Shape::Declared(object);
        let mut value: Option<&Value> = None;
        for step in steps {
            let members = match value {
                None => Some(desired),
                Some(value) => value.as_object(),
            };
            let place = leaf.enter(step, shape, members, unknowns)?;
            let next = match step {
                Step::Key(key) => members?.get(*key)?,
                Step::Index(index) => value?.as_array()?.get(*index)?,
            };
            let next = next.unsecret();
            shape = place.shape(next);
            value = Some(next);
        }
        value.is_some().then_some(leaf)
    }

    /// Records one path segment and returns its place.
    fn enter(&mut self, step: &Step<'_>, shape: Shape, members: Option<&Map>, unknowns: &Unknowns) -> Option<Place> {
        let depth = self.steps.len();
        match (step, shape) {
            (Step::Key(key), Shape::Declared(object)) => {
                let (property, place) = object.member(key);
                let name = property?.cfn_name();
                let to_cfn_name =
                    |name: &String| object.properties.get(name).map(|property| property.cfn_name().to_owned());
                self.enclosing.push(Ancestor {
                    depth,
                    unknown: unknowns.among(members?).iter().filter_map(to_cfn_name).collect(),
                });
                self.steps.push(name.to_owned());
                self.name = name.to_owned();
                Some(place)
            }
            (Step::Key(key), Shape::Entries(entries)) => {
                self.enclosing.push(Ancestor { depth, unknown: unknowns.among(members?).to_vec() });
                self.steps.push((*key).to_owned());
                Some(entries.entry(key))
            }
            (Step::Index(index), Shape::Items(element)) => {
                self.steps.push(index.to_string());
                Some(element)
            }
            (Step::Key(_), Shape::Items(_) | Shape::Leaf)
            | (Step::Index(_), Shape::Declared(_) | Shape::Entries(_) | Shape::Leaf) => None,
        }
    }

    /// Returns a cache key that uniquely identifies the leaf. It is not a JSON pointer.
    pub(crate) fn pointer(&self) -> String {
        self.steps.join("\u{1f}")
    }

    /// The leaf's value in the document.
    pub(crate) fn value<'d>(&self, document: &'d Json) -> Option<&'d Json> {
        walk(document, &self.steps)
    }

    /// Returns the candidate contexts, nearest first. If the expression reads the leaf, only ancestors through which it
    /// can reach the leaf qualify. Returns none if it reads an unknown.
    pub(crate) fn contexts(&self, document: &Json, alternative: &Alternative<'_>) -> Vec<Context> {
        let reads_leaf = alternative.reads(&self.name);
        let mut contexts = Vec::new();
        for enclosing in self.enclosing.iter().rev() {
            if enclosing.unknown.iter().any(|name| alternative.reads(name)) {
                return Vec::new();
            }
            let Some(Json::Object(members)) = walk(document, &self.steps[..enclosing.depth]) else { continue };
            if reads_leaf && !alternative.reads(&self.steps[enclosing.depth]) {
                continue;
            }
            let read =
                |(name, member): (&String, &Json)| Some((alternative.spelling(name)?.to_owned(), member.clone()));
            let members = members.iter().filter_map(read).collect();
            let mut steps = self.steps[enclosing.depth..].to_vec();
            if let Some(first) = steps.first_mut()
                && let Some(spelling) = alternative.spelling(first)
            {
                *first = spelling.to_owned();
            }
            contexts.push(Context { members, steps });
        }
        contexts
    }
}

fn walk<'j>(json: &'j Json, steps: &[String]) -> Option<&'j Json> {
    steps.iter().try_fold(json, |json, step| match json {
        Json::Object(members) => members.get(step),
        Json::Array(items) => items.get(step.parse::<usize>().ok()?),
        _ => None,
    })
}

/// Removes unknowns from a value. Lists keep their length.
pub(crate) fn known(value: &Value) -> Cow<'_, Value> {
    if !value.contains_unknown() {
        return Cow::Borrowed(value);
    }
    Cow::Owned(match value.unsecret() {
        Value::Object(members) => {
            let known = members.iter().filter(|(_, member)| !member.unsecret().is_unknown());
            known.map(|(name, member)| (name.clone(), self::known(member).into_owned())).collect()
        }
        Value::Array(items) => items.iter().map(|item| known(item).into_owned()).collect(),
        _ => Value::Null,
    })
}
