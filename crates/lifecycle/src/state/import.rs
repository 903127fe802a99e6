//! Derives the inputs of an imported resource from its live model.

use metadata::view::Type;
use value::{Map, Value};

use super::secrets::secret_if;
use crate::compare::encodings::is_redundant_encoding;
use crate::compare::hints;
use crate::compare::pairing::{By, Pairs};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape};
use crate::model::resource_type::ResourceType;

/// Returns the inputs that describe `live`.
///
/// Omits read-only and write-only properties, ignored tags, placeholders, redundant encodings, and containers that this
/// leaves empty. Empty top-level containers are omitted too, but nested ones can be meaningful (`{"none": {}}`).
/// Required containers stay even if they are empty.
pub fn project(live: &Map, object: Object) -> Map {
    members(live, object, |value| !is_empty_container(value))
}

fn members(live: &Map, object: Object, include: impl Fn(&Value) -> bool) -> Map {
    let mut inputs = Map::new();
    for property in object.properties.iter().filter(|property| property.input()) {
        let (name, place) = (property.name(), object.place(property));
        let Some(value) = live.get(name) else { continue };
        let projected = if property.required() {
            project_value(value, place).or_else(|| emptied(value, place))
        } else if include(value) && !is_redundant_encoding(name, &Map::new(), live) {
            project_value(value, place).filter(|value| !is_placeholder(value, place))
        } else {
            None
        };
        inputs.extend(projected.map(|value| (name.to_owned(), value)));
    }
    inputs
}

/// An empty container of the same kind, for a required property of which nothing else is left.
fn emptied(value: &Value, place: Place) -> Option<Value> {
    match value.unsecret() {
        _ if place.is_write_only() || place.marks.covered(Mark::ReadOnly) => None,
        Value::Object(_) => Some(Map::new().into()),
        Value::Array(_) => Some(Vec::new().into()),
        _ => None,
    }
}

/// Whether AWS returned the value in place of nothing: a null, or an object that lacks a required property and contains
/// no scalar.
pub(super) fn is_placeholder(value: &Value, place: Place) -> bool {
    let value = value.unsecret();
    match (value, place.shape(value)) {
        (Value::Null, _) => !matches!(place.ty, Type::Any),
        (Value::Object(members), Shape::Declared(object)) if !value.any(&|part| hints::as_text(part).is_some()) => {
            let mut required = object.properties.iter().filter(|property| property.required());
            required.any(|property| {
                let place = object.place(property);
                !place.is_write_only()
                    && members.get(property.name()).is_none_or(|member| is_placeholder(member, place))
            })
        }
        _ => false,
    }
}

/// Applies [`project`] to one value. Returns `None` if that empties it.
pub(crate) fn project_value(value: &Value, place: Place) -> Option<Value> {
    if place.marks.covered(Mark::ReadOnly) || place.is_write_only() || value.is_null() {
        return None;
    }
    let plain = value.unsecret();
    let projected = match (plain, place.shape(plain)) {
        (Value::Object(members), Shape::Declared(object)) => Value::Object(self::members(members, object, |_| true)),
        (Value::Object(members), Shape::Entries(entries)) => {
            let visible = members.iter().filter(|(key, _)| place.shows(key));
            visible
                .filter_map(|(key, member)| match member {
                    Value::Null if entries.admits_null() => Some((key.clone(), Value::Null)),
                    _ => Some((key.clone(), project_value(member, entries.entry(key))?)),
                })
                .collect()
        }
        (Value::Array(items), Shape::Items(element)) => items
            .iter()
            .filter(|item| place.shows_item(item) && !is_placeholder(item, element))
            .map(|item| project_value(item, element).unwrap_or_else(|| stand_in(item)))
            .collect(),
        _ => hints::as_declared(plain, place.ty).unwrap_or_else(|| plain.clone()),
    };
    let is_emptied = is_empty_container(&projected) && !is_empty_container(plain);
    (!is_emptied).then(|| secret_if(value.is_secret(), projected))
}

/// Replaces an element of which nothing is left, so that the list keeps its length.
pub(super) fn stand_in(item: &Value) -> Value {
    if item.is_null() { Value::Null } else { Map::new().into() }
}

/// Returns imported inputs with the input properties of `live` that they lack, such as omitted alternatives.
pub(super) fn with_alternatives(imported: &Map, live: &Map, object: Object) -> Map {
    let mut inputs = imported.clone();
    restore_members(&mut inputs, &project(live, object), Shape::Declared(object));
    inputs
}

fn restore_members(inputs: &mut Map, all: &Map, shape: Shape) {
    for (name, value) in all {
        match (inputs.get_mut(name), shape.part(name)) {
            (Some(input), Some(place)) => restore(input, value.unsecret(), place),
            (None, _) if matches!(shape, Shape::Declared(_)) => _ = inputs.insert(name.clone(), value.clone()),
            _ => {}
        }
    }
}

fn restore(input: &mut Value, all: &Value, place: Place) {
    match (input, all, place.shape(all)) {
        (Value::Secret(inner), ..) => restore(inner, all, place),
        (Value::Object(inputs), Value::Object(all), shape) => restore_members(inputs, all, shape),
        (Value::Array(items), Value::Array(all), Shape::Items(element)) if items != all => {
            let partners = Pairs::of(items, all, element, By::Alignment).into_second_indexes();
            for (item, partner) in items.iter_mut().zip(partners) {
                if let Some(at) = partner {
                    restore(item, all[at].unsecret(), element);
                }
            }
        }
        _ => {}
    }
}

fn is_empty_container(value: &Value) -> bool {
    match value.unsecret() {
        Value::Object(members) => members.is_empty(),
        Value::Array(items) => items.is_empty(),
        _ => false,
    }
}

/// Returns the paths of the write-only inputs that are missing from `live`, and of all those inside lists.
pub(crate) fn unreadable(live: &Map, resource_type: impl Into<ResourceType>) -> Vec<&'static str> {
    let resource_type = resource_type.into();
    let object = Object::of(resource_type);
    let is_input = |path: &&str| {
        let name = path.split('/').next().unwrap_or(path);
        object.properties.get(name).is_some_and(|property| property.input())
    };
    let is_missing = |path: &&str| crate::model::place::lookup(live, path).is_none();
    resource_type.write_only().iter().filter(is_input).filter(is_missing).collect()
}
