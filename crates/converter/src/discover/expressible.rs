//! Removes the values that a typed program cannot express: those that an enum of the SDK lacks.

use lifecycle::model::{Object, Place, Shape};
use metadata::view::Type;
use value::{Map, PropertyPath, Value};

/// Removes the nearest optional property around each such value, and returns their paths. A list goes whole, because an
/// update would remove a missing item. The error names a required input that cannot stay.
pub(super) fn prune(inputs: &mut Map, object: Object) -> Result<Vec<String>, String> {
    let mut removed = Vec::new();
    members(inputs, object, &PropertyPath::new(), &mut removed)?;
    Ok(removed)
}

fn members(values: &mut Map, object: Object, path: &PropertyPath, removed: &mut Vec<String>) -> Result<(), String> {
    let mut result = Ok(());
    values.retain(|name, value| {
        let (property, place) = object.member(name);
        let path = path.join(name.as_str());
        let Err(cause) = check(value, place, &path, removed) else { return true };
        match property.is_some_and(|it| it.required() && it.input()) {
            true => result = Err(cause),
            false => removed.push(path.to_string()),
        }
        false
    });
    result
}

fn check(value: &mut Value, place: Place, path: &PropertyPath, removed: &mut Vec<String>) -> Result<(), String> {
    match (place.shape(value), value) {
        (_, Value::String(text)) if !accepts(place.ty, text) => Err(format!("its `{path}` cannot be `{text:.40}`")),
        (Shape::Declared(object), Value::Object(values)) => members(values, object, path, removed),
        (Shape::Entries(entries), Value::Object(values)) => {
            values.iter_mut().try_for_each(|(key, it)| check(it, entries.entry(key), &path.join(key.as_str()), removed))
        }
        (Shape::Items(element), Value::Array(items)) => {
            items.iter_mut().enumerate().try_for_each(|(index, it)| check(it, element, &path.join(index), removed))
        }
        _ => Ok(()),
    }
}

fn accepts(ty: Type, text: &str) -> bool {
    match ty {
        Type::Enum(values) => values.contains(text),
        Type::Union(arms) => arms.iter().any(|arm| accepts(arm, text)),
        _ => true,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_nearest_optional_property_goes() {
        let prune = |type_name: &str, inputs: serde_json::Value| {
            let mut inputs = value::json::from_json(&inputs).as_object().cloned().unwrap();
            prune(&mut inputs, Object::of(generated::resource_by_cfn(type_name).unwrap()))
        };
        let function = json!({"architectures": ["arm64", "new"], "tracingConfig": {"mode": "Active"}});
        assert_eq!(prune("AWS::Lambda::Function", function), Ok(vec!["architectures".to_owned()]));
        let bucket = json!({"versioningConfiguration": {"status": "New"}});
        assert_eq!(prune("AWS::S3::Bucket", bucket), Ok(vec!["versioningConfiguration".to_owned()]));
        let parameter = json!({"type": "SecureString"});
        assert_eq!(prune("AWS::SSM::Parameter", parameter), Err("its `type` cannot be `SecureString`".to_owned()));
    }
}
