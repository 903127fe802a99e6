//! The paths of the inputs that a request sent, without their values.
//!
//! A later run may no longer have those inputs. With the outline it can still remove what the program has dropped and
//! keep secrets marked. `{"tags": false, "environment": {"variables": {"TOKEN": true}}}` means that the request had
//! tags and one secret variable.

use serde_json::Value as Json;
use value::equality::equal_ignoring_secrets;
use value::{Map, PropertyPath, Value};

use super::import::project_value;
use super::secrets::wrap;
use crate::model::place::{Object, Shape, present};
use crate::model::resource_type::ResourceType;

/// Some types are recursive, and the journal's reader limits the depth of a line.
const MAX_DEPTH: usize = 16;

/// Objects that mirror the inputs. A leaf is a boolean: whether the value contains a secret.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Outline(Map);

impl Outline {
    pub(crate) fn of(inputs: &Map, object: Object) -> Self {
        Self(outline(inputs, Shape::Declared(object), MAX_DEPTH))
    }

    pub(crate) fn parse(stored: &Value) -> Self {
        Self(stored.unsecret().as_object().cloned().unwrap_or_default())
    }

    pub(crate) fn serialize(self) -> Value {
        self.0.into()
    }

    pub(crate) fn to_json(&self) -> Json {
        to_json(&self.0)
    }

    /// The paths of both outlines. A value is secret if it was in either.
    pub(crate) fn union(mut self, other: &Self) -> Self {
        union(&mut self.0, &other.0);
        self
    }

    /// The paths in the top-level inputs that `inputs` has.
    pub(super) fn within(mut self, inputs: &Map) -> Self {
        self.0.retain(|name, _| inputs.contains_key(name));
        self
    }

    /// The paths of the leaves.
    pub(crate) fn paths(&self) -> Vec<PropertyPath> {
        leaves(&self.0, &PropertyPath::new())
    }

    /// Whether the outline has this top-level input.
    pub(super) fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// The top-level inputs that had a secret.
    pub(super) fn secret_names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter(|(_, node)| has_secret(node)).map(|(name, _)| name.as_str())
    }

    /// Returns the parts of `inputs` at the outline's paths.
    pub(super) fn select(&self, inputs: &Map) -> Map {
        select(&self.0, inputs)
    }

    /// Whether the outline has a path that `inputs` lacks.
    pub(super) fn exceeds(&self, inputs: &Map) -> bool {
        exceeds(&self.0, inputs)
    }

    /// Marks the values that were sent as secrets.
    pub(super) fn mark(&self, live: &mut Map) {
        mark(&self.0, live);
    }

    /// Adds the live values at the outline's paths that `inputs` lacks. A value that `earlier` already had is AWS's
    /// default rather than an effect of the request.
    pub(super) fn claim(&self, inputs: &mut Map, live: &Map, earlier: &Map, resource_type: ResourceType) {
        claim(&self.0, inputs, live, earlier, Shape::Declared(Object::of(resource_type)));
    }
}

fn outline(inputs: &Map, shape: Shape, depth: usize) -> Map {
    let mut paths = Map::new();
    for (name, input) in inputs {
        // The keys of a secret object are secret too, so it does not match the first arm.
        let node = match (input, shape.part(name)) {
            (Value::Object(members), Some(place)) if depth > 0 && matches!(shape, Shape::Declared(_)) => {
                outline(members, place.shape(input), depth - 1).into()
            }
            _ => input.contains_secret().into(),
        };
        paths.insert(name.clone(), node);
    }
    paths
}

fn leaves(paths: &Map, parent: &PropertyPath) -> Vec<PropertyPath> {
    let below = paths.iter().flat_map(|(name, node)| match node {
        Value::Object(paths) if !paths.is_empty() => leaves(paths, &parent.join(name.as_str())),
        _ => vec![parent.join(name.as_str())],
    });
    below.collect()
}

fn to_json(paths: &Map) -> Json {
    let node = |node: &Value| node.as_object().map_or_else(|| has_secret(node).into(), to_json);
    Json::Object(paths.iter().map(|(name, value)| (name.clone(), node(value))).collect())
}

fn union(paths: &mut Map, others: &Map) {
    for (name, other) in others {
        match (paths.get_mut(name), other) {
            (Some(Value::Object(paths)), Value::Object(others)) => union(paths, others),
            (Some(node), other) => *node = (has_secret(node) || has_secret(other)).into(),
            (None, other) => _ = paths.insert(name.clone(), other.clone()),
        }
    }
}

fn select(paths: &Map, inputs: &Map) -> Map {
    let mut selected = Map::new();
    for (name, input) in inputs {
        match (paths.get(name), input) {
            (Some(Value::Object(paths)), Value::Object(members)) => {
                selected.insert(name.clone(), select(paths, members).into())
            }
            (Some(_), _) => selected.insert(name.clone(), input.clone()),
            (None, _) => None,
        };
    }
    selected
}

fn exceeds(paths: &Map, inputs: &Map) -> bool {
    paths.iter().any(|(name, node)| match (node, inputs.get(name)) {
        (Value::Object(paths), Some(Value::Object(members))) => exceeds(paths, members),
        (_, input) => input.is_none(),
    })
}

fn mark(paths: &Map, live: &mut Map) {
    for (name, actual) in live.iter_mut().filter(|(_, actual)| !actual.is_null()) {
        match (paths.get(name), actual) {
            (Some(Value::Object(paths)), Value::Object(members)) => mark(paths, members),
            (Some(node), actual) if has_secret(node) => wrap(actual),
            _ => {}
        }
    }
}

fn claim(paths: &Map, inputs: &mut Map, live: &Map, earlier: &Map, shape: Shape) {
    let none = Map::new();
    for (name, node) in paths {
        let (Some(actual), Some(place)) = (present(live.get(name)), shape.part(name)) else { continue };
        let earlier = earlier.get(name);
        if earlier.is_some_and(|earlier| equal_ignoring_secrets(earlier, actual)) {
            continue;
        }
        match (node, actual, inputs.get(name)) {
            (Value::Object(paths), Value::Object(members), input @ (None | Some(Value::Object(_)))) => {
                let mut claimed = input.and_then(Value::as_object).cloned().unwrap_or_default();
                let earlier = earlier.and_then(|earlier| earlier.unsecret().as_object());
                claim(paths, &mut claimed, members, earlier.unwrap_or(&none), place.shape(actual));
                if !claimed.is_empty() || (paths.is_empty() && earlier.is_none()) {
                    inputs.insert(name.clone(), claimed.into());
                }
            }
            (_, _, None) => inputs.extend(project_value(actual, place).map(|value| (name.clone(), value))),
            (_, _, Some(_)) => {}
        }
    }
}

fn has_secret(node: &Value) -> bool {
    node.any(&|leaf| *leaf == Value::Bool(true))
}
