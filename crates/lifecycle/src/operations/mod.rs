//! The resource lifecycle over plain values. [`Lifecycle`] is its only entry point, with one module per operation.

pub mod advice;
mod alarm;
mod call;
mod check;
mod create;
mod default_tags;
mod delete;
mod diff;
mod failed_write;
mod immutable_drift;
mod missing;
mod name_tracker;
mod order;
mod read;
mod sides;
mod unreadable;
mod update;

use std::sync::Arc;

use metadata::view::Resource;
use value::{Map, Urn};

use crate::inputs::autoname::origin::NameOrigin;
use crate::inputs::validate::{Schema, Schemas};
use crate::model::resource_type::ResourceType;
use crate::records::Records;

use call::operation;
pub use call::unconvertible;
pub use check::Absence;
pub use delete::FailedDelete;
pub use diff::MAY_NEED_REPLACEMENT;

/// Check, Diff, Create, Read, Update and Delete for one resource type.
#[derive(Clone, Copy)]
pub struct Lifecycle<'a> {
    resource_type: ResourceType,
    schemas: &'a dyn SchemaSource,
    records: Option<&'a dyn Records>,
    watched: Option<Resource>,
}

/// Supplies CloudFormation schemas. Parsing one is costly, so only Check, an import and an update request it.
pub trait SchemaSource: Sync {
    /// The schema of the type, if it is known.
    fn schema(&self, resource: Resource) -> Option<Arc<Schema>>;
}

impl SchemaSource for Schemas {
    fn schema(&self, resource: Resource) -> Option<Arc<Schema>> {
        self.get(resource.cfn_type())
    }
}

impl SchemaSource for Option<Arc<Schema>> {
    fn schema(&self, _: Resource) -> Option<Arc<Schema>> {
        self.clone()
    }
}

impl<'a> Lifecycle<'a> {
    /// `records` carry generated names from Check to the other operations of a step. A provider has none until it is
    /// configured.
    pub fn new(
        resource_type: impl Into<ResourceType>,
        schemas: &'a dyn SchemaSource,
        records: Option<&'a dyn Records>,
    ) -> Self {
        Self { resource_type: resource_type.into(), schemas, records, watched: None }
    }

    /// Lets a drift job report the omitted properties of `resource`, for a type that has CloudFormation's names and
    /// declares only what the program sets.
    #[must_use]
    pub fn watching(self, resource: Option<Resource>) -> Self {
        Self { watched: resource, ..self }
    }

    fn schema(self) -> Option<Arc<Schema>> {
        self.schemas.schema(self.resource_type.resource)
    }

    /// The origin of the name in `inputs`, if this step's Check has found it.
    fn name_origin(self, urn: &Urn, inputs: &Map) -> Option<NameOrigin> {
        self.records?.steps().with(urn.as_str(), |step| step.name.as_ref()?.origin_in(inputs))
    }
}
