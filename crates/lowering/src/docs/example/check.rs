//! Type-checks values against a package.

use serde_json::{Map, Value};

use crate::package::{ASSET, Package, Properties, TypeDefinition, TypeSpec};

/// The functions of Pulumi YAML that turn a string into a local asset or archive.
const ASSET_FUNCTIONS: [&str; 3] = ["fn::fileArchive", "fn::fileAsset", "fn::stringAsset"];

/// Type-checks the inputs of the resource `token`.
///
/// # Errors
///
/// Returns the path and cause of the first mismatch.
pub(crate) fn inputs(package: &Package, token: &str, value: &Value) -> Result<(), String> {
    let resource = package.resources.get(token).ok_or_else(|| format!("there is no resource {token}"))?;
    check_properties(package, token, &resource.inputs, &resource.required_inputs, value)
}

fn check_properties(
    package: &Package,
    path: &str,
    properties: &Properties,
    required: &[String],
    value: &Value,
) -> Result<(), String> {
    let object = value.as_object().ok_or_else(|| format!("{path}: is not an object"))?;
    if let Some(absent) = required.iter().find(|name| !object.contains_key(*name)) {
        return Err(format!("{path}: {absent} is missing"));
    }
    each(object, path, |name, path, member| match properties.get(name) {
        Some(property) => check_value(package, path, &property.ty, member),
        None => Err(format!("{path}: there is no such property")),
    })
}

fn each(
    object: &Map<String, Value>,
    path: &str,
    check: impl Fn(&str, &str, &Value) -> Result<(), String>,
) -> Result<(), String> {
    object.iter().try_for_each(|(name, member)| check(name, &format!("{path}.{name}"), member))
}

fn check_value(package: &Package, path: &str, spec: &TypeSpec, value: &Value) -> Result<(), String> {
    let expect = |is_valid: bool, what: &str| {
        if is_valid { Ok(()) } else { Err(format!("{path}: {value} is not a valid {what}")) }
    };

    match spec {
        TypeSpec::Any => Ok(()),
        TypeSpec::Boolean => expect(value.is_boolean(), "boolean"),
        TypeSpec::Integer => expect(value.is_i64() || value.is_u64(), "integer"),
        TypeSpec::Number => expect(value.is_number(), "number"),
        TypeSpec::String | TypeSpec::Region => expect(value.is_string(), "string"),
        TypeSpec::Array(items) => match value.as_array() {
            Some(elements) => elements.iter().try_for_each(|element| check_value(package, path, items, element)),
            None => expect(false, "list"),
        },
        TypeSpec::Map(values) => match value.as_object() {
            Some(object) => each(object, path, |_, path, member| check_value(package, path, values, member)),
            None => expect(false, "map"),
        },
        TypeSpec::Union(arms) => {
            let fitting = arms.iter().any(|arm| check_value(package, path, arm, value).is_ok());
            expect(fitting, "value of any of the types")
        }
        TypeSpec::Ref(token) if **token == *ASSET => {
            expect(ASSET_FUNCTIONS.iter().any(|function| value[function].is_string()), "asset")
        }
        TypeSpec::Ref(token) => match package.types.get(token) {
            Some(TypeDefinition::Object(object)) => {
                check_properties(package, path, &object.properties, &object.required, value)
            }
            Some(TypeDefinition::Enum(definition)) => {
                let is_member = definition.values.iter().any(|member| value.as_str() == Some(&member.value));
                expect(is_member, &format!("value of {token}"))
            }
            None => Err(format!("{path}: there is no type {token}")),
        },
    }
}
