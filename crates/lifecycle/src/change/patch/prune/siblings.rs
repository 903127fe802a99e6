//! Removes values that no program wrote from beside a change.
//!
//! A default depends on the inputs that were beside it when AWS chose it. For example, a cluster with `minCapacity: 0`
//! gets `SecondsUntilAutoPause: 300`, which RDS rejects beside any other minimum. Without the value, the handler chooses
//! again, as it does under CloudFormation.
//!
//! Only a filled-in value goes, and only beside a changed property of a nested object. Others may go in a
//! [second attempt](super::refused). A conditionally create-only value goes only beside a change of another one, because
//! its removal could turn a harmless update into a rollout.
//!
//! A filled-in value stays at the top level, under `ignoreChanges`, and if the schema requires it or `updates.yaml`
//! lists it as `kept`.

use std::collections::HashSet;

use serde_json::{Map as JsonMap, Value as Json};
use value::{Map, PropertyPath, Value};

use crate::change::patch::Names;
use crate::change::patch::document::{Patch, child};
use crate::change::patch::merge::{Draft, Merge};
use crate::compare::input_context::InputPath;
use crate::compare::is_equivalent;
use crate::compare::pairing::three_way::{ListVersions, Pairing, Partner, has_containers};
use crate::inputs::validate::model::{Rules, is_empty};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};
use crate::state::origins::Origins;

/// One object or list that the new program has, in each of its versions.
#[derive(Clone)]
struct Site<'a, T: ?Sized> {
    old: Option<&'a T>,
    new: &'a T,
    live: &'a T,
    origins: &'a Origins,
    rules: Rules<'a>,
    /// The position in the patched model, and in the program.
    pointer: String,
    path: PropertyPath,
    at: InputPath<'a>,
}

/// One value in the old inputs, the new inputs and the live model.
#[derive(Clone, Copy)]
struct Versions<'a> {
    old: Option<&'a Value>,
    new: Option<&'a Value>,
    live: Option<&'a Value>,
}

struct Search<'a> {
    patch: &'a mut Patch,
    /// The paths whose values stay even beside a change.
    kept: Vec<PropertyPath>,
    /// The pointers of the nested objects in which the program changes a property.
    changed: &'a mut HashSet<String>,
}

/// Adds the removals to a patch that applies the program's changes, and notes the objects that those change.
pub(crate) fn remove(merge: &Merge<'_>, draft: &mut Draft) {
    let (object, view) = (merge.object(), &merge.unmasked);

    // Most updates change only top-level scalars and tags, beside which nothing goes.
    let is_nested_change = |(name, new): (&String, &Value)| {
        matches!(new.unsecret(), Value::Array(_) | Value::Object(_))
            && object.member(name).1.tags.is_none()
            && merge.old.and_then(|old| old.get(name)) != Some(new)
    };
    if !merge.new.iter().any(is_nested_change) {
        return;
    }

    let Some(patched) = draft.patch.applied_to(view.model) else { return };
    let site = Site {
        old: merge.old,
        new: merge.new,
        live: view.live,
        origins: merge.origins(view),
        rules: Rules::of(merge.options.schema).expanded(&patched),
        pointer: String::new(),
        path: PropertyPath::new(),
        at: merge.transforms.root().second,
    };

    let mut search = Search { patch: &mut draft.patch, kept: merge.kept_paths(), changed: &mut draft.changed };
    if let Json::Object(patched) = patched {
        search.members(object, &site, patched);
    }
}

impl Search<'_> {
    /// Looks for changes in an object and below it. If one of its own properties changes, the filled-in ones go.
    fn members(&mut self, object: Object, site: &Site<'_, Map>, mut patched: JsonMap<String, Json>) {
        let mut has_direct_change = false;
        let mut has_conditional_change = false;
        for property in object.properties.iter() {
            let name = property.name();
            let cfn_name = property.cfn_name();
            let place = object.place(property);
            let [old, new, live] = [site.old, Some(site.new), Some(site.live)].map(|side| present(side?.get(name)));
            if place.marks.covered(Mark::CreateOnly) || !changes(place, Versions { old, new, live }) {
                continue;
            }

            let mut is_direct = true;
            if let (Some(new), Some(live), Some(json)) = (new, live, patched.get(cfn_name)) {
                let below = site.member(Names { sdk: name, cfn: cfn_name }, new, live, json);
                is_direct = !is_changed_inside(below.new, live);
                self.value(place, &below, json);
            }
            if is_direct {
                has_direct_change = true;
                has_conditional_change |= old.into_iter().chain(new).any(|it| place.touches(it, Mark::Conditional));
            }
        }
        if !has_direct_change || site.pointer.is_empty() {
            return;
        }

        self.changed.insert(site.pointer.clone());
        for property in object.properties.iter().filter(|property| property.input() && !property.required()) {
            let name = property.name();
            let cfn_name = property.cfn_name();
            let place = object.place(property);
            let (Some(live), Some(json)) = (present(site.live.get(name)), patched.get(cfn_name)) else { continue };
            let path = site.path.join(name);
            let is_written =
                present(site.old.and_then(|old| old.get(name))).is_some() || present(site.new.get(name)).is_some();
            if *site.origins.part(name) == Origins::Filled
                && !is_written
                && (has_conditional_change || !place.touches(live, Mark::Conditional))
                && is_removable(place, live, json)
                && !self.kept.iter().any(|kept| kept.contains(&path) || path.contains(kept))
                && !site.rules.needs(cfn_name, &patched)
            {
                patched.remove(cfn_name);
                self.patch.discard(&child(&site.pointer, cfn_name));
            }
        }
    }

    /// Visits the objects at or below a changed value.
    fn value(&mut self, place: Place, site: &Site<'_, Value>, patched: &Json) {
        match (site.new, site.live, patched, place.shape(site.new)) {
            (Value::Object(new), Value::Object(live), Json::Object(patched), Shape::Declared(object)) => {
                self.members(object, &site.with(site.old.and_then(Value::as_object), new, live), patched.clone());
            }
            (Value::Array(new), Value::Array(live), Json::Array(patched), Shape::Items(element))
                // Otherwise the list is not sent, and its indexes are not the program's.
                if place.tags.is_none() && self.patch.sets(&site.pointer) =>
            {
                self.items(place, element, &site.with(site.old.and_then(Value::as_array), new, live), patched);
            }
            (Value::Object(new), Value::Object(live), _, Shape::Entries(entries)) if place.is_map_of_objects() => {
                let site = site.with(site.old.and_then(Value::as_object), new, live);
                for (key, new) in new {
                    let (Some(live), Some(json)) = (live.get(key), patched.get(key)) else { continue };
                    let below = site.member(Names::of_key(key), new, live, json);
                    if changes(entries.entry(key), below.versions()) {
                        self.value(entries.entry(key), &below, json);
                    }
                }
            }
            _ => {}
        }
    }

    fn items(&mut self, place: Place, element: Place, site: &Site<'_, [Value]>, patched: &[Json]) {
        if !has_containers(site.new) {
            return;
        }

        let olds = site.old.unwrap_or_default();
        let versions = ListVersions { place, element, old: olds, new: site.new, live: site.live };
        let partners = Pairing::of(versions, site.at).partners;

        for (index, ((new, json), partner)) in site.new.iter().zip(patched).zip(partners).enumerate() {
            let Some(Partner { live, old }) = partner else { continue };
            let below = Site {
                old: old.map(|at| olds[at].unsecret()),
                new: new.unsecret(),
                live: &site.live[live],
                origins: site.origins.part(&live.to_string()),
                rules: site.rules.element(index).expanded(json),
                pointer: child(&site.pointer, &index.to_string()),
                path: site.path.join(index),
                at: site.at.index(index),
            };
            if changes(element, below.versions()) {
                self.value(element, &below, json);
            }
        }
    }
}

impl Site<'_, Map> {
    /// Descends to a property or map entry.
    fn member<'b>(&'b self, names: Names<'b>, new: &'b Value, live: &'b Value, patched: &Json) -> Site<'b, Value> {
        let Names { sdk: name, cfn: cfn_name } = names;
        Site {
            old: self.old.and_then(|old| present(old.get(name))).map(Value::unsecret),
            new: new.unsecret(),
            live,
            origins: self.origins.part(name),
            rules: self.rules.member(cfn_name).expanded(patched),
            pointer: child(&self.pointer, cfn_name),
            path: self.path.join(name),
            at: self.at.key(name),
        }
    }
}

impl<'a> Site<'a, Value> {
    fn versions(&self) -> Versions<'a> {
        Versions { old: self.old, new: Some(self.new), live: Some(self.live) }
    }

    /// The same position, with its values narrowed to maps or lists.
    fn with<T: ?Sized>(&self, old: Option<&'a T>, new: &'a T, live: &'a T) -> Site<'a, T> {
        let Self { origins, rules, pointer, path, at, .. } = self;
        Site { old, new, live, origins, rules: rules.clone(), pointer: pointer.clone(), path: path.clone(), at: *at }
    }
}

/// Whether the program changes a value to one that AWS does not have yet.
fn changes(place: Place, versions: Versions<'_>) -> bool {
    let Versions { old, new, live } = versions;
    let is_same = |one: Option<&Value>, other: Option<&Value>| match (one, other) {
        (Some(one), Some(other)) => is_equivalent(one, other, place),
        (one, other) => one.is_none() && other.is_none(),
    };
    !is_same(old, new) && (place.is_write_only() || !is_same(live, new))
}

/// Whether a change lies within an object, or within the objects of a list, and so is not beside that value's siblings.
fn is_changed_inside(new: &Value, live: &Value) -> bool {
    match (new, live) {
        (Value::Object(_), Value::Object(_)) => true,
        (Value::Array(new), Value::Array(live)) => {
            new.len() == live.len() && live.iter().all(|item| item.as_object().is_some())
        }
        _ => false,
    }
}

/// Whether a live value has no create-only or read-only part, and does not stand for write-only values.
pub(super) fn is_removable(place: Place, live: &Value, json: &Json) -> bool {
    // An empty object may stand for write-only values, which its removal would reset.
    let hides_values =
        place.is_write_only() || (place.marks.below(Mark::WriteOnly) && json.is_object() && is_empty(json));
    !place.holds_fixed_value(live) && !hides_values
}
