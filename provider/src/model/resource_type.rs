//! A resource type combined with the provider's tag configuration.

use std::ops::Deref;

use metadata::view::Resource;

use crate::model::tags::TagRules;

/// A resource type's metadata and the provider's tag rules.
#[derive(Debug, Clone, Copy)]
pub struct ResourceType {
    /// The type's metadata.
    pub resource: Resource,
    /// The tags to ignore, and the default tags.
    pub tags: &'static TagRules,
}

/// Ignores only `aws:` tags.
impl From<Resource> for ResourceType {
    fn from(resource: Resource) -> Self {
        Self { resource, tags: TagRules::AWS }
    }
}

impl Deref for ResourceType {
    type Target = Resource;

    fn deref(&self) -> &Resource {
        &self.resource
    }
}

/// Whether a type token is that of an `ExtensionResource`.
pub(crate) fn is_extension(token: &str) -> bool {
    token.ends_with(":ExtensionResource")
}

/// Whether a type token is that of a generated type of this package, which the built-in tables cover.
pub(crate) fn is_built_in(token: &str) -> bool {
    token.starts_with("aws-native:") && !is_extension(token)
}
