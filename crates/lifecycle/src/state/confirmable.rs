//! The inputs of an unfinished create that an update could still set and a read could confirm.

use metadata::view::Property;
use value::{Map, Value};

use super::is_empty;
use super::secrets::secret_if;
use crate::compare::is_default;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape};

/// Returns those parts of `inputs`, without empty and default values. Lists and free-form maps stay whole.
pub(super) fn confirmable(inputs: &Map, object: Object) -> Map {
    let member = |(name, input): (&String, &Value)| {
        let (property, place) = object.member(name);
        Some((name.clone(), confirmable_part(place.sides(None, Some(input)).1?, place, property)?))
    };
    inputs.iter().filter_map(member).collect()
}

fn confirmable_part(input: &Value, place: Place, property: Option<Property>) -> Option<Value> {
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
    let members = confirmable(members, object);
    (!members.is_empty()).then(|| secret_if(input.is_secret(), members.into()))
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
    fn only_what_an_update_sets_and_a_read_shows_is_confirmable() {
        for (inputs, expected) in [
            (json!({"a": "2"}), json!({"a": "2"})),
            (json!({"hidden": "2"}), json!({})),
            (json!({"fixed": "2", "set": "3", "usual": "u", "list": [], "map": {}}), json!({})),
            (json!({"list": ["x"]}), json!({"list": ["x"]})),
            (json!({"inner": {"hidden": "1", "seen": "2"}}), json!({"inner": {"seen": "2"}})),
            (json!({"inner": {"hidden": "1"}}), json!({})),
        ] {
            assert_eq!(confirmable(&map(inputs.clone()), object()), map(expected), "{inputs}");
        }
    }

    #[test]
    fn secrets_stay_marked() {
        let secret = |members: Json| Map::from([("inner".to_owned(), Value::secret(Value::Object(map(members))))]);
        let found = confirmable(&secret(json!({"seen": "1", "hidden": "2"})), object());
        assert_eq!(found, secret(json!({"seen": "1"})));
        let mut outputs = secret(json!({"other": "o"}));
        add_missing(found, &mut outputs);
        assert_eq!(outputs, secret(json!({"other": "o", "seen": "1"})));
    }
}
