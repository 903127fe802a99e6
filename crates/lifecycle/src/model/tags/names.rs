//! Names of the properties in tag list elements.

pub(super) const KEY: &str = "key";
pub(super) const TAG_KEY: &str = "tagKey";
/// The SDK names of the key, and the CloudFormation names found in models and untyped inputs.
pub(super) const KEYS: [&str; 4] = [KEY, "Key", TAG_KEY, "TagKey"];
/// The corresponding names of the value.
pub(super) const VALUES: [&str; 4] = ["value", "Value", "tagValue", "TagValue"];
