//! Converts SDK values to Cloud Control JSON.

use metadata::view::{Property, Type};
use serde_json::{Map as JsonMap, Value as Json};
use value::{Map, Value};

use super::{ConvertError, MAX_DEPTH};
use crate::model::keyed_list;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape};

/// The magnitude up to which a double represents every integer: 2^53.
pub const MAX_EXACT_INTEGER: f64 = 9_007_199_254_740_992.0;

/// The parts of a value to convert.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Select {
    /// Everything, for a create.
    All,
    /// Everything except create-only properties, for an update. A write-only object that requires one stays whole.
    Updatable,
}

/// Converts inputs to a desired state, omitting undeclared properties, and nulls outside free-form JSON.
///
/// # Errors
///
/// A value has the wrong type, has no JSON representation, would lose precision, or is nested too deeply.
pub fn to_cfn(members: &Map, object: Object) -> Result<Json, ConvertError> {
    Ok(Json::Object(declared(members, object, Select::All, MAX_DEPTH)?))
}

/// Converts one value. Returns `None` if it is null or `select` excludes all of it.
///
/// # Errors
///
/// See [`to_cfn`].
pub fn value_to_cfn(value: &Value, place: Place, select: Select) -> Result<Option<Json>, ConvertError> {
    convert(value, place, select, MAX_DEPTH)
}

fn declared(
    members: &Map,
    object: Object,
    select: Select,
    depth: usize,
) -> Result<JsonMap<String, Json>, ConvertError> {
    let mut converted = JsonMap::new();
    for (name, member) in members {
        let (Some(property), place) = object.member(name) else { continue };
        if let Some(json) = convert(member, place, select, depth).map_err(|error| error.under(name))? {
            converted.insert(Property::cfn_name(property).to_owned(), json);
        }
    }
    Ok(converted)
}

fn convert(value: &Value, place: Place, select: Select, depth: usize) -> Result<Option<Json>, ConvertError> {
    let value = value.unsecret();
    let is_selected = match select {
        Select::All => true,
        Select::Updatable => !place.marks.covered(Mark::CreateOnly),
    };
    if value.is_null() || !is_selected {
        return Ok(None);
    }
    let Some(depth) = depth.checked_sub(1) else { return Err(ConvertError::TooDeep { path: String::new() }) };

    let json = match (place.shape(value), value) {
        (Shape::Declared(object), Value::Object(members)) => {
            let converted = declared(members, object, select, depth)?;
            if converted.is_empty() && select == Select::Updatable && place.touches(value, Mark::CreateOnly) {
                return Ok(None);
            }

            // No read supplies the create-only part of a write-only object, which would be invalid without it.
            let is_pruned = |property: Property| {
                let is_create_only = object.place(property).marks.covered(Mark::CreateOnly);
                property.required() && is_create_only && members.contains_key(property.name())
            };
            match select == Select::Updatable && place.is_write_only() && object.properties.iter().any(is_pruned) {
                true => Json::Object(declared(members, object, Select::All, depth)?),
                false => Json::Object(converted),
            }
        }
        (Shape::Entries(entries), Value::Object(members)) => {
            check_kind(value, place.ty)?;
            let mut converted = JsonMap::new();
            for (key, member) in members {
                let inner = convert(member, entries.entry(key), select, depth).map_err(|error| error.under(key))?;
                let null = (entries.admits_null() && member.unsecret().is_null()).then_some(Json::Null);
                if let Some(json) = inner.or(null) {
                    converted.insert(key.clone(), json);
                }
            }
            Json::Object(converted)
        }
        (Shape::Items(element), Value::Array(items)) => {
            check_kind(value, place.ty)?;
            let mut converted = Vec::with_capacity(items.len());
            for (index, item) in items.iter().enumerate() {
                let inner = convert(item, element, select, depth).map_err(|error| error.under(&index.to_string()))?;
                converted.push(inner.unwrap_or_else(|| empty_like(item)));
            }
            if keyed_list::is_map(place.ty, items) { keyed_list::to_map(converted)? } else { Json::Array(converted) }
        }
        _ => scalar(value, place.ty)?,
    };
    Ok(Some(json))
}

/// Returns the placeholder for a null or excluded element, so that its array keeps its length.
pub(crate) fn empty_like(item: &Value) -> Json {
    match item.unsecret() {
        Value::Object(_) => Json::Object(JsonMap::new()),
        _ => Json::Null,
    }
}

fn scalar(value: &Value, ty: Type) -> Result<Json, ConvertError> {
    check_kind(value, ty)?;
    match value {
        Value::Number(number) => number_to_json(*number, ty),
        Value::Bool(boolean) => Ok(Json::Bool(*boolean)),
        Value::String(text) => Ok(Json::String(text.clone())),
        other => value::json::to_json(other)
            .ok()
            .filter(|json| !json.is_null())
            .ok_or_else(|| ConvertError::NoForm { path: String::new(), kind: other.type_name().into_owned() }),
    }
}

fn number_to_json(number: f64, ty: Type) -> Result<Json, ConvertError> {
    if matches!(ty, Type::Integer) && number.abs() > MAX_EXACT_INTEGER {
        return Err(ConvertError::Inexact { path: String::new() });
    }
    value::json::number(number)
        .map(Json::Number)
        .ok_or_else(|| ConvertError::NoForm { path: String::new(), kind: "a non-finite number".to_owned() })
}

/// Returns the name of a type for messages, with its article.
pub(crate) fn kind_name(ty: Type) -> &'static str {
    match ty {
        Type::Any => "any value",
        Type::Boolean => "a bool",
        Type::Integer => "an integer",
        Type::Number => "a number",
        Type::String | Type::Enum(_) => "a string",
        Type::Array(_) => "an array",
        Type::Map(_) | Type::Object(_) => "an object",
        Type::Union(_) => "one of several types",
    }
}

/// Skips unions, which Check has already validated.
fn check_kind(value: &Value, ty: Type) -> Result<(), ConvertError> {
    let fits = match (ty, value) {
        (Type::Any | Type::Union(_), _) => return Ok(()),
        (_, Value::Unknown(_) | Value::Output(_) | Value::Archive(_) | Value::Reference(_)) => return Ok(()),
        (Type::Boolean, Value::Bool(_))
        | (Type::Integer | Type::Number, Value::Number(_))
        | (Type::String | Type::Enum(_), Value::String(_))
        | (Type::Array(_), Value::Array(_))
        | (Type::Map(_) | Type::Object(_), Value::Object(_)) => true,
        _ => false,
    };
    match fits {
        true => Ok(()),
        false => Err(ConvertError::Kind {
            path: String::new(),
            expected: kind_name(ty),
            found: value.type_name().into_owned(),
        }),
    }
}
