//! Builds the stored record of a model: compact JSON and its index keys.

use serde_json::{Map, Value};

use crate::engine::store::NewResource;
use crate::entropy::{Digest, digest_values};
use crate::model::identifier;
use crate::schema::ResourceType;

/// Builds a record. Fails if the primary identifier is incomplete or invalid.
pub(crate) fn from_model(resource: &ResourceType, model: &Value) -> Result<NewResource, String> {
    let identifier = identifier::from_model(resource, model).ok_or_else(|| {
        format!(
            "{}: the primary identifier cannot be built from the model; every part must be a number, a boolean or \
             a non-empty string",
            resource.name
        )
    })?;
    identifier::check(&identifier).map_err(|reason| format!("{}: {reason}", resource.name))?;
    let additional = resource.additional_identifiers.iter();
    let additional =
        additional.map(|paths| identifier::additional_from_model(paths, model).map(|values| digest_values(&values)));
    Ok(NewResource {
        identifier: identifier.into(),
        model: model.to_string().into(),
        additional: additional.collect(),
        list_key: model.as_object().and_then(|fields| list_key(resource, fields)),
        read_lag: None,
    })
}

/// Returns a digest of the properties that the list handler requires, if all are strings or booleans.
///
/// Numbers have several representations, so a list filtered by a number scans every resource.
pub(crate) fn list_key(resource: &ResourceType, fields: &Map<String, Value>) -> Option<Digest> {
    let required = resource.list_schema()?.get("required")?.as_array()?;
    let names = required.iter().filter_map(Value::as_str).filter(|name| resource.is_own_list_input(name));
    let values: Option<Vec<Value>> =
        names.map(|name| fields.get(name).filter(|value| value.is_string() || value.is_boolean()).cloned()).collect();
    let values = values.filter(|values| !values.is_empty())?;
    Some(digest_values(&values))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn records_are_indexed_by_identifiers_and_list_inputs() {
        let schema = json!({
            "properties": {"Id": {}, "Api": {}, "Arn": {}},
            "primaryIdentifier": ["/properties/Id"],
            "additionalIdentifiers": [["/properties/Arn"]],
            "handlers": {"list": {"handlerSchema": {"required": ["Api", "NoProperty"]}}},
        });
        let resource = ResourceType::new("A::B::C".to_owned(), schema);
        let build = |model: Value| from_model(&resource, &model);
        let full = build(json!({"Id": "i", "Api": "a", "Arn": "r"})).unwrap();
        assert_eq!((&*full.identifier, &*full.model), ("i", r#"{"Api":"a","Arn":"r","Id":"i"}"#));
        assert_eq!(*full.additional, [Some(digest_values(&[json!("r")]))]);
        let inputs = json!({"Api": "a", "NoProperty": 1});
        assert_eq!(full.list_key, list_key(&resource, inputs.as_object().unwrap()));
        assert!(full.list_key.is_some());
        let bare = build(json!({"Id": "i", "Api": 5})).unwrap();
        assert_eq!((&*bare.additional, bare.list_key), (&[None][..], None));
        assert!(build(json!({"Id": "i".repeat(1025)})).is_err_and(|text| text.contains("1025 characters")));
        assert!(build(json!({"Api": "a"})).is_err_and(|text| text.contains("primary identifier")));
    }
}
