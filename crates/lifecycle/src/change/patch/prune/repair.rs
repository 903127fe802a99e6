//! Removes the values that no program wrote and that make the patched model invalid.
//!
//! The handler gets the live model with the patch applied, and a read often returns what a write rejects:
//!
//! | value | example | known from | removed |
//! |---|---|---|---|
//! | empty and invalid | `Description: ""` against a pattern, `TagFilters: [null]` | the schema, or `rejected-empty` | in every update |
//! | of a `oneOf` or `anyOf` alternative that the program did not select | `RoleArn` beside `localRoleName` | the schema | in every update |
//! | excluded by `requiredXor`, `dependentExcluded` or `not` | `SubnetMappings` beside `subnets` | the schema | if the excluding input changes, or if it is empty |
//! | rejected by the handler alone | `Iops` beside `VolumeType: gp2` | `excluded` in `updates.yaml` | as that row specifies |
//! | a copy that the handler prefers to an edit | `Ipv4Prefixes` beside a new `ipv4PrefixCount` | the same | with that edit |
//!
//! The third kind is not removed in every update, because cfn-lint added those keywords, and AWS returns models that
//! violate them.
//!
//! A valid empty value, such as `Block: {}`, stays. So does any other invalid value, because it may have been set
//! outside Pulumi.
//!
//! The repair walks a copy of the patched model, children first, and makes each removal in both the copy and the patch.
//! A parent is thus checked as it will be sent: `TagFilters: [null]` loses its element, and then goes as an emptied list.

use std::cell::OnceCell;
use std::collections::HashSet;
use std::hash::Hash;

use metadata::view::{Resource, Type};
use serde_json::{Map as JsonMap, Value as Json};
use value::{Map, Value};

use crate::change::patch::Update;
use crate::change::patch::document::{Patch, child};
use crate::change::patch::merge::{Draft, Merge};
use crate::change::patch::resend::omit;
use crate::compare::pairing::{By, Pairs};
use crate::inputs::validate::Schema;
use crate::inputs::validate::model::{Rules, Written, is_empty};
use crate::model::convert::{self, ConvertError};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, lookup, present};
use crate::model::resource_type::ResourceType;
use crate::model::updates::{self, EXCLUDED, Only, REJECTED_EMPTY, Row};
use crate::state::masks;

/// Adds the removals to a patch that is otherwise complete.
pub(crate) fn remove(merge: &Merge<'_>, draft: &mut Draft) -> Result<(), ConvertError> {
    remove_invalid_values(
        &mut draft.patch,
        merge.resource_type,
        merge.update(&merge.read),
        merge.options.schema,
        merge.options.ignore_changes,
    )
}

/// [`remove`] without a merge, for the foreign entries of a shared list.
pub(crate) fn remove_invalid_values(
    patch: &mut Patch,
    resource_type: ResourceType,
    update: Update<'_>,
    schema: Option<&Schema>,
    ignore_changes: &IgnoreChanges,
) -> Result<(), ConvertError> {
    let Some(mut model) = patch.applied_to(update.model) else { return Ok(()) };
    let patched = convert::from_cfn(&model, resource_type.properties())?;

    let resource = resource_type.resource;
    let exclusions = exclusions(resource, update, patch);

    let rules = Rules::of(schema).expanded(&model);
    let site = Site { rules, live: Some(update.model), pointer: String::new(), pattern: String::new() };
    if let Json::Object(members) = &mut model {
        let values = Values { given: Some(update.new), patched: &patched };
        Repair { patch, resource, model: update.model, exclusions, ignore_changes }.members(
            Object::of(resource_type),
            &site,
            members,
            values,
        );
    }
    Ok(())
}

/// A position in the patched model.
struct Site<'a> {
    /// The schema's constraints on the value.
    rules: Rules<'a>,
    /// The value in the live model. A list element has one only if it is unchanged.
    live: Option<&'a Json>,
    /// The JSON pointer, such as `/Rules/0/Filter`.
    pointer: String,
    /// The path as the rows in `cf-schemas/semantics` write it, with a trailing `/`, such as `Rules/*/Filter/`.
    pattern: String,
}

/// The value at a [`Site`], under SDK names.
struct Values<'a, T: ?Sized> {
    /// In the program.
    given: Option<&'a T>,
    /// In the patched model, before any repair.
    patched: &'a T,
}

/// The result of repairing a value. The caller acts on it, because only the parent knows whether the value is required.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Keep,
    Remove,
}

/// The value that triggers an `excluded` row, from the row's `when`.
struct Trigger {
    /// A sibling of the excluded properties: `A` for `A/B`.
    cfn_name: &'static str,
    /// The pointer inside that sibling: `/B` for `A/B`, and empty for `A`.
    pointer: &'static str,
}

struct Repair<'a> {
    patch: &'a mut Patch,
    resource: Resource,
    /// The live model.
    model: &'a Json,
    /// The `excluded` rows that may apply to this update.
    exclusions: Vec<&'static Row>,
    ignore_changes: &'a IgnoreChanges,
}

impl Repair<'_> {
    /// Repairs the children of a value, and then decides on the value itself.
    fn value(&mut self, place: Place, site: Site<'_>, json: &mut Json, values: Values<'_, Value>) -> Outcome {
        if place.is_fixed() {
            return Outcome::Keep;
        }

        let given = values.given.map(Value::unsecret);
        let site = Site { rules: site.rules.expanded(json), ..site };
        let had_items = json.as_array().is_some_and(|items| !items.is_empty());
        self.children(place, &site, json, Values { given, patched: values.patched });
        // Cloud Control patches its own read, in which an index of an unordered list may name another element.
        if had_items && place.is_set() && self.has_excluded_row_below(&site) && !self.patch.sets(&site.pointer) {
            self.patch.put(&site.pointer, json.clone(), self.model);
        }

        // Only an empty value goes, and not one that the program itself wrote as empty.
        if !is_empty(json) || given.is_some_and(is_empty_input) {
            return Outcome::Keep;
        }
        // An empty object may stand for write-only values, which its removal would reset.
        if json.is_object() && (place.is_write_only() || place.marks.below(Mark::WriteOnly)) {
            return Outcome::Keep;
        }

        let is_invalid = match json {
            Json::Null => !matches!(place.ty, Type::Any | Type::Union(_)),
            // The repair removed every element, so neither the program nor AWS had this `[]`.
            Json::Array(items) if had_items && items.is_empty() => true,
            // A key is a setting even if its value is empty.
            Json::Object(entries) if !entries.is_empty() && matches!(place.ty, Type::Map(_)) => {
                site.rules.rejects(json)
            }
            _ => self.has_rejected_empty_row(&site) || site.rules.rejects(json),
        };
        if is_invalid { Outcome::Remove } else { Outcome::Keep }
    }

    fn has_excluded_row_below(&self, site: &Site<'_>) -> bool {
        self.exclusions.iter().flat_map(|row| row.paths).any(|path| path.starts_with(&site.pattern))
    }

    /// Whether something else manages a value that only an edit of another one would remove.
    fn is_ignored_copy(&self, row: &Row, path: &str) -> bool {
        row.when.is_none()
            && !row.if_changed.is_empty()
            && updates::resolve(self.resource, path).is_some_and(|it| self.ignore_changes.overlaps_property(&it.path))
    }

    fn has_rejected_empty_row(&self, site: &Site<'_>) -> bool {
        let mut listed = updates::rows(&REJECTED_EMPTY, self.resource).flat_map(|row| row.paths);
        listed.any(|path| site.pattern.strip_suffix('/') == Some(path))
    }

    /// Repairs the contents of an object, list or map. Tag lists and free-form documents are left alone.
    fn children(&mut self, place: Place, site: &Site<'_>, json: &mut Json, values: Values<'_, Value>) {
        let Values { given, patched } = values;
        match (place.shape(patched), json, patched) {
            (Shape::Declared(object), Json::Object(members), Value::Object(patched)) => {
                self.members(object, site, members, Values { given: given.and_then(Value::as_object), patched });
            }
            (Shape::Items(element), Json::Array(items), Value::Array(patched)) if place.tags.is_none() => {
                self.items(element, site, items, Values { given: given.and_then(Value::as_array), patched });
            }
            (Shape::Entries(entries), Json::Object(members), _) if matches!(place.ty, Type::Map(_)) => {
                // A key is a setting even if its value is empty, so only the values are repaired.
                for (key, member) in members {
                    if let Some(patched) = patched.get(key) {
                        let given = given.and_then(|given| given.get(key));
                        self.value(entries.entry(key), site.member(key), member, Values { given, patched });
                    }
                }
            }
            _ => {}
        }
    }

    /// Removes the invalid empty properties of an object, and then the excluded ones.
    fn members(
        &mut self,
        object: Object,
        site: &Site<'_>,
        members: &mut JsonMap<String, Json>,
        values: Values<'_, Map>,
    ) {
        let none = Map::new();
        let given = values.given.unwrap_or(&none);

        for property in object.properties.iter() {
            let cfn_name = property.cfn_name();
            // A scalar has nothing to repair unless it is empty.
            let may_change = |json: &&mut Json| json.is_array() || json.is_object() || is_empty(json);
            let Some(json) = members.get_mut(cfn_name).filter(may_change) else { continue };
            let given = present(given.get(property.name()));
            let patched = values.patched.get(property.name()).unwrap_or(&Value::Null);

            let outcome = self.value(object.place(property), site.member(cfn_name), json, Values { given, patched });
            // A required value can be removed only with its parent.
            if outcome == Outcome::Remove && !site.rules.requires(cfn_name) {
                self.remove(site, members, cfn_name);
            }
        }

        self.remove_excluded(object, site, members, given);
    }

    /// Removes the properties that a sibling excludes, first by the schema and then by the `excluded` rows.
    fn remove_excluded(&mut self, object: Object, site: &Site<'_>, members: &mut JsonMap<String, Json>, given: &Map) {
        let written = written(object, site, members, given);
        for cfn_name in site.rules.excluded(members, &written) {
            self.remove_unwritten(object, site, members, cfn_name, &written);
        }

        // If two properties exclude each other, the one that the program sets wins: its row sorts first, and removes
        // the trigger of the other row.
        let mut rows = self.exclusions.clone();
        rows.sort_by_key(|row| !written.all.contains(Trigger::of(row).cfn_name));
        for row in rows {
            if row.when.is_some() && !applies(row, members, &written) {
                continue;
            }
            // A row's paths start at the root. Only those of this object's properties leave a property name.
            let paths = Vec::from_iter(row.paths.iter().filter(|path| !self.is_ignored_copy(row, path)));
            for cfn_name in paths.into_iter().filter_map(|path| path.strip_prefix(&site.pattern)) {
                let Some(json) = members.get(cfn_name).filter(|json| row.selects(json)) else { continue };
                if row.even_if_set && site.live.and_then(|live| live.get(cfn_name)) == Some(json) {
                    self.remove(site, members, cfn_name);
                } else if let Some(reset) = row.reset.and_then(|text| text.parse::<Json>().ok()) {
                    if !written.all.contains(cfn_name) {
                        self.patch.put(&child(&site.pointer, cfn_name), reset.clone(), self.model);
                        members.insert(cfn_name.to_owned(), reset);
                    }
                } else {
                    self.remove_unwritten(object, site, members, cfn_name, &written);
                }
            }
        }
    }

    /// Repairs each element of a list, and removes the invalid empty ones.
    fn items(&mut self, element: Place, site: &Site<'_>, items: &mut Vec<Json>, values: Values<'_, [Value]>) {
        if matches!(element.ty, Type::Any) {
            return;
        }

        let given = values.given.unwrap_or_default();
        let patched = values.patched;
        let pairs = Pairs::of(given, patched, element, By::Index);
        let live = Lookup::of(site.live.and_then(Json::as_array).map_or(&[][..], Vec::as_slice));

        // Go backward, so that a removal does not shift the elements that are left.
        for (index, patched) in patched.iter().enumerate().rev() {
            let Some(json) = items.get_mut(index) else { continue };
            let pointer = child(&site.pointer, &index.to_string());
            let below = Site {
                rules: site.rules.element(index),
                live: live.find(json, index),
                pointer: pointer.clone(),
                pattern: format!("{}*/", site.pattern),
            };

            let given = pairs.first_of(index);
            if self.value(element, below, json, Values { given, patched }) == Outcome::Remove {
                items.remove(index);
                self.patch.discard(&pointer);
            }
        }
    }

    /// Removes a declared property, unless the program sets it or it is create-only or read-only.
    fn remove_unwritten(
        &mut self,
        object: Object,
        site: &Site<'_>,
        members: &mut JsonMap<String, Json>,
        cfn_name: &str,
        written: &Written<'_>,
    ) {
        let is_removable = object.properties.get_cfn(cfn_name).is_some_and(|found| !object.place(found).is_fixed());
        if is_removable && !written.all.contains(cfn_name) {
            self.remove(site, members, cfn_name);
        }
    }

    /// Removes a property from both the copy of the model and the patch.
    fn remove(&mut self, site: &Site<'_>, members: &mut JsonMap<String, Json>, cfn_name: &str) {
        if members.remove(cfn_name).is_some() {
            self.patch.discard(&child(&site.pointer, cfn_name));
        }
    }
}

impl Site<'_> {
    fn member(&self, name: &str) -> Self {
        Self {
            rules: self.rules.member(name),
            live: self.live.and_then(|live| live.get(name)),
            pointer: child(&self.pointer, name),
            pattern: format!("{}{name}/", self.pattern),
        }
    }
}

/// Finds the unchanged elements of a list, which may have moved.
struct Lookup<'a, T> {
    items: &'a [T],
    by_hash: OnceCell<HashSet<&'a T>>,
}

impl<'a, T: Eq + Hash> Lookup<'a, T> {
    fn of(items: &'a [T]) -> Self {
        Self { items, by_hash: OnceCell::new() }
    }

    /// The element's own `index` is tried first, to spare the hashes.
    fn find(&self, item: &T, index: usize) -> Option<&'a T> {
        let moved = || self.by_hash.get_or_init(|| self.items.iter().collect()).get(item).copied();
        self.items.get(index).filter(|other| *other == item).or_else(moved)
    }
}

impl Trigger {
    fn of(row: &Row) -> Self {
        let when = row.when.unwrap_or_default();
        let (cfn_name, pointer) = when.split_at(when.find('/').unwrap_or(when.len()));
        Self { cfn_name, pointer }
    }
}

/// The type's `excluded` rows, without those that need a change which this update does not make.
fn exclusions(resource: Resource, update: Update<'_>, patch: &Patch) -> Vec<&'static Row> {
    let has_change = |row: &Row| {
        let mut targets = row.if_changed.iter().filter_map(|path| updates::resolve(resource, path));
        let needs_removal = row.only.contains(&Only::Removal);
        targets.any(|it| omit::changes(&it, update) && (!needs_removal || lookup(update.new, &it.path).is_none()))
    };
    let has_only_tags = patch.is_within(updates::tags_name(resource).as_slice());
    // Rows about single entries are left to `excluded_entries`.
    let rows =
        updates::rows(&EXCLUDED, resource).filter(|row| row.entry.is_empty() && !(row.except_tags && has_only_tags));
    rows.filter(|row| row.if_changed.is_empty() || has_change(row)).collect()
}

/// Whether an object triggers an `excluded` row, as `VolumeType: gp2` does for the row of `Iops`.
fn applies(row: &Row, members: &JsonMap<String, Json>, written: &Written<'_>) -> bool {
    let trigger = Trigger::of(row);
    let Some(json) = members.get(trigger.cfn_name).and_then(|sibling| sibling.pointer(trigger.pointer)) else {
        return false;
    };
    if is_empty(json) {
        return false;
    }
    if row.on_change && !written.changed.contains(trigger.cfn_name) {
        return false;
    }

    // A row that lists no values applies to every value.
    if row.is.is_empty() {
        return true;
    }
    let text = match json {
        Json::String(text) => text.clone(),
        other => other.to_string(),
    };
    row.is.iter().any(|value| value.eq_ignore_ascii_case(&text))
}

/// The properties of an object that the program sets, and those of them that differ from the live model.
fn written(object: Object, site: &Site<'_>, members: &JsonMap<String, Json>, given: &Map) -> Written<'static> {
    let mut written = Written::default();
    for property in object.properties.iter().filter(|property| present(given.get(property.name())).is_some()) {
        let cfn_name = property.cfn_name();
        let Some(json) = members.get(cfn_name) else { continue };
        written.all.insert(cfn_name);

        // A write-only or masked value always differs from the live model.
        let live = site.live.and_then(|live| live.get(cfn_name));
        let is_masked = live.and_then(Json::as_str).is_some_and(|text| masks::is_mask(&text.into()));
        if !object.place(property).is_write_only() && !is_masked && live != Some(json) {
            written.changed.insert(cfn_name);
        }
    }
    written
}

/// Whether an input has only nulls, empty strings and containers of those, such as `{a: [""]}`.
fn is_empty_input(input: &Value) -> bool {
    let is_content = |part: &Value| match part {
        Value::String(text) => !text.is_empty(),
        Value::Null | Value::Array(_) | Value::Object(_) | Value::Secret(_) => false,
        _ => true,
    };
    !input.any(&is_content)
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;
    use std::hash::Hasher;

    use super::*;

    /// A number that counts its comparisons.
    struct Counted<'a>(usize, &'a Cell<usize>);

    impl PartialEq for Counted<'_> {
        fn eq(&self, other: &Self) -> bool {
            self.1.set(self.1.get() + 1);
            self.0 == other.0
        }
    }

    impl Eq for Counted<'_> {}

    impl Hash for Counted<'_> {
        fn hash<H: Hasher>(&self, state: &mut H) {
            self.0.hash(state);
        }
    }

    #[test]
    fn moved_and_changed_elements_take_a_few_comparisons_each() {
        const LENGTH: usize = 10_000;
        // A new first element moves all others, and a read in lower case differs in all.
        for (shift, expected) in [(1, LENGTH - 1), (LENGTH, 0)] {
            let count = Cell::new(0);
            let items = Vec::from_iter((0..LENGTH).map(|number| Counted(number, &count)));
            let lookup = Lookup::of(&items);

            let found = (0..LENGTH).filter_map(|index| lookup.find(&Counted(index + shift, &count), index));
            assert_eq!(found.count(), expected);
            assert!(count.get() < 3 * LENGTH, "{} comparisons", count.get());
        }
    }
}
