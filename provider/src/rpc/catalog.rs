//! Resolves resource tokens to their implementations.

use metadata::view::Resource;
use tonic::Status;

use super::{Provider, VERSION};
use crate::diagnostics::unsupported_types;
use crate::model::resource_type::ResourceType;
use crate::model::tags::TagRules;
use crate::resources::custom;
use crate::resources::extension::{self, Extension};

/// The types that the provider has, and its package schema.
#[derive(Debug, Clone, Copy)]
pub struct Catalog {
    /// Finds a resource type by its Pulumi token.
    pub resource: fn(&str) -> Option<Resource>,
    /// The package schema, one zstd frame with the size of its content.
    pub package_schema: &'static [u8],
}

/// The implementation behind a resource token.
#[derive(Clone, Copy)]
pub(super) enum Kind {
    Standard(ResourceType),
    Extension(Extension),
    Custom,
}

impl Provider {
    /// Resolves a resource token. `noun` starts the `NotFound` message, whose capitalization follows the Go provider.
    pub(super) fn kind(&self, token: &str, noun: &str) -> Result<Kind, Status> {
        let tags = self.configured.get().map_or(TagRules::AWS, |configured| configured.tags);
        match ((self.catalog.resource)(token), token) {
            (Some(resource), _) => Ok(Kind::Standard(ResourceType { resource, tags })),
            (None, extension::TOKEN) => Ok(Kind::Extension(Extension { tags, embedded_schema: self.knowledge.schema })),
            (None, custom::TOKEN) => Ok(Kind::Custom),
            (None, _) => Err(match unsupported_types::find(token) {
                Some(unsupported) => {
                    Status::not_found(format!("{noun} type {token} not found: {}", unsupported.advice()))
                }
                None => unknown_token(&format!("{noun} type"), token),
            }),
        }
    }
}

pub(super) fn unknown_token(noun: &str, token: &str) -> Status {
    Status::not_found(format!(
        "{noun} {token} not found in version {VERSION} of the aws-native plugin; check the spelling, or use the \
         plugin version that matches the SDK"
    ))
}
