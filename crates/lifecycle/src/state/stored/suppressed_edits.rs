//! Takes over the edits of immutable inputs that only the engine has recorded.
//!
//! If Diff finds no difference, the engine stores the new inputs and the checkpoint keeps the old ones. For example, a
//! program reorders a list that the schema calls a set, or drops a value that equals the schema's default. The Go
//! provider also suppresses some real edits. If a newer schema or this provider no longer calls the two values equal, a
//! comparison with the checkpoint would replace the resource under an unchanged program. A refresh still compares the
//! adopted value with AWS.

use std::borrow::Cow;

use value::equality::equal_ignoring_secrets;
use value::{Map, Value};

use super::checkpoint;
use crate::model::marks::Mark;
use crate::model::nulls::has_null;
use crate::model::place::{Object, Place, Shape};
use crate::model::resource_type::ResourceType;
use crate::state::secrets::secret_if;
use crate::state_keys::{IMPORTED, PENDING, UNCLAIMED, UNSENT};

/// Returns `state` with the engine's immutable values in its checkpoint. Both must be canonical.
pub(super) fn adopt<'m>(mut state: Cow<'m, Map>, engine: Option<&Map>, resource_type: ResourceType) -> Cow<'m, Map> {
    let Some((engine, recorded)) = engine.filter(|inputs| !inputs.is_empty()).zip(checkpoint::inputs(&state)) else {
        return state;
    };
    // After an import or a failed write, the two differ for other reasons.
    let is_settled = [IMPORTED, UNCLAIMED, PENDING, UNSENT].iter().all(|key| !state.contains_key(*key));
    // The engine also has what Check adds and Diff withholds: a generated name, default tags and nulls.
    let added_by_check =
        [resource_type.auto_name().map(|spec| spec.property), resource_type.resource.tags().map(|tags| tags.property)];
    let mut adopted = recorded.clone();
    for name in recorded.keys().chain(engine.keys()) {
        let (place, value) = (Object::of(resource_type).member(name).1, engine.get(name));
        let has_transform = place.is_immutable() && place.marks.rewrite().is_some();
        let is_from_program = !added_by_check.contains(&Some(name.as_str())) && !value.is_some_and(has_null);
        if (is_settled && is_from_program) || (has_transform && value.is_some() && recorded.contains_key(name)) {
            adopt_property(&mut adopted, name, value, place);
        }
    }
    if adopted != *recorded {
        checkpoint::put(state.to_mut(), adopted);
    }
    state
}

/// Copies the immutable parts of `engine`. An updatable part stays a difference, which an update then applies.
fn adopt_property(recorded: &mut Map, name: &str, engine: Option<&Value>, place: Place) {
    let old = recorded.get(name);
    if old.zip(engine).is_some_and(|(old, engine)| equal_ignoring_secrets(old, engine)) {
        return;
    }
    if place.is_immutable() {
        match engine {
            Some(value) => recorded.insert(name.to_owned(), value.clone()),
            None => recorded.remove(name),
        };
        return;
    }
    let Some((old, engine)) = old.zip(engine).filter(|_| place.marks.below(Mark::CreateOnly)) else { return };
    if let Some(adopted) = adopt_parts(old.unsecret(), engine.unsecret(), place) {
        let adopted = secret_if(old.is_secret() || engine.is_secret(), adopted);
        recorded.insert(name.to_owned(), adopted);
    }
}

fn adopt_parts(old: &Value, engine: &Value, place: Place) -> Option<Value> {
    match (old, engine, place.shape(engine)) {
        (Value::Object(old), Value::Object(engine), Shape::Declared(object)) => {
            let mut adopted = old.clone();
            for name in old.keys().chain(engine.keys()) {
                adopt_property(&mut adopted, name, engine.get(name), object.member(name).1);
            }
            Some(adopted.into())
        }
        // Elements have no identity, so a list with create-only parts is adopted whole.
        (Value::Array(_), Value::Array(_), _) => Some(engine.clone()),
        _ => None,
    }
}
