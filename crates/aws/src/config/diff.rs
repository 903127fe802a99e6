//! DiffConfig: compares provider configurations.

use std::collections::BTreeMap;

use lifecycle::ChangeKind;
use value::{Map, Value};

use super::parse::Reader;
use super::{keys, protection, region};

/// The differences between two configurations.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct ConfigDiff {
    /// The changed top-level keys.
    pub detailed: BTreeMap<String, ChangeKind>,
    /// Keys that force a replacement. There are none.
    pub replaces: Vec<String>,
}

/// Compares old and new provider inputs, ignoring nulls, secretness, snake_case and keys that start with `__`.
/// The stored copy of the stack's protection counts, because an unchanged provider is configured with its old inputs.
///
/// No change replaces the provider, because the engine would then replace global resources too.
pub fn diff(olds: &Map, news: &Map) -> ConfigDiff {
    let mut result = ConfigDiff::default();
    let keys: std::collections::BTreeSet<&String> = olds.keys().chain(news.keys()).collect();
    for key in keys.into_iter().filter(|key| !key.starts_with("__") || *key == protection::KEY) {
        let old = olds.get(key).map_or(&Value::Null, Value::unsecret);
        let new = news.get(key).map_or(&Value::Null, Value::unsecret);
        let kind = match (old, new) {
            (Value::Null, Value::Null) => continue,
            (Value::Null, _) => ChangeKind::Add,
            (_, Value::Null) => ChangeKind::Delete,
            (old, new) if value::equality::equal_ignoring_secrets(old, new) => continue,
            (Value::String(old), Value::String(new)) if key == "region" && region::is_same(old, new) => continue,
            _ if is_respelled(key, olds, news) => continue,
            _ => ChangeKind::Update,
        };
        result.detailed.insert(key.clone(), kind);
    }
    result
}

/// Whether an object setting differs only in that properties are in snake_case on one side.
fn is_respelled(key: &str, olds: &Map, news: &Map) -> bool {
    let properties = keys::properties(key);
    let read = |inputs: &Map| Reader::new(inputs).objects(key).ok();
    let Some((old, new)) = (!properties.is_empty()).then(|| read(olds).zip(read(news))).flatten() else { return false };
    let declared = |name: &str| properties.iter().copied().find(|property| keys::is_snake_case_of(name, property));
    let respell = |object: &Map| {
        let name = |name: &str| declared(name).filter(|it| !object.contains_key(*it)).unwrap_or(name).to_owned();
        Value::object(object.iter().map(|(key, value)| (name(key), value.clone())))
    };
    let respell_all = |objects: &[Map]| objects.iter().map(respell).collect::<Value>();
    old.iter().chain(&new).flat_map(Map::keys).any(|name| declared(name).is_some())
        && value::equality::equal_ignoring_secrets(&respell_all(&old), &respell_all(&new))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn snake_case_is_no_change_except_in_the_keys_of_a_map() {
        for (key, old, new, is_changed) in [
            ("assumeRole", r#"{"roleArn":"a","sessionName":"s"}"#, r#"{"role_arn":"a","session_name":"s"}"#, false),
            ("assumeRoles", r#"[{"role_arn":"a"}]"#, r#"[{"roleArn":"a"}]"#, false),
            ("ignoreTags", r#"{"keyPrefixes":["a"]}"#, r#"{"key_prefixes":["a"]}"#, false),
            ("assumeRole", r#"{"roleArn":"a"}"#, r#"{"role_arn":"b"}"#, true),
            ("assumeRole", r#"{"role_arn":"a"}"#, r#"{"roleArn":"b","role_arn":"a"}"#, true),
            ("assumeRole", r#"{"tags":{"roleArn":"a"}}"#, r#"{"tags":{"role_arn":"a"}}"#, true),
            ("defaultTags", r#"{"costCenter":"a"}"#, r#"{"cost_center":"a"}"#, true),
        ] {
            let [olds, news] = [old, new].map(|json| Map::from([(key.to_owned(), Value::from(json))]));
            assert_eq!(diff(&olds, &news).detailed.contains_key(key), is_changed, "{old} {new}");
        }
    }

    #[test]
    fn only_changed_keys_are_listed() {
        let text = |text: &str| Value::String(text.to_owned());
        let map = |entries: &[(&str, Value)]| -> Map {
            entries.iter().map(|(key, value)| ((*key).to_owned(), value.clone())).collect()
        };
        let olds = map(&[("region", text("a")), ("profile", text("p")), ("gone", text("x")), ("token", Value::Null)]);
        let news = map(&[("region", text("a")), ("profile", text("q")), ("roleArn", text("r")), ("__x", text("y"))]);
        let found = diff(&olds, &news);
        assert_eq!(
            found.detailed,
            BTreeMap::from([
                ("gone".to_owned(), ChangeKind::Delete),
                ("profile".to_owned(), ChangeKind::Update),
                ("roleArn".to_owned(), ChangeKind::Add),
            ])
        );
        assert!(found.replaces.is_empty());
        assert_eq!(diff(&olds, &olds), ConfigDiff::default());

        let moved = diff(&map(&[("region", text("a"))]), &map(&[("region", Value::secret(text("b")))]));
        assert_eq!(moved.detailed, BTreeMap::from([("region".to_owned(), ChangeKind::Update)]));
        assert!(moved.replaces.is_empty());
    }
}
