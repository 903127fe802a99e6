//! Finds the readable values that an edit removes. [`removals`](crate::change::removals) finds the write-only ones.

use std::cell::LazyCell;

use metadata::view::Property;
use value::{Map, PropertyPath, Value};

use super::references::{self, Mentions};
use crate::compare::is_equal;
use crate::compare::pairing::{By, Pairs};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};

/// A property, a key of a map or an item of a list that only the old inputs have.
pub(super) struct Dropped<'v> {
    /// The path in the old inputs. It ends at a secret, whose keys may be secret too.
    pub(super) path: PropertyPath,
    /// The path as the tables write it, if it is that of a property.
    pub(super) pattern: Option<String>,
    pub(super) old: &'v Value,
    pub(super) place: Place,
    pub(super) property: Option<Property>,
    /// The new inputs turn off the nested object that had the value.
    pub(super) is_disabled: bool,
    /// The list that had the item gains another.
    pub(super) is_exchanged: bool,
}

pub(super) fn find<'v>(object: Object, olds: &'v Map, news: &'v Map) -> Vec<Dropped<'v>> {
    let mut found = Vec::new();
    let root = Position { path: PropertyPath::new(), pattern: Some(String::new()), is_secret: false };
    members(Shape::Declared(object), olds, news, &root, &mut found);
    found
}

struct Position {
    path: PropertyPath,
    /// `None` inside a list or a map, where no row has a path.
    pattern: Option<String>,
    is_secret: bool,
}

fn members<'v>(shape: Shape, olds: &'v Map, news: &'v Map, parent: &Position, found: &mut Vec<Dropped<'v>>) {
    let is_disabled = !parent.path.is_empty() && is_disabled(news);
    for (name, old) in olds {
        let new = present(news.get(name));
        let Some(place) = (!old.is_null() && !is_equal(Some(old), new)).then(|| shape.part(name)).flatten() else {
            continue;
        };
        if place.is_write_only() || place.is_immutable() || place.marks.covered(Mark::ReadOnly) {
            continue;
        }

        let property = if let Shape::Declared(object) = shape { object.member(name).0 } else { None };
        let pattern = parent.pattern.as_ref().zip(property).map(|(outer, property)| match outer.as_str() {
            "" => property.cfn_name().to_owned(),
            outer => format!("{outer}/{}", property.cfn_name()),
        });
        let is_hidden = parent.is_secret && property.is_none();
        let path = if is_hidden { parent.path.clone() } else { parent.path.join(name.as_str()) };
        match new {
            None => found.push(Dropped { path, pattern, old, place, property, is_disabled, is_exchanged: false }),
            // An empty string is an attempt to clear the value, which no row has measured.
            Some(new) if new.unsecret().as_str() == Some("") => {
                found.push(Dropped { path, pattern: None, old, place, property, is_disabled, is_exchanged: false });
            }
            Some(new) => {
                let is_secret = parent.is_secret || old.is_secret() || new.is_secret();
                inside(place, old, new, &Position { path, pattern, is_secret }, found);
            }
        }
    }
}

fn inside<'v>(place: Place, old: &'v Value, new: &'v Value, position: &Position, found: &mut Vec<Dropped<'v>>) {
    let (old, new) = (old.unsecret(), new.unsecret());
    match (old, new, place.shape(old)) {
        // A document is sent whole, so an edit of it is no removal.
        _ if place.may_hold_policy() || place.holds_tags() => {}
        (Value::Object(olds), Value::Object(news), shape) => members(shape, olds, news, position, found),
        // No row has a path inside a list, so only a reference justifies the cost of pairing the items.
        (Value::Array(olds), Value::Array(news), Shape::Items(element)) if loses_reference(old, new, place) => {
            let by =
                if olds.iter().any(|old| old.unsecret().as_object().is_some()) { By::Alignment } else { By::Content };
            let pairs = Pairs::of(olds, news, element, by);
            let is_exchanged = !pairs.unpaired_seconds().is_empty();
            for (index, (old, new)) in pairs.iter().enumerate() {
                let path = position.path.join(index);
                match new {
                    Some(new) => {
                        let is_secret = position.is_secret || old.is_secret() || new.is_secret();
                        inside(element, old, new, &Position { path, pattern: None, is_secret }, found);
                    }
                    None => found.push(Dropped {
                        path,
                        pattern: None,
                        old,
                        place: element,
                        property: None,
                        is_disabled: false,
                        is_exchanged,
                    }),
                }
            }
        }
        _ => {}
    }
}

fn loses_reference(old: &Value, new: &Value, place: Place) -> bool {
    let remaining = LazyCell::new(|| Mentions::of([new]));
    references::find(old, place).iter().any(|reference| !remaining.has(reference))
}

fn is_disabled(members: &Map) -> bool {
    ["enabled", "enable", "level", "state", "status"].iter().filter_map(|name| members.get(*name)).any(|switch| {
        match switch.unsecret() {
            Value::Bool(is_on) => !is_on,
            switch => {
                switch.as_str().is_some_and(|text| ["disabled", "off"].iter().any(|off| text.eq_ignore_ascii_case(off)))
            }
        }
    })
}
