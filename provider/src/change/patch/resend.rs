//! Resends write-only values.
//!
//! Cloud Control patches the readable model, so a write-only value that is not in the patch is lost. Such values are
//! sent with `add`, unless they are create-only or [`super::omit`] has a verdict against it.
//!
//! Conditionally create-only values are not resent without a verdict for it. The handler's previous model lacks them,
//! so it would see a change and reject the update, as for the snapshot that a database was restored from.

use value::{Map, Value};

use super::document::Patch;
use super::omit::{Verdict, Verdicts};
use super::walk::{Found, LiveObject, LiveValue};
use super::whole;
use crate::compare::input_context::InputPath;
use crate::model::convert::to_cfn::empty_like;
use crate::model::convert::{ConvertError, Select, value_to_cfn};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};

/// Adds the write-only values of a declared object that exists in the live model.
pub(super) fn members(
    patch: &mut Patch,
    verdicts: &Verdicts,
    object: Object,
    new: &Map,
    actual: LiveObject<'_>,
    at: InputPath<'_>,
) -> Result<(), ConvertError> {
    if !object.marks().below(Mark::WriteOnly) {
        return Ok(());
    }
    for (name, desired) in new {
        if let (Some(property), place) = object.member(name)
            && let Some(desired) = present(Some(desired))
        {
            let cfn_name = property.cfn_name();
            patch.at(cfn_name, |patch| {
                value(patch, verdicts, place, desired, actual.get(cfn_name, name), at.key(name))
            })?;
        }
    }
    Ok(())
}

fn value(
    patch: &mut Patch,
    verdicts: &Verdicts,
    place: Place,
    new: &Value,
    actual: Found<'_>,
    at: InputPath<'_>,
) -> Result<(), ConvertError> {
    if patch.is_set() {
        return Ok(());
    }
    match verdicts.at(patch.pointer()) {
        Some(Verdict::Omit) => return Ok(()),
        Some(Verdict::SendEmpty) => {
            patch.add(empty_like(new));
            return Ok(());
        }
        None if !has_resendable_value(new, place) => return Ok(()),
        Some(Verdict::Send) | None => {}
    }

    let Some(LiveValue { model, live }) = actual else {
        // Add the first missing ancestor as a whole.
        if let Some(json) = value_to_cfn(new, place, Select::Updatable)? {
            patch.add(json);
        }
        return Ok(());
    };
    if place.is_write_only() {
        // The read has a value, which `unconfirmed` compares with the program's.
        return Ok(());
    }

    let new = new.unsecret();
    if whole::is_of_another_arm(place, live, new) {
        // Values of one union arm must not be added to another.
        return Ok(());
    }

    match (new, place.shape(new), LiveObject::object(actual)) {
        (Value::Object(desired), Shape::Declared(object), Some(below)) => {
            members(patch, verdicts, object, desired, below, at)
        }
        (Value::Object(desired), Shape::Entries(entries), Some(below)) => {
            for (key, desired) in desired {
                patch.at(key, |patch| {
                    value(patch, verdicts, entries.entry(key), desired, below.get(key, key), at.key(key))
                })?;
            }
            Ok(())
        }
        (Value::Array(_), Shape::Items(_), _) => {
            if let Some(json) = whole::merged(place, Some(new), new, LiveValue { model, live }, at)? {
                patch.add(json);
            }
            Ok(())
        }
        _ => Ok(()),
    }
}

/// Whether the value contains a write-only value that is resent by default.
fn has_resendable_value(value: &Value, place: Place) -> bool {
    if place.marks.covered(Mark::CreateOnly) || place.marks.covered(Mark::ReadOnly) || value.is_null() {
        return false;
    }
    if place.is_write_only() {
        return !place.marks.covered(Mark::Conditional);
    }
    place.marks.below(Mark::WriteOnly) && place.parts(value).any(|(part, place)| has_resendable_value(part, place))
}
