//! Recognizes secrets by their names. A template often has a placeholder where AWS has a password that someone entered.

use value::{Map, Value};

/// The ends of the names whose values are not written into a program, a comment or the report.
const NAMES: [&str; 9] =
    ["accesskey", "apikey", "credentials", "passphrase", "password", "privatekey", "secret", "secretkey", "token"];

/// Marks the strings under such a name. A `value` goes by the `name` or `key` beside it, and at the top also by `owner`.
pub(crate) fn mark(members: &mut Map, owner: &str) {
    let mut labels = members.iter().filter(|(key, _)| ["name", "key"].iter().any(|it| key.eq_ignore_ascii_case(it)));
    let is_labeled = is_sensitive(owner) || labels.any(|(_, label)| label.as_str().is_some_and(is_sensitive));
    for (key, member) in members {
        mark_value(member, is_sensitive(key) || (is_labeled && key.eq_ignore_ascii_case("value")));
    }
}

fn mark_value(value: &mut Value, is_sensitive: bool) {
    match value {
        Value::String(_) if is_sensitive => *value = Value::secret(std::mem::take(value)),
        Value::Object(members) => mark(members, ""),
        Value::Array(items) => items.iter_mut().for_each(|item| mark_value(item, is_sensitive)),
        _ => {}
    }
}

pub(crate) fn is_sensitive(name: &str) -> bool {
    let name = name.to_ascii_lowercase().replace(['_', '-'], "");
    NAMES.iter().any(|end| name.ends_with(end))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_strings_under_the_name_of_a_secret_are_marked() {
        for (values, owner, expected) in [
            (json!({"variables": {"DB_PASSWORD": "a"}}), "App", true),
            (json!({"environment": [{"name": "api-key", "value": "a"}]}), "App", true),
            (json!({"name": "/db/password", "value": "a"}), "Setting", true),
            (json!({"value": "a"}), "DbPassword", true),
            (json!({"description": "a", "tags": [{"key": "team", "value": "a"}]}), "DbPassword", false),
            (json!({"secretArn": "a", "generateSecret": true}), "App", false),
        ] {
            let mut members = value::json::from_json(&values).as_object().cloned().unwrap();
            mark(&mut members, owner);
            assert_eq!(Value::from(members).contains_secret(), expected, "{values}");
        }
    }
}
