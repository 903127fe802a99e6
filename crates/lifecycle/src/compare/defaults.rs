//! Recognizes schema default values.

use metadata::view::Property;
use value::Value;

use crate::model::marks::Mark;
use crate::model::place::{Place, Shape};

/// Whether a value is the schema's scalar default, or an object that contains only defaults.
pub(crate) fn is_default(value: &Value, place: Place, property: Option<Property>) -> bool {
    let value = value.unsecret();
    if let Some(text) = property.and_then(Property::default) {
        return equals_default(value, text);
    }
    match (value, place.shape(value)) {
        (Value::Object(members), Shape::Declared(object)) => {
            !members.is_empty()
                && members.iter().filter(|(_, member)| !member.is_null()).all(|(name, member)| {
                    let (property, place) = object.member(name);
                    is_default(member, place, property)
                })
        }
        _ => false,
    }
}

/// Whether a program may drop this input without an effect, because it is the default.
///
/// The presence of an object can select a feature, as `s3OriginConfig` does, so an updatable one is always removed.
pub(crate) fn is_redundant(value: &Value, place: Place, property: Option<Property>) -> bool {
    is_default(value, place, property)
        && (value.unsecret().as_object().is_none() || place.is_immutable() || place.touches(value, Mark::CreateOnly))
}

fn equals_default(value: &Value, default: &str) -> bool {
    match value {
        Value::Bool(boolean) => default == if *boolean { "true" } else { "false" },
        Value::Number(number) => default.parse::<f64>().is_ok_and(|default| default == *number),
        Value::String(text) => serde_json::from_str::<String>(default).is_ok_and(|default| default == *text),
        _ => false,
    }
}
