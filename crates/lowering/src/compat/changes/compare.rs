//! Compares two inventories.

use super::renames::Renames;
use super::{Base, Change, Changes, Impact, Kind, marks, unions};
use crate::compat::inventory::{Inventory, Members, PropertyFacts, ResourceFacts, TypeFacts, map_tokens};
use litemap::LiteMap;
use std::collections::{BTreeMap, BTreeSet};

impl Changes {
    /// Returns the changes from `before`, a baseline of kind `base`, to `after`.
    pub fn between(base: Base, before: &Inventory, after: &Inventory) -> Changes {
        let renames = Renames::find(before, after);
        let mut comparison = Comparison { base, before, after, renames, changes: Vec::new() };
        comparison.resources();
        comparison.functions();
        comparison.types();
        let mut changes = comparison.changes;
        changes.sort_unstable();
        Changes { base, limits: base.limits(), changes }
    }
}

struct Comparison<'i> {
    base: Base,
    before: &'i Inventory,
    after: &'i Inventory,
    renames: Renames,
    changes: Vec<Change>,
}

impl Comparison<'_> {
    fn record(&mut self, change: Change) {
        self.changes.push(change);
    }

    fn resources(&mut self) {
        let (before, after) = (self.before, self.after);
        let rename_targets: BTreeSet<String> = self.renames.resources.values().cloned().collect();
        for (token, old) in &before.resources {
            let new_token = self.renames.resources.get(token).unwrap_or(token).clone();
            let Some(new) = after.resources.get(&new_token) else {
                let reason = old.cfn_type.as_ref().and_then(|name| after.left_out.get(name));
                let removed = Change::new(Kind::ResourceRemoved, token);
                self.record(removed.with_values("", reason.map_or("", String::as_str)));
                continue;
            };
            if new_token != *token {
                self.record(Change::new(Kind::ResourceRenamed, &new_token).with_values(token, &new_token));
            }
            self.resource(&new_token, old, new);
        }
        for token in after.resources.keys().filter(|token| !before.resources.contains_key(*token)) {
            if !rename_targets.contains(token) {
                self.record(Change::new(Kind::ResourceAdded, token));
            }
        }
    }

    fn resource(&mut self, token: &str, old: &ResourceFacts, new: &ResourceFacts) {
        match (&old.getter, &new.getter) {
            (Some(getter), None) => self.record(Change::new(Kind::FunctionRemoved, getter)),
            (None, Some(getter)) => self.record(Change::new(Kind::FunctionAdded, getter)),
            (Some(_), Some(_)) | (None, None) => {}
        }
        self.members(token, &old.properties, &new.properties);

        let marks = marks::changes(self.base, token, (self.before, old), (self.after, new));
        let is_reported =
            |name: &str, kind| marks.iter().any(|mark| mark.kind == kind && mark.path.as_deref() == Some(name));
        if self.base != Base::NameLock {
            for (name, old, new) in common(&old.properties, &new.properties) {
                // Do not repeat a change that is already reported as read-only.
                match (old.input, new.input) {
                    (true, false) if !is_reported(name, Kind::NewlyReadOnly) => {
                        self.changes.push(Change::new(Kind::NoLongerInput, token).at(name));
                    }
                    (false, true) if !is_reported(name, Kind::NoLongerReadOnly) => {
                        self.changes.push(Change::new(Kind::BecameInput, token).at(name));
                    }
                    _ => {}
                }
                match (old.always, new.always) {
                    (true, false) => self.changes.push(Change::new(Kind::NoLongerAlways, token).at(name)),
                    (false, true) => self.changes.push(Change::new(Kind::NowAlways, token).at(name)),
                    _ => {}
                }
            }
            self.identifier(token, old, new);
        }
        self.changes.extend(marks);
    }

    fn identifier(&mut self, token: &str, old: &ResourceFacts, new: &ResourceFacts) {
        let (old, new) = match self.base {
            Base::Inventory => (old.identifier.join("|"), new.identifier.join("|")),
            // The identifier comes from the getter, which uses `id` rather than `awsId`.
            Base::PackageSchema if old.getter.is_some() && new.getter.is_some() => {
                let getter_inputs: Vec<&str> =
                    new.identifier.iter().map(|name| if name == "awsId" { "id" } else { name }).collect();
                (old.identifier.join("|"), getter_inputs.join("|"))
            }
            Base::PackageSchema | Base::NameLock => return,
        };
        if old != new {
            self.record(Change::new(Kind::IdentifierChanged, token).with_values(&old, &new));
        }
    }

    fn functions(&mut self) {
        let (before, after) = (self.before, self.after);
        before
            .functions
            .difference(&after.functions)
            .for_each(|token| self.record(Change::new(Kind::FunctionRemoved, token)));
        after
            .functions
            .difference(&before.functions)
            .for_each(|token| self.record(Change::new(Kind::FunctionAdded, token)));
    }

    fn types(&mut self) {
        let (before, after) = (self.before, self.after);
        let rename_targets: BTreeSet<String> = self.renames.types.values().cloned().collect();
        for (token, old) in &before.types {
            let new_token = self.renames.types.get(token).unwrap_or(token).clone();
            let Some(new) = after.types.get(&new_token) else {
                self.record(Change::new(Kind::TypeRemoved, token));
                continue;
            };
            if new_token != *token {
                self.record(Change::new(Kind::TypeRenamed, &new_token).with_values(token, &new_token));
            }
            match (old, new) {
                (TypeFacts::Object(old), TypeFacts::Object(new)) => {
                    self.members(&new_token, old, new);
                    if self.base == Base::PackageSchema {
                        self.nested_marks(&new_token, old, new);
                    }
                }
                (TypeFacts::Enum(old), TypeFacts::Enum(new)) => self.enum_members(&new_token, old, new),
                _ => self.record(Change::new(Kind::TypeReplaced, &new_token)),
            }
        }
        for token in after.types.keys().filter(|token| !before.types.contains_key(*token)) {
            if !rename_targets.contains(token) {
                self.record(Change::new(Kind::TypeAdded, token));
            }
        }
    }

    /// Compares nested `replaceOnChanges` flags, for a baseline without path lists.
    fn nested_marks(&mut self, token: &str, old: &Members, new: &Members) {
        for (name, old, new) in common(old, new) {
            match (old.replaces, new.replaces) {
                (false, true) => self.changes.push(Change::new(Kind::NewlyCreateOnly, token).at(name)),
                (true, false) => self.changes.push(Change::new(Kind::NoLongerCreateOnly, token).at(name)),
                _ => {}
            }
        }
    }

    /// Compares the properties of a resource or object type.
    fn members(&mut self, token: &str, old: &Members, new: &Members) {
        // A renamed type is gone from `after`, so equal members cannot refer to one.
        if old == new {
            return;
        }

        let renamed = match self.base {
            Base::Inventory | Base::NameLock => renamed_members(old, new),
            Base::PackageSchema => BTreeMap::new(),
        };
        for (name, old) in old {
            let new_name = renamed.get(name.as_str()).copied().unwrap_or(name);
            let Some(new) = new.get(new_name) else {
                self.record(Change::new(Kind::PropertyRemoved, token).at(name));
                continue;
            };

            if new_name != name {
                self.record(Change::new(Kind::PropertyRenamed, token).at(new_name).with_values(name, new_name));
            } else if self.base != Base::PackageSchema && old.cfn_name != new.cfn_name {
                let redirected = Change::new(Kind::PropertyRedirected, token).at(name);
                self.record(redirected.with_values(&old.cfn_name, &new.cfn_name));
            }

            if self.base == Base::NameLock {
                continue;
            }
            let old_type = map_tokens(&old.ty, |token| {
                self.renames.types.get(token).map_or_else(|| token.to_owned(), Clone::clone)
            });
            if old_type != new.ty {
                let mut change = Change::new(Kind::Retyped, token).at(new_name).with_values(&old.ty, &new.ty);
                if unions::is_widened(&old_type, &new.ty) {
                    (change.impact, change.why) = (Impact::Compatible, "It still accepts every value that it did.");
                }
                self.record(change);
            }

            match (old.required, new.required) {
                (false, true) => self.record(Change::new(Kind::NewlyRequired, token).at(new_name)),
                // The loss of an input is reported separately.
                (true, false) if new.input => self.record(Change::new(Kind::NoLongerRequired, token).at(new_name)),
                _ => {}
            }
        }

        let rename_targets: BTreeSet<&str> = renamed.into_values().collect();
        for (name, property) in new.iter().filter(|(name, _)| !old.contains_key(*name)) {
            if !rename_targets.contains(name.as_str()) {
                let is_required = property.required && self.base != Base::NameLock;
                let kind = if is_required { Kind::RequiredPropertyAdded } else { Kind::PropertyAdded };
                self.record(Change::new(kind, token).at(name));
            }
        }
    }

    fn enum_members(&mut self, token: &str, old: &LiteMap<String, String>, new: &LiteMap<String, String>) {
        for (value, old_name) in old {
            match new.get(value) {
                None => self.record(Change::new(Kind::MemberRemoved, token).at(value)),
                Some(new_name) if new_name != old_name => {
                    self.record(Change::new(Kind::MemberRenamed, token).at(value).with_values(old_name, new_name));
                }
                Some(_) => {}
            }
        }
        for value in new.keys().filter(|value| !old.contains_key(*value)) {
            self.record(Change::new(Kind::MemberAdded, token).at(value));
        }
    }
}

/// Maps old to new SDK names of the same CloudFormation property.
fn renamed_members<'m>(old: &'m Members, new: &'m Members) -> BTreeMap<&'m str, &'m str> {
    let added: BTreeMap<&str, &str> = new
        .iter()
        .filter(|(name, _)| !old.contains_key(*name))
        .map(|(name, property)| (property.cfn_name.as_str(), name.as_str()))
        .collect();
    old.iter()
        .filter(|(name, _)| !new.contains_key(*name))
        .filter_map(|(name, property)| Some((name.as_str(), *added.get(property.cfn_name.as_str())?)))
        .collect()
}

/// Returns the properties present in both versions.
fn common<'m>(
    old: &'m Members,
    new: &'m Members,
) -> impl Iterator<Item = (&'m str, &'m PropertyFacts, &'m PropertyFacts)> {
    old.iter().filter_map(|(name, old)| Some((name.as_str(), old, new.get(name)?)))
}
