//! Traverses old inputs, new inputs and the live model to produce patch operations.
//!
//! This is the first pass of the merge, and covers only what the program changes. It descends as far as the live model
//! has objects, and leaves lists and other values that are sent whole to [`super::whole`].

use metadata::view::Property;
use serde_json::Value as Json;
use value::{Map, Value};

use super::whole;
use crate::change::patch::document::Patch;
use crate::change::patch::live::{Found, LiveObject, LiveValue};
use crate::change::plan::evidence::{is_removable_member, removal_has_no_effect};
use crate::compare::input_context::{At, InputPath};
use crate::compare::{Comparison, Hidden, Secrecy, is_redundant};
use crate::model::convert::{ConvertError, Select, value_to_cfn};
use crate::model::marks::Mark;
use crate::model::place::{Entries, Object, Place, Shape, present};

/// Patches a declared object that exists in the live model.
pub(super) fn members(
    patch: &mut Patch,
    object: Object,
    old: &Map,
    new: &Map,
    actual: LiveObject<'_>,
    at: At<'_>,
) -> Result<(), ConvertError> {
    for property in object.properties.iter() {
        let name = property.name();
        let cfn_name = property.cfn_name();
        let old = present(old.get(name));
        let new = present(new.get(name));
        if old.is_some() || new.is_some() {
            let place = object.place(property);
            let actual = actual.get(cfn_name, name);
            patch
                .at(cfn_name, |patch| value(patch, place, Some(property), old, new, actual, at.key(name)))
                .map_err(|error| error.under(name))?;
        }
    }
    Ok(())
}

/// Sets or removes one value, if the program changes it. `property` is `None` for a map entry.
fn value(
    patch: &mut Patch,
    place: Place,
    property: Option<Property>,
    old: Option<&Value>,
    new: Option<&Value>,
    actual: Found<'_>,
    at: At<'_>,
) -> Result<(), ConvertError> {
    if place.marks.covered(Mark::CreateOnly) {
        return Ok(());
    }
    match place.sides(old, new) {
        // A read-only value that the program stops setting is left to the service.
        (Some(_), None) if place.marks.covered(Mark::ReadOnly) => Ok(()),
        (None, None) => Ok(()),
        (Some(old), Some(new)) if Comparison::desired(Secrecy::Ignored).matches_at(old, new, place, at) => Ok(()),
        (old, Some(new)) => set(patch, place, old, new, actual, at),
        (Some(old), None) => remove(patch, place, property, old, actual, at),
    }
}

/// Sets a value that is new or has changed, part by part where the live model has the object.
pub(crate) fn set(
    patch: &mut Patch,
    place: Place,
    old: Option<&Value>,
    new: &Value,
    actual: Found<'_>,
    at: At<'_>,
) -> Result<(), ConvertError> {
    let Some(LiveValue { model, live }) = actual else {
        if old.is_some_and(|old| is_subset(old, new, place, at)) {
            // The change only removes parts of a value that is already missing.
            return Ok(());
        }
        if let Some(json) = value_to_cfn(&place.visible(new), place, Select::Updatable)?
            && !is_empty_tag_list(place, &json)
        {
            patch.add(json);
        }
        return Ok(());
    };

    let old = old.map(Value::unsecret);
    let new = new.unsecret();
    if is_applied(place, old, new, live, at.second) {
        return Ok(());
    }
    // As in the plan, a newly set value may already be the service's default.
    if old.is_none() && Comparison::live(Hidden::Missing).matches_at(new, live, place, At::live(at.second)) {
        return Ok(());
    }

    // An object of the same kind is patched by key, which preserves the live keys that the program does not have.
    if whole::same_arm(place, old, new)
        && !whole::is_of_another_arm(place, live, new)
        && !is_new_document(place, old, new)
        && let Value::Object(desired) = new
        && let Some(below) = LiveObject::object(actual)
    {
        let none = Map::new();
        let old = old.and_then(Value::as_object).unwrap_or(&none);
        match place.shape(new) {
            Shape::Declared(object) => return members(patch, object, old, desired, below, at),
            Shape::Entries(entries) => {
                let keys = old.keys().chain(desired.keys().filter(|key| !old.contains_key(*key)));
                for key in keys.filter(|key| place.shows(key)) {
                    entry(patch, entries, key, old, desired, below, at)?;
                }
                return Ok(());
            }
            Shape::Items(_) | Shape::Leaf => {}
        }
    }

    if let Some(json) = whole::merged(place, old, new, LiveValue { model, live }, at.second)?
        && !same_json(&json, model, place)
    {
        if place.is_write_only() {
            patch.add(json);
        } else if is_empty_tag_list(place, &json) {
            patch.remove();
        } else {
            patch.replace(json);
        }
    }
    Ok(())
}

/// Patches one entry of a map or free-form object that exists in the live model.
fn entry(
    patch: &mut Patch,
    entries: Entries,
    key: &str,
    old: &Map,
    new: &Map,
    actual: LiveObject<'_>,
    at: At<'_>,
) -> Result<(), ConvertError> {
    let place = entries.entry(key);
    let old = entries.get(old, key);
    let new = entries.get(new, key);
    let is_null = |value: Option<&Value>| value.is_some_and(|value| value.unsecret().is_null());
    let model = actual.model.get(key);

    patch.at(key, |patch| {
        let sets_or_removes_null = entries.admits_null() && (is_null(new) || (is_null(old) && new.is_none()));
        if !sets_or_removes_null {
            let found = actual.get(key, key);
            return value(patch, place, None, old, new, found, at.key(key)).map_err(|error| error.under(key));
        }

        // Here `{key: null}` differs from `{}`, whereas `value` treats a null as missing.
        match (new, model) {
            _ if place.marks.covered(Mark::CreateOnly) => {}
            (None, None) | (Some(_), Some(Json::Null)) => {}
            (None, Some(_)) => patch.remove(),
            (Some(_), _) => patch.add(Json::Null),
        }
        Ok(())
    })
}

/// Whether a free-form object must be replaced as a whole, because the ownership of its live keys is unknown: the old
/// input was a string, or there was none and the value is a document.
fn is_new_document(place: Place, old: Option<&Value>, new: &Value) -> bool {
    let is_free_form = matches!(place.shape(new), Shape::Entries(_));
    is_free_form && old.map_or(place.is_document(), |old| old.as_object().is_none())
}

/// Whether the live value is already equivalent to a value that is sent as a whole.
fn is_applied(place: Place, old: Option<&Value>, new: &Value, live: &Value, at: InputPath<'_>) -> bool {
    let comparison = match new {
        _ if place.is_document() => Comparison::exactly(),
        Value::Object(_) if live.as_object().is_some() => return false,
        Value::Object(_) | Value::Array(_) => Comparison::exactly(),
        _ => Comparison::live(Hidden::Missing),
    };
    comparison.finds_applied(old, new, live, place, at)
}

/// Whether `new` is a subset of the readable object `old`.
fn is_subset(old: &Value, new: &Value, place: Place, at: At<'_>) -> bool {
    let (Value::Object(old), Value::Object(desired)) = (old.unsecret(), new.unsecret()) else { return false };
    if place.is_write_only() || place.marks.below(Mark::WriteOnly) {
        return false;
    }
    let shape = place.shape(new.unsecret());
    desired.iter().filter(|(_, member)| !member.is_null()).all(|(name, member)| {
        let Some(place) = shape.part(name) else { return false };
        let at = at.key(name);
        present(old.get(name)).is_some_and(|old| {
            Comparison::desired(Secrecy::Ignored).matches_at(old, member, place, at)
                || is_subset(old, member, place, at)
        })
    })
}

/// Removes a former input, with all that AWS or others have added to it. A scalar that was set to its default stays.
fn remove(
    patch: &mut Patch,
    place: Place,
    property: Option<Property>,
    old: &Value,
    actual: Found<'_>,
    at: At<'_>,
) -> Result<(), ConvertError> {
    let Some(LiveValue { model, live }) = actual else { return Ok(()) };
    if property.is_none() {
        // A map entry is owned as a whole.
        patch.remove();
        return Ok(());
    }
    if is_redundant(old, place, property)
        || (is_empty_list(model) && old.unsecret().as_array().is_some_and(<[_]>::is_empty))
    {
        return Ok(());
    }

    let old = old.unsecret();
    if let Json::Array(items) = model
        && items.iter().any(|item| !place.shows_json(item))
    {
        // Ignored tags are not the program's, so they survive the removal of its list.
        let ignored_tags = items.iter().filter(|item| !place.shows_json(item)).cloned().collect();
        patch.replace(Json::Array(ignored_tags));
        return Ok(());
    }

    if let (Value::Object(own), Some(below)) = (old, LiveObject::object(actual)) {
        match place.shape(old) {
            // Its read-only values alone would be an invalid object, so it goes whole unless AWS has rejected that.
            Shape::Declared(_)
                if place.holds_fixed_value(live)
                    && !place.touches(live, Mark::CreateOnly)
                    && !removal_has_no_effect(old, live, place) =>
            {
                if patch.spares_read_only {
                    patch.spared.push(patch.pointer().to_owned());
                } else {
                    patch.remove();
                }
                return Ok(());
            }
            Shape::Declared(object) if place.holds_fixed_value(live) => {
                return members(patch, object, &removable_members(own, object, below), &Map::new(), below, at);
            }
            // The program owns only its own tags until a refresh has shown it the others.
            Shape::Entries(entries) if place.tags.is_some() && has_foreign_tags(place, own, below) => {
                for key in own.keys().filter(|key| place.shows(key)) {
                    entry(patch, entries, key, own, &Map::new(), below, at)?;
                }
                return Ok(());
            }
            Shape::Declared(_) | Shape::Entries(_) | Shape::Items(_) | Shape::Leaf => {}
        }
    }

    patch.remove();
    Ok(())
}

/// Whether a live tag map has a tag that is ignored or that the program did not write.
fn has_foreign_tags(place: Place, own: &Map, actual: LiveObject<'_>) -> bool {
    actual.live.iter().any(|(key, live)| {
        let is_unwritten = !own.contains_key(key) && !live.is_null();
        is_unwritten || !place.shows(key)
    })
}

/// The properties to remove from an object that must stay for its create-only values: the program's, and
/// the optional ones that it did not write.
fn removable_members(own: &Map, object: Object, actual: LiveObject<'_>) -> Map {
    let mut removable = actual.live.clone();
    removable.retain(|name, live| is_removable_member(object, name, live));
    removable.extend(own.clone());
    removable
}

/// Some types reject an empty tag list, so callers omit or remove the property instead.
fn is_empty_tag_list(place: Place, json: &Json) -> bool {
    place.tags.is_some() && is_empty_list(json)
}

fn is_empty_list(json: &Json) -> bool {
    json.as_array().is_some_and(Vec::is_empty)
}

/// Compares JSON values, ignoring the order of an unordered list.
fn same_json(desired: &Json, model: &Json, place: Place) -> bool {
    match (desired, model) {
        (Json::Array(desired), Json::Array(model)) if place.is_set() => same_set(desired, model),
        (desired, model) => desired == model,
    }
}

pub(crate) fn same_set(one: &[Json], other: &[Json]) -> bool {
    let sorted = |items: &[Json]| {
        let mut serialized: Vec<String> = items.iter().map(Json::to_string).collect();
        serialized.sort_unstable();
        serialized
    };
    one.len() == other.len() && sorted(one) == sorted(other)
}
