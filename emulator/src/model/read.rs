//! Projects stored models to the properties that reads return.

use serde_json::Value;

use crate::codec::json;
use crate::schema::ResourceType;

/// Removes write-only values, null properties and the properties that this leaves empty.
pub(crate) fn visible(resource: &ResourceType, model: &Value) -> Value {
    let mut visible = model.clone();
    for path in &resource.write_only {
        path.remove(&mut visible);
    }
    json::prune_nulls(&mut visible);
    visible
}

/// Reduces a model to its primary identifier, as sparse handlers do.
pub(crate) fn identifier_only(resource: &ResourceType, model: &Value) -> Value {
    let mut sparse = Value::Object(serde_json::Map::new());
    for path in &resource.primary_identifier {
        if let Some(value) = path.get(model) {
            path.set(&mut sparse, value.clone());
        }
    }
    sparse
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn reads_omit_write_only_values() {
        let schema = json!({
            "primaryIdentifier": ["/properties/Name"],
            "writeOnlyProperties": ["/properties/Secret", "/properties/Code/Zip", "/properties/Rules/*/Key"],
        });
        let resource = ResourceType::new("T::T::T".to_owned(), schema);
        for (stored, expected) in [
            (json!({"Name": "n", "Secret": "s"}), json!({"Name": "n"})),
            (json!({"Name": "n", "Code": {"Zip": "z"}}), json!({"Name": "n"})),
            (json!({"Name": "n", "Code": {"Zip": "z", "Size": 1}}), json!({"Name": "n", "Code": {"Size": 1}})),
            (json!({"Name": "n", "Rules": [{"Key": "k", "A": 1}]}), json!({"Name": "n", "Rules": [{"A": 1}]})),
            (json!({"Name": "n", "X": null, "Empty": {}}), json!({"Name": "n", "Empty": {}})),
        ] {
            assert_eq!(visible(&resource, &stored), expected, "{stored}");
            assert_eq!(identifier_only(&resource, &stored), json!({"Name": "n"}));
        }
    }
}
