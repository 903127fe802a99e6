//! Finds inputs for which no valid update exists, without calling AWS.

use std::collections::BTreeSet;

use metadata::view::Resource;
use value::{Map, Value};

use super::plan::Plan;
use crate::model::marks::{Cursor, Mark};
use crate::model::place::{Object, Place, Shape, present};
use crate::model::requests::ChangeKind;
use crate::model::updates::{self, UNCHANGEABLE};

/// The changed inputs that the handler is known to reject, as Pulumi paths.
pub(crate) fn unchangeable(resource: Resource, plan: &Plan) -> Vec<String> {
    let mut found = Vec::new();
    for path in updates::rows(&UNCHANGEABLE, resource).flat_map(|row| row.paths) {
        let Some(target) = updates::resolve(resource, path) else { continue };
        let path = target.path.replace('/', ".");
        let is_changed = plan.detailed.iter().any(|(changed, kind)| match changed.strip_prefix(&path) {
            // Removing a write-only value sends nothing.
            Some("") => !(target.place.is_write_only() && *kind == ChangeKind::Delete),
            Some(rest) => rest.starts_with(['.', '[']),
            None => false,
        });
        if is_changed {
            found.push(path);
        }
    }
    found
}

/// The nested inputs that are required, write-only and create-only, in objects that every update contains. Cloud
/// Control rejects such an object both without the input and with it.
pub(crate) fn nested_unpatchable(resource: Resource, inputs: &Map) -> BTreeSet<String> {
    let (object, mut found) = (Object::of(resource), BTreeSet::new());
    if may_have_any(object.marks()) {
        for (name, input) in inputs {
            collect(object.member(name).1, input, name, &mut found);
        }
    }
    found
}

fn may_have_any(marks: Cursor) -> bool {
    marks.below(Mark::CreateOnly)
        && !marks.covered(Mark::CreateOnly)
        && (marks.covered(Mark::WriteOnly) || marks.below(Mark::WriteOnly))
}

fn collect(place: Place, input: &Value, path: &str, found: &mut BTreeSet<String>) {
    if !may_have_any(place.marks) {
        return;
    }
    let input = input.unsecret();
    let (Shape::Declared(object), Some(members)) = (place.shape(input), input.as_object()) else {
        for (part, place) in place.parts(input) {
            collect(place, part, &format!("{path}[*]"), found);
        }
        return;
    };
    // An update omits a write-only object whose properties are all create-only.
    let is_sent =
        !place.is_write_only() || members.keys().any(|name| !object.member(name).1.marks.covered(Mark::CreateOnly));
    for property in object.properties.iter() {
        let Some(member) = present(members.get(property.name())) else { continue };
        let (place, path) = (object.place(property), format!("{path}.{}", property.name()));
        collect(place, member, &path, found);
        if is_sent && property.required() && place.is_write_only() && place.marks.covered(Mark::CreateOnly) {
            found.insert(path);
        }
    }
}
