//! Copies write-only values from inputs to outputs, because AWS normally does not return them.

use value::{Map, PropertyPath, Value};

use crate::compare::pairing::{By, Pairs};
use crate::model::detector::mentions_credential;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, unsecret_mut};

/// Copies the write-only values of `inputs` that `live` lacks.
///
/// List elements without a clear match are skipped. A missing parent is restored only if it contained nothing but
/// write-only values; otherwise it was removed in AWS.
pub(crate) fn carry(inputs: &Map, live: &mut Map, object: Object) {
    if !object.marks().below(Mark::WriteOnly) {
        return;
    }
    for (name, value) in inputs {
        let place = object.member(name).1;
        let may_have_write_only = place.is_write_only() || place.marks.below(Mark::WriteOnly);
        if !may_have_write_only || value.is_null() {
            continue;
        }
        match live.get_mut(name).filter(|actual| !actual.is_null()) {
            Some(actual) => carry_value(value, actual, place),
            None => {
                if is_all_write_only(value, place) {
                    live.insert(name.clone(), value.clone());
                }
            }
        }
    }
}

fn carry_value(input: &Value, live: &mut Value, place: Place) {
    if place.is_write_only() {
        return;
    }
    if let Value::Secret(inner) = live {
        return carry_value(input, inner, place);
    }
    let input = input.unsecret();
    match (input, live, place.shape(input)) {
        (Value::Object(members), Value::Object(actual), Shape::Declared(object)) => carry(members, actual, object),
        (Value::Object(members), Value::Object(actual), Shape::Entries(entries)) => {
            for (key, member) in members {
                if let Some(actual) = actual.get_mut(key) {
                    carry_value(member, actual, entries.entry(key));
                }
            }
        }
        (Value::Array(items), Value::Array(actual), Shape::Items(element)) => {
            let partners = Pairs::of(items, actual, element, By::Key).into_second_indexes();
            for (item, partner) in items.iter().zip(partners) {
                if let Some(at) = partner {
                    carry_value(item, &mut actual[at], element);
                }
            }
        }
        _ => {}
    }
}

/// Removes the write-only properties of an input, except those whose absence would plan a replacement.
pub(super) fn remove_updatable(input: &mut Value, place: Place) {
    if !place.marks.below(Mark::WriteOnly) {
        return;
    }
    match (place.shape(input.unsecret()), unsecret_mut(input)) {
        (shape, Value::Object(members)) => members.retain(|name, member| {
            let Some(place) = shape.part(name) else { return true };
            remove_updatable(member, place);
            !place.is_write_only() || place.is_immutable() || place.touches(member, Mark::CreateOnly)
        }),
        (Shape::Items(element), Value::Array(items)) => {
            items.iter_mut().for_each(|item| remove_updatable(item, element));
        }
        _ => {}
    }
}

/// Whether a value is made of write-only values only.
pub(crate) fn is_all_write_only(value: &Value, place: Place) -> bool {
    if place.is_write_only() {
        return true;
    }
    if !place.marks.below(Mark::WriteOnly) {
        return false;
    }
    let mut parts = place.parts(value).peekable();
    parts.peek().is_some() && parts.all(|(part, place)| is_all_write_only(part, place))
}

/// Whether an object of the program has a write-only secret that an update sends. It need not be marked as one.
pub(crate) fn has_write_only_secret(members: &Map, shape: Shape) -> bool {
    members.iter().any(|(name, value): (&String, &Value)| {
        shape.part(name).is_some_and(|place| place.is_write_only() && !place.marks.covered(Mark::CreateOnly))
            && !value.is_null()
            && (value.contains_secret() || mentions_credential(name))
    })
}

/// The paths of the required write-only credentials that are empty. Pulumi prints those for an import, which lacks them.
pub(crate) fn empty_credentials(members: &Map, object: Object, parent: &PropertyPath) -> Vec<String> {
    let mut paths = Vec::new();
    for (name, value) in members {
        let (Some(property), place) = object.member(name) else { continue };
        match (value.unsecret(), place.shape(value.unsecret())) {
            _ if place.is_immutable() => {}
            (Value::Object(members), Shape::Declared(object)) => {
                paths.extend(empty_credentials(members, object, &parent.join(name.as_str())));
            }
            (Value::String(text), _) if text.is_empty() && property.required() && place.is_write_only() => {
                paths.extend(mentions_credential(name).then(|| parent.join(name.as_str()).to_string()));
            }
            _ => {}
        }
    }
    paths
}
