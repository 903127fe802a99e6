//! Propagates secret marks from inputs to outputs.

use std::collections::BTreeSet;

use metadata::view::Type;
use value::{Map, Value};

use super::write_only::is_all_write_only;
use crate::compare::encodings::are_encodings;
use crate::compare::hints;
use crate::compare::pairing::{By, Pairs};
use crate::diagnostics::redact;
use crate::model::place::{Object, Place, Shape, present};
use crate::state_keys;

/// Marks the values in `live` whose inputs are secret.
///
/// If a secret cannot be located, because the shape differs or a list element has no clear match, its container is
/// marked. A secret missing from its key may have moved, so new map entries (except ignored tags) and undeclared
/// properties are marked, and in a nested object also new objects and lists. So is AWS's copy of a secret in another
/// encoding.
pub fn mark(inputs: &Map, live: &mut Map, object: Object) {
    for (name, input) in inputs {
        if let Some(actual) = live.get_mut(name) {
            mark_value(input, actual, object.member(name).1);
        }
        if input.is_secret() {
            mark_other_encoding(name, inputs, live);
        }
    }
    mark_new_keys(inputs, live, |name, _| object.properties.get(name).is_none());
}

/// Marks the copy of the secret input `name`. A program that sets both encodings decides for each of them.
fn mark_other_encoding(name: &str, inputs: &Map, live: &mut Map) {
    let copies = live.iter_mut().filter(|(key, _)| are_encodings(name, key) && present(inputs.get(*key)).is_none());
    copies.filter(|(_, copy)| !copy.is_null()).for_each(|(_, copy)| wrap(copy));
}

/// Returns the keys of the maps that are secret or inside a secret, as secret values.
pub(crate) fn map_keys(properties: &Map, object: Object) -> Map {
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

/// Marks the new keys that satisfy `may_move` if a secret is missing from its key.
fn mark_new_keys(inputs: &Map, live: &mut Map, may_move: impl Fn(&str, &Value) -> bool) {
    if loses_a_secret(inputs, live) {
        let added =
            live.iter_mut().filter(|(key, actual)| present(inputs.get(*key)).is_none() && may_move(key, actual));
        added.filter(|(_, actual)| !actual.is_null()).for_each(|(_, actual)| wrap(actual));
    }
}

/// Whether the inputs have a secret under a key that `live` does not have.
pub(super) fn loses_a_secret(inputs: &Map, live: &Map) -> bool {
    // `inputs` may be stored outputs, whose checkpoint is never in a live model.
    let mut inputs = inputs.iter().filter(|(key, _)| !state_keys::is_envelope(key));
    inputs.any(|(key, input)| present(live.get(key)).is_none() && input.contains_secret())
}

/// Whether an input has a secret that a read should return. A write-only one is always absent.
fn has_readable_secret(input: &Value, place: Place) -> bool {
    !is_all_write_only(input, place)
        && (input.is_secret() || place.parts(input).any(|(part, place)| has_readable_secret(part, place)))
}

/// [`mark`] for one value.
pub fn mark_value(input: &Value, live: &mut Value, place: Place) {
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
        (Value::Object(members), Value::Object(actual), Shape::Declared(object)) => {
            mark(members, actual, object);
            // Someone may have nested the secret, as by negating a firewall's statement.
            let mut lost = members.iter().filter(|(name, _)| present(actual.get(*name)).is_none());
            if lost.any(|(name, member)| has_readable_secret(member, object.member(name).1)) {
                mark_new_keys(members, actual, |_, new| matches!(new, Value::Object(_) | Value::Array(_)));
            }
        }
        (Value::Object(members), Value::Object(actual), Shape::Entries(entries)) => {
            for (key, member) in members {
                if let Some(actual) = actual.get_mut(key) {
                    mark_value(member, actual, entries.entry(key));
                }
            }
            mark_new_keys(members, actual, |key, _| place.shows(key));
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

pub(crate) fn secret_if(is_secret: bool, value: Value) -> Value {
    if is_secret { Value::secret(value) } else { value }
}

pub(super) fn wrap(value: &mut Value) {
    let mut plain = std::mem::take(value);
    strip(&mut plain);
    *value = Value::secret(plain);
}

/// Removes inner marks, which the outer one makes redundant.
fn strip(value: &mut Value) {
    if value.is_secret() {
        *value = std::mem::take(value).into_unsecret();
    }
    value.each_child_mut(strip);
}
