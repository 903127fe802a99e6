//! A resource type combined with the provider's settings.

use std::ops::Deref;

use metadata::view::Resource;

use crate::model::requests::Settings;

/// A resource type's metadata and the provider's settings.
#[derive(Debug, Clone, Copy)]
pub struct ResourceType {
    /// The type's metadata.
    pub resource: Resource,
    /// The settings of the provider that manages the resource.
    pub settings: &'static Settings,
}

impl ResourceType {
    /// Whether a foreign entry in one of the type's shared lists is drift.
    pub fn has_exclusive_lists(self) -> bool {
        self.settings.exclusive_lists.contains(&self.cfn_type())
    }
}

/// Uses the default settings.
impl From<Resource> for ResourceType {
    fn from(resource: Resource) -> Self {
        Self { resource, settings: Settings::unset() }
    }
}

impl Deref for ResourceType {
    type Target = Resource;

    fn deref(&self) -> &Resource {
        &self.resource
    }
}

/// Whether a type token is that of an `ExtensionResource`.
pub fn is_extension(token: &str) -> bool {
    token.ends_with(":ExtensionResource")
}
