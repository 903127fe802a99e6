//! Resolves resource tokens to their implementations.

use std::sync::Arc;

use lifecycle::diagnostics::{newer, unsupported_types};
use lifecycle::inputs::validate::Schema;
use lifecycle::model::requests::Settings;
use lifecycle::model::resource_type::ResourceType;
use lifecycle::{Lifecycle, SchemaSource};
use metadata::view::Resource;
use protocol::codec::{DecodeOptions, EncodeOptions};
use tonic::Status;

use super::configured::Configured;
use super::{Provider, VERSION};
use crate::resources::extension::{self, Extension};
use crate::resources::{Kind, custom, object};

impl Kind {
    /// Nulls are data in the free-form properties of Cloud Control resources.
    pub(super) fn encoding(self) -> EncodeOptions {
        if matches!(self, Self::Custom) { EncodeOptions::SKIP_NULLS } else { EncodeOptions::KEEP }
    }

    /// The counterpart of [`Self::encoding`] for Read.
    pub(super) fn decoding(self) -> DecodeOptions {
        if matches!(self, Self::Custom) { DecodeOptions::SKIP_NULLS } else { DecodeOptions::KEEP }
    }

    /// The options for the inputs and state of Diff, Create and Update. Check inlines assets, except for `Object`.
    pub(super) fn input_decoding(self) -> DecodeOptions {
        if matches!(self, Self::Object) { DecodeOptions::KEEP } else { super::decode::INPUTS }
    }
}

impl Provider {
    /// Resolves a resource token. `noun` starts the `NotFound` message, whose capitalization follows the Go provider.
    pub(super) fn kind(&self, token: &str, noun: &str) -> Result<Kind, Status> {
        let settings = self.run().configured.get().map_or(Settings::DEFAULT, |configured| configured.settings);
        match (self.resource(token), token) {
            (Some(resource), _) => Ok(Kind::Standard(ResourceType { resource, settings })),
            (None, extension::TOKEN) => Ok(Kind::Extension(Extension {
                settings,
                embedded_schema: self.catalog.schema,
                built_in: self.catalog.resource_by_cfn_type,
            })),
            (None, custom::TOKEN) => Ok(Kind::Custom),
            (None, object::TOKEN) => Ok(Kind::Object),
            (None, _) => Err(match unsupported_types::find(token) {
                Some(unsupported) => {
                    Status::not_found(format!("{noun} type {token} not found: {}", unsupported.advice()))
                }
                None => self.unknown_token(&format!("{noun} type"), token),
            }),
        }
    }

    /// Finds a type of the built-in package or of a parameterized one by its token.
    pub(super) fn resource(&self, token: &str) -> Option<Resource> {
        (self.catalog.resource)(token).or_else(|| Some(self.run().packages.find_type(token)?.resource))
    }

    /// Returns a lookup by CloudFormation type name, which prefers a parameterized package's version of a type.
    pub(super) fn cfn_type_index(&self) -> impl Fn(&str) -> Option<Resource> + Send + Sync + use<> {
        let (packages, built_in) = (self.run().packages.clone(), self.catalog.resource_by_cfn_type);
        move |name| packages.find_type(name).map(|ty| ty.resource).or_else(|| built_in(name))
    }

    /// Returns a type's CloudFormation schema as JSON.
    pub(super) fn resource_schema(&self, resource: Resource) -> Option<String> {
        match self.run().packages.find_type(resource.token()) {
            Some(ty) => Some(ty.json.clone()),
            None => (self.catalog.schema)(resource.cfn_type()),
        }
    }

    pub(super) fn lifecycle<'a>(
        &'a self,
        resource_type: ResourceType,
        configured: Option<&'a Configured>,
    ) -> Lifecycle<'a> {
        Lifecycle::new(resource_type, self, configured.map(Configured::records))
    }

    pub(super) fn unknown_token(&self, noun: &str, token: &str) -> Status {
        Status::not_found(match token.split_once(':').and_then(|(name, _)| self.run().packages.get(name)) {
            Some(package) => format!(
                "{noun} {token} not found in version {} of its package; check the spelling, or run \
                 `pulumi package add` again with the type's schema",
                package.version
            ),
            None => format!(
                "{noun} {token} not found in version {VERSION} of the aws-native plugin; check the spelling. {}",
                newer::type_advice()
            ),
        })
    }
}

impl SchemaSource for Provider {
    fn schema(&self, resource: Resource) -> Option<Arc<Schema>> {
        match self.run().packages.find_type(resource.token()) {
            Some(ty) => ty.validator(),
            None => self.schemas.schema(resource),
        }
    }
}
