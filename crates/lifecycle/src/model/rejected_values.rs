//! The properties that a read returns and that no program should copy: the `excluded` rows with `not-imported`.

use metadata::view::Resource;
use value::{Map, Value};

use super::convert::{Select, value_to_cfn};
use super::place::{Object, Shape, present, unsecret_mut};
use super::updates::{self, EXCLUDED, Row};

/// Removes them from the read of an import. It must still have its read-only values, on which a row may depend.
pub(crate) fn omit_from_import(resource: Resource, live: &mut Map) {
    for row in updates::rows(&EXCLUDED, resource).filter(|row| row.not_imported) {
        for path in row.paths {
            omit(row, path, Object::of(resource), live);
        }
    }
}

/// `path` is the rest of one of the row's paths.
fn omit(row: &Row, path: &str, object: Object, members: &mut Map) {
    let (cfn_name, rest) = path.split_once('/').unwrap_or((path, ""));
    let Some(property) = object.properties.get_cfn(cfn_name) else { return };
    let place = object.place(property);
    let Some(value) = members.get_mut(property.name()).map(unsecret_mut) else { return };

    if rest.is_empty() {
        let json = value_to_cfn(value, place, Select::Updatable).ok().flatten();
        if json.is_some_and(|json| row.selects(&json)) && is_triggered(row, object, members) {
            members.remove(property.name());
        }
        return;
    }

    let (place, parents) = match (place.shape(value), value) {
        (Shape::Items(element), Value::Array(items)) => (element, items.as_mut_slice()),
        (_, value) => (place, std::slice::from_mut(value)),
    };
    for parent in parents.iter_mut().map(unsecret_mut) {
        if let (Shape::Declared(object), Value::Object(members)) = (place.shape(parent), parent) {
            omit(row, rest.trim_start_matches("*/"), object, members);
        }
    }
}

/// Whether an object has the row's `when`, with one of the values in `is` if the row lists any.
fn is_triggered(row: &Row, object: Object, members: &Map) -> bool {
    let is_listed = |text: &str| !text.is_empty() && (row.is.is_empty() || row.is.contains(&text));
    row.when.is_none_or(|when| {
        let sibling = object.properties.get_cfn(when).and_then(|property| present(members.get(property.name())));
        sibling.is_some_and(|sibling| sibling.any(&|part| part.as_str().is_some_and(is_listed)))
    })
}
