//! Rules for ignored tags, which are not imported, compared or removed if they are in a top-level tags property.

use value::Value;

use super::{DefaultTags, key, names};

/// The tags to ignore, which are `aws:` tags and those matched by `ignoreTags`, and the default tags.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct TagRules {
    keys: Vec<String>,
    prefixes: Vec<String>,
    defaults: DefaultTags,
    /// `exclusiveLists`. It travels here because the released `ResourceType` and `Settings` cannot gain a field.
    exclusive_lists: Vec<&'static str>,
}

// Default tags are strings, so equality is total.
impl Eq for TagRules {}

impl TagRules {
    /// Ignores only `aws:` tags.
    pub const AWS: &'static Self =
        &Self { keys: Vec::new(), prefixes: Vec::new(), defaults: DefaultTags::new(), exclusive_lists: Vec::new() };

    /// Also ignores the given keys and key prefixes.
    pub fn new(keys: Vec<String>, prefixes: Vec<String>) -> Self {
        Self { keys, prefixes, ..Self::default() }
    }

    /// Adds the default tags, so that Diff and Update can distinguish them from the program's.
    pub(crate) fn with_defaults(&self, defaults: &DefaultTags) -> Self {
        Self { defaults: defaults.clone(), ..self.clone() }
    }

    pub(crate) fn with_exclusive_lists(self, exclusive_lists: Vec<&'static str>) -> Self {
        Self { exclusive_lists, ..self }
    }

    /// Whether the foreign entries of this type's shared lists are drift.
    pub(crate) fn has_exclusive_lists(&self, cfn_type: &str) -> bool {
        self.exclusive_lists.contains(&cfn_type)
    }

    pub(crate) fn defaults(&self) -> &DefaultTags {
        &self.defaults
    }

    /// Returns a `'static` copy. The default rules are not allocated.
    pub fn leaked(&self) -> &'static Self {
        match self == Self::AWS {
            true => Self::AWS,
            false => Box::leak(Box::new(self.clone())),
        }
    }

    /// Whether a tag with this key is ignored.
    pub fn hides(&self, key: &str) -> bool {
        is_managed(key) || self.ignores(key)
    }

    /// Whether `ignoreTags` matches this key.
    pub fn ignores(&self, key: &str) -> bool {
        self.keys.iter().any(|ignored| ignored == key) || self.prefixes.iter().any(|prefix| key.starts_with(prefix))
    }

    /// Whether a tag list element is ignored. This includes the empty objects that the Go provider's refresh left in
    /// place of `aws:` tags.
    pub fn hides_tag(&self, tag: &Value) -> bool {
        match key(tag) {
            Some(key) => self.hides(key),
            None => tag.unsecret().as_object().is_some_and(|members| members.values().all(Value::is_null)),
        }
    }

    /// Whether a tag in a Cloud Control model is ignored.
    pub fn hides_json(&self, tag: &serde_json::Value) -> bool {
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
        assert!(!TagRules::AWS.hides("owner") && TagRules::AWS.hides("aws:x") && !TagRules::AWS.ignores("aws:x"));
    }
}
