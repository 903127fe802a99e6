//! Default tags and ignored tags.

use std::collections::BTreeMap;

use value::Value;

pub use rules::{TagRules, is_managed};

pub mod defaults;
pub mod ignored;
pub(crate) mod immutable;
mod names;
mod rules;

/// The tags of `defaultTags`. Values are strings and may be secret.
pub type DefaultTags = BTreeMap<String, Value>;

/// Returns the key of a tag list element in any format, if it is a known string.
pub fn key(tag: &Value) -> Option<&str> {
    let members = tag.unsecret().as_object()?;
    names::KEYS.iter().find_map(|name| members.get(*name)?.unsecret().as_str())
}
