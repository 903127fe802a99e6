//! Finds the values that AWS's message names, and that the resource has although no program set them.

use std::collections::BTreeSet;

use metadata::view::{Resource, Type};
use value::{Map, Value};

use super::mentions;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};
use crate::state::stored::Write;

const MAX_ITEMS: usize = 20;

/// Returns their paths, with `[*]` for any item of a list.
pub(super) fn named(resource: Resource, write: Write<'_>, message: &str) -> Vec<String> {
    let mut all = BTreeSet::new();
    members(write.live, &[write.old, write.new], Shape::Declared(Object::of(resource)), "", &mut all);

    // A pointer is exact. That of a missing key leads into the value which lacks it.
    let pointers = mentions::properties(resource, message);
    if !pointers.is_empty() {
        let pointers = Vec::from_iter(pointers.iter().map(|path| with_wildcards(path)));
        return outermost(all.iter().filter(|path| pointers.iter().any(|pointer| is_within(pointer, path))));
    }

    // Inside such a value, a name like `enabled` or `value` is too likely to be just a word of the message.
    let roots = BTreeSet::from_iter(outermost(all.iter()));
    let names = BTreeSet::from_iter(all.iter().map(|path| mentions::last_name(path)));
    let names = mentions::among(Vec::from_iter(names), message, resource.cfn_type());
    let is_named = |path: &&String| names.contains(&mentions::last_name(path));
    outermost(all.iter().filter(is_named).filter(|path| roots.contains(*path) || has_compound_name(path)))
}

/// Whether the name has several words, which a message hardly contains by chance.
pub(super) fn has_compound_name(path: &str) -> bool {
    mentions::last_name(path).chars().skip(1).any(char::is_uppercase)
}

/// Adds the paths of the members of `live`, at any depth, that none of the `written` objects has.
fn members(live: &Map, written: &[&Map], shape: Shape, parent: &str, found: &mut BTreeSet<String>) {
    for (name, actual) in live {
        let is_input = |place: &Place| !place.marks.covered(Mark::ReadOnly) && !place.marks.covered(Mark::CreateOnly);
        let Some(place) = shape.part(name).filter(is_input) else { continue };
        let path = if parent.is_empty() { name.clone() } else { format!("{parent}.{name}") };
        let written = Vec::from_iter(written.iter().filter_map(|it| present(it.get(name))));
        value(actual, &written, place, &path, found);
        if written.is_empty() {
            found.insert(path);
        }
    }
}

fn value(live: &Value, written: &[&Value], place: Place, path: &str, found: &mut BTreeSet<String>) {
    // Keys that no schema declares may be secret, and a document may be written as a string.
    let is_opaque = |it: &&Value| it.is_secret() || it.as_str().is_some();
    if matches!(place.ty, Type::Map(_)) || place.holds_tags() || written.iter().any(is_opaque) {
        return;
    }

    match (live, place.shape(live)) {
        (Value::Object(live), shape) => {
            members(live, &Vec::from_iter(written.iter().filter_map(|it| it.as_object())), shape, path, found);
        }
        (Value::Array(items), Shape::Items(element)) => {
            let written = Vec::from_iter(written.iter().filter_map(|it| it.as_array()).flatten());
            // Each item is compared with all of the program's, so a long list is only sampled.
            for item in items.iter().take(MAX_ITEMS) {
                value(item, &written, element, &format!("{path}[*]"), found);
            }
        }
        _ => {}
    }
}

fn with_wildcards(path: &str) -> String {
    let is_index = |it: char| it.is_ascii_digit() || it == '*';
    let parts = path.split('[').map(|part| match part.trim_start_matches(is_index) {
        rest if rest.starts_with(']') => format!("*{rest}"),
        _ => part.to_owned(),
    });
    Vec::from_iter(parts).join("[")
}

fn is_within(path: &str, outer: &str) -> bool {
    path.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}

fn outermost<'p>(paths: impl Iterator<Item = &'p String>) -> Vec<String> {
    let paths = BTreeSet::from_iter(paths.map(String::as_str));
    let has_ancestor = |path: &str| path.match_indices(['.', '[']).any(|(end, _)| paths.contains(&path[..end]));
    paths.iter().filter(|path| !has_ancestor(path)).map(|path| (*path).to_owned()).collect()
}
