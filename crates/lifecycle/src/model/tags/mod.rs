//! Default tags and ignored tags.

use std::collections::{BTreeMap, HashSet};

use value::Value;

pub use rules::{TagRules, is_managed};

pub(crate) mod defaults;
pub(crate) mod ignored;
pub(crate) mod immutable;
mod names;
mod rules;
pub(crate) mod service;

/// The tags of `defaultTags`. Values are strings and may be secret.
pub type DefaultTags = BTreeMap<String, Value>;

/// Returns the key of a tag list element in any format, if it is a known string.
pub fn key(tag: &Value) -> Option<&str> {
    let members = tag.unsecret().as_object()?;
    names::KEYS.iter().find_map(|name| members.get(*name)?.unsecret().as_str())
}

/// The keys of a list or map of tags.
pub(crate) fn keys(tags: Option<&Value>) -> HashSet<&str> {
    match tags.map(Value::unsecret) {
        Some(Value::Array(items)) => items.iter().filter_map(key).collect(),
        Some(Value::Object(members)) => members.keys().map(String::as_str).collect(),
        _ => HashSet::new(),
    }
}
