//! DiffConfig: compares provider configurations.

use std::collections::BTreeMap;

use value::{Map, Value};

use super::region;
use crate::model::requests::ChangeKind;

/// The differences between two configurations.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct ConfigDiff {
    /// The changed top-level keys.
    pub detailed: BTreeMap<String, ChangeKind>,
    /// Keys that force a replacement. There are none.
    pub replaces: Vec<String>,
}

/// Compares old and new provider inputs, ignoring nulls, secretness and keys that start with `__`.
///
/// No change replaces the provider, because the engine would then replace global resources too. Diff moves the others.
pub fn diff(olds: &Map, news: &Map) -> ConfigDiff {
    let mut result = ConfigDiff::default();
    let keys: std::collections::BTreeSet<&String> = olds.keys().chain(news.keys()).collect();
    for key in keys.into_iter().filter(|key| !key.starts_with("__")) {
        let old = olds.get(key).map_or(&Value::Null, Value::unsecret);
        let new = news.get(key).map_or(&Value::Null, Value::unsecret);
        let kind = match (old, new) {
            (Value::Null, Value::Null) => continue,
            (Value::Null, _) => ChangeKind::Add,
            (_, Value::Null) => ChangeKind::Delete,
            (old, new) if value::equality::equal_ignoring_secrets(old, new) => continue,
            (Value::String(old), Value::String(new)) if key == "region" && region::is_same(old, new) => continue,
            _ => ChangeKind::Update,
        };
        result.detailed.insert(key.clone(), kind);
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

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
