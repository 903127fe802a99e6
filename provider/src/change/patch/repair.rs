//! Removes the values that no program wrote and that make the patched model invalid.
//!
//! The handler gets the live model with the patch applied, and a read often returns what a write rejects:
//!
//! | kind | example | known from |
//! |---|---|---|
//! | an empty value | `Description: ""` against a pattern, `TagFilters: [null]` | the schema, or `rejected-empty` |
//! | an excluded value | `Iops` beside `VolumeType: gp2` | the schema, or `excluded` |
//!
//! A valid empty value, such as `Block: {}`, stays. So does any other invalid value, because it may have been set
//! outside Pulumi.

use metadata::view::{Resource, Type};
use serde_json::{Map as JsonMap, Value as Json};
use value::{Map, Value};

use super::document::{Patch, child};
use super::{Update, omit, verify};
use crate::compare::input_context::InputPath;
use crate::inputs::validate::Schema;
use crate::inputs::validate::model::{Rules, Written, is_empty};
use crate::model::convert::{self, ConvertError};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};
use crate::model::resource_type::ResourceType;
use crate::model::updates::{self, EXCLUDED, REJECTED_EMPTY, Row};
use crate::state::element_matching::{Guess, inverse, partners};
use crate::state::masks;

/// Adds the removals to a patch that is otherwise complete.
pub(super) fn remove_invalid_values(
    patch: &mut Patch,
    resource_type: ResourceType,
    update: Update<'_>,
    schema: Option<&Schema>,
) -> Result<(), ConvertError> {
    // The caller reports a patch that does not apply.
    let Ok(mut model) = verify::applied(update.model, patch.operations()) else { return Ok(()) };
    let patched = convert::from_cfn(&model, resource_type.properties())?;

    let resource = resource_type.resource;
    let is_changed = |path: &&str| updates::resolve(resource, path).is_some_and(|it| omit::changes(&it, update));
    let rows = updates::rows(&EXCLUDED, resource).filter(|row| row.entry.is_empty());
    let excluded = rows.filter(|row| row.if_changed.is_empty() || row.if_changed.iter().any(is_changed)).collect();

    let rules = Rules::of(schema).expanded(&model);
    let site = Site { rules, before: Some(update.model), pointer: String::new(), pattern: String::new() };
    if let Json::Object(members) = &mut model {
        let values = Values { given: Some(update.new), patched: &patched };
        Repair { patch, resource, excluded }.members(Object::of(resource_type), &site, members, values);
    }
    Ok(())
}

/// A position in the patched model.
struct Site<'a> {
    rules: Rules<'a>,
    /// The value in the live model. A list element has one only if it is unchanged.
    before: Option<&'a Json>,
    pointer: String,
    /// The path as the tables write it, with a trailing `/`.
    pattern: String,
}

/// The value at a [`Site`], under SDK names.
struct Values<'a, T: ?Sized> {
    /// In the program.
    given: Option<&'a T>,
    /// In the patched model, before any repair.
    patched: &'a T,
}

struct Repair<'a> {
    patch: &'a mut Patch,
    resource: Resource,
    /// The `excluded` rows that this update can meet.
    excluded: Vec<&'static Row>,
}

impl Repair<'_> {
    /// Repairs the children of a value, and returns whether the value itself must be removed.
    fn value(&mut self, place: Place, site: Site<'_>, json: &mut Json, values: Values<'_, Value>) -> bool {
        if is_fixed(place) {
            return false;
        }

        let Values { given, patched } = values;
        let given = given.map(Value::unsecret);
        let site = Site { rules: site.rules.expanded(json), ..site };
        let had_items = json.as_array().is_some_and(|items| !items.is_empty());
        match (place.shape(patched), &mut *json, patched) {
            (Shape::Declared(object), Json::Object(members), Value::Object(patched)) => {
                self.members(object, &site, members, Values { given: given.and_then(Value::as_object), patched });
            }
            (Shape::Items(element), Json::Array(items), Value::Array(patched)) if place.tags.is_none() => {
                self.items(element, &site, items, Values { given: given.and_then(Value::as_array), patched });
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

        if !is_empty(json) || given.is_some_and(is_empty_input) {
            return false;
        }
        // An empty object may stand for write-only values, which its removal would reset.
        if json.is_object() && (place.is_write_only() || place.marks.below(Mark::WriteOnly)) {
            return false;
        }
        match json {
            Json::Null => !matches!(place.ty, Type::Any | Type::Union(_)),
            Json::Array(items) if had_items && items.is_empty() => true,
            _ => {
                let mut listed = updates::rows(&REJECTED_EMPTY, self.resource).flat_map(|row| row.paths);
                listed.any(|path| site.pattern.strip_suffix('/') == Some(path)) || site.rules.rejects(json)
            }
        }
    }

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
            let (name, cfn_name) = (property.name(), property.cfn_name());
            let Some(json) = members.get_mut(cfn_name) else { continue };
            let values =
                Values { given: present(given.get(name)), patched: values.patched.get(name).unwrap_or(&Value::Null) };
            // A required value can be removed only with its parent.
            if self.value(object.place(property), site.member(cfn_name), json, values) && !site.rules.requires(cfn_name)
            {
                self.remove(site, members, cfn_name);
            }
        }

        let written = written(object, site, members, given);
        for cfn_name in site.rules.excluded(members, &written) {
            self.remove_filled_in(object, site, members, cfn_name, &written);
        }

        // If two properties exclude each other, the one that the program sets wins.
        let mut rows = self.excluded.clone();
        rows.sort_by_key(|row| !written.all.contains(source_of(row).0));
        for row in rows {
            if !applies(row, members, &written) {
                continue;
            }
            for cfn_name in row.paths.iter().filter_map(|path| path.strip_prefix(&site.pattern)) {
                self.remove_filled_in(object, site, members, cfn_name, &written);
            }
        }
    }

    fn items(&mut self, element: Place, site: &Site<'_>, items: &mut Vec<Json>, values: Values<'_, [Value]>) {
        if matches!(element.ty, Type::Any) {
            return;
        }

        let (given, patched) = (values.given.unwrap_or_default(), values.patched);
        let owners = inverse(&partners(given, patched, element, Guess::ByIndex, InputPath::NOWHERE), patched.len());
        let before = site.before.and_then(Json::as_array).map_or(&[][..], Vec::as_slice);
        // Go backward, so that a removal does not shift the elements that are left.
        for (index, (patched, owner)) in patched.iter().zip(owners).enumerate().rev() {
            let Some(json) = items.get_mut(index) else { continue };
            let pointer = child(&site.pointer, &index.to_string());
            let below = Site {
                rules: site.rules.element(index),
                before: before.get(index).into_iter().chain(before).find(|item| *item == json),
                pointer: pointer.clone(),
                pattern: format!("{}*/", site.pattern),
            };
            if self.value(element, below, json, Values { given: owner.and_then(|owner| given.get(owner)), patched }) {
                items.remove(index);
                self.patch.discard(&pointer);
            }
        }
    }

    fn remove_filled_in(
        &mut self,
        object: Object,
        site: &Site<'_>,
        members: &mut JsonMap<String, Json>,
        cfn_name: &str,
        written: &Written<'_>,
    ) {
        let is_removable = object.properties.get_cfn(cfn_name).is_some_and(|found| !is_fixed(object.place(found)));
        if is_removable && !written.all.contains(cfn_name) {
            self.remove(site, members, cfn_name);
        }
    }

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
            before: self.before.and_then(|before| before.get(name)),
            pointer: child(&self.pointer, name),
            pattern: format!("{}{name}/", self.pattern),
        }
    }
}

/// Splits a row's `when` into the sibling property and the pointer below it.
fn source_of(row: &Row) -> (&'static str, &'static str) {
    let when = row.when.unwrap_or_default();
    when.split_at(when.find('/').unwrap_or(when.len()))
}

fn applies(row: &Row, members: &JsonMap<String, Json>, written: &Written<'_>) -> bool {
    let (name, below) = source_of(row);
    let Some(source) = members.get(name).and_then(|source| source.pointer(below)) else { return false };
    let text = || source.as_str().map_or_else(|| source.to_string(), str::to_owned);
    !is_empty(source)
        && (!row.on_change || written.changed.contains(name))
        && (row.is.is_empty() || row.is.iter().any(|value| value.eq_ignore_ascii_case(&text())))
}

fn written(object: Object, site: &Site<'_>, members: &JsonMap<String, Json>, given: &Map) -> Written<'static> {
    let mut written = Written::default();
    for property in object.properties.iter().filter(|property| present(given.get(property.name())).is_some()) {
        let cfn_name = property.cfn_name();
        let Some(json) = members.get(cfn_name) else { continue };
        written.all.insert(cfn_name);
        // A write-only or masked value always differs from the live model.
        let before = site.before.and_then(|before| before.get(cfn_name));
        let is_masked = before.and_then(Json::as_str).is_some_and(|text| masks::is_mask(&text.into()));
        if !object.place(property).is_write_only() && !is_masked && before != Some(json) {
            written.changed.insert(cfn_name);
        }
    }
    written
}

/// Whether the value is create-only or read-only, and so is never repaired.
fn is_fixed(place: Place) -> bool {
    place.marks.covered(Mark::CreateOnly) || place.marks.covered(Mark::ReadOnly)
}

fn is_empty_input(input: &Value) -> bool {
    !input.any(&|part| match part {
        Value::String(text) => !text.is_empty(),
        other => !matches!(other, Value::Null | Value::Array(_) | Value::Object(_) | Value::Secret(_)),
    })
}
