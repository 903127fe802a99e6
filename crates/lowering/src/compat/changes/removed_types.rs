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

    // A type that no property uses, such as a resource's own `Tag`, has only its name to show its resource.
    for token in before.types.keys().filter(|token| !visited.contains(token.as_str())) {
        let candidates = Vec::from_iter(before.resources.keys().filter(|it| token.starts_with(it.as_str())));
        if candidates.iter().all(|resource| removed.contains(resource.as_str())) {
            owners.extend(candidates.last().map(|resource| (token.clone(), (*resource).clone())));
        }
    }
    owners
}

fn types_of(members: &Members) -> impl Iterator<Item = &str> {
    members.iter().flat_map(|(_, property)| tokens_in(&property.ty))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unused_type_is_attributed_by_name_unless_a_remaining_resource_fits_too() {
        let mut before = Inventory::default();
        for name in ["Cage", "CageDoor", "Pond", "PondFish"] {
            before.resources.entry(name.to_owned()).or_default();
        }
        for name in ["CageTag", "CageDoorTag", "PondTag", "PondFishTag", "Tag"] {
            before.types.insert(name.to_owned(), TypeFacts::Object(Members::default()));
        }
        let owners = owners(&before, &BTreeSet::from(["Cage", "CageDoor", "PondFish"]));
        let owners = Vec::from_iter(owners.iter().map(|(token, owner)| (token.as_str(), owner.as_str())));
        assert_eq!(owners, [("CageDoorTag", "CageDoor"), ("CageTag", "Cage")]);
    }
}
