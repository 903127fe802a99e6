//! Interprets the stored outputs during a diff.
//!
//! A write-only property may be set even though the state lacks it, so absence does not always imply a change.

use metadata::view::Property;
use value::Value;

use crate::compare::is_default;
use crate::model::marks::Mark;
use crate::model::place::{Place, Shape, present};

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
pub(super) fn removal_has_no_effect(old: &Value, live: &Value, place: Place) -> bool {
    let old = old.unsecret();
    let (Value::Object(own), Value::Object(actual)) = (old, live.unsecret()) else { return false };
    !actual.is_empty()
        && match place.shape(old) {
            Shape::Declared(object) => own.iter().filter(|(_, member)| !member.is_null()).all(|(name, member)| {
                let (property, place) = object.member(name);
                let stays = |actual| removal_has_no_effect(member, actual, place);
                let is_set_by_service = place.marks.covered(Mark::ReadOnly);
                !property.is_some_and(Property::required)
                    && (is_set_by_service
                        || is_default(member, place, property)
                        || present(actual.get(name)).is_none_or(stays))
            }),
            Shape::Entries(_) => own.keys().all(|key| !actual.contains_key(key)),
            Shape::Items(_) | Shape::Leaf => false,
        }
}
