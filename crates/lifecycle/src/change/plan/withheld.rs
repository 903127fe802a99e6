//! Keeps nulls in free-form JSON from replacing a resource.
//!
//! The Go provider and earlier releases dropped those nulls, so their state differs from an unchanged program. An
//! update can send them, but in a create-only value they wait until the resource is replaced for another reason.

use value::{Map, Value};

use crate::compare::is_equivalent;
use crate::model::nulls::{has_null, remove_inside};
use crate::model::place::{Object, Place, Shape};
use crate::model::resource_type::ResourceType;

/// Returns `news` without the nulls that are the only change to an immutable value, and the top-level properties that
/// had them. Returns `None` if there are none.
pub(crate) fn nulls(resource_type: ResourceType, olds: &Map, news: &Map) -> Option<(Map, Vec<String>)> {
    let mut result: Option<(Map, Vec<String>)> = None;
    for (name, new) in news.iter().filter(|(_, new)| has_null(new)) {
        let Some(old) = olds.get(name) else { continue };
        let mut value = new.clone();
        withhold(old, &mut value, Object::of(resource_type).member(name).1);
        if value != *new {
            let (inputs, names) = result.get_or_insert_with(|| (news.clone(), Vec::new()));
            inputs.insert(name.clone(), value);
            names.push(name.clone());
        }
    }
    result
}

fn withhold(old: &Value, new: &mut Value, place: Place) {
    let old = old.unsecret();
    if place.is_immutable() && !has_null(old) {
        let mut without = new.clone();
        remove_inside(&mut without);
        if is_equivalent(old, &without, place) {
            *new = without;
            return;
        }
    }
    match (old, new, place.shape(old)) {
        (_, Value::Secret(inner), _) => withhold(old, inner, place),
        (Value::Object(olds), Value::Object(news), shape) => {
            for (name, new) in news.iter_mut().filter(|(_, new)| has_null(new)) {
                if let Some((old, place)) = olds.get(name).zip(shape.part(name)) {
                    withhold(old, new, place);
                }
            }
        }
        (Value::Array(olds), Value::Array(news), Shape::Items(element)) => {
            olds.iter().zip(news).for_each(|(old, new)| withhold(old, new, element));
        }
        _ => {}
    }
}
