//! Builds values that a patch replaces as a whole, such as lists and values whose type changes.
//!
//! The replacement preserves the ignored tags of a list, live create-only values, masks without an input, and the properties that AWS added to
//! elements unless they are derived from another property, or no read tells the [elements](super::lookalikes) apart.

use metadata::view::Type;
use serde_json::{Map as JsonMap, Value as Json};
use value::{Map, Value};

use super::lookalikes::{Lookalikes, is_identified};
use crate::change::patch::live::{Found, LiveValue};
use crate::change::patch::prune::derived::is_derived;
use crate::compare::input_context::InputPath;
use crate::compare::pairing::three_way::{ListVersions, Pairing, has_containers};
use crate::model::convert::to_cfn::empty_like;
use crate::model::convert::{ConvertError, Select, value_to_cfn};
use crate::model::marks::Mark;
use crate::model::place::{Entries, Object, Place, Shape, member, present};
use crate::model::union;
use crate::state::masks;

/// An object or map in the old inputs, the new inputs and the live model.
#[derive(Clone, Copy)]
struct ObjectVersions<'a> {
    old: &'a Map,
    new: &'a Map,
    /// The live value under CloudFormation names.
    model: &'a JsonMap<String, Json>,
    /// The same under SDK names.
    live: &'a Map,
}

/// Merges the new value with the parts of `model` to preserve. Returns `None` if nothing can be sent.
///
/// `old` is the previous input. Properties that the program removed from it are not preserved.
pub(crate) fn merged(
    place: Place,
    old: Option<&Value>,
    new: &Value,
    actual: LiveValue<'_>,
    at: InputPath<'_>,
) -> Result<Option<Json>, ConvertError> {
    let LiveValue { model, live } = actual;
    let stays_opaque =
        model.is_object() && [old, Some(new)].iter().all(|it| it.is_some_and(|it| place.is_opaque_document(it)));
    if place.marks.covered(Mark::CreateOnly) || stays_opaque {
        return Ok(Some(model.clone()));
    }
    let old = old.map(Value::unsecret);
    let new = new.unsecret();
    if !same_arm(place, old, new) || is_of_another_arm(place, live, new) {
        return value_to_cfn(new, place, Select::Updatable);
    }

    let mut merged = match (new, model, live, place.shape(new)) {
        (Value::Object(desired), Json::Object(model), Value::Object(live), Shape::Declared(object)) => {
            let none = Map::new();
            let old = old.and_then(Value::as_object).unwrap_or(&none);
            Some(Json::Object(members(object, ObjectVersions { old, new: desired, model, live }, at)?))
        }
        (Value::Object(desired), Json::Object(model), Value::Object(live), Shape::Entries(entries))
            if matches!(place.ty, Type::Map(_)) =>
        {
            let none = Map::new();
            let old = old.and_then(Value::as_object).unwrap_or(&none);
            Some(Json::Object(self::entries(entries, ObjectVersions { old, new: desired, model, live }, at)?))
        }
        (Value::Array(items), Json::Array(model), Value::Array(live), Shape::Items(element)) => {
            let old = old.and_then(Value::as_array).unwrap_or_default();
            Some(Json::Array(list(ListVersions { place, element, old, new: items, live }, model, at)?))
        }
        _ => value_to_cfn(new, place, Select::Updatable)?,
    };

    if let Some(merged) = &mut merged
        && matches!(place.shape(new), Shape::Entries(_))
        && masks::is_maskable(place, live)
    {
        keep_masks(merged, old, live);
    }
    Ok(merged)
}

/// The program's element without the values of a live partner that is only a guess. No patch may drop create-only ones.
pub(crate) fn unmerged(
    element: Place,
    new: &Value,
    actual: LiveValue<'_>,
    at: InputPath<'_>,
) -> Result<Json, ConvertError> {
    let json = if element.touches(actual.live, Mark::CreateOnly) {
        // As the old input, the live element loses all that the program lacks and may remove.
        merged(element, Some(actual.live), new, actual, at)?
    } else {
        value_to_cfn(new, element, Select::Updatable)?
    };
    Ok(json.unwrap_or_else(|| empty_like(new)))
}

/// Restores the masked entries that no program has. An import omits them, so their absence is no removal.
fn keep_masks(merged: &mut Json, old: Option<&Value>, live: &Value) {
    let (Json::Object(merged), Value::Object(live)) = (merged, live) else { return };
    for (key, live) in live {
        let old = member(old, key);
        match (merged.get_mut(key), live.as_str()) {
            (Some(member), _) => keep_masks(member, old, live),
            (None, Some(mask)) if old.is_none() && masks::is_mask(live) => _ = merged.insert(key.clone(), mask.into()),
            (None, _) => {}
        }
    }
}

/// True unless the old and new values select different object arms of a union.
pub(super) fn same_arm(place: Place, old: Option<&Value>, new: &Value) -> bool {
    let (Type::Union(arms), Some(old)) = (place.ty, old) else { return true };
    match (union::choose(arms, old), union::choose(arms, new)) {
        (Type::Object(one), Type::Object(other)) => one.index() == other.index(),
        _ => true,
    }
}

/// Whether the live value is of a conflicting union arm.
pub(crate) fn is_of_another_arm(place: Place, live: &Value, new: &Value) -> bool {
    matches!(place.ty, Type::Union(arms) if union::exclude_each_other(arms, live, new))
}

/// Merges a declared object: first the live properties that stay, then the program's.
fn members(
    object: Object,
    versions: ObjectVersions<'_>,
    at: InputPath<'_>,
) -> Result<JsonMap<String, Json>, ConvertError> {
    let ObjectVersions { old, new, model, live } = versions;

    let mut merged = JsonMap::new();
    for (cfn_name, actual) in model {
        let is_replaced = object.properties.get_cfn(cfn_name).is_some_and(|property| {
            let marks = object.place(property).marks;
            let given = present(new.get(property.name())).is_some();
            let was_given = present(old.get(property.name())).is_some();
            !marks.covered(Mark::CreateOnly)
                && (given || (was_given && !marks.covered(Mark::ReadOnly)) || is_derived(object, property, new, live))
        });
        if !is_replaced {
            merged.insert(cfn_name.clone(), actual.clone());
        }
    }

    for (name, value) in new {
        let (Some(property), place) = object.member(name) else { continue };
        let cfn_name = property.cfn_name();
        if value.is_null() || merged.contains_key(cfn_name) {
            continue;
        }
        let actual = LiveValue::of(model.get(cfn_name), live.get(name));
        if let Some(json) = merge_or_convert(place, old.get(name), value, actual, at.key(name))? {
            merged.insert(cfn_name.to_owned(), json);
        }
    }
    Ok(merged)
}

/// Merges a map. The program owns its keys, but properties that AWS added to an entry are preserved.
fn entries(
    entries: Entries,
    versions: ObjectVersions<'_>,
    at: InputPath<'_>,
) -> Result<JsonMap<String, Json>, ConvertError> {
    let ObjectVersions { old, new, model, live } = versions;

    let mut merged = JsonMap::new();
    for (key, value) in new.iter().filter(|(_, value)| !value.is_null()) {
        let place = entries.entry(key);
        let actual = LiveValue::of(model.get(key), live.get(key));
        if let Some(json) = merge_or_convert(place, old.get(key), value, actual, at.key(key))? {
            merged.insert(key.clone(), json);
        }
    }
    Ok(merged)
}

fn merge_or_convert(
    place: Place,
    old: Option<&Value>,
    new: &Value,
    actual: Found<'_>,
    at: InputPath<'_>,
) -> Result<Option<Json>, ConvertError> {
    match actual {
        Some(actual) => merged(place, old, new, actual, at),
        None => value_to_cfn(new, place, Select::Updatable),
    }
}

/// Merges each of the program's elements with its live partner, and appends the ignored tags of `model`.
fn list(versions: ListVersions<'_>, model: &[Json], at: InputPath<'_>) -> Result<Vec<Json>, ConvertError> {
    let ListVersions { place, element, old, new, live } = versions;
    let desired: Vec<Value> = new.iter().filter(|item| place.shows_item(item)).cloned().collect();
    // Removing ignored tags shifts the indexes. Tags have no property transforms, so no position is needed.
    let at = if desired.len() == new.len() { at } else { InputPath::NOWHERE };
    let versions = ListVersions { new: &desired, ..versions };
    let needs_partners = has_containers(&desired) || element.marks.covered(Mark::CreateOnly);
    let partners = if needs_partners { Pairing::of(versions, at).partners } else { vec![None; desired.len()] };
    let lookalikes = Lookalikes::of(versions, &partners);

    let mut merged = Vec::with_capacity(desired.len());
    for (index, (item, partner)) in desired.iter().zip(partners).enumerate() {
        let actual = partner.and_then(|partner| LiveValue::of(model.get(partner.live), live.get(partner.live)));
        let is_guess =
            |actual: &LiveValue<'_>| lookalikes.has(None, Some(index)) && !is_identified(item, element, *actual);
        if let Some(actual) = actual.filter(is_guess) {
            merged.push(unmerged(element, item, actual, at.index(index))?);
            continue;
        }

        let earlier = partner.and_then(|partner| old.get(partner.old?));
        let json = merge_or_convert(element, earlier, item, actual, at.index(index))?;
        merged.push(json.unwrap_or_else(|| empty_like(item)));
    }

    merged.extend(model.iter().filter(|item| !place.shows_json(item)).cloned());
    Ok(merged)
}
