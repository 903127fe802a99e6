//! Compares two reads of a resource, and looks values up in them.

use value::equality::equal_ignoring_secrets;
use value::{Map, PropertyPath, Segment, Value};

use super::import::project_value;
use crate::compare::satisfies;
use crate::model::place::{Place, present};

/// Whether two reads have the same writable values, apart from what a refresh accepts, such as the order of a set.
pub(crate) fn are_same(one: &Value, other: &Value, place: Place) -> bool {
    if equal_ignoring_secrets(one, other) {
        return true;
    }

    // A stored read also has the write-only inputs.
    let [one, other] = [one, other].map(|read| project_value(read, place).unwrap_or_default());
    match one.unsecret() {
        // An object is also satisfied by one with more properties.
        Value::Array(_) | Value::Object(_) => satisfies(&one, &other, place) && satisfies(&other, &one, place),
        _ => satisfies(&one, &other, place) || satisfies(&other, &one, place),
    }
}

/// The value at a path, also inside secrets.
pub(crate) fn value_at<'m>(members: &'m Map, path: &PropertyPath) -> Option<&'m Value> {
    let (Segment::Key(name), rest) = path.segments().split_first()? else { return None };
    present(rest.iter().try_fold(members.get(name)?, |value, step| match step {
        Segment::Key(key) => value.unsecret().get(key),
        Segment::Index(index) => value.unsecret().as_array()?.get(*index),
    }))
}
