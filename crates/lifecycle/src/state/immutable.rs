//! Keeps drift out of the inputs that only a replacement can change, so that only an edit of the program replaces.
//!
//! For example, an instance lists one network interface, and another resource attaches a second. A refresh keeps the one in
//! the inputs and has both in the outputs. If the program then lists both, the inputs follow without a replacement.

use std::collections::BTreeSet;

use metadata::view::{Resource, Type};
use value::{Map, PropertyPath, Value};

use super::growing;
use crate::compare::pairing::{By, Pairs};
use crate::compare::{Comparison, Hidden, is_equivalent};
use crate::model::marks::Mark;
use crate::model::names::NameRule;
use crate::model::place::{Object, Place, Shape, lookup, present, unsecret_mut};
use crate::model::resource_type::ResourceType;

/// Whether a read of the same resource can show another value for an immutable part of this top-level input.
pub(crate) fn can_drift(resource: Resource, name: &str) -> bool {
    let (property, place) = Object::of(resource).member(name);
    let is_name = resource.primary_identifier().iter().any(|path| path == name)
        || resource.auto_name().is_some_and(|spec| spec.property == name);
    may_replace(place) && !place.is_write_only() && !is_name && property.is_some_and(|property| property.input())
}

pub(super) fn any_can_drift(resource: Resource) -> bool {
    let object = Object::of(resource);
    let mut inputs = object.properties.iter().filter(|property| property.input());
    inputs.any(|property| may_replace(object.place(property)) && can_drift(resource, property.name()))
}

/// Restores the immutable parts of `inputs` in `refreshed`, and those that have [grown](growing). Returns their paths.
pub(crate) fn keep(inputs: &Map, refreshed: &mut Map, resource_type: ResourceType) -> Vec<String> {
    let mut paths = follow(inputs, refreshed, inputs, Object::of(resource_type));
    // The change of a nested name replaces too, although no schema says so.
    if let Some(path) = NameRule::of(resource_type.resource).and_then(|rule| rule.nested)
        && let Some(((parent, name), input)) = path.split_once('/').zip(lookup(inputs, path))
        && let Some(members) = refreshed.get_mut(parent).and_then(|parent| unsecret_mut(parent).as_object_mut())
        && members.insert(name.to_owned(), input.clone()).as_ref() != Some(input)
    {
        paths.push(format!("{parent}.{name}"));
    }
    paths.extend(growing::keep(inputs, refreshed, resource_type.resource));
    paths
}

/// Where `target` and `other` differ in an immutable part, and `other` satisfies the program, gives `target` the
/// program's value. Returns those paths.
pub(super) fn follow(program: &Map, target: &mut Map, other: &Map, object: Object) -> Vec<String> {
    let mut paths = Vec::new();
    members(target, [Some(other), Some(program)], Shape::Declared(object), &PropertyPath::new(), &mut paths);
    paths
}

fn members(target: &mut Map, sides: [Option<&Map>; 2], shape: Shape, path: &PropertyPath, paths: &mut Vec<String>) {
    let names: BTreeSet<String> = target.keys().chain(sides[0].into_iter().flat_map(Map::keys)).cloned().collect();
    for name in names {
        let Some(place) = shape.part(&name).filter(|place| may_replace(*place)) else { continue };
        let mut member = target.remove(&name);
        let sides = sides.map(|side| present(side?.get(&name)));
        // The keys of a map may be secret.
        let path = if matches!(shape, Shape::Declared(_)) { path.join(name.as_str()) } else { path.clone() };
        value(&mut member, sides, place, &path, paths);
        target.extend(member.map(|member| (name, member)));
    }
}

pub(super) fn may_replace(place: Place) -> bool {
    place.is_immutable() || place.marks.below(Mark::CreateOnly)
}

fn value(
    target: &mut Option<Value>,
    [other, program]: [Option<&Value>; 2],
    place: Place,
    path: &PropertyPath,
    paths: &mut Vec<String>,
) {
    let own = present(target.as_ref());
    let is_same = own.zip(other).is_some_and(|(own, other)| own == other || is_equivalent(own, other, place));
    let replaces = |value: &Value| place.is_immutable() || place.touches(value, Mark::CreateOnly);
    // Only damaged state has a container in place of a string, and a refresh must repair it.
    let is_container = |value: &Value| matches!(value.unsecret(), Value::Array(_) | Value::Object(_));
    let is_damaged = matches!(place.ty, Type::String)
        && own.zip(other).is_some_and(|(own, other)| is_container(own) != is_container(other));
    if is_same || is_damaged || !own.into_iter().chain(other).any(replaces) {
        return;
    }

    if let (Some(own), Some(other), false) = (target.as_mut(), other, place.is_immutable())
        && parts(own, [other.unsecret(), program.map_or(&Value::Null, Value::unsecret)], place, path, paths)
    {
        return;
    }

    let is_satisfied = program == other
        || program.zip(other).is_some_and(|(one, other)| Comparison::live(Hidden::Missing).matches(one, other, place));
    if is_satisfied {
        *target = program.cloned();
        let path = path.to_string();
        if !paths.contains(&path) {
            paths.push(path);
        }
    }
}

/// Visits the parts of a value that also has updatable ones. Returns false if its versions have no common structure.
fn parts(
    target: &mut Value,
    [other, program]: [&Value; 2],
    place: Place,
    path: &PropertyPath,
    paths: &mut Vec<String>,
) -> bool {
    match (target, other, place.shape(other)) {
        (Value::Secret(inner), ..) => return parts(inner, [other, program], place, path, paths),
        (Value::Object(own), Value::Object(other), shape) => {
            members(own, [Some(other), program.as_object()], shape, path, paths);
        }
        (Value::Array(own), Value::Array(other), Shape::Items(element)) if own.len() == other.len() => {
            let pairs = Pairs::of(own, other, element, By::Index);
            if !pairs.pairs_every_first() || pairs.is_reordered() {
                return false;
            }
            for (index, (own, other)) in own.iter_mut().zip(other).enumerate() {
                let mut item = Some(std::mem::take(own));
                let program = program.as_array().and_then(|items| items.get(index));
                value(&mut item, [Some(other), program], element, &path.join(index), paths);
                *own = item.unwrap_or_default();
            }
        }
        _ => return false,
    }
    true
}
