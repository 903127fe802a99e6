//! Resolves resource tokens to their implementations.

use std::sync::Arc;

use lifecycle::diagnostics::unsupported_type;
use lifecycle::inputs::Schema;
use lifecycle::model::ResourceType;
use lifecycle::{SchemaSource, Settings};
use metadata::view::Resource;
use protocol::codec::{DecodeOptions, EncodeOptions};
use tonic::Status;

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
    /// Resolves a resource token without the registry.
    pub(super) fn known_kind(&self, token: &str) -> Option<Kind> {
        match (self.resource(token), token) {
            (Some(resource), _) => Some(self.standard(resource)),
            (None, extension::TOKEN) => Some(Kind::Extension(Extension {
                settings: self.settings(),
                embedded_schema: self.catalog.schema,
                built_in: self.catalog.resource_by_cfn_type,
            })),
            (None, custom::TOKEN) => Some(Kind::Custom),
            (None, object::TOKEN) => Some(Kind::Object),
            (None, _) => None,
        }
    }

    pub(super) fn standard(&self, resource: Resource) -> Kind {
        Kind::Standard(ResourceType { resource, settings: self.settings() })
    }

    fn settings(&self) -> &'static Settings {
        self.run().configured.get().map_or(Settings::unset(), |configured| configured.settings)
    }

    /// Finds a type of the built-in package or of a parameterized one by its token.
    pub(super) fn resource(&self, token: &str) -> Option<Resource> {
        (self.catalog.resource)(token).or_else(|| Some(self.run().packages.find_type(token)?.resource))
    }

    /// Returns a lookup by CloudFormation type name, which prefers a parameterized package's version of a type.
    pub(super) fn cfn_type_index(&self) -> impl Fn(&str) -> Option<Resource> + Send + Sync + use<> {
        let run = self.run();
        let (packages, built_in, registry) =
            (run.packages.clone(), self.catalog.resource_by_cfn_type, run.registry.clone());
        move |name| {
            packages.find_type(name).map(|ty| ty.resource).or_else(|| built_in(name)).or_else(|| registry.known(name))
        }
    }

    /// Returns a type's CloudFormation schema as JSON.
    pub(super) fn resource_schema(&self, resource: Resource) -> Option<String> {
        match self.run().packages.find_type(resource.token()) {
            Some(ty) => Some(ty.json.clone()),
            None => (self.catalog.schema)(resource.cfn_type()),
        }
    }

    /// The error for a token that the registry cannot supply.
    pub(super) fn unknown_token(&self, noun: &str, token: &str) -> Status {
        Status::not_found(match token.split_once(':').and_then(|(name, _)| self.run().packages.get(name)) {
            Some(package) => format!(
                "{noun} {token} not found in version {} of its package; check the spelling, or run \
                 `pulumi package add` again with the type's schema",
                package.version
            ),
            None => match unsupported_type(token) {
                Some(unsupported) => format!("{noun} {token} not found: {}", unsupported.advice()),
                None => format!(
                    "{noun} {token} not found in version {VERSION} of the aws-native plugin; check the spelling"
                ),
            },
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
