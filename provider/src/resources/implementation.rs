//! Passes each operation to the implementation of the resource's kind.

use std::borrow::Cow;

use aws::Clients;
use aws::journal::Journal;
use aws::journal::uploads::Uploads;
use lifecycle::inputs::{Layout, RuleSet, Subject};
use lifecycle::model::ResourceType;
use lifecycle::state::StateEntry;
use lifecycle::{
    Absence, CheckRequest, CheckResult, CreateRequest, CreateResult, DeleteRequest, DiffRequest, DiffResult, Failure,
    Lifecycle, ReadRequest, ReadResult, Records, SchemaSource, Settings, UpdateRequest,
};
use tokio_util::sync::CancellationToken;
use value::Map;

use super::Kind;
use super::custom::{self, CustomResource};
use super::extension::{self, Sources};
use super::object::{self, BucketObject};
use crate::claims::Claims;

/// The operations of one resource, without the rules of its stack.
#[derive(Clone, Copy)]
pub(crate) struct Implementation<'a> {
    pub(crate) kind: Kind,
    pub(crate) schemas: &'a dyn SchemaSource,
    /// `None` until the provider is configured.
    pub(crate) records: Option<&'a dyn Records>,
    pub(crate) sources: Sources<'a>,
    pub(crate) rules: &'a RuleSet,
}

/// Where an operation runs.
#[derive(Clone, Copy)]
pub(crate) struct Target<'a> {
    pub(crate) clients: &'a Clients,
    pub(crate) region: &'a str,
    pub(crate) journal: &'a Journal,
    pub(crate) uploads: &'a Uploads,
    pub(crate) claims: &'a Claims,
    pub(crate) cancellation: &'a CancellationToken,
    pub(crate) shutdown: &'a CancellationToken,
}

impl<'a> Implementation<'a> {
    pub(crate) fn lifecycle(self, resource_type: ResourceType) -> Lifecycle<'a> {
        Lifecycle::new(resource_type, self.schemas, self.records)
    }

    /// `is_import` says that the inputs are those that a Read has returned.
    pub(crate) async fn check(
        self,
        request: &mut CheckRequest,
        settings: &Settings,
        absent: Option<Absence<'_>>,
        is_import: bool,
    ) -> Result<CheckResult, Failure> {
        match self.kind {
            Kind::Standard(resource_type) => self.lifecycle(resource_type).check(request, settings, absent),
            Kind::Extension(extension) => {
                Box::pin(extension.check(request, settings, self.records, (!is_import).then_some(self.sources))).await
            }
            // The converter's import lacks the bucket, which the first program supplies.
            Kind::Custom if is_import => Ok(std::mem::take(&mut request.news).into()),
            Kind::Custom => Ok(custom::check(request)),
            Kind::Object => {
                let check = self.sources.cancellation.run_until_cancelled(Box::pin(object::check(request)));
                check.await.ok_or_else(Failure::canceled)?
            }
        }
    }

    /// Applies cfn-lint's rules to the completed inputs, which have the generated name.
    pub(crate) fn check_rules(
        self,
        olds: Option<&Map>,
        strict: bool,
        is_ignored: &dyn Fn(&str) -> bool,
        checked: &mut CheckResult,
    ) {
        let (cfn_type, layout) = match self.kind {
            Kind::Standard(it) => (Cow::Borrowed(it.resource.cfn_type()), Layout::Sdk(it.properties())),
            kind if let Some(name) = kind.declared_type(&checked.inputs) => {
                (Cow::Owned(name.to_owned()), Layout::Nested(extension::PROPERTIES))
            }
            _ => return,
        };
        self.rules
            .check(Subject { cfn_type: &cfn_type, layout, olds, strict, is_ignored, now: aws::clock::now() }, checked);
    }

    pub(crate) async fn diff(self, request: &DiffRequest) -> Result<DiffResult, Failure> {
        match self.kind {
            Kind::Standard(resource_type) => Ok(self.lifecycle(resource_type).diff(request)),
            Kind::Extension(extension) => Box::pin(extension.diff(request, self.records, self.sources)).await,
            Kind::Custom => custom::diff(request),
            Kind::Object => object::diff(request),
        }
    }

    pub(crate) async fn create(self, request: CreateRequest, target: Target<'_>) -> Result<CreateResult, Failure> {
        let cloud = &target.clients.cloud;
        match self.kind {
            Kind::Standard(resource_type) => self.lifecycle(resource_type).create(request, cloud).await,
            Kind::Extension(extension) => Box::pin(extension.create(request, self.records, cloud)).await,
            Kind::Custom => Box::pin(target.custom_resource().create(request)).await,
            Kind::Object => Box::pin(target.bucket_object().create(request)).await,
        }
    }

    pub(crate) async fn read(self, request: ReadRequest, target: Target<'_>) -> Result<ReadResult, Failure> {
        let cloud = &target.clients.cloud;
        match self.kind {
            Kind::Standard(resource_type) => self.lifecycle(resource_type).read(request, cloud).await,
            Kind::Extension(extension) => {
                let read = Box::pin(extension.read(request, self.records, cloud, self.sources));
                target.cancellation.run_until_cancelled(read).await.ok_or_else(Failure::canceled)?
            }
            Kind::Custom => custom::read(request),
            Kind::Object => Box::pin(target.bucket_object().read(request)).await,
        }
    }

    pub(crate) async fn update(self, request: UpdateRequest, target: Target<'_>) -> Result<StateEntry, Failure> {
        let cloud = &target.clients.cloud;
        match self.kind {
            Kind::Standard(resource_type) => self.lifecycle(resource_type).update(request, cloud).await,
            Kind::Extension(extension) => Box::pin(extension.update(request, self.records, cloud, self.sources)).await,
            Kind::Custom => Box::pin(target.custom_resource().update(request)).await,
            Kind::Object => Box::pin(target.bucket_object().update(request)).await,
        }
    }

    /// `inputs` decodes the engine's copy, which most deletes do not need.
    pub(crate) async fn delete(
        self,
        request: DeleteRequest,
        inputs: &(dyn Fn() -> Result<Map, Failure> + Sync),
        target: Target<'_>,
    ) -> Result<(), Failure> {
        let cloud = &target.clients.cloud;
        match self.kind {
            Kind::Standard(it) => self.lifecycle(it).delete(request, cloud).await.map_err(|failed| failed.failure),
            Kind::Extension(extension) => Box::pin(extension.delete(request, &inputs()?, cloud)).await,
            Kind::Custom => Box::pin(target.custom_resource().delete(request, &inputs()?)).await,
            Kind::Object => Box::pin(target.bucket_object().delete(request)).await,
        }
    }
}

impl<'a> Target<'a> {
    fn custom_resource(self) -> CustomResource<'a> {
        let Self { clients: Clients { cloud, services }, region, journal, claims, cancellation, shutdown, .. } = self;
        CustomResource { services, cloud, cancellation, shutdown, journal, claims, region }
    }

    fn bucket_object(self) -> BucketObject<'a> {
        let Self { clients: Clients { cloud, services }, uploads, claims, cancellation, .. } = self;
        BucketObject { services, cloud, cancellation, uploads, claims }
    }
}
