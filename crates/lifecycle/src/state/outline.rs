//! The paths of the inputs that a request sent, without their values.
//!
//! A later run may no longer have those inputs. With the outline it can still remove what the program has dropped and
//! keep secrets marked. `{"tags": false, "environment": {"variables": {"TOKEN": true}}}` means that the request had
//! tags and one secret variable.
//!
//! The outline of an update has only what that changed, down to the keys of maps and of [independent items](ItemKey),
//! so that the values of others beside them are not taken for its effects. Keys that are secret stay so.

use std::collections::BTreeSet;

use metadata::view::{Resource, Type};
use serde_json::Value as Json;
use value::equality::equal_ignoring_secrets;
use value::{Map, PropertyPath, Value};

use super::import::project_value;
use super::secrets::{secret_if, wrap};
use crate::model::item_key::ItemKey;
use crate::model::place::{Object, Place, Shape, items, present, unsecret_mut};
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

    /// The paths at which two sets of inputs differ.
    pub(super) fn of_edit(old: &Map, new: &Map, resource_type: ResourceType) -> Self {
        Self(edit(resource_type.resource, [old, new], Shape::Declared(Object::of(resource_type)), MAX_DEPTH))
    }

    pub fn parse(stored: &Value) -> Self {
        Self(stored.unsecret().as_object().cloned().unwrap_or_default())
    }

    pub(crate) fn serialize(self) -> Value {
        self.0.into()
    }

    pub(super) fn members(&self) -> &Map {
        &self.0
    }

    pub fn to_json(&self) -> Json {
        to_json(&self.0)
    }

    /// The paths of both outlines. A value is secret if it was in either.
    pub fn union(mut self, other: &Self) -> Self {
        union(&mut self.0, &other.0);
        self
    }

    /// Gives `inputs` the values that `source` has at the outline's paths.
    pub(super) fn overlay(&self, mut inputs: Map, source: &Map, resource: Resource) -> Map {
        overlay(resource, &self.0, &mut inputs, source);
        inputs
    }

    /// The paths of the leaves.
    pub(crate) fn paths(&self) -> Vec<PropertyPath> {
        leaves(&self.0, &PropertyPath::new())
    }

    /// Whether the outline has this top-level input.
    pub(super) fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    pub(super) fn has_parts(&self, name: &str) -> bool {
        self.0.get(name).is_some_and(|node| node.unsecret().as_object().is_some())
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
        claim(resource_type.resource, &self.0, inputs, live, earlier, Shape::Declared(Object::of(resource_type)));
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

fn edit(resource: Resource, sides: [&Map; 2], shape: Shape, depth: usize) -> Map {
    let mut paths = Map::new();
    for name in BTreeSet::from_iter(sides.into_iter().flat_map(Map::keys)) {
        let [old, new] = sides.map(|side| side.get(name));
        let Some(value) = new.or(old).filter(|_| old != new) else { continue };
        let parts =
            shape.part(name).filter(|_| depth > 0).and_then(|place| edited_parts(resource, [old, new], place, depth));
        paths.insert(name.clone(), parts.unwrap_or_else(|| value.contains_secret().into()));
    }
    paths
}

/// Returns `None` for a value that a patch sends whole.
fn edited_parts(resource: Resource, sides: [Option<&Value>; 2], place: Place, depth: usize) -> Option<Value> {
    let values = || sides.into_iter().flatten();
    let (mut is_secret, shape) = (values().any(Value::is_secret), place.shape(values().last()?.unsecret()));
    let paths = match shape {
        Shape::Items(_) => {
            let key = ItemKey::of_list(resource, place)?;
            let all = || sides.into_iter().flat_map(items);
            let has_secret_key = |item: &Value| {
                item.any(&|part| part.is_secret() && (part == item || part.unsecret().as_str() == key.of(item)))
            };
            is_secret |= all().any(has_secret_key);
            all().all(|item| key.of(item).is_some()).then_some(())?;
            let [old, new] = sides.map(|list| by_key(list, key));
            edit(resource, [&old, &new], Shape::Leaf, 0)
        }
        Shape::Entries(_) if !place.holds_tags() && (place.is_document() || !matches!(place.ty, Type::Map(_))) => {
            return None;
        }
        Shape::Declared(_) | Shape::Entries(_) => {
            let none = Map::new();
            let [old, new] = sides.map(|side| side.map_or(Some(&none), |value| value.unsecret().as_object()));
            edit(resource, [old?, new?], shape, depth - 1)
        }
        Shape::Leaf => return None,
    };
    Some(secret_if(is_secret, paths.into()))
}

fn by_key(list: Option<&Value>, key: ItemKey) -> Map {
    items(list).iter().filter_map(|item| Some((key.of(item)?.to_owned(), item.clone()))).collect()
}

/// The key of a list whose items an outline names.
fn item_key(resource: Resource, name: &str) -> ItemKey {
    ItemKey::of_row(resource, name).unwrap_or(ItemKey::Tag)
}

fn overlay(resource: Resource, paths: &Map, inputs: &mut Map, source: &Map) {
    for (name, node) in paths {
        let Some(value) = source.get(name) else {
            inputs.remove(name);
            continue;
        };
        let input = inputs.remove(name);
        let is_secret = value.is_secret() || input.as_ref().is_some_and(Value::is_secret);
        let merged = match (node.unsecret().as_object(), value.unsecret(), input.map(Value::into_unsecret)) {
            (Some(paths), Value::Object(source), input @ (None | Some(Value::Object(_)))) => {
                let mut input = input.unwrap_or_else(|| Map::new().into());
                input.as_object_mut().into_iter().for_each(|members| overlay(resource, paths, members, source));
                secret_if(is_secret, input)
            }
            (Some(paths), Value::Array(_), input @ (None | Some(Value::Array(_)))) => {
                let key = item_key(resource, name);
                let is_changed = |item: &Value| key.of(item).is_some_and(|key| paths.contains_key(key));
                let mut changed = by_key(Some(value), key);
                changed.retain(|key, _| paths.contains_key(key));
                let in_place =
                    |item: &Value| if is_changed(item) { changed.remove(key.of(item)?) } else { Some(item.clone()) };
                let mut list = Vec::from_iter(items(input.as_ref()).iter().filter_map(in_place));
                list.extend(changed.into_values());
                secret_if(is_secret, list.into())
            }
            _ => value.clone(),
        };
        inputs.insert(name.clone(), merged);
    }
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
        let node = paths.entry(name.clone()).or_insert_with(|| other.clone());
        match (unsecret_mut(node).as_object_mut(), other.unsecret()) {
            (Some(paths), Value::Object(others)) => {
                union(paths, others);
                if other.is_secret() {
                    wrap(node);
                }
            }
            _ => *node = (has_secret(node) || has_secret(other)).into(),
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

fn claim(resource: Resource, paths: &Map, inputs: &mut Map, live: &Map, earlier: &Map, shape: Shape) {
    let none = Map::new();
    for (name, node) in paths {
        let (Some(actual), Some(place)) = (present(live.get(name)), shape.part(name)) else { continue };
        let earlier = earlier.get(name);
        if earlier.is_some_and(|earlier| equal_ignoring_secrets(earlier, actual)) {
            continue;
        }
        let input = inputs.get(name);
        let is_secret = actual.is_secret() || input.is_some_and(Value::is_secret);
        match (node.unsecret(), actual.unsecret(), input.map(Value::unsecret)) {
            (Value::Object(paths), Value::Object(members), input @ (None | Some(Value::Object(_)))) => {
                let mut claimed = input.and_then(Value::as_object).cloned().unwrap_or_default();
                let earlier = earlier.and_then(|earlier| earlier.unsecret().as_object());
                claim(resource, paths, &mut claimed, members, earlier.unwrap_or(&none), place.shape(actual.unsecret()));
                if !claimed.is_empty() || (paths.is_empty() && earlier.is_none()) {
                    inputs.insert(name.clone(), secret_if(is_secret, claimed.into()));
                }
            }
            (Value::Object(paths), Value::Array(list), None) => {
                let key = item_key(resource, name);
                let sent = list.iter().filter(|item| key.of(item).is_some_and(|key| paths.contains_key(key)));
                let claimed = project_value(&sent.cloned().collect(), place).filter(|it| !items(Some(it)).is_empty());
                inputs.extend(claimed.map(|list| (name.clone(), secret_if(is_secret, list))));
            }
            (_, _, None) => inputs.extend(project_value(actual, place).map(|value| (name.clone(), value))),
            (_, _, Some(_)) => {}
        }
    }
}

fn has_secret(node: &Value) -> bool {
    node.any(&|leaf| leaf.is_secret() || *leaf == Value::Bool(true))
}
