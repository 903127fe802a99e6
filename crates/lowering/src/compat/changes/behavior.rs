//! Detects retired and restored resources, and changes to handlers, getters and replacement behavior.

use std::collections::BTreeSet;

use metadata::model::ReplacementStrategy;
use serde::Serialize;

use super::marks::exists;
use super::review::Section::{self, Breaking, Compatible};
use super::review::{Category, Entry};
use super::unions::is_widened;
use crate::compat::behavior::Behavior;
use crate::compat::inventory::{Inventory, ResourceFacts};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum BehaviorKind {
    ResourceRetired,
    HandlerRemoved,
    MayNowReplace,
    ReplacementOrderChanged,
    ArgumentsChanged,
    ResultChanged,
    ResourceRestored,
    HandlerAdded,
    NoLongerMayReplace,
}

impl BehaviorKind {
    /// Returns the section, the label and the consequence for users.
    pub(super) fn describe(self) -> (Section, &'static str, &'static str) {
        match self {
            Self::ResourceRetired => {
                (Breaking, "resource retired", "It stays in the SDKs, deprecated, but AWS may reject requests for it.")
            }
            Self::HandlerRemoved => {
                (Breaking, "handler removed", "The operation is unsupported. Without `update`, every change replaces.")
            }
            Self::MayNowReplace => {
                (Breaking, "newly conditionally create-only", "Some changes to it now need a replacement.")
            }
            Self::ReplacementOrderChanged => {
                (Breaking, "replacement order changed", "Replacements may now cause downtime or name conflicts.")
            }
            Self::ArgumentsChanged => {
                (Breaking, "function arguments changed", "Programs that call it no longer compile.")
            }
            Self::ResultChanged => (Breaking, "function result changed", "Programs that read it may not compile."),
            Self::ResourceRestored => (Compatible, "resource restored", "It has a schema again."),
            Self::HandlerAdded => (Compatible, "handler added", "The operation is supported now."),
            Self::NoLongerMayReplace => {
                (Compatible, "no longer conditionally create-only", "Changing it updates the resource in place.")
            }
        }
    }

    fn entry(self, token: &str, path: Option<&String>) -> Entry {
        Entry::new(Category::Behavior(self), token, path.map(String::as_str))
    }
}

/// Compares the resources that are in both versions.
pub(super) fn changes(
    (old_api, old_behavior): (&Inventory, &Behavior),
    (new_api, new_behavior): (&Inventory, &Behavior),
) -> Vec<Entry> {
    let mut entries = Vec::new();
    for (token, old_facts) in &old_api.resources {
        let Some(new_facts) = new_api.resources.get(token) else { continue };
        let (old, new) = (old_behavior.resource(token), new_behavior.resource(token));
        entries.extend(getter_changes(old_facts, new_facts, |name| old.retained_getter_outputs.contains(name)));

        if old.retired != new.retired {
            let kind = if new.retired { BehaviorKind::ResourceRetired } else { BehaviorKind::ResourceRestored };
            entries.push(kind.entry(token, None));
            continue;
        }

        // Comparing in both directions finds the breaking changes, then their compatible opposites.
        for (from, to, api, facts, handler_kind, path_kind) in [
            (&old, &new, old_api, old_facts, BehaviorKind::HandlerRemoved, BehaviorKind::MayNowReplace),
            (&new, &old, new_api, new_facts, BehaviorKind::HandlerAdded, BehaviorKind::NoLongerMayReplace),
        ] {
            let handlers = to.missing_handlers.difference(&from.missing_handlers);
            entries.extend(handlers.map(|name| handler_kind.entry(token, Some(name))));
            // A move to or from the create-only list is reported as a change of that list.
            let paths = to.conditional_create_only.difference(&from.conditional_create_only);
            let paths = paths.filter(|path| exists(api, facts, path) && !facts.create_only.contains(*path));
            entries.extend(paths.map(|path| path_kind.entry(token, Some(path))));
        }

        if old.replacement_strategy != new.replacement_strategy {
            let [before, after] = [old, new].map(|side| Some(order(side.replacement_strategy).to_owned()));
            entries.push(Entry { before, after, ..BehaviorKind::ReplacementOrderChanged.entry(token, None) });
        }
    }
    entries
}

/// A getter takes the resource's identifier, and returns its properties that are neither create-only nor write-only.
fn getter_changes(old: &ResourceFacts, new: &ResourceFacts, is_retained: impl Fn(&String) -> bool) -> Vec<Entry> {
    let (Some(_), Some(getter)) = (&old.getter, &new.getter) else { return Vec::new() };
    let ty = |facts: &ResourceFacts, name: &String| facts.properties.get(name).map(|property| property.ty.clone());
    let [before, after] = [old, new].map(|facts| {
        let argument = |name: &String| {
            format!("{}: {}", if name == "awsId" { "id" } else { name }, ty(facts, name).unwrap_or_default())
        };
        BTreeSet::from_iter(facts.identifier.iter().map(argument))
    });
    let mut entries = Vec::new();
    if before != after {
        let [before, after] = [before, after].map(|arguments| Some(Vec::from_iter(arguments).join(", ")));
        entries.push(Entry { before, after, ..BehaviorKind::ArgumentsChanged.entry(getter, None) });
    }
    let is_result =
        |name: &&String| !(old.create_only.contains(*name) || old.write_only.contains(*name)) || is_retained(name);
    for name in old.properties.keys().filter(is_result) {
        let (before, after) = (ty(old, name), ty(new, name));
        if before != after && !before.as_ref().zip(after.as_ref()).is_some_and(|(old, new)| is_widened(old, new)) {
            entries.push(Entry { before, after, ..BehaviorKind::ResultChanged.entry(getter, Some(name)) });
        }
    }
    entries
}

fn order(strategy: Option<ReplacementStrategy>) -> &'static str {
    match strategy {
        Some(ReplacementStrategy::DeleteThenCreate) => "delete first",
        Some(ReplacementStrategy::CreateThenDelete) => "create first",
        None => "unspecified",
    }
}
