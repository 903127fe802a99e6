//! Gives the default provider of a parameterized package the stack's `aws-native:*` settings.
//!
//! The engine configures that provider from the package's own namespace only. Without inheritance, its resources would
//! ignore the stack's region, role and account restrictions.

use std::collections::BTreeMap;

use value::{Map, Urn, Value};

use super::consent;
use super::keys::KEYS;

/// The variable in which the engine passes a plugin the stack's settings in the plugin's namespace, as a JSON object.
pub const VARIABLE: &str = "PULUMI_CONFIG";

/// Marks inputs that already include the inherited settings, so that a stored provider ignores later changes.
const MARKER: &str = "__inherited";

/// Settings that are overridden together, because a mix would conflict or select another identity.
const GROUPS: [&[&str]; 3] = [
    &["accessKey", "secretKey", "token", "profile", "assumeRoleWithWebIdentity"],
    &["assumeRole", "assumeRoles"],
    &["allowedAccountIds", "forbiddenAccountIds"],
];

/// Returns the package of a default provider, or `None` for an explicit one.
pub fn default_provider_package(urn: &Urn) -> Option<&str> {
    let version = urn.name().strip_prefix("default")?;
    let is_default = version.is_empty() || version.strip_prefix('_')?.starts_with(|c: char| c.is_ascii_digit());
    urn.type_token().strip_prefix("pulumi:providers:").filter(|_| is_default)
}

/// Adds the settings in `stack_json` that `inputs` do not override, except the consents, which are never stored.
///
/// The engine passes them decrypted and unmarked, so all but the region are treated as secrets. A diff therefore hides
/// inherited default tags, unless the stack sets the package's own `defaultTags`.
pub fn apply(inputs: &mut Map, stack_json: &str) {
    if inputs.insert(MARKER.to_owned(), true.into()).is_some() {
        return;
    }
    let mut settings: BTreeMap<String, String> = serde_json::from_str(stack_json).unwrap_or_default();
    settings.retain(|key, _| KEYS.contains(&key.as_str()) && key != consent::SETTING && !is_overridden(key, inputs));
    for (key, setting) in settings {
        let setting = Value::String(setting);
        let setting = if key == "region" { setting } else { Value::secret(setting) };
        inputs.insert(key, setting);
    }
}

fn is_overridden(key: &str, inputs: &Map) -> bool {
    let related = GROUPS.into_iter().filter(|group| group.contains(&key)).flatten();
    related.copied().chain([key]).any(|key| inputs.contains_key(key))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn own_settings_override_their_group_and_stored_inputs_do_not_change() {
        let mut inputs = Map::from_iter([("profile".to_owned(), "vendor".into())]);
        apply(&mut inputs, r#"{"region": "eu-west-3", "accessKey": "a", "roleArn": "r", "version": "1.0.0"}"#);
        apply(&mut inputs, r#"{"region": "us-east-1", "maxRetries": "1"}"#);
        let expected = [
            (MARKER, true.into()),
            ("profile", "vendor".into()),
            ("region", "eu-west-3".into()),
            ("roleArn", Value::secret(Value::from("r"))),
        ];
        assert_eq!(inputs, Map::from_iter(expected.map(|(key, value)| (key.to_owned(), value))));
    }
}
