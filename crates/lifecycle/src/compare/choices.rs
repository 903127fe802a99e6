//! Objects that select an alternative by their only property, such as a firewall rule's `{block: {}}` and `{count: {}}`.
//!
//! Their schemas declare every alternative as optional, so only the values show that one has taken the place of another.

use value::Map;

use crate::model::marks::Mark;
use crate::model::place::Object;

/// The name of the only property of `input`, if a read could return it, and another input stands alone in `live`.
pub(crate) fn displaced<'v>(input: &'v Map, live: &Map, object: Object) -> Option<&'v str> {
    let (own, other) = (only_property(input)?, only_property(live)?);
    let is_readable_input = |name| {
        let (property, place) = object.member(name);
        property.is_some() && !place.is_write_only() && !place.marks.covered(Mark::ReadOnly)
    };
    (own != other && is_readable_input(own) && is_readable_input(other)).then_some(own)
}

fn only_property(members: &Map) -> Option<&str> {
    let mut present = members.iter().filter(|(_, value)| !value.is_null());
    match (present.next(), present.next()) {
        (Some((name, _)), None) => Some(name),
        _ => None,
    }
}
