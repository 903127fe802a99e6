//! Inputs that may have been applied by an update whose outcome is unknown.
//!
//! The provider uses `add_missing` and, after an open or failed create, `sent`; see `stored::transitions`. The rest is
//! released API, which adjusts a checkpoint so that the plan after a refresh is correct whether or not the update was
//! applied:
//!
//! | input | checkpoint |
//! |---|---|
//! | readable, updatable and newly added | included, also in the outputs; the refresh drops it if AWS lacks it |
//! | write-only, updatable and changed | omitted, so that the program's next value is sent |
//! | anything else | unchanged |
//!
//! Lists and free-form maps are refreshed as a whole and stay unchanged, including their write-only values.

use metadata::view::Property;
use value::{Map, Value};

use super::is_empty;
use super::secrets::secret_if;
use crate::compare::is_default;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape};

/// The state to record after an update with an unknown outcome.
#[derive(Debug, Default, PartialEq)]
pub struct InterruptedUpdate {
    /// The inputs to put into the checkpoint.
    pub inputs: Map,
    /// The newly added inputs that an update can set and a read can confirm, which the outputs may lack.
    pub sent: Map,
}

impl InterruptedUpdate {
    /// Combines the recorded inputs with those that were sent.
    pub fn of(old: &Map, new: &Map, object: Object) -> Self {
        let mut update = Self::default();
        for (name, old) in old {
            let (_, place) = object.member(name);
            let (old, new) = place.sides(Some(old), new.get(name));
            match (old, new) {
                (Some(old), Some(new)) => {
                    if let Some(inner) = combine(old, new, place) {
                        update.put(name, inner);
                    }
                }
                (Some(old), None) => _ = update.inputs.insert(name.clone(), old.clone()),
                (None, _) => {}
            }
        }
        for (name, new) in new.iter().filter(|(name, _)| !old.contains_key(*name)) {
            let (property, place) = object.member(name);
            if let (None, Some(new)) = place.sides(None, Some(new))
                && let Some(new) = confirmable(new, place, property)
            {
                update.put(name, (new.clone(), Some(new)));
            }
        }
        update
    }

    fn put(&mut self, name: &str, (input, sent): (Value, Option<Value>)) {
        self.inputs.insert(name.to_owned(), input);
        if let Some(sent) = sent {
            self.sent.insert(name.to_owned(), sent);
        }
    }

    /// Adds the sent values that `outputs` lacks.
    pub fn complete(self, outputs: &mut Map) {
        add_missing(self.sent, outputs);
    }
}

/// Returns the input to checkpoint and its newly added part, or `None` to omit it.
fn combine(old: &Value, new: &Value, place: Place) -> Option<(Value, Option<Value>)> {
    if old == new {
        return Some((old.clone(), None));
    }
    if place.is_write_only() {
        // An update cannot have changed a create-only value.
        return place.marks.covered(Mark::CreateOnly).then(|| (old.clone(), None));
    }
    let (Value::Object(one), Value::Object(other)) = (old.unsecret(), new.unsecret()) else {
        return Some((old.clone(), None));
    };
    let Shape::Declared(object) = place.shape(new.unsecret()) else { return Some((old.clone(), None)) };
    let InterruptedUpdate { inputs, sent } = InterruptedUpdate::of(one, other, object);
    let secret = old.is_secret() || new.is_secret();
    let wrapped = |members: Map| secret_if(secret, members.into());
    Some((wrapped(inputs), (!sent.is_empty()).then(|| wrapped(sent))))
}

/// Returns the part of an input that an update could set and a read confirm, without empty and default values.
fn confirmable(input: &Value, place: Place, property: Option<Property>) -> Option<Value> {
    if place.is_write_only() || place.marks.covered(Mark::ReadOnly) || place.marks.covered(Mark::CreateOnly) {
        return None;
    }
    let plain = input.unsecret();
    if plain.is_null() || is_empty(plain) || is_default(input, place, property) {
        return None;
    }
    let (Value::Object(members), Shape::Declared(object)) = (plain, place.shape(plain)) else {
        return Some(input.clone());
    };
    let InterruptedUpdate { inputs, .. } = InterruptedUpdate::of(&Map::new(), members, object);
    (!inputs.is_empty()).then(|| secret_if(input.is_secret(), inputs.into()))
}

/// Recursively copies the properties that `to` lacks.
pub(super) fn add_missing(from: Map, to: &mut Map) {
    for (name, value) in from {
        match to.get_mut(&name) {
            None => _ = to.insert(name, value),
            Some(existing) => add_below(value, existing),
        }
    }
}

fn add_below(from: Value, to: &mut Value) {
    match (from, to) {
        (from, Value::Secret(inner)) => add_below(from, inner),
        (Value::Secret(from), to) => add_below(*from, to),
        (Value::Object(from), Value::Object(to)) => add_missing(from, to),
        (from, to @ Value::Null) => *to = from,
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use metadata::model::{ObjectType, Property, Resource, Type};
    use serde_json::{Value as Json, json};

    use super::*;

    fn object() -> Object {
        let property = |name: &str, ty| Property {
            name: name.to_owned(),
            cfn_name: name.to_owned(),
            ty,
            input: true,
            required: false,
            default: (name == "usual").then(|| "\"u\"".to_owned()),
        };
        let text = |name: &str| property(name, Type::String);
        let inner = ObjectType {
            token: "aws-native:test:Inner".to_owned(),
            properties: vec![text("hidden"), text("seen"), text("set")],
        };

        let names = ["a", "b", "fixed", "hidden", "once", "set", "usual"];
        let mut properties: Vec<Property> = names.into_iter().map(text).collect();
        properties.push(property("inner", Type::Object(0)));
        properties.push(property("list", Type::Array(Box::new(Type::String))));
        properties.push(property("map", Type::Map(Box::new(Type::String))));
        properties.sort_by(|one, other| one.name.cmp(&other.name));

        let path = |paths: &[&str]| paths.iter().map(|path| (*path).to_owned()).collect();
        let model = Resource {
            cfn_type: "AWS::Test::Unsure".to_owned(),
            properties,
            types: vec![inner],
            write_only: path(&["hidden", "once", "inner/hidden"]),
            create_only: path(&["fixed", "once"]),
            read_only: path(&["set", "inner/set"]),
            ..Resource::default()
        };
        let resource: metadata::view::Resource = metadata::encode(&model).expect("a well-formed model").leak().into();
        Object::of(resource)
    }

    fn map(json: Json) -> Map {
        match value::json::from_json(&json) {
            Value::Object(members) => members,
            other => unreachable!("{other:?}"),
        }
    }

    #[test]
    fn checkpoint_covers_both_outcomes() {
        for (old, new, inputs, sent) in [
            // Unchanged, changed, removed.
            (json!({"a": "1"}), json!({"a": "1"}), json!({"a": "1"}), json!({})),
            (json!({"a": "1"}), json!({"a": "2"}), json!({"a": "1"}), json!({})),
            (json!({"a": "1"}), json!({}), json!({"a": "1"}), json!({})),
            // New.
            (json!({}), json!({"a": "2"}), json!({"a": "2"}), json!({"a": "2"})),
            (json!({}), json!({"hidden": "2"}), json!({}), json!({})),
            (json!({}), json!({"fixed": "2", "set": "3", "usual": "u", "list": [], "map": {}}), json!({}), json!({})),
            (json!({}), json!({"list": ["x"]}), json!({"list": ["x"]}), json!({"list": ["x"]})),
            // A changed write-only value is unknown, unless it is create-only.
            (json!({"hidden": "1"}), json!({"hidden": "2"}), json!({}), json!({})),
            (json!({"hidden": "1"}), json!({"hidden": "1"}), json!({"hidden": "1"}), json!({})),
            (json!({"once": "1"}), json!({"once": "2"}), json!({"once": "1"}), json!({})),
            // Nested.
            (
                json!({"inner": {"seen": "1", "hidden": "1"}}),
                json!({"inner": {"hidden": "2", "set": "3"}}),
                json!({"inner": {"seen": "1"}}),
                json!({}),
            ),
            (
                json!({"inner": {"hidden": "1"}}),
                json!({"inner": {"hidden": "1", "seen": "2"}}),
                json!({"inner": {"hidden": "1", "seen": "2"}}),
                json!({"inner": {"seen": "2"}}),
            ),
            (
                json!({}),
                json!({"inner": {"hidden": "1", "seen": "2"}}),
                json!({"inner": {"seen": "2"}}),
                json!({"inner": {"seen": "2"}}),
            ),
            (json!({}), json!({"inner": {"hidden": "1"}}), json!({}), json!({})),
            // Refreshed whole.
            (json!({"list": ["x"]}), json!({"list": ["x", "y"]}), json!({"list": ["x"]}), json!({})),
            (json!({"map": {"x": "1"}}), json!({"map": {"y": "2"}}), json!({"map": {"x": "1"}}), json!({})),
        ] {
            let found = InterruptedUpdate::of(&map(old.clone()), &map(new.clone()), object());
            assert_eq!(found, InterruptedUpdate { inputs: map(inputs), sent: map(sent) }, "{old} to {new}");
        }
    }

    #[test]
    fn secrets_stay_marked() {
        let secret = |members: Json| Map::from([("inner".to_owned(), Value::secret(Value::Object(map(members))))]);
        let found = InterruptedUpdate::of(
            &secret(json!({"seen": "1"})),
            &secret(json!({"seen": "1", "hidden": "2"})),
            object(),
        );
        assert_eq!(found.inputs, secret(json!({"seen": "1"})));
        let found = InterruptedUpdate::of(&Map::new(), &secret(json!({"seen": "1", "hidden": "2"})), object());
        assert_eq!((&found.inputs, &found.sent), (&secret(json!({"seen": "1"})), &secret(json!({"seen": "1"}))));
        let mut outputs = secret(json!({"other": "o"}));
        found.complete(&mut outputs);
        assert_eq!(outputs, secret(json!({"other": "o", "seen": "1"})));
    }
}
