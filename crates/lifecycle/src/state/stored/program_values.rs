//! The program's version of an input in which a refresh has stored a change beside a write-only secret.
//!
//! For example, someone switches a listener rule's OIDC issuer. Under `ignoreChanges`, the refreshed inputs stand in for
//! the program's, so the next update would send the old issuer's client secret to the new one.

use value::{Map, PropertyPath, Value};

use super::StoredState;
use crate::compare::pairing::{By, Pairs};
use crate::compare::satisfies;
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::marks::Mark;
use crate::model::place::{Place, Shape, present};
use crate::state::write_only::has_write_only_secret;

impl StoredState {
    /// The program's values to keep when a refresh replaces the inputs.
    pub(super) fn program_values_after(&self, refreshed: &Map) -> Map {
        let inputs =
            self.inputs.iter().flatten().map(|(name, input)| (name, self.program_values.get(name).unwrap_or(input)));
        let changed = inputs.filter(|(name, original)| !self.changed_paths(name, original, refreshed).is_empty());
        changed.map(|(name, original)| (name.clone(), original.clone())).collect()
    }

    /// The paths at which both the new inputs and the patched model still have such a change.
    pub(crate) fn changed_beside_secret(&self, news: &Map, patched: &Map) -> Vec<PropertyPath> {
        let mut paths = Vec::new();
        for (name, original) in &self.program_values {
            let sent = self.changed_paths(name, original, patched);
            paths.extend(self.changed_paths(name, original, news).into_iter().filter(|path| sent.contains(path)));
        }
        paths
    }

    /// Whether the program has taken such an input over again, which only an update can record.
    pub(crate) fn has_unignored_program_value(&self, ignore_changes: &IgnoreChanges) -> bool {
        self.program_values.keys().any(|name| !ignore_changes.overlaps_property(name))
    }

    /// Carries the program's values of the inputs that are still ignored through an update.
    pub(crate) fn with_ignored_program_values(mut self, earlier: &Self, ignore_changes: &IgnoreChanges) -> Self {
        self.program_values.clone_from(&earlier.program_values);
        self.program_values.retain(|name, _| ignore_changes.overlaps_property(name));
        self
    }

    fn changed_paths(&self, name: &str, original: &Value, others: &Map) -> Vec<PropertyPath> {
        let (place, mut paths) = (self.object().member(name).1, Vec::new());
        if let Some(other) = others.get(name).filter(|_| place.marks.below(Mark::WriteOnly)) {
            compare(original, other, place, &PropertyPath::new().join(name), false, &mut paths);
        }
        paths
    }
}

fn compare(
    input: &Value,
    other: &Value,
    place: Place,
    path: &PropertyPath,
    is_in_list: bool,
    paths: &mut Vec<PropertyPath>,
) {
    let (input, other) = (input.unsecret(), other.unsecret());
    if input == other || !place.marks.below(Mark::WriteOnly) {
        return;
    }
    match (input, other, place.shape(input)) {
        (Value::Object(members), Value::Object(others), shape @ Shape::Declared(object)) => {
            let has_secret = is_in_list && has_write_only_secret(members, shape);
            for (name, member) in members {
                let (place, path) = (object.member(name).1, path.join(name.as_str()));
                match present(others.get(name)).filter(|_| !place.is_write_only()) {
                    Some(other) if has_secret && !satisfies(member, other, place) => paths.push(path),
                    Some(other) => compare(member, other, place, &path, is_in_list, paths),
                    None => {}
                }
            }
        }
        (Value::Array(items), Value::Array(others), Shape::Items(element)) => {
            for (index, (item, other)) in Pairs::of(items, others, element, By::Alignment).iter().enumerate() {
                other.into_iter().for_each(|other| compare(item, other, element, &path.join(index), true, paths));
            }
        }
        _ => {}
    }
}
