//! Propagates secret marks from inputs to outputs.

use std::collections::BTreeSet;

use metadata::view::Type;
use value::{Map, Value};

use crate::compare::encodings::are_encodings;
use crate::compare::hints;
use crate::compare::pairing::{By, Pairs};
use crate::diagnostics::redact;
use crate::model::place::{Object, Place, Shape, present, reveal};

/// Marks the values in `live` whose inputs are secret.
///
/// If a secret cannot be located, because the shape differs or a list element has no clear match, its container is
/// marked. So is AWS's copy of a secret in another encoding. `inferred_secrets` has the secrets that have moved elsewhere.
pub fn mark(inputs: &Map, live: &mut Map, object: Object) {
    for (name, input) in inputs.iter().filter(|(_, input)| input.contains_secret()) {
        if let Some(actual) = live.get_mut(name) {
            mark_value(input, actual, object.member(name).1);
        }
        if input.is_secret() {
            mark_other_encoding(name, inputs, live);
        }
    }
}

/// Marks the copy of the secret input `name`. A program that sets both encodings decides for each of them.
fn mark_other_encoding(name: &str, inputs: &Map, live: &mut Map) {
    let copies = live.iter_mut().filter(|(key, _)| are_encodings(name, key) && present(inputs.get(*key)).is_none());
    copies.filter(|(_, copy)| !copy.is_null()).for_each(|(_, copy)| wrap(copy));
}

/// Returns the keys of the maps that are secret or inside a secret, as secret values.
pub fn map_keys(properties: &Map, object: Object) -> Map {
    fn collect(value: &Value, place: Place, is_secret: bool, keys: &mut Vec<Value>) {
        let (is_secret, value) = (is_secret || value.is_secret(), value.unsecret());
        if let (Value::Object(entries), Type::Map(_), true) = (value, place.ty, is_secret) {
            keys.extend(entries.keys().map(|key| Value::secret(key.as_str())));
        }
        place.parts(value).for_each(|(part, place)| collect(part, place, is_secret, keys));
    }
    let mut keys = Vec::new();
    for (name, value) in properties.iter().filter(|(_, value)| value.contains_secret()) {
        collect(value, object.member(name).1, false, &mut keys);
    }
    Map::from([(String::new(), keys.into())])
}

/// [`mark`] for one value.
pub(crate) fn mark_value(input: &Value, live: &mut Value, place: Place) {
    if live.is_null() || !input.contains_secret() {
        return;
    }
    if let Value::Secret(inner) = live {
        return mark_value(input.unsecret(), inner, place);
    }
    if input.is_secret() {
        wrap(live);
        return;
    }

    match (input, &mut *live, place.shape(input)) {
        (Value::Object(members), Value::Object(actual), Shape::Declared(object)) => mark(members, actual, object),
        (Value::Object(members), Value::Object(actual), Shape::Entries(entries)) => {
            for (key, member) in members {
                if let Some(actual) = actual.get_mut(key) {
                    mark_value(member, actual, entries.entry(key));
                }
            }
        }
        (Value::Array(items), Value::Array(actual), Shape::Items(element)) => {
            let found = Pairs::of(items, actual, element, By::Key).into_second_indexes();
            let are_secrets_paired =
                found.iter().zip(items).all(|(partner, item)| partner.is_some() || !item.contains_secret());
            if !are_secrets_paired {
                return wrap(live);
            }

            for (partner, item) in found.into_iter().zip(items) {
                if let Some(actual) = partner.and_then(|partner| actual.get_mut(partner)) {
                    mark_value(item, actual, element);
                }
            }
        }
        _ => wrap(live),
    }
}

/// Marks the former secrets that a read after an update still returns, although the new inputs no longer have them.
pub(crate) fn mark_former(old_inputs: &Map, old_outputs: &Map, news: &Map, live: &mut Map) {
    for (name, actual) in live.iter_mut().filter(|(_, actual)| !actual.is_secret()) {
        let (old, new) = (old_inputs.get(name), news.get(name));
        let is_declassified =
            old.zip(new).is_some_and(|(old, new)| old != new && value::equality::equal_ignoring_secrets(old, new));
        let (mut former, mut current) = (BTreeSet::new(), BTreeSet::new());
        for old in old.into_iter().chain(old_outputs.get(name)) {
            redact::collect(old, false, &mut former);
        }
        if !former.is_empty() && !is_declassified {
            if let Some(new) = new {
                redact::collect(new, true, &mut current);
            }
            mark_scalars(actual, &(&former - &current));
        }
    }
}

fn mark_scalars(value: &mut Value, secrets: &BTreeSet<String>) {
    match hints::as_text(value) {
        _ if value.is_secret() => {}
        Some(text) if secrets.contains(text.as_ref()) => wrap(value),
        _ => value.each_child_mut(|child| mark_scalars(child, secrets)),
    }
}

pub fn secret_if(is_secret: bool, value: Value) -> Value {
    if is_secret { Value::secret(value) } else { value }
}

pub(super) fn wrap(value: &mut Value) {
    let mut plain = std::mem::take(value);
    // The outer mark makes the inner ones redundant.
    reveal(&mut plain);
    *value = Value::secret(plain);
}
