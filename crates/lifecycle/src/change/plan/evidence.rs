//! Interprets the stored outputs during a diff.
//!
//! A write-only property may be set even though the state lacks it, so absence does not always imply a change.

use value::Value;

use crate::compare::is_redundant;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};

/// The last known live value at a path.
#[derive(Debug, Clone, Copy)]
pub(super) enum Live<'a> {
    /// The path is inside a list, or the live value has a different shape.
    Unknown,
    Absent,
    Present(&'a Value),
}

impl<'a> Live<'a> {
    pub(super) fn of(value: Option<&'a Value>) -> Self {
        present(value).map_or(Self::Absent, Self::Present)
    }

    pub(super) fn member(self, name: &str) -> Self {
        match self {
            Self::Unknown => Self::Unknown,
            Self::Absent => Self::Absent,
            Self::Present(value) => match value.unsecret() {
                Value::Object(members) => Self::of(members.get(name)),
                // For example, a document that AWS returns as a string.
                _ => Self::Unknown,
            },
        }
    }
}

/// Whether the entire value is both write-only and immutable.
pub(super) fn is_unreadable_immutable(value: &Value, place: Place) -> bool {
    let immutable = place.is_immutable();
    if place.is_write_only() && immutable {
        return true;
    }
    let hides = place.is_write_only() || place.marks.below(Mark::WriteOnly);
    if !hides || !(immutable || place.marks.below(Mark::CreateOnly)) {
        return false;
    }
    let mut parts = place.parts(value).peekable();
    parts.peek().is_some() && parts.all(|(part, place)| is_unreadable_immutable(part, place))
}

/// Whether the value contains anything that is immutable and readable.
pub(super) fn has_readable_immutable(value: &Value, place: Place) -> bool {
    if place.is_write_only() || value.unsecret().is_null() {
        return false;
    }
    let immutable = place.is_immutable();
    let mut parts = place.parts(value).peekable();
    match parts.peek() {
        Some(_) => parts.any(|(part, place)| has_readable_immutable(part, place)),
        None => immutable,
    }
}

pub(super) fn is_empty_list(value: &Value) -> bool {
    value.unsecret().as_array().is_some_and(<[_]>::is_empty)
}

/// Whether removing the input `old` would leave the live object unchanged.
pub(crate) fn removal_has_no_effect(old: &Value, live: &Value, place: Place) -> bool {
    let old = old.unsecret();
    let (Value::Object(own), Value::Object(actual)) = (old, live.unsecret()) else { return false };

    match place.shape(old) {
        // The object stays for its create-only or read-only values, so only its other properties could change.
        Shape::Declared(object) if place.holds_fixed_value(live) => {
            actual.iter().all(|(name, live)| live.is_null() || member_stays(object, name, present(own.get(name)), live))
        }
        // Only the tags of others are left, and those stay. An empty map would itself be removed.
        Shape::Entries(_) if place.tags.is_some() => {
            !actual.is_empty() && own.keys().all(|key| !actual.contains_key(key))
        }
        Shape::Declared(_) | Shape::Entries(_) | Shape::Items(_) | Shape::Leaf => false,
    }
}

/// Whether a live property keeps its value when the program drops the object around it. `own` is its old input.
///
/// A create-only value that the program wrote is no exception: dropping it is a change, unless it is the default.
fn member_stays(object: Object, name: &str, own: Option<&Value>, live: &Value) -> bool {
    let (property, place) = object.member(name);
    if place.marks.covered(Mark::ReadOnly) || (own.is_none() && !is_removable_member(object, name, live)) {
        return true;
    }

    // The patch removes an unwritten value as if the program had written it.
    let removed = own.unwrap_or(live);
    is_redundant(removed, place, property) || removal_has_no_effect(removed, live, place)
}

/// Whether a live property that the program did not write is removed, at least in part, from an object that has to stay.
pub(crate) fn is_removable_member(object: Object, name: &str, live: &Value) -> bool {
    let (property, place) = object.member(name);
    let is_divisible = live.unsecret().as_object().is_some() && !place.marks.covered(Mark::CreateOnly);
    property.is_some_and(|property| !property.required()) && (is_divisible || !place.holds_fixed_value(live))
}
