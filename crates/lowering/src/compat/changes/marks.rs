//! Compares create-only, read-only and write-only paths.

use super::{Base, Change, Kind};
use crate::compat::inventory::{Inventory, Members, ResourceFacts, TypeFacts, tokens_in};
use std::collections::BTreeSet;

/// The changes of a resource's paths.
pub(super) fn changes(
    base: Base,
    token: &str,
    (before, old): (&Inventory, &ResourceFacts),
    (after, new): (&Inventory, &ResourceFacts),
) -> Vec<Change> {
    let mut changes = Vec::new();
    let mut compare = |old_paths: &BTreeSet<String>, new_paths: &BTreeSet<String>, became: Kind, ceased: Kind| {
        // Ignore paths that were added or removed together with their property.
        let newly =
            new_paths.difference(old_paths).filter(|path| exists(before, old, path) && !is_implied(old_paths, path));
        changes.extend(newly.map(|path| Change::new(became, token).at(path)));
        let no_longer =
            old_paths.difference(new_paths).filter(|path| exists(after, new, path) && !is_implied(new_paths, path));
        changes.extend(no_longer.map(|path| Change::new(ceased, token).at(path)));
    };

    match base {
        Base::Inventory => {
            compare(&old.create_only, &new.create_only, Kind::NewlyCreateOnly, Kind::NoLongerCreateOnly);
            compare(&old.read_only, &new.read_only, Kind::NewlyReadOnly, Kind::NoLongerReadOnly);
            compare(&old.write_only, &new.write_only, Kind::NewlyWriteOnly, Kind::NoLongerWriteOnly);
        }
        Base::PackageSchema => {
            // A package schema marks outputs of resources, and never `awsId`.
            let markable = |path: &&String| !path.contains('/') && *path != "awsId";
            let new_paths = new.create_only.iter().filter(markable).cloned().collect();
            compare(&old.create_only, &new_paths, Kind::NewlyCreateOnly, Kind::NoLongerCreateOnly);
        }
        Base::NameLock => {}
    }
    changes
}

/// Whether `paths` contains an ancestor of `path`.
fn is_implied(paths: &BTreeSet<String>, path: &str) -> bool {
    path.match_indices('/').any(|(end, _)| paths.contains(&path[..end]))
}

/// Whether a path resolves to a property or enters a value that has no single object type.
pub(super) fn exists(inventory: &Inventory, resource: &ResourceFacts, path: &str) -> bool {
    let mut members: Option<&Members> = Some(&resource.properties);
    for segment in path.split('/').filter(|segment| *segment != "*") {
        let Some(known) = members else { return true };
        let Some(property) = known.get(segment) else { return false };
        members = match tokens_in(&property.ty).as_slice() {
            [token] => match inventory.types.get(*token) {
                Some(TypeFacts::Object(members)) => Some(members),
                Some(TypeFacts::Enum(_)) | None => None,
            },
            _ => None,
        };
    }
    true
}
