//! Finds the write-only inputs that a program removes, and what can be done about each.
//!
//! A patch cannot remove a value that the read lacks, and the handler's previous model is that read. For example, RDS
//! promotes a read replica if only the previous model has its source, which never happens through Cloud Control.

use std::collections::{HashMap, HashSet};

use metadata::view::{Property, Resource};
use semantics::kept_values;
use value::{Map, PropertyPath, Value};

use crate::compare::pairing::{By, Pairs};
use crate::compare::{is_default, is_equal, is_equivalent};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};
use crate::model::updates::{self, REMOVED, Row};
use crate::model::{convert, writes};
use crate::state::write_only::is_all_write_only;

/// A removed write-only input that had an effect.
pub(crate) struct Removal<'a> {
    /// The path in the old inputs.
    pub(crate) path: PropertyPath,
    /// The path as the tables write it.
    pub(crate) pattern: String,
    pub(crate) old: &'a Value,
    pub(crate) place: Place,
    pub(crate) remedy: Remedy,
    /// The remaining write-only siblings that describe one thing with it, as a key does with its object version.
    /// Sending them again is the only way to state the removal.
    pub(crate) siblings: Vec<&'static str>,
}

pub(crate) enum Remedy {
    /// Sending the other inputs is enough.
    None,
    /// Send this value instead.
    Reset(Value),
    /// The value, or the removed entries if `is_partial`, may stay in effect.
    Warn {
        is_partial: bool,
        /// A row says that it stays.
        is_certain: bool,
        /// No row does, and the edit also changes an input with a related name, which may turn the feature off.
        has_related_edit: bool,
    },
}

/// Compares the stored inputs with the program's.
pub(crate) fn find<'a>(resource: Resource, olds: &'a Map, news: &'a Map) -> Vec<Removal<'a>> {
    let object = Object::of(resource);
    if !object.marks().below(Mark::WriteOnly) {
        return Vec::new();
    }
    let mut search = Search { resource, news, found: Vec::new() };
    search.members(object, (olds, Some(news)), &PropertyPath::new(), "");
    search.found
}

struct Search<'a> {
    resource: Resource,
    news: &'a Map,
    found: Vec<Removal<'a>>,
}

impl<'a> Search<'a> {
    /// `news` is `None` below a removed object. `prefix` is the path as the tables write it, with a trailing `/`.
    fn members(&mut self, object: Object, (olds, news): (&'a Map, Option<&'a Map>), path: &PropertyPath, prefix: &str) {
        for (name, old) in olds {
            let (Some(property), place) = object.member(name) else { continue };
            if old.is_null() || !is_updatable_write_only(place) {
                continue;
            }
            let new = news.and_then(|news| present(news.get(name)));
            if new.is_some_and(|new| is_equivalent(old, new, place)) {
                continue;
            }

            let (path, pattern) = (path.join(name.as_str()), format!("{prefix}{}", property.cfn_name()));
            let row = updates::rows(&REMOVED, self.resource).find(|row| row.paths.contains(&pattern.as_str()));
            let is_certain =
                row.is_some_and(|row| row.reset.is_none()) || kept_values::lists(self.resource.cfn_type(), &pattern);
            let has_related_edit = !is_certain && news.is_some_and(|news| has_related_edit(object, name, olds, news));
            let warning = |is_partial| Remedy::Warn { is_partial, is_certain, has_related_edit };
            let (remedy, siblings) = match (new, news) {
                (Some(new), _) if place.is_write_only() => {
                    if !row.is_some_and(|row| row.entries && loses_entries_of(row, old, new, place)) {
                        continue;
                    }
                    (warning(true), Vec::new())
                }
                (None, Some(news)) if is_all_write_only(old, place) && self.is_whole(place, &pattern) => {
                    if !self.had_an_effect(old, place, property, row, is_certain) {
                        continue;
                    }
                    let siblings = Siblings::of(object, property, olds, news, prefix.is_empty());
                    let remedy = match row.and_then(|row| reset_value(object, property, row.reset?)) {
                        Some(reset) => Remedy::Reset(reset),
                        None if row.is_none() && siblings.take_its_place => Remedy::None,
                        None => warning(false),
                    };
                    (remedy, if prefix.contains('*') { Vec::new() } else { siblings.resent })
                }
                // The handler sees that the readable parent is gone. Only a row shows that this is not enough.
                (None, None) if place.is_write_only() => match row {
                    Some(_) => (warning(false), Vec::new()),
                    None => continue,
                },
                _ => {
                    self.descend(place, (old, new), &path, &pattern);
                    continue;
                }
            };

            self.found.push(Removal { path, pattern, old, place, remedy, siblings });
        }
    }

    fn descend(
        &mut self,
        place: Place,
        (old, new): (&'a Value, Option<&'a Value>),
        path: &PropertyPath,
        pattern: &str,
    ) {
        let (old, new) = (old.unsecret(), new.map(Value::unsecret));
        match (old, new, place.shape(old)) {
            (Value::Object(olds), None | Some(Value::Object(_)), Shape::Declared(object)) => {
                self.members(object, (olds, new.and_then(Value::as_object)), path, &format!("{pattern}/"));
            }
            (Value::Array(olds), Some(Value::Array(news)), Shape::Items(element)) => {
                let pairs = Pairs::of(olds, news, element, By::Name);
                for (index, (old, new)) in pairs.iter().enumerate() {
                    if let Some(new) = new {
                        self.descend(element, (old, Some(new)), &path.join(index), &format!("{pattern}/*"));
                    }
                }
            }
            _ => {}
        }
    }

    /// Whether a value is reported as one removal, rather than by a row for one of its properties.
    fn is_whole(&self, place: Place, pattern: &str) -> bool {
        let mut listed = updates::rows(&REMOVED, self.resource).flat_map(|row| row.paths);
        place.is_write_only()
            || !listed.any(|path| path.strip_prefix(pattern).is_some_and(|rest| rest.starts_with('/')))
    }

    fn had_an_effect(&self, old: &Value, place: Place, property: Property, row: Option<&Row>, is_listed: bool) -> bool {
        let is_off = !old.any(&|part| match part {
            Value::Bool(boolean) => *boolean,
            Value::String(text) => !text.is_empty(),
            Value::Number(_) | Value::Asset(_) | Value::Archive(_) => true,
            _ => false,
        });
        !is_off
            && !is_default(old, place, Some(property))
            && row.is_none_or(|row| row.applies_to(self.resource, self.news))
            && (is_listed || !updates::is_request_option(property.cfn_name()))
            && !writes::is_delete_only(self.resource.cfn_type(), property.name())
    }
}

fn reset_value(object: Object, property: Property, json: &str) -> Option<Value> {
    let reset: serde_json::Value = serde_json::from_str(json).ok()?;
    convert::from_cfn(&serde_json::json!({ property.cfn_name(): reset }), object.properties)
        .ok()?
        .remove(property.name())
}

fn is_updatable_write_only(place: Place) -> bool {
    (place.is_write_only() || place.marks.below(Mark::WriteOnly))
        && !place.is_immutable()
        && !place.marks.covered(Mark::ReadOnly)
}

/// The inputs that remain beside a removed one.
struct Siblings {
    resent: Vec<&'static str>,
    /// They are an alternative to it, such as `definitionString` for `definition`, or are complete without it.
    take_its_place: bool,
}

impl Siblings {
    fn of(object: Object, removed: Property, olds: &Map, news: &Map, is_top_level: bool) -> Self {
        let remaining = || object.properties.iter().filter(|property| present(news.get(property.name())).is_some());
        let is_write_only = |property: &Property| object.place(*property).is_write_only();
        let is_version = removed.cfn_name().ends_with("ObjectVersion");
        let mut resent: Vec<_> = remaining().filter(is_write_only).map(Property::name).collect();
        resent.retain(|name| !is_top_level || (is_version && are_alternatives(name, removed.name())));
        let is_switched = remaining()
            .filter(|property| present(olds.get(property.name())).is_none())
            .any(|added| are_alternatives(added.name(), removed.name()) || (!is_top_level && is_write_only(&added)));
        let is_restated = !resent.is_empty() && (is_version || remaining().all(|property| is_write_only(&property)));
        Self { resent, take_its_place: is_switched || is_restated }
    }
}

/// Whether the edit changes another input with a related name, unless it only removes that write-only one too.
fn has_related_edit(object: Object, removed: &str, olds: &Map, news: &Map) -> bool {
    object.properties.iter().filter(|other| are_alternatives(other.name(), removed)).any(|other| {
        let [old, new] = [olds, news].map(|side| present(side.get(other.name())));
        !is_equal(old, new) && (new.is_some() || !object.place(other).is_write_only())
    })
}

/// Whether two SDK names suggest ways to give the same thing: one contains the other, or they share their first word
/// or their last two.
fn are_alternatives(one: &str, other: &str) -> bool {
    let words = |name: &str| {
        let mut words = vec![String::new()];
        for letter in name.chars() {
            if letter.is_uppercase() {
                words.push(String::new());
            }
            if let Some(word) = words.last_mut() {
                word.extend(letter.to_lowercase());
            }
        }
        words
    };
    let (one, other) = (words(one), words(other));
    let contains = |outer: &[String], inner: &[String]| outer.windows(inner.len()).any(|part| part == inner);
    contains(&one, &other)
        || contains(&other, &one)
        || one.first() == other.first()
        || one.last_chunk::<2>().is_some_and(|end| other.ends_with(end))
}

fn loses_entries_of(row: &Row, old: &Value, new: &Value, place: Place) -> bool {
    let (Value::Array(olds), Value::Array(news), Shape::Items(element), [outer, ..]) =
        (old.unsecret(), new.unsecret(), place.shape(old.unsecret()), row.identity)
    else {
        return loses_entries(old, new, place);
    };
    // With one member, each string is combined with itself.
    let members = [outer, row.identity.last().unwrap_or(outer)];
    let mut remaining: HashMap<&str, HashSet<&str>> = HashMap::new();
    for [outer, inner] in news.iter().map(|item| members.map(|name| strings(item, element, name))) {
        outer.into_iter().for_each(|text| remaining.entry(text).or_default().extend(&inner));
    }
    olds.iter().map(|item| members.map(|name| strings(item, element, name))).any(|[outer, inner]| {
        outer.iter().any(|text| remaining.get(text).is_none_or(|kept| !inner.iter().all(|text| kept.contains(text))))
    })
}

/// The strings at any depth of the item's member with this CloudFormation name.
fn strings<'v>(item: &'v Value, element: Place, cfn_name: &str) -> Vec<&'v str> {
    let Shape::Declared(object) = element.shape(item.unsecret()) else { return Vec::new() };
    let member = object.properties.get_cfn(cfn_name).and_then(|property| item.unsecret().get(property.name()));
    let (mut found, mut pending) = (Vec::new(), Vec::from_iter(member));
    while let Some(value) = pending.pop().map(Value::unsecret) {
        found.extend(value.as_str());
        pending
            .extend(value.as_array().into_iter().flatten().chain(value.as_object().into_iter().flat_map(Map::values)));
    }
    found
}

/// Whether a key or an element is gone at any depth. An element whose name changes counts as gone.
fn loses_entries(old: &Value, new: &Value, place: Place) -> bool {
    let (old, new) = (old.unsecret(), new.unsecret());
    match (old, new, place.shape(old)) {
        (Value::Object(olds), Value::Object(news), shape) => olds.iter().any(|(key, old)| {
            let is_name = matches!(shape, Shape::Declared(_)) && (key.ends_with("Name") || key.ends_with("Key"));
            match (news.get(key), shape.part(key)) {
                (Some(new), _) if is_name => old.unsecret() != new.unsecret(),
                (Some(new), Some(place)) => loses_entries(old, new, place),
                _ => matches!(shape, Shape::Entries(_)),
            }
        }),
        (Value::Array(olds), Value::Array(news), Shape::Items(element)) => {
            let by = if olds.iter().any(|old| old.unsecret().as_object().is_some()) { By::Index } else { By::Content };
            let pairs = Pairs::of(olds, news, element, by);
            pairs.iter().any(|(old, new)| new.is_none_or(|new| loses_entries(old, new, element)))
        }
        _ => false,
    }
}
