//! The kinds of resources, and the implementations of those that are not generated from a CloudFormation schema.

pub(crate) mod custom;
pub(crate) mod extension;
mod implementation;
mod inputs;
pub(crate) mod object;

use lifecycle::model::ResourceType;
use lifecycle::state::StateEntry;
use value::Map;

use extension::Extension;
pub(crate) use implementation::{Implementation, Target};

/// The implementation behind a resource token.
#[derive(Clone, Copy)]
pub(crate) enum Kind {
    Standard(ResourceType),
    Extension(Extension),
    Custom,
    Object,
}

impl Kind {
    /// The Cloud Control type of a stored resource.
    pub(crate) fn type_name(self, state: &StateEntry) -> Option<&str> {
        match self {
            Self::Standard(resource_type) => Some(resource_type.resource.cfn_type()),
            Self::Extension(_) => Extension::type_name(state),
            Self::Custom | Self::Object => None,
        }
    }

    /// The same from a resource's inputs.
    pub(crate) fn declared_type(self, inputs: &Map) -> Option<&str> {
        match self {
            Self::Extension(_) => inputs.get(extension::TYPE)?.unsecret().as_str(),
            Self::Standard(resource_type) => Some(resource_type.resource.cfn_type()),
            Self::Custom | Self::Object => None,
        }
    }
}
