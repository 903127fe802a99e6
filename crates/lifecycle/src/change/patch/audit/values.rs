//! Tells the live values that someone has chosen from those that AWS returns by itself.

use std::collections::BTreeSet;

use metadata::view::{Property, Resource};
use value::{Map, Value};

use crate::compare::hints;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place};
use crate::model::updates::{self, EXCLUDED};
use crate::state::import::project_value;
use crate::state::{is_empty, reads};

/// An entry is compared with this many others, so that a long list costs linear time.
const MAX_NEIGHBORS: usize = 32;

/// Whether two reads agree. Services omit empty values, and a stored read also has the write-only inputs.
pub(super) fn are_same(one: Option<&Value>, other: Option<&Value>, place: Place) -> bool {
    match one.zip(other) {
        Some((one, other)) => reads::are_same(one, other, place),
        // An empty object can select an alternative, as `{count: {}}` does.
        None => one.or(other).and_then(|only| project_value(only, place)).is_none_or(|only| {
            let only = only.unsecret();
            is_empty(only) && only.as_object().is_none()
        }),
    }
}

/// Whether a value has scalars only of the kind that services return for "not set": empty, false or zero.
pub(super) fn is_blank(value: &Value) -> bool {
    scalars([value]).is_empty()
}

/// Whether every scalar of a live value is in one of the inputs.
pub(super) fn repeats<'v>(live: &Value, inputs: impl IntoIterator<Item = &'v Value>) -> bool {
    scalars([live]).is_subset(&scalars(inputs))
}

/// Whether a live value is AWS's form of a write-only input beside it, as `transitions` is of a rule's `transition`.
pub(super) fn repeats_write_only(live: &Value, inputs: &Map, object: Object) -> bool {
    write_only_members(inputs, object).any(|(_, input)| scalars([live]) == scalars([input]))
}

/// The write-only properties of an object that an update sends.
pub(super) fn write_only_members(inputs: &Map, object: Object) -> impl Iterator<Item = (Property, &Value)> {
    inputs.iter().filter_map(move |(name, input)| {
        let (property, place) = object.member(name);
        let is_sent = place.is_write_only() && !place.marks.covered(Mark::CreateOnly) && !input.is_null();
        Some((property.filter(|_| is_sent)?, input))
    })
}

pub(super) fn is_excluded_by_row(resource: Resource, property: Property, sibling: Property) -> bool {
    let rows = updates::rows(&EXCLUDED, resource).filter(|row| row.when == Some(sibling.cfn_name()));
    rows.flat_map(|row| row.paths).any(|path| path.rsplit('/').next() == Some(property.cfn_name()))
}

pub(super) fn neighbors(items: &[Value], index: usize) -> Vec<Option<&Value>> {
    let others = items.iter().enumerate().filter(|(at, _)| *at != index);
    others.take(MAX_NEIGHBORS).map(|(_, item)| Some(item)).collect()
}

/// The scalars that are not blank, without the differences of spelling: their case, and the time after a date.
fn scalars<'v>(values: impl IntoIterator<Item = &'v Value>) -> BTreeSet<String> {
    let mut pending = Vec::from_iter(values);
    let mut found = BTreeSet::new();
    while let Some(value) = pending.pop().map(Value::unsecret) {
        pending.extend(value.as_array().into_iter().flatten());
        pending.extend(value.as_object().into_iter().flat_map(Map::values));

        if let Some(text) = hints::as_text(value).filter(|text| !["", "0", "false"].contains(&&**text)) {
            found.insert(text.split("T00:00").next().unwrap_or_default().to_lowercase());
        }
    }
    found
}
