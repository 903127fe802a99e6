//! Implements the resources that are not generated from a CloudFormation schema.

pub(crate) mod custom;
pub(crate) mod extension;
mod inputs;
pub(crate) mod object;

use lifecycle::model::resource_type::ResourceType;
use value::Map;

use extension::Extension;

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
    pub(crate) fn type_name(self, state: &Map) -> Option<&str> {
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
            _ => self.type_name(inputs),
        }
    }
}
