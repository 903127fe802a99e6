//! Resends write-only values.
//!
//! Cloud Control patches the readable model, so a write-only value that is not in the patch is lost. Such values are
//! sent with `add`, unless they are create-only or [`super::omit`] has a verdict against it. A list is sent whole
//! for them, as [`super::resent_list`] builds it.
//!
//! Conditionally create-only values are not resent without a verdict for it. The handler's previous model lacks them,
//! so it would see a change and reject the update, as for the snapshot that a database was restored from.

use value::{Map, PropertyPath, Value};

use super::omit::{Verdict, Verdicts};
use super::resent_list::{Obstacle, Site};
use crate::change::patch::cfn_member;
use crate::change::patch::document::Patch;
use crate::change::patch::edit::whole;
use crate::change::patch::live::{Found, LiveObject, LiveValue};
use crate::change::patch::merge::Merge;
use crate::compare::input_context::InputPath;
use crate::model::convert::to_cfn::empty_like;
use crate::model::convert::{ConvertError, Select, value_to_cfn};
use crate::model::marks::Mark;
use crate::model::place::{Place, Shape};

/// Adds the write-only values of the program to a patch.
pub(super) fn add(merge: &Merge<'_>, patch: &mut Patch, verdicts: &Verdicts) -> Result<(), ConvertError> {
    let object = merge.object();
    if !object.marks().below(Mark::WriteOnly) {
        return Ok(());
    }
    let (actual, at) = (merge.unmasked.root(), merge.transforms.root().second);
    Sender { merge, verdicts }.members(patch, Shape::Declared(object), merge.new, actual, &PropertyPath::new(), at)
}

struct Sender<'a> {
    merge: &'a Merge<'a>,
    verdicts: &'a Verdicts,
}

impl Sender<'_> {
    /// Visits an object or map that exists in the live model.
    fn members(
        &self,
        patch: &mut Patch,
        shape: Shape,
        new: &Map,
        actual: LiveObject<'_>,
        path: &PropertyPath,
        at: InputPath<'_>,
    ) -> Result<(), ConvertError> {
        for (name, desired) in new.iter().filter(|(_, desired)| !desired.is_null()) {
            let Some((cfn_name, place)) = cfn_member(shape, name) else { continue };
            let (found, path) = (actual.get(cfn_name, name), path.join(name.as_str()));
            patch.at(cfn_name, |patch| self.value(patch, place, desired, found, &path, at.key(name)))?;
        }
        Ok(())
    }

    fn value(
        &self,
        patch: &mut Patch,
        place: Place,
        new: &Value,
        actual: Found<'_>,
        path: &PropertyPath,
        at: InputPath<'_>,
    ) -> Result<(), ConvertError> {
        if patch.is_set() {
            return Ok(());
        }
        match self.verdicts.at(patch.pointer()) {
            Some(Verdict::Omit) => return Ok(()),
            Some(Verdict::SendEmpty) => {
                patch.add(empty_like(new));
                return Ok(());
            }
            None if !has_resendable_value(new, place) => return Ok(()),
            Some(Verdict::Send) | None => {}
        }

        let Some(found) = actual else {
            // Add the first missing ancestor as a whole, unless that would bring back a list that someone has removed.
            let was_removed =
                has_resent_list(new, place) && Site::at(self.merge, path).is_some_and(|it| it.was_removed(new, place));
            if !was_removed && let Some(json) = value_to_cfn(new, place, Select::Updatable)? {
                patch.add(json);
            }
            return Ok(());
        };
        if place.is_write_only() {
            // The read has a value, which `unconfirmed` compares with the program's.
            return Ok(());
        }

        let new = new.unsecret();
        if whole::is_of_another_arm(place, found.live, new) {
            // Values of one union arm must not be added to another.
            return Ok(());
        }

        match (new, LiveObject::object(actual)) {
            (Value::Object(desired), Some(below)) => self.members(patch, place.shape(new), desired, below, path, at),
            (Value::Array(_), _) => self.list(patch, place, new, found, path, at),
            _ => Ok(()),
        }
    }

    fn list(
        &self,
        patch: &mut Patch,
        place: Place,
        new: &Value,
        actual: LiveValue<'_>,
        path: &PropertyPath,
        at: InputPath<'_>,
    ) -> Result<(), ConvertError> {
        let from_program = || whole::merged(place, Some(new), new, actual, at);
        let list = match Site::at(self.merge, path).map(|site| site.value(new, place, actual, at)) {
            None => from_program()?,
            Some(Ok(list)) => list,
            Some(Err(Obstacle::Unconvertible(error))) => return Err(error),
            // The update stops. If this list lacks someone's entry, the error can name that instead.
            Some(Err(Obstacle::Conflict(conflict))) => {
                patch.conflicts.push(conflict);
                from_program()?
            }
        };

        if let Some(json) = list {
            patch.add(json);
        }
        Ok(())
    }
}

/// Whether the value is or contains a readable list with a write-only value.
fn has_resent_list(value: &Value, place: Place) -> bool {
    !place.is_write_only()
        && has_resendable_value(value, place)
        && (value.unsecret().as_array().is_some()
            || place.parts(value).any(|(part, place)| has_resent_list(part, place)))
}

/// Whether the value contains a write-only value that is resent by default.
pub(super) fn has_resendable_value(value: &Value, place: Place) -> bool {
    if place.is_fixed() || value.is_null() {
        return false;
    }
    if place.is_write_only() {
        return !place.marks.covered(Mark::Conditional);
    }
    place.marks.below(Mark::WriteOnly) && place.parts(value).any(|(part, place)| has_resendable_value(part, place))
}
