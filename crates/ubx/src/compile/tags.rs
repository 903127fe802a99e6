//! Converts tags from a map, as authors write them, to the list of pairs that most resource types take.

use std::collections::BTreeMap;

use package_schema::Object;

use crate::program::Expr;

/// Returns `None` unless `element` is a pair, such as `key` and `value` or `tagKey` and `tagValue`.
pub(super) fn to_list(tags: &BTreeMap<String, Expr>, element: &Object) -> Option<Expr> {
    let (key, value) = (field(element, "key")?, field(element, "value")?);
    // This is one pair without its brackets, not the two tags `key` and `value`.
    if tags.contains_key(key) && tags.contains_key(value) {
        return None;
    }
    let present = tags.iter().filter(|(_, tag)| !matches!(tag, Expr::Scalar(serde_json::Value::Null)));
    let pairs = present.map(|(name, tag)| {
        Expr::Object([(key.to_owned(), Expr::Scalar(name.as_str().into())), (value.to_owned(), tag.clone())].into())
    });
    Some(Expr::List(pairs.collect()))
}

fn field<'a>(element: &'a Object, word: &str) -> Option<&'a str> {
    element.names().find(|name| *name == word || name.to_ascii_lowercase().ends_with(&format!("tag{word}")))
}
