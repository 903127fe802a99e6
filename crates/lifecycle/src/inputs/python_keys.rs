//! Translates the snake_case keys that Python SDKs send inside unions.
//!
//! Pulumi's Python runtime translates the keys of a dict only where the declared type is a single class. Under a union,
//! `{"attribute_name": "pk"}` arrives as written, although the SDK's own typed dicts and `pulumi import` use that spelling.

use metadata::view::{Properties, Type, TypeList};
use value::{Map, Value};

/// Renames the keys of objects under a union, where all of them are properties of one arm.
pub(crate) fn translate(properties: Properties, inputs: &mut Map) {
    members(properties, inputs, false);
}

fn members(properties: Properties, object: &mut Map, in_union: bool) {
    if in_union && declares_all(properties, object) {
        let renames = object.keys().filter_map(|key| Some((key.clone(), sdk_name(properties, key)?)));
        for (key, name) in renames.collect::<Vec<_>>() {
            // With both spellings present, the snake_case one stays and is reported as unknown.
            if !object.contains_key(name)
                && let Some(value) = object.remove(&key)
            {
                object.insert(name.to_owned(), value);
            }
        }
    }
    for (name, value) in object {
        if matches!(value, Value::Object(_) | Value::Array(_) | Value::Secret(_))
            && let Some(property) = properties.get(name)
        {
            visit(value, property.ty(), in_union);
        }
    }
}

fn visit(value: &mut Value, ty: Type, in_union: bool) {
    match (ty, value) {
        (_, Value::Secret(inner)) => visit(inner, ty, in_union),
        (Type::Union(arms), value) => {
            if let Some(arm) = arm_of(arms, value) {
                visit(value, arm, true);
            }
        }
        (Type::Object(object), Value::Object(fields)) => members(object.properties(), fields, in_union),
        (Type::Array(element), value @ Value::Array(_)) | (Type::Map(element), value @ Value::Object(_)) => {
            value.each_child_mut(|child| visit(child, element.get(), in_union));
        }
        _ => {}
    }
}

/// Prefers a map to an object, because the keys of a map are data. Then prefers an object that needs no translation.
pub(super) fn arm_of(arms: TypeList, value: &Value) -> Option<Type> {
    let Value::Object(fields) = value else { return arms.iter().find(|arm| matches!(arm, Type::Array(_))) };
    let ranked = arms.iter().filter_map(|arm| match arm {
        Type::Map(_) => Some((0, arm)),
        Type::Object(object) if declares_all(object.properties(), fields) => {
            Some((1 + fields.keys().filter(|key| object.properties().get(key).is_none()).count(), arm))
        }
        _ => None,
    });
    ranked.min_by_key(|(rank, _)| *rank).map(|(_, arm)| arm)
}

fn declares_all(properties: Properties, object: &Map) -> bool {
    object.keys().all(|key| sdk_name(properties, key).is_some())
}

/// Ignores the positions of underscores: Python's names have irregular ones, as in `s3_uri`, `ipv6` and `lambda_`.
pub(super) fn sdk_name(properties: Properties, key: &str) -> Option<&'static str> {
    if let Some(property) = properties.get(key) {
        return Some(property.name());
    }
    if !key.contains('_') || key.chars().any(char::is_uppercase) {
        return None;
    }
    let letters = key.replace('_', "");
    properties.iter().map(|property| property.name()).find(|name| name.eq_ignore_ascii_case(&letters))
}
