//! Gives the translator's output the locations of the SAM template, so that messages point to lines that the user has.

use std::collections::HashMap;

use crate::diagnostic::Location;
use crate::document::edit::{entries_mut, get_mut};
use crate::document::{Kind, Node};

/// Returns the location of a parameter or resource.
pub(super) fn declaration<'a>(root: &'a Node, section: &str, name: &str) -> Option<&'a Location> {
    Some(&root.get(section)?.get(name)?.at)
}

/// A node at the same path as in `original` gets its location, and any other that of its parent.
///
/// A generated resource belongs to the SAM resource that its logical id starts with, as `WorkerRole` does to `Worker`.
/// An implicit one, such as `ServerlessRestApi`, belongs to the transform.
pub(super) fn restore(expanded: &mut Node, original: &Node, transform: &Location) {
    copy(expanded, Some(original), transform);
    let declared = original.get("Resources").map(by_key).unwrap_or_default();
    let Some(resources) = get_mut(expanded, "Resources") else { return };
    for (id, resource) in entries_mut(resources).iter_mut().filter(|(id, _)| !declared.contains_key(id.as_str())) {
        let owner = (1..id.len()).rev().filter_map(|end| declared.get(id.get(..end)?)).find(|it| is_sam_resource(it));
        copy(resource, None, owner.map_or(transform, |owner| &owner.at));
    }
    // The translator moves what it expands to the end.
    entries_mut(resources).sort_by_key(|(_, resource)| (resource.at == *transform, resource.at.clone()));
}

fn copy(node: &mut Node, original: Option<&Node>, parent: &Location) {
    node.at = original.map_or(parent, |original| &original.at).clone();
    match &mut node.kind {
        Kind::List(items) => {
            let originals = original.and_then(|original| original.items().ok()).unwrap_or_default();
            for (index, item) in items.iter_mut().enumerate() {
                copy(item, originals.get(index), &node.at);
            }
        }
        Kind::Mapping(entries) => {
            let originals = original.map(by_key).unwrap_or_default();
            for (key, value) in entries {
                copy(value, originals.get(key.as_str()).copied(), &node.at);
            }
        }
        Kind::Null | Kind::Boolean(_) | Kind::Number(_) | Kind::String(_) => {}
    }
}

fn by_key(node: &Node) -> HashMap<&str, &Node> {
    node.entries().unwrap_or_default().iter().map(|(key, value)| (key.as_str(), value)).collect()
}

fn is_sam_resource(resource: &Node) -> bool {
    resource.get("Type").is_some_and(|name| name.text().is_ok_and(|name| name.starts_with("AWS::Serverless::")))
}
