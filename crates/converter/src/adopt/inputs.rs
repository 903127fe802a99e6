//! Converts evaluated template properties to the inputs that the program passes.

use lifecycle::model::choose_cfn_arm;
use metadata::view::{Properties, Type};
use value::{Map, Value};

use super::evaluate::{apply, json_text, plain_json, scalar};
use crate::translate::find_property;

/// Renames declared properties, drops null and undeclared ones, and converts scalars as CloudFormation does. Keys of
/// maps and documents stay.
pub(super) fn from_properties(values: &Map, properties: Properties) -> Map {
    let mut inputs = Map::new();
    for (name, value) in values.iter().filter(|(_, value)| !value.is_null()) {
        let Some(property) = find_property(properties, name).filter(|it| it.input()) else { continue };
        // Templates write an empty string for "not set", whatever the type.
        let takes_text = matches!(property.ty(), Type::Any | Type::String | Type::Enum(_) | Type::Union(_));
        if takes_text || value.as_str() != Some("") {
            inputs.entry(property.name().to_owned()).or_insert_with(|| typed(value, property.ty()));
        }
    }
    inputs
}

fn typed(value: &Value, ty: Type) -> Value {
    let converted = match (value, ty) {
        (Value::Secret(inner), _) => Some(Value::secret(typed(inner, ty))),
        (_, Type::Union(arms)) => match choose_cfn_arm(arms, &plain_json(value)) {
            Type::Union(_) => None,
            arm => Some(typed(value, arm)),
        },
        (Value::Object(values), Type::Object(object)) if !object.properties().is_empty() => {
            Some(from_properties(values, object.properties()).into())
        }
        (Value::Object(entries), Type::Map(element)) => {
            Some(entries.iter().map(|(key, entry)| (key.clone(), typed(entry, element.get()))).collect())
        }
        (Value::Array(items), Type::Array(element)) => Some(items.iter().map(|it| typed(it, element.get())).collect()),
        (Value::String(_), Type::Array(element)) if matches!(element.get(), Type::String) => {
            Some(vec![value.clone()].into())
        }
        (Value::Object(_), Type::String) => Some(apply(value, json_text)),
        (_, Type::String | Type::Enum(_)) => scalar(value).map(Value::from),
        (Value::String(text), Type::Boolean) => text.to_lowercase().parse().ok().map(Value::Bool),
        (Value::String(text), Type::Integer | Type::Number) => {
            text.trim().parse::<f64>().ok().filter(|number| number.is_finite()).map(Value::Number)
        }
        _ => None,
    };
    converted.unwrap_or_else(|| value.clone())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn names_and_scalars_follow_the_schema() {
        let function = generated::resource_by_cfn("AWS::Lambda::Function").unwrap();
        let values = json!({
            "Code": {"S3Bucket": "code", "S3Key": 7},
            "Environment": {"Variables": {"LogLevel": 3, "Debug": true}},
            "MemorySize": "256",
            "VpcConfig": {"Ipv6AllowedForDualStack": "True"},
        });
        let inputs = from_properties(value::json::from_json(&values).as_object().unwrap(), function.properties());
        let expected = json!({
            "code": {"s3Bucket": "code", "s3Key": "7"},
            "environment": {"variables": {"LogLevel": "3", "Debug": "true"}},
            "memorySize": 256,
            "vpcConfig": {"ipv6AllowedForDualStack": true},
        });
        assert_eq!(Value::from(inputs), value::json::from_json(&expected));
    }
}
