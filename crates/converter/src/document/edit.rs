//! Edits template documents in place, so that the order of keys and the digits of numbers stay as they are.

use super::{Kind, Node};

/// Returns the entries of a section, such as `Resources`.
pub(crate) fn section_mut<'a>(template: &'a mut Node, name: &str) -> &'a mut [(String, Node)] {
    get_mut(template, name).map(entries_mut).unwrap_or_default()
}

pub(crate) fn get_mut<'a>(node: &'a mut Node, key: &str) -> Option<&'a mut Node> {
    entries_mut(node).iter_mut().find(|(name, _)| name == key).map(|(_, value)| value)
}

/// Replaces or appends an entry of a mapping.
pub(crate) fn set(node: &mut Node, key: &str, kind: Kind) {
    if let Some(value) = get_mut(node, key) {
        value.kind = kind;
    } else if let Kind::Mapping(entries) = &mut node.kind {
        entries.push((key.to_owned(), Node { at: node.at.clone(), kind }));
    }
}

pub(crate) fn remove(node: &mut Node, keys: &[&str]) {
    if let Kind::Mapping(entries) = &mut node.kind {
        entries.retain(|(key, _)| !keys.contains(&key.as_str()));
    }
}

pub(crate) fn entries_mut(node: &mut Node) -> &mut [(String, Node)] {
    match &mut node.kind {
        Kind::Mapping(entries) => entries,
        _ => &mut [],
    }
}
