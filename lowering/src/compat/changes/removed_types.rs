//! Attributes nested types to the removed resources that used them.

use std::collections::{BTreeMap, BTreeSet};

use crate::compat::inventory::{Inventory, Members, TypeFacts, tokens_in};

/// Maps each type that only `removed` resources use in `before` to the first of them.
pub(super) fn owners(before: &Inventory, removed: &BTreeSet<&str>) -> BTreeMap<String, String> {
    let mut owners = BTreeMap::new();
    if removed.is_empty() {
        return owners;
    }

    let (gone, remaining): (Vec<_>, Vec<_>) =
        before.resources.iter().partition(|(token, _)| removed.contains(token.as_str()));
    let mut visited = BTreeSet::new();
    // The remaining resources come first, so that a type which one of them used belongs to no removed resource.
    for (resource, facts) in remaining.into_iter().chain(gone) {
        let mut pending = Vec::from_iter(types_of(&facts.properties));
        while let Some(token) = pending.pop() {
            if !visited.insert(token) {
                continue;
            }
            if removed.contains(resource.as_str()) {
                owners.insert(token.to_owned(), resource.clone());
            }
            if let Some(TypeFacts::Object(members)) = before.types.get(token) {
                pending.extend(types_of(members));
            }
        }
    }
    owners
}

fn types_of(members: &Members) -> impl Iterator<Item = &str> {
    members.iter().flat_map(|(_, property)| tokens_in(&property.ty))
}
