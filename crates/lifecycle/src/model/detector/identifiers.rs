//! Recognizes the identifiers that contain a credential. Pulumi cannot keep an id secret.

use crate::model::place::Object;
use metadata::view::Resource;
use value::Map;

use super::{Detector, formats, names, prose};

/// `live` is the resource's read, with SDK names.
pub fn is_in_identifier(resource: Resource, identifier: &str, live: &Map) -> bool {
    let parts = resource.primary_identifier();
    // The `apiKeyId` of AppSync is its `apiKey`, whether or not a read returns that.
    let mut stems = parts.iter().filter_map(|part| part.strip_suffix("Id"));
    if stems.any(|stem| names::is_credential(stem) && resource.properties().get(stem).is_some())
        || formats::has_credential(identifier)
    {
        return true;
    }
    let mut marked: Map =
        live.iter().filter(|(_, it)| it.as_str().is_some()).map(|(name, it)| (name.clone(), it.clone())).collect();
    Detector { owners: &[resource.cfn_type()], is_public: &|_| true }.mark(&mut marked, Object::of(resource));
    marked.iter().filter(|(_, value)| value.is_secret()).any(|(name, value)| {
        let text = value.unsecret().as_str().unwrap_or_default();
        // A plain word can be in an id by chance, as `password` is in `/db/password`.
        parts.iter().any(|part| part == name) || (identifier.contains(text) && prose::has_random(text, &|_| false))
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn identifier_with_a_credential_is_recognized() {
        for (type_name, identifier, model, expected) in [
            ("AppSync::ApiKey", "api|da2-abc", json!({}), true),
            ("Glue::SchemaVersionMetadata", "1|password|summer", json!({"Key": "password", "Value": "summer"}), true),
            ("Glue::SchemaVersionMetadata", "1|owner|sales", json!({"Key": "owner", "Value": "sales"}), false),
            ("ApiGateway::ApiKey", "Zk3Jq8Lm2Xv9", json!({"Value": "Zk3Jq8Lm2Xv9"}), true),
            ("ApiGateway::ApiKey", "a1b2c3d4e5", json!({"Value": "Zk3Jq8Lm2Xv9"}), false),
            ("SSM::Parameter", "/db/password", json!({"Name": "/db/password", "Value": "password"}), false),
            ("SecretsManager::Secret", "arn:aws:secretsmanager:eu-west-1:1:secret:Zk3Jq8Lm2Xv9", json!({}), false),
        ] {
            let resource = generated::resource_by_cfn(&format!("AWS::{type_name}")).unwrap();
            let live = crate::model::convert::from_cfn(&model, resource.properties()).unwrap();
            assert_eq!(is_in_identifier(resource, identifier, &live), expected, "{type_name} {identifier}");
        }
    }
}
