//! Rules for ignored tags, which are not imported, compared or removed if they are in a top-level tags property.

use value::Value;

use super::{key, names};

/// The tags to ignore: `aws:` tags and those matched by `ignoreTags`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TagRules {
    keys: Vec<String>,
    prefixes: Vec<String>,
}

impl TagRules {
    /// Ignores the given keys and key prefixes, besides `aws:` tags.
    pub const fn new(keys: Vec<String>, prefixes: Vec<String>) -> Self {
        Self { keys, prefixes }
    }

    /// Whether a tag with this key is ignored.
    pub(crate) fn hides(&self, key: &str) -> bool {
        is_managed(key) || self.ignores(key)
    }

    /// Whether `ignoreTags` matches this key.
    pub fn ignores(&self, key: &str) -> bool {
        self.keys.iter().any(|ignored| ignored == key) || self.prefixes.iter().any(|prefix| key.starts_with(prefix))
    }

    /// Whether a tag list element is ignored. This includes the empty objects that the Go provider's refresh left in
    /// place of `aws:` tags.
    pub(crate) fn hides_tag(&self, tag: &Value) -> bool {
        match key(tag) {
            Some(key) => self.hides(key),
            None => tag.unsecret().as_object().is_some_and(|members| members.values().all(Value::is_null)),
        }
    }

    /// Whether a tag in a Cloud Control model is ignored.
    pub(crate) fn hides_json(&self, tag: &serde_json::Value) -> bool {
        let key = names::KEYS.iter().find_map(|name| tag.get(*name)?.as_str());
        key.is_some_and(|key| self.hides(key))
    }
}

/// Whether a key has the reserved `aws:` prefix. AWS rejects requests that set or remove such tags.
pub fn is_managed(key: &str) -> bool {
    key.starts_with("aws:")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_and_prefixes_hide_tags() {
        let rules = TagRules::new(vec!["owner".to_owned()], vec!["cost:".to_owned()]);
        for (key, hidden) in [
            ("owner", true),
            ("Owner", false),
            ("owners", false),
            ("cost:center", true),
            ("cost", false),
            ("aws:cloudformation:stack-name", true),
            ("aws", false),
            ("", false),
        ] {
            assert_eq!(rules.hides(key), hidden, "{key}");
            for name in names::KEYS {
                assert_eq!(rules.hides_json(&serde_json::json!({ name: key })), hidden, "{name} {key}");
                let tag = Value::Object([(name.to_owned(), key.into())].into());
                assert_eq!(rules.hides_tag(&tag), hidden, "{name} {key}");
            }
        }
        let default = TagRules::default();
        assert!(!default.hides("owner") && default.hides("aws:x") && !default.ignores("aws:x"));
    }
}
