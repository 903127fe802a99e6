//! The entries of lists and maps that a read returns and an update rejects: the rows of `updates.yaml` with an `entry`.
//!
//! Names are looked up in any letter case, so one row serves SDK names, an extension resource and the raw model.

use metadata::view::{Property, Resource};
use value::{Map, Segment, Value};

use super::place::unsecret_mut;
use super::updates::{self, EXCLUDED, NOT_IMPORTED, Row};

/// Selects entries of one top-level list or map.
pub(crate) struct Selector {
    row: &'static Row,
    pub(crate) property: Property,
}

/// The entries that an update removes.
pub(crate) fn excluded(resource: Resource) -> impl Iterator<Item = Selector> {
    selectors(&EXCLUDED, resource)
}

/// Removes the entries that a program should not copy from `imported` inputs, unless `program` lists them.
pub(crate) fn omit_from_import(resource: Resource, imported: &mut Map, program: &Map) {
    for selector in all(resource) {
        let name = selector.property.name();
        let Some(value) = imported.get_mut(name).map(unsecret_mut) else { continue };

        // Go backward, so that a removal shifts no later index.
        for at in selector.unwritten(value, program).into_iter().rev() {
            match (&mut *value, at) {
                (Value::Array(items), Segment::Index(index)) => _ = items.remove(index),
                (Value::Object(members), Segment::Key(key)) => _ = members.remove(&key),
                _ => {}
            }
        }
    }
}

/// The positions of such entries in the `value` of the top-level property `name`, unless `program` lists them.
pub(crate) fn positions(resource: Resource, name: &str, value: &Value, program: &Map) -> Vec<Segment> {
    let selectors = all(resource).filter(|selector| selector.property.name() == name);
    selectors.flat_map(|selector| selector.unwritten(value, program)).collect()
}

fn all(resource: Resource) -> impl Iterator<Item = Selector> {
    excluded(resource).chain(selectors(&NOT_IMPORTED, resource))
}

fn selectors(table: &'static [Row], resource: Resource) -> impl Iterator<Item = Selector> {
    let targets = updates::targets(table, resource).filter(|(row, _)| !row.entry.is_empty());
    targets.map(|(row, target)| Selector { row, property: target.property })
}

impl Selector {
    /// The positions of the selected entries in the property's `value`, except those whose key `program` lists.
    pub(crate) fn unwritten(&self, value: &Value, program: &Map) -> Vec<Segment> {
        let (Row { entry: pattern, items, .. }, key) = (self.row, self.row.entry_key());
        let written = program.get(self.property.name()).map(entries).unwrap_or_default();

        if !items.iter().all(|item| written.iter().any(|own| own.field(key) == Some(item))) {
            return Vec::new();
        }

        let mut found = entries(value);
        found.retain(|entry| pattern.iter().all(|(name, value)| entry.field(name) == Some(*value)));
        found.retain(|entry| written.iter().all(|own| own.field(key) != entry.field(key)));
        found.into_iter().map(|entry| entry.at).collect()
    }
}

struct Entry<'a> {
    at: Segment,
    value: &'a Value,
}

fn entries(container: &Value) -> Vec<Entry<'_>> {
    match container.unsecret() {
        Value::Array(items) => items.iter().enumerate().map(|(at, value)| Entry { at: at.into(), value }).collect(),
        Value::Object(members) => members.iter().map(|(key, value)| Entry { at: key.as_str().into(), value }).collect(),
        _ => Vec::new(),
    }
}

impl Entry<'_> {
    /// A string of the entry. An absent one counts as empty.
    fn field(&self, name: &str) -> Option<&str> {
        match &self.at {
            Segment::Key(key) if name == "Key" => Some(key),
            Segment::Key(_) => self.value.unsecret().as_str(),
            Segment::Index(_) => {
                let found = self.value.unsecret().as_object()?.iter().find(|(key, _)| key.eq_ignore_ascii_case(name));
                found.map_or(Some(""), |(_, value)| value.unsecret().as_str())
            }
        }
    }
}
