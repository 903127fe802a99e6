//! Converts Cloud Control models to SDK values.

use cfn::schema::json_kind as kind;
use metadata::view::{Properties, Type};
use serde_json::{Map as JsonMap, Value as Json};
use value::{Map, Value};

use super::{ConvertError, MAX_DEPTH};
use crate::model::union;

/// The name of a marker property. In an object type that has it, undeclared keys are not renamed.
pub const VERBATIM_KEYS: &str = "\0verbatim";

/// Converts a resource model to outputs.
///
/// Undeclared properties are renamed mechanically. Types are not checked, because responses often violate the schema.
/// Null properties are omitted except in free-form JSON, and an integer beyond 2^53 becomes a string if its property is
/// declared as an integer or a string.
///
/// # Errors
///
/// The model is not an object or is nested too deeply.
pub fn from_cfn(model: &Json, properties: Properties) -> Result<Map, ConvertError> {
    match model {
        Json::Object(members) => declared(members, properties, MAX_DEPTH),
        other => Err(ConvertError::NoObject { found: kind(other) }),
    }
}

fn declared(members: &JsonMap<String, Json>, properties: Properties, depth: usize) -> Result<Map, ConvertError> {
    let mut converted = Map::new();
    for (name, member) in members {
        if member.is_null() {
            continue;
        }
        // Some services respond with the SDK name.
        let property = properties.get_cfn(name).or_else(|| properties.get(name));
        let (key, value) = match property {
            Some(property) => (property.name().to_owned(), typed(member, property.ty(), depth)),
            None if properties.get(VERBATIM_KEYS).is_some() => (name.clone(), free_form(member, depth)),
            None => (cfn::naming::to_sdk(name), undeclared(member, depth)),
        };
        let value = value.map_err(|error| error.under(&key))?;
        match property {
            Some(_) => {
                converted.insert(key, value);
            }
            // An undeclared property must not overwrite a declared one with the same SDK name.
            None => {
                if properties.get(&key).is_none_or(|property| !members.contains_key(property.cfn_name())) {
                    converted.entry(key).or_insert(value);
                }
            }
        }
    }
    Ok(converted)
}

fn typed(model: &Json, ty: Type, depth: usize) -> Result<Value, ConvertError> {
    let child_depth = depth.checked_sub(1).ok_or_else(|| ConvertError::TooDeep { path: String::new() })?;
    match (ty, model) {
        (Type::Union(arms), _) => match union::choose_cfn(arms, model) {
            Type::Union(_) | Type::Any => free_form(model, depth),
            arm => typed(model, arm, depth),
        },
        (Type::Object(object), Json::Object(members)) if !object.properties().is_empty() => {
            declared(members, object.properties(), child_depth).map(Value::Object)
        }
        (Type::Map(element), Json::Object(members)) => {
            let element = element.get();
            entries(members.iter().filter(|(_, member)| !member.is_null()), |member| {
                typed(member, element, child_depth)
            })
        }
        (Type::Array(element), Json::Array(items)) => {
            let element = element.get();
            items.iter().map(|item| typed(item, element, child_depth)).collect::<Result<Vec<_>, _>>().map(Value::Array)
        }
        // Services also return numbers for string properties such as account IDs.
        (Type::Integer | Type::String | Type::Enum(_), Json::Number(number)) => {
            Ok(large_integer_digits(number).map_or_else(|| value::json::from_json(model), Value::from))
        }
        _ => free_form(model, depth),
    }
}

/// Returns the digits of an integer beyond 2^53, which a double may not represent.
fn large_integer_digits(number: &serde_json::Number) -> Option<String> {
    let magnitude = number.as_u64().or_else(|| number.as_i64().map(i64::unsigned_abs))?;
    (magnitude > super::MAX_EXACT_INTEGER as u64).then(|| number.to_string())
}

/// Free-form JSON: keys keep their case at every depth, and nulls stay.
fn free_form(model: &Json, depth: usize) -> Result<Value, ConvertError> {
    let child_depth = depth.checked_sub(1).ok_or_else(|| ConvertError::TooDeep { path: String::new() })?;
    match model {
        Json::Object(members) => entries(members.iter(), |member| free_form(member, child_depth)),
        Json::Array(items) => {
            items.iter().map(|item| free_form(item, child_depth)).collect::<Result<Vec<_>, _>>().map(Value::Array)
        }
        scalar => Ok(value::json::from_json(scalar)),
    }
}

/// Converts an undeclared value, renaming keys at every depth.
fn undeclared(model: &Json, depth: usize) -> Result<Value, ConvertError> {
    let child_depth = depth.checked_sub(1).ok_or_else(|| ConvertError::TooDeep { path: String::new() })?;
    match model {
        Json::Object(members) => {
            let mut converted = Map::new();
            for (name, member) in members.iter().filter(|(_, member)| !member.is_null()) {
                converted.insert(cfn::naming::to_sdk(name), undeclared(member, child_depth)?);
            }
            Ok(Value::Object(converted))
        }
        Json::Array(items) => {
            items.iter().map(|item| undeclared(item, child_depth)).collect::<Result<Vec<_>, _>>().map(Value::Array)
        }
        scalar => Ok(value::json::from_json(scalar)),
    }
}

fn entries<'j>(
    members: impl Iterator<Item = (&'j String, &'j Json)>,
    convert: impl Fn(&Json) -> Result<Value, ConvertError>,
) -> Result<Value, ConvertError> {
    let mut converted = Map::new();
    for (key, member) in members {
        converted.insert(key.clone(), convert(member).map_err(|error| error.under(key))?);
    }
    Ok(Value::Object(converted))
}
