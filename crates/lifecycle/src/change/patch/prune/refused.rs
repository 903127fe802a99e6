//! Removes the values that no program wrote and that AWS's refusal of the first attempt points to.
//!
//! Under Cloud Control an omission is a removal, so the rules are narrow:
//!
//! | the value | goes if |
//! |---|---|
//! | was filled in, at any depth | the refusal names the property or quotes its value |
//! | was filled in, and its name starts with that of a feature that the update turns off | AWS refuses the update for any reason |
//! | is directly beside a changed property of a nested object, where the Go provider always drops it | the refusal names it |
//! | violates the schema | the refusal names it |
//! | is an empty list, map or string | AWS refuses the update for any reason |
//! | is exactly a default under `rejected-defaults` in `updates.yaml`, such as an endpoint's full-access policy | the refusal has the row's word |
//! | has a key that the refusal calls extraneous | always |
//!
//! Errors contain words such as "name" and "type" for many reasons. A property whose name is one word therefore counts
//! as named only at the top level, in an object that the program changes, or if the refusal also names an object around
//! it.
//!
//! A refusal may well name a setting such as `DeletionProtection`, and the refusal of a public ACL names the bucket's
//! public access block. So only the last row applies to a value whose name is `protective` in `updates.yaml`, unless
//! it is an empty string or the update turns its feature off. A list that has items stays too, because they may be other resources.
//!
//! Reads return empty values for "not set", and many handlers refuse them without naming them. An empty object stays,
//! because it can be a setting, as `Block: {}` is. Unless the refusal names an object around it, an empty value also
//! stays if it is conditionally create-only, if its object would become empty, or if a second attempt would repeat an
//! action.
//!
//! A value such as `NoEncryptionConfig` only states the absence of a protection, and is listed as `not-protective`.
//! That is never inferred from `false`, because `PubliclyAccessible: false` protects.

use std::collections::HashSet;

use metadata::view::{Property, Type};
use serde_json::Value as Json;
use value::{PropertyPath, Value};

use super::siblings::is_removable;
use crate::change::patch::Names;
use crate::change::patch::document::{Patch, child};
use crate::change::patch::merge::{Draft, Merge};
use crate::compare::pairing::{By, Pairs};
use crate::inputs::validate::model::Rules;
use crate::model::convert::{self, ConvertError};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, items, member};
use crate::model::updates::{self, NOT_PROTECTIVE, REJECTED_DEFAULTS, Row};
use crate::state::origins::Origins;

/// AWS's message about the first attempt.
#[derive(Clone, Copy)]
pub(crate) struct Refusal<'a> {
    pub(crate) message: &'a str,
    /// Whether the message has the words of a property's name.
    pub(crate) names: &'a dyn Fn(&str) -> bool,
}

impl Refusal<'_> {
    /// Whether Cloud Control refused an operation for the read-only values below its path.
    pub(crate) fn is_about_read_only(self) -> bool {
        self.message.contains("readOnlyProperties")
    }

    fn calls_extraneous(self, prefix: &str, key: &str) -> bool {
        self.message.contains(&format!("{prefix}extraneous key [{key}]"))
    }

    /// Whether the message has the value in quotes, or as a word that no sentence would have.
    fn quotes(self, json: &Json) -> bool {
        let text = match json {
            Json::String(text) if !text.is_empty() => text.clone(),
            Json::Number(number) => number.to_string(),
            _ => return false,
        };

        // For example, `gp3` and `STANDARD` are distinctive, but `default` and `300` are not.
        let is_distinctive = text.len() > 2
            && text.contains(char::is_alphabetic)
            && (text.contains(char::is_numeric) || !text.contains(char::is_lowercase));
        let is_word = |character: Option<char>| character.is_some_and(|it| it.is_alphanumeric() || "_-".contains(it));
        self.message.match_indices(&text).any(|(start, _)| {
            let before = self.message[..start].chars().next_back();
            let after = self.message[start + text.len()..].chars().next();
            let is_quoted =
                matches!((before, after), (Some('\''), Some('\'')) | (Some('"'), Some('"')) | (Some('['), Some(']')));
            is_quoted || (is_distinctive && !is_word(before) && !is_word(after))
        })
    }
}

/// A value of the patched model.
#[derive(Clone)]
struct Site<'a> {
    json: &'a Json,
    /// The same under SDK names.
    patched: &'a Value,
    old: Option<&'a Value>,
    new: Option<&'a Value>,
    live: Option<&'a Value>,
    origins: &'a Origins,
    rules: Rules<'a>,
    pointer: String,
    path: PropertyPath,
    /// The name of the innermost property around it.
    name: &'a str,
    /// Whether the refusal names an object around it.
    is_in_named_object: bool,
    /// Whether it is a protection, such as encryption, or part of one.
    protects: bool,
}

/// The relation of a property to the switches beside it that the update turns off.
#[derive(Clone, Copy)]
struct Feature {
    /// The property is named after one, as `performanceInsightsKmsKeyId` is after `enablePerformanceInsights`.
    is_switched_off: bool,
    /// The property or its object is named after one, or the switch is a nested object's own `enabled`.
    is_feature_off: bool,
}

struct Search<'a> {
    patch: &'a mut Patch,
    refusal: Refusal<'a>,
    /// The paths that are ignored or that the handler needs.
    kept: Vec<PropertyPath>,
    /// The pointers of the values that state the absence of a protection, without the leading `/`.
    not_protective: Vec<&'static str>,
    /// The `rejected-defaults` rows whose word the refusal has.
    rejected_defaults: Vec<&'static Row>,
    /// The pointers of the nested objects in which the program changes a property.
    changed: &'a HashSet<String>,
    /// Whether a second attempt does harm, so that a guess is no reason for one.
    repeats_action: bool,
}

/// Adds the removals to a patch that is otherwise complete.
pub(crate) fn remove(merge: &Merge<'_>, draft: &mut Draft) -> Result<(), ConvertError> {
    let Some(refusal) = merge.options.refusal else { return Ok(()) };
    let (resource, object, view) = (merge.resource(), merge.object(), &merge.read);

    let Some(json) = draft.patch.applied_to(view.model) else { return Ok(()) };
    let patched = convert::from_cfn(&json, object.properties)?.into();

    let [old, new, live] = [merge.old, Some(merge.new), Some(view.live)].map(|side| side.cloned().map(Value::from));
    let site = Site {
        json: &json,
        patched: &patched,
        old: old.as_ref(),
        new: new.as_ref(),
        live: live.as_ref(),
        origins: merge.origins(view),
        rules: Rules::of(merge.options.schema).expanded(&json),
        pointer: String::new(),
        path: PropertyPath::new(),
        name: "",
        is_in_named_object: false,
        protects: false,
    };

    let not_protective = updates::rows(&NOT_PROTECTIVE, resource).flat_map(|row| row.paths).copied().collect();
    let kept = merge.kept_paths();
    let message = refusal.message.to_lowercase();
    let is_mentioned = |row: &&Row| row.mentions.is_some_and(|word| message.contains(word));
    let rejected_defaults = updates::rows(&REJECTED_DEFAULTS, resource).filter(is_mentioned).collect();
    let Draft { patch, changed, repeats_action, .. } = draft;
    Search { patch, refusal, kept, not_protective, rejected_defaults, changed, repeats_action: *repeats_action }
        .members(object, &site);
    Ok(())
}

impl Search<'_> {
    fn members(&mut self, object: Object, site: &Site<'_>) {
        // The properties that are left so far, which decide whether the schema needs the next one.
        let Some(mut members) = site.json.as_object().cloned() else { return };
        let switches = switches_turned_off(object, site);

        for (cfn_name, json) in site.json.as_object().into_iter().flatten() {
            let may_guess = !self.repeats_action && (site.pointer.is_empty() || members.len() > 1);
            let Some(property) = object.properties.get_cfn(cfn_name) else {
                // A read can have properties that are newer than the schema.
                let path = site.path.join(cfn::naming::to_sdk(cfn_name));
                let is_empty = json.as_array().is_some_and(Vec::is_empty) || json.as_str() == Some("");
                let is_suspect = is_empty && may_guess && !site.protects && !self.is_kept(&path);
                if is_suspect || self.refusal.calls_extraneous("", cfn_name) {
                    members.remove(cfn_name);
                    self.discard(&child(&site.pointer, cfn_name), &path);
                }
                continue;
            };

            let name = property.name();
            let place = object.place(property);
            let Some(mut below) = site.member(Names { sdk: name, cfn: cfn_name }, json) else { continue };
            if place.is_fixed() {
                continue;
            }

            let is_switched_off = switches.iter().any(|stem| !stem.is_empty() && starts_with(name, stem));
            let is_feature_off =
                is_switched_off || switches.iter().any(|stem| !site.name.is_empty() && starts_with(site.name, stem));
            let is_exempt = is_feature_off || self.not_protective.contains(&below.pointer.trim_start_matches('/'));
            below.protects = !is_exempt && (site.protects || updates::protects(name));
            below.is_in_named_object =
                site.is_in_named_object || (!site.name.is_empty() && (self.refusal.names)(site.name));
            below.name = name;

            let is_optional = below.old.or(below.new).is_none()
                && !property.required()
                && is_removable(place, below.patched, json)
                && !self.is_kept(&below.path);
            let may_guess = may_guess && !place.marks.covered(Mark::Conditional);
            let is_suspect = is_unset(property, &below) && (may_guess || below.is_in_named_object);
            if is_optional
                && (is_suspect
                    || self.is_pointed_to(property, site, &below, Feature { is_switched_off, is_feature_off }))
                && !site.rules.needs(cfn_name, &members)
            {
                members.remove(cfn_name);
                self.discard(&below.pointer, &below.path);
            } else {
                self.value(place, &below);
            }
        }
    }

    /// Applies the module's table, except for its row about empty values, to a property that no program wrote.
    fn is_pointed_to(&self, property: Property, parent: &Site<'_>, site: &Site<'_>, feature: Feature) -> bool {
        let Feature { is_switched_off, is_feature_off } = feature;
        if self.refusal.calls_extraneous(&format!("#{}: ", parent.pointer), property.cfn_name()) {
            return true;
        }

        let path = site.pointer.trim_start_matches('/');
        if !site.protects
            && self.rejected_defaults.iter().any(|row| row.paths.contains(&path) && row.selects(site.json))
        {
            return true;
        }

        let has_protection =
            |part: &Value| part.as_object().is_some_and(|it| it.keys().any(|name| updates::protects(name)));
        // A list may hold other resources, such as the policies of a role.
        let has_entries = |part: &Value| part.as_array().is_some_and(|items| !items.is_empty());
        if site.protects || (!is_feature_off && site.patched.any(&has_protection)) || site.patched.any(&has_entries) {
            return false;
        }

        // Messages have words such as "name" and "type" for any reason, so those need their object too.
        let is_specific = site.name.contains(char::is_uppercase) || site.is_in_named_object || parent.old != parent.new;
        let is_named = (is_specific || parent.pointer.is_empty()) && (self.refusal.names)(site.name);

        if *site.origins == Origins::Filled && (is_named || is_switched_off || self.refusal.quotes(site.json)) {
            return true;
        }
        if is_named && self.changed.contains(&parent.pointer) {
            return true;
        }
        is_named && !site.json.is_object() && site.rules.rejects(site.json)
    }

    fn value(&mut self, place: Place, site: &Site<'_>) {
        match (place.shape(site.patched), site.json) {
            (Shape::Declared(object), _) => self.members(object, site),
            (Shape::Entries(entries), Json::Object(members)) if place.is_map_of_objects() => {
                for (key, json) in members {
                    if let Some(below) = site.member(Names::of_key(key), json) {
                        self.value(entries.entry(key), &below);
                    }
                }
            }
            (Shape::Items(element), Json::Array(models)) => {
                let [patched, old, new, live] = [Some(site.patched), site.old, site.new, site.live].map(items);
                let [old_to_patched, new_to_patched] =
                    [old, new].map(|side| Pairs::of(side, patched, element, By::Alignment));
                let patched_to_live = Pairs::of(patched, live, element, By::Edit(place));

                for (index, (json, patched)) in models.iter().zip(patched).enumerate() {
                    let is_owned = new_to_patched.first_of(index).is_some() && place.tags.is_none();
                    let origins = match patched_to_live.second_index(index) {
                        Some(at) if is_owned => site.origins.part(&at.to_string()),
                        _ => &Origins::Foreign,
                    };
                    let below = Site {
                        json,
                        patched,
                        old: old_to_patched.first_of(index),
                        // An element that was paired with none may still be the program's.
                        new: new_to_patched.first_of(index).or_else(|| new.get(index)),
                        live: patched_to_live.second_of(index),
                        origins,
                        rules: site.rules.element(index).expanded(json),
                        pointer: child(&site.pointer, &index.to_string()),
                        path: site.path.join(index),
                        ..site.clone()
                    };
                    self.value(element, &below);
                }
            }
            _ => {}
        }
    }

    fn is_kept(&self, path: &PropertyPath) -> bool {
        self.kept.iter().any(|kept| kept.contains(path) || path.contains(kept))
    }

    fn discard(&mut self, pointer: &str, path: &PropertyPath) {
        self.patch.discard(pointer);
        self.patch.refused.push(path.to_string());
    }
}

impl<'a> Site<'a> {
    /// Descends to a property or map entry.
    fn member(&self, names: Names<'_>, json: &'a Json) -> Option<Self> {
        let Names { sdk: name, cfn: cfn_name } = names;
        let [old, new, live] = [self.old, self.new, self.live].map(|side| member(side, name));
        Some(Self {
            json,
            patched: self.patched.get(name)?,
            old,
            new,
            live,
            origins: self.origins.part(name),
            rules: self.rules.member(cfn_name).expanded(json),
            pointer: child(&self.pointer, cfn_name),
            path: self.path.join(name),
            ..self.clone()
        })
    }
}

/// Whether a value is empty and protects nothing. An empty list can protect, by allowing nothing.
fn is_unset(property: Property, site: &Site<'_>) -> bool {
    match site.json {
        Json::String(text) => text.is_empty(),
        Json::Array(items) => items.is_empty() && !site.protects,
        Json::Object(entries) => entries.is_empty() && matches!(property.ty(), Type::Map(_)) && !site.protects,
        Json::Null | Json::Bool(_) | Json::Number(_) => false,
    }
}

/// The features whose switch the program turns off or removes: `performanceInsights` for `performanceInsightsEnabled` or
/// `enablePerformanceInsights`, and the empty name for `enabled`.
fn switches_turned_off(object: Object, site: &Site<'_>) -> Vec<&'static str> {
    let is_on = |side: Option<&Value>, name| side.and_then(|side| side.unsecret().get(name)?.unsecret().as_bool());
    let turned_off = object.properties.iter().map(Property::name).filter(|name| {
        let new = is_on(site.new, *name);
        is_on(site.live, name) == Some(true) && new != Some(true) && new != is_on(site.old, name)
    });

    let stem = |name: &'static str| {
        let stem = name
            .strip_suffix("Enabled")
            .or_else(|| name.strip_prefix("enabled"))
            .or_else(|| name.strip_prefix("enable"));
        stem.unwrap_or(name)
    };
    turned_off.map(stem).collect()
}

fn starts_with(name: &str, stem: &str) -> bool {
    name.get(..stem.len()).is_some_and(|start| start.eq_ignore_ascii_case(stem))
}
