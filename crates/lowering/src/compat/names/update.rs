//! Updates the name lock after a run and removes names from it.

use super::{Claims, LockedMembers, LockedModule, LockedResource, LockedType, Member, NameLock, TypeKind, parts};
use crate::compat::inventory::{Inventory, Members, PropertyFacts, ResourceFacts, TypeFacts};
use crate::package::tokens::PACKAGE;
use litemap::LiteMap;
use std::collections::BTreeMap;

/// The result of [`NameLock::forget`].
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Forgotten {
    /// Number of names dropped from the lock.
    pub names: usize,
    /// The dropped names that were marked as removed, and are therefore recorded nowhere else.
    pub gone: Vec<String>,
}

impl NameLock {
    /// Adds the names in `inventory` and marks the others as removed. No name leaves the lock.
    ///
    /// Removing a token does not mark its members.
    pub fn after(mut self, claims: &BTreeMap<String, Claims>, inventory: &Inventory) -> NameLock {
        for module in self.modules.values_mut() {
            module.functions.values_mut().for_each(|gone| *gone = true);
            module.resources.values_mut().for_each(|resource| resource.gone = true);
            module.types.values_mut().for_each(|locked| locked.gone = true);
        }

        for (module, name) in inventory.functions.iter().filter_map(|token| parts(token)) {
            self.module(module).functions.insert(name.to_owned(), false);
        }
        for (token, facts) in &inventory.resources {
            if let Some((module, name)) = parts(token) {
                update_resource(self.module(module).resources.entry(name.to_owned()).or_default(), facts);
            }
        }

        for (token, facts) in &inventory.types {
            let Some((module, name)) = parts(token) else { continue };
            let (kind, members) = match facts {
                TypeFacts::Object(members) => (TypeKind::Object, cfn_names(members)),
                TypeFacts::Enum(members) => (TypeKind::Enum, members.clone()),
            };
            let new = || LockedType { kind, claims: Claims::default(), members: LockedMembers::new(), gone: false };
            let locked = self.module(module).types.entry(name.to_owned()).or_insert_with(new);
            // Only a hand-written type can change its kind.
            locked.kind = kind;
            locked.gone = false;
            locked.claims.extend(claims.get(token).into_iter().flatten().cloned());
            update_members(&mut locked.members, members);
        }
        self
    }

    fn module(&mut self, name: &str) -> &mut LockedModule {
        self.modules.entry(name.to_owned()).or_default()
    }

    /// Drops the tokens and `TOKEN.NAME` members that match `pattern`, in which `*` is a wildcard.
    pub fn forget(&mut self, pattern: &str) -> Forgotten {
        let mut forgotten = Forgotten::default();
        let mut filter = Filter { pattern, forgotten: &mut forgotten };
        for (module_name, module) in &mut self.modules {
            let token = |name: &str| format!("{PACKAGE}:{module_name}:{name}");
            module.functions.retain(|name, gone| filter.retains(&token(name), *gone));
            module.resources.retain(|name, resource| {
                filter.retains_with_members(&token(name), resource.gone, &mut resource.properties)
            });
            module
                .types
                .retain(|name, locked| filter.retains_with_members(&token(name), locked.gone, &mut locked.members));
        }
        forgotten
    }

    /// Returns the published names, except getters, that are missing from `inventory`.
    pub fn gone_from(&self, inventory: &Inventory) -> Vec<String> {
        let mut gone = Vec::new();
        for (module_name, module) in &self.modules {
            let token = |name: &str| format!("{PACKAGE}:{module_name}:{name}");
            let functions = module.functions.iter().filter(|(_, gone)| !**gone).map(|(name, _)| token(name));
            gone.extend(functions.filter(|token| !inventory.functions.contains(token)));

            for (name, locked) in module.resources.iter().filter(|(_, locked)| !locked.gone) {
                let token = token(name);
                match inventory.resources.get(&token) {
                    Some(facts) => {
                        gone.extend(absent(&token, &locked.properties, |name| facts.properties.contains_key(name)))
                    }
                    None => gone.push(token),
                }
            }

            for (name, locked) in module.types.iter().filter(|(_, locked)| !locked.gone) {
                let token = token(name);
                match inventory.types.get(&token) {
                    Some(TypeFacts::Object(members)) => {
                        gone.extend(absent(&token, &locked.members, |name| members.contains_key(name)))
                    }
                    Some(TypeFacts::Enum(members)) => {
                        gone.extend(absent(&token, &locked.members, |name| members.contains_key(name)))
                    }
                    None => gone.push(token),
                }
            }
        }
        gone
    }

    /// Returns the published names as an inventory without property types or flags.
    pub fn inventory(&self) -> Inventory {
        let mut inventory = Inventory::default();
        for (module_name, module) in &self.modules {
            let token = |name: &str| format!("{PACKAGE}:{module_name}:{name}");
            let functions = module.functions.iter().filter(|(_, gone)| !**gone);
            inventory.functions.extend(functions.map(|(name, _)| token(name)));
            for (name, resource) in module.resources.iter().filter(|(_, resource)| !resource.gone) {
                let facts = ResourceFacts {
                    cfn_type: resource.cfn_type.clone(),
                    getter: resource.getter.as_deref().map(token),
                    properties: properties(&resource.properties),
                    ..ResourceFacts::default()
                };
                inventory.resources.insert(token(name), facts);
            }
            for (name, locked) in module.types.iter().filter(|(_, locked)| !locked.gone) {
                let facts = match locked.kind {
                    TypeKind::Object => TypeFacts::Object(properties(&locked.members)),
                    TypeKind::Enum => TypeFacts::Enum(
                        live(&locked.members).map(|(value, name)| (value.clone(), name.to_owned())).collect(),
                    ),
                };
                inventory.types.insert(token(name), facts);
            }
        }
        inventory
    }
}

fn live(members: &LockedMembers) -> impl Iterator<Item = (&String, &str)> {
    members.iter().filter(|(_, member)| !member.gone).map(|(name, member)| (name, member.text.as_str()))
}

fn properties(members: &LockedMembers) -> Members {
    let facts = |cfn_name: &str| PropertyFacts { cfn_name: cfn_name.to_owned(), ..PropertyFacts::default() };
    live(members).map(|(name, cfn_name)| (name.clone(), facts(cfn_name))).collect()
}

fn cfn_names(members: &Members) -> LiteMap<String, String> {
    members.iter().map(|(name, property)| (name.clone(), property.cfn_name.clone())).collect()
}

fn update_resource(locked: &mut LockedResource, facts: &ResourceFacts) {
    locked.gone = false;
    locked.cfn_type.clone_from(&facts.cfn_type);
    if let Some((_, getter)) = facts.getter.as_deref().and_then(parts) {
        locked.getter = Some(getter.to_owned());
    }
    update_members(&mut locked.properties, cfn_names(&facts.properties));
}

fn update_members(locked: &mut LockedMembers, published: LiteMap<String, String>) {
    locked.iter_mut().for_each(|(_, member)| member.gone = true);
    locked.extend(published.into_iter().map(|(name, text)| (name, Member { text, gone: false })));
}

/// Returns the paths of published members that no longer exist.
fn absent(token: &str, members: &LockedMembers, exists: impl Fn(&str) -> bool) -> Vec<String> {
    live(members).filter(|(name, _)| !exists(name)).map(|(name, _)| format!("{token}.{name}")).collect()
}

/// Filters a lock by a pattern and records the dropped names.
struct Filter<'p> {
    pattern: &'p str,
    forgotten: &'p mut Forgotten,
}

impl Filter<'_> {
    fn retains(&mut self, name: &str, gone: bool) -> bool {
        let is_retained = !matches(self.pattern, name);
        if !is_retained {
            self.forget(name, gone);
        }
        is_retained
    }

    /// Whether to retain a token. Dropping it also drops its members.
    fn retains_with_members(&mut self, token: &str, gone: bool, members: &mut LockedMembers) -> bool {
        let is_retained = self.retains(token, gone);
        members.retain(|name, member| {
            let name = format!("{token}.{name}");
            if is_retained {
                return self.retains(&name, member.gone);
            }
            self.forget(&name, member.gone);
            false
        });
        is_retained
    }

    fn forget(&mut self, name: &str, gone: bool) {
        self.forgotten.names += 1;
        self.forgotten.gone.extend(gone.then(|| name.to_owned()));
    }
}

/// Whether `pattern`, in which `*` is a wildcard, matches all of `text`.
fn matches(pattern: &str, text: &str) -> bool {
    let mut parts = pattern.split('*');
    let first = parts.next().unwrap_or_default();
    let Some(mut rest) = text.strip_prefix(first) else { return false };
    let Some(last) = parts.next_back() else { return rest.is_empty() };
    for part in parts {
        let Some(at) = rest.find(part) else { return false };
        rest = rest.get(at + part.len()..).unwrap_or_default();
    }
    rest.ends_with(last)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_wildcards() {
        for (pattern, text, expected) in [
            ("a", "a", true),
            ("a", "ab", false),
            ("", "", true),
            ("*", "anything", true),
            ("a*", "abc", true),
            ("*c", "abc", true),
            ("a*b*c", "a-b-b-c", true),
            ("a*b*c", "a-c", false),
            ("ab*ba", "aba", false),
            ("a*", "b", false),
        ] {
            assert_eq!(matches(pattern, text), expected, "{pattern} {text}");
        }
    }
}
