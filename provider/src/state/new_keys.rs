//! Keeps the update after a failed one from removing a map's key that someone has added in between.
//!
//! That update takes the live value of each input that the failed one sent as its old input. A variable that was added in
//! the console, perhaps to fix the cause, would then count as one that the program has removed, although no plan shows it.

use value::{Map, Value};

use crate::model::place::{Shape, unsecret_mut};

/// Removes the keys of maps in `applied` that neither `new` nor one of the `known` versions has.
///
/// A map that the program removes goes whole, and lists have [their own rules](super::unlisted).
pub(crate) fn remove(applied: &mut Map, shape: Shape, new: &Map, known: [Option<&Map>; 2]) {
    if matches!(shape, Shape::Entries(_)) {
        applied.retain(|key, _| known.into_iter().flatten().chain([new]).any(|version| version.contains_key(key)));
    }
    for (name, value) in applied.iter_mut() {
        let Some((place, new)) = shape.part(name).zip(object(Some(new), name)) else { continue };
        let shape = place.shape(value.unsecret());
        if let Value::Object(members) = unsecret_mut(value) {
            remove(members, shape, new, known.map(|version| object(version, name)));
        }
    }
}

fn object<'v>(parent: Option<&'v Map>, name: &str) -> Option<&'v Map> {
    parent?.get(name)?.unsecret().as_object()
}
