//! The origins of the live values that no program wrote.
//!
//! AWS has *filled in* a value if it appeared with one of our writes and has read the same ever since. Any other value is
//! *foreign*: someone set or changed it, or its history is unknown. A foreign value never becomes filled in again.
//! An input that the program removed and that AWS kept counts as filled in.
//!
//! Most resources have no foreign value, so the state stores only those, as paths into its outputs. For example, a table is
//! created with `{recovery: {enabled: true}}` and reads back with `periodInDays: 35` beside it. The record is `{}`. Once
//! a read shows 7 days it is `{recovery: {periodInDays: true}}`, even if a later read shows 35 again.

use std::collections::BTreeMap;

use value::{Map, Value};

use crate::compare::is_equivalent;
use crate::compare::pairing::{By, Pairs};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};

/// The origins of the unwritten values at and below one path.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum Origins {
    Filled,
    #[default]
    Foreign,
    /// The properties, or the indexes of a list, that have a foreign value. Never empty.
    Parts(BTreeMap<String, Origins>),
}

/// What happened between two reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Cause {
    OurWrite,
    Unknown,
}

/// One path in the earlier read, the later read, and the inputs that go with the later one.
#[derive(Clone, Copy)]
struct Versions<'a> {
    earlier: Option<&'a Value>,
    live: &'a Value,
    input: Option<&'a Value>,
}

impl Origins {
    /// Anything but an object counts as foreign, which protects the value.
    pub(crate) fn parse(stored: &Value) -> Self {
        match stored.as_object() {
            Some(parts) => Self::of_parts(parts.iter().map(|(name, part)| (name.clone(), Self::parse(part)))),
            None => Self::Foreign,
        }
    }

    pub(crate) fn serialize(&self) -> Value {
        match self {
            Self::Filled => Map::new().into(),
            Self::Foreign => true.into(),
            Self::Parts(parts) => parts.iter().map(|(name, part)| (name.clone(), part.serialize())).collect(),
        }
    }

    /// The origins below a property, or below a list element with this index.
    pub(crate) fn part(&self, name: &str) -> &Self {
        match self {
            Self::Filled | Self::Foreign => self,
            Self::Parts(parts) => parts.get(name).unwrap_or(&Self::Filled),
        }
    }

    /// Moves the origins of the read `earlier` to the read `live`.
    pub(crate) fn follow(&self, object: Object, reads: (&Map, &Map), inputs: &Map, cause: Cause) -> Self {
        self.follow_members(Shape::Declared(object), reads, inputs, cause)
    }

    /// Whether any unwritten value in `live` is filled in. If not, the record tells no more than its absence.
    pub(crate) fn has_filled_value(&self, object: Object, live: &Map, inputs: &Map) -> bool {
        *self != Self::Foreign && *self != Self::Foreign.follow(object, (live, live), inputs, Cause::Unknown)
    }

    fn follow_members(&self, shape: Shape, (earlier, live): (&Map, &Map), inputs: &Map, cause: Cause) -> Self {
        Self::of_parts(live.iter().filter(|(_, live)| !live.is_null()).filter_map(|(name, live)| {
            let place = match shape {
                Shape::Declared(object) => match object.member(name) {
                    (Some(output), _) if !output.input() => return None,
                    (_, place) => place,
                },
                _ => shape.part(name)?,
            };
            let versions = Versions { earlier: present(earlier.get(name)), live, input: present(inputs.get(name)) };
            Some((name, self.part(name).follow_value(place, versions, cause)))
        }))
    }

    fn follow_value(&self, place: Place, versions: Versions<'_>, cause: Cause) -> Self {
        // No patch removes these, so their origin is not worth storing.
        if place.is_immutable() || place.marks.covered(Mark::ReadOnly) {
            return Self::Filled;
        }

        let (live, input) = (versions.live.unsecret(), versions.input.map(Value::unsecret));
        let earlier = versions.earlier.map(Value::unsecret).filter(|earlier| earlier.type_name() == live.type_name());
        let (origins, earlier) = match (earlier, cause) {
            (Some(earlier), _) => (self, earlier),
            (None, Cause::OurWrite) => return Self::Filled,
            (None, Cause::Unknown) => (&Self::Foreign, live),
        };

        let is_same = || earlier == live || is_equivalent(earlier, live, place);
        match origins {
            Self::Filled if cause == Cause::OurWrite || is_same() => return Self::Filled,
            Self::Foreign if input.is_none() => return Self::Foreign,
            Self::Filled | Self::Foreign | Self::Parts(_) => {}
        }

        match (earlier, live, input, place.shape(live)) {
            // Removing a property is a change too, and dropping its object would undo that.
            (Value::Object(earlier), Value::Object(live), None, _)
                if earlier.keys().any(|key| !live.contains_key(key)) =>
            {
                Self::Foreign
            }
            (Value::Object(earlier), Value::Object(live), _, Shape::Declared(object)) => {
                origins.follow(object, (earlier, live), input.and_then(Value::as_object).unwrap_or(&Map::new()), cause)
            }
            (Value::Object(earlier), Value::Object(live), Some(Value::Object(inputs)), shape)
                if place.is_map_of_objects() =>
            {
                origins.follow_members(shape, (earlier, live), inputs, cause)
            }
            (Value::Array(earlier), Value::Array(live), Some(Value::Array(inputs)), Shape::Items(element))
                if place.tags.is_none() && live.iter().any(|item| item.unsecret().as_object().is_some()) =>
            {
                origins.follow_items((place, element), [earlier, live, inputs], cause)
            }
            (_, _, Some(_), _) => Self::Filled,
            (_, _, None, _) => Self::Foreign,
        }
    }

    fn follow_items(
        &self,
        (place, element): (Place, Place),
        [earlier, live, inputs]: [&[Value]; 3],
        cause: Cause,
    ) -> Self {
        // Elements are paired as a patch pairs them, so that a value that it carries along keeps its origin.
        let earlier_to_live = Pairs::of(earlier, live, element, By::Edit(place));
        let input_to_live = Pairs::of(inputs, live, element, By::for_patch(place));
        Self::of_parts(live.iter().enumerate().map(|(index, live)| {
            let origins = earlier_to_live.first_index(index).map_or(self, |at| self.part(&at.to_string()));
            let (earlier, input) = (earlier_to_live.first_of(index), input_to_live.first_of(index));
            // After a search that was cut short, an element without a partner need not be one that our write has added.
            let cause = if earlier_to_live.is_cut_short && earlier.is_none() { Cause::Unknown } else { cause };
            (index, origins.follow_value(element, Versions { earlier, live, input }, cause))
        }))
    }

    fn of_parts(parts: impl Iterator<Item = (impl ToString, Self)>) -> Self {
        let foreign = parts.filter(|(_, origins)| *origins != Self::Filled);
        let foreign = BTreeMap::from_iter(foreign.map(|(name, origins)| (name.to_string(), origins)));
        if foreign.is_empty() { Self::Filled } else { Self::Parts(foreign) }
    }
}
