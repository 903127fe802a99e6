//! Edits template documents in place, so that the order of keys and the digits of numbers stay as they are.

use crate::document::{Kind, Node};

pub(super) fn entries_mut(node: &mut Node) -> &mut [(String, Node)] {
    match &mut node.kind {
        Kind::Mapping(entries) => entries,
        _ => &mut [],
    }
}

pub(super) fn get_mut<'a>(node: &'a mut Node, key: &str) -> Option<&'a mut Node> {
    entries_mut(node).iter_mut().find(|(name, _)| name == key).map(|(_, value)| value)
}

/// Replaces or appends an entry of a mapping.
pub(super) fn set(node: &mut Node, key: &str, kind: Kind) {
    if let Some(value) = get_mut(node, key) {
        value.kind = kind;
    } else if let Kind::Mapping(entries) = &mut node.kind {
        entries.push((key.to_owned(), Node { at: node.at.clone(), kind }));
    }
}

pub(super) fn remove(node: &mut Node, keys: &[&str]) {
    if let Kind::Mapping(entries) = &mut node.kind {
        entries.retain(|(key, _)| !keys.contains(&key.as_str()));
    }
}

/// Returns the resources of a template with their logical ids. Inside `Fn::ForEach` an id is a pattern, such as
/// `Queue${Name}`.
pub(super) fn resources_mut(template: &mut Node) -> Vec<(&str, &mut Node)> {
    let mut resources = Vec::new();
    let mut sections = Vec::from_iter(get_mut(template, "Resources"));
    while let Some(section) = sections.pop() {
        for (key, value) in entries_mut(section) {
            if !key.starts_with("Fn::ForEach::") {
                resources.push((key.as_str(), value));
            } else if let Kind::List(arguments) = &mut value.kind {
                sections.extend(arguments.get_mut(2));
            }
        }
    }
    resources
}

/// Whether a key of [`resources_mut`] can stand for a logical id.
pub(super) fn declares(key: &str, logical_id: &str) -> bool {
    match (key.find(['$', '&']), key.rsplit_once('}')) {
        (Some(start), Some((_, end))) => logical_id.starts_with(key.split_at(start).0) && logical_id.ends_with(end),
        _ => key == logical_id,
    }
}
