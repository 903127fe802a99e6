//! Takes over the edits of immutable inputs that only the engine has recorded.
//!
//! If Diff finds no difference, the engine stores the new inputs and the checkpoint keeps the old ones. For example, a
//! program reorders a list that the schema calls a set, or drops a value that equals the schema's default. The Go
//! provider also suppresses some real edits. If a newer schema or this provider no longer calls the two values equal, a
//! comparison with the checkpoint would replace the resource under an unchanged program. A refresh still compares the
//! adopted value with AWS.

use value::equality::equal_ignoring_secrets;
use value::{Map, Value};

use super::{Source, StoredState};
use crate::model::marks::Mark;
use crate::model::nulls::has_null;
use crate::model::place::{Place, Shape};
use crate::state::secrets::secret_if;

impl StoredState {
    /// Gives the checkpoint the engine's immutable values. Both must be canonical.
    pub(super) fn adopt_suppressed_edits(&mut self, engine: &Map) {
        let (resource_type, object) = (self.resource_type, self.object());
        // After an import or a failed write, the two differ for other reasons.
        let is_settled = self.source == Source::Program && !self.is_unsettled();
        let Some(recorded) = self.inputs.as_mut().filter(|recorded| *recorded != engine) else { return };
        // The engine also has what Check adds and Diff withholds: a generated name, default tags and nulls.
        let added_by_check = [
            resource_type.auto_name().map(|spec| spec.property),
            resource_type.resource.tags().map(|tags| tags.property),
        ];
        let names = std::collections::BTreeSet::from_iter(recorded.keys().chain(engine.keys()).cloned());
        for name in &names {
            let (place, value) = (object.member(name).1, engine.get(name));
            let has_transform = place.is_immutable() && place.marks.rewrite().is_some();
            let is_from_program = !added_by_check.contains(&Some(name.as_str())) && !value.is_some_and(has_null);
            if (is_settled && is_from_program) || (has_transform && value.is_some() && recorded.contains_key(name)) {
                adopt_property(recorded, name, value, place);
            }
        }
    }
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
