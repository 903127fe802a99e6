//! The free functions and names of the first release. New code uses [`Lifecycle`], which also has the type's schema.
#![doc(hidden)]
#![allow(missing_docs, reason = "each function is the method of the same name")]

use std::sync::Arc;

use value::Map;

use super::{
    Absence, CheckRequest, CheckResult, CreateRequest, CreateResult, DeleteRequest, DiffRequest, DiffResult, Failure,
    Lifecycle, ReadRequest, ReadResult, Settings, UpdateRequest, UpdateResult,
};
use crate::aws::cloud_control::CloudControl;
use crate::inputs::validate::Schema;
use crate::model::resource_type::ResourceType;

pub use crate::model::requests::{
    CheckResult as CheckAnswer, CreateResult as CreateAnswer, DiffResult as DiffAnswer, ReadResult as ReadAnswer,
    UpdateResult as UpdateAnswer,
};

/// Information about a type beyond its metadata.
#[derive(Debug, Clone, Copy, Default)]
pub struct Facts<'a> {
    /// Its schema.
    pub schema: Option<&'a Schema>,
    /// The provider's region, when that is known not to offer the type.
    pub absent: Option<Absence<'a>>,
}

fn without_schema(resource_type: impl Into<ResourceType>) -> Lifecycle<'static> {
    Lifecycle::new(resource_type, &None::<Arc<Schema>>, None)
}

pub fn check(
    resource_type: impl Into<ResourceType>,
    request: CheckRequest,
    settings: &Settings,
) -> Result<CheckResult, Failure> {
    without_schema(resource_type).check(request, settings, None)
}

pub fn check_with(
    resource_type: impl Into<ResourceType>,
    mut request: CheckRequest,
    settings: &Settings,
    facts: Facts<'_>,
) -> Result<CheckResult, Failure> {
    let exists = super::check::is_deployed(&request.olds);
    super::check::check_inputs(resource_type.into(), &mut request, exists, settings, facts.schema, facts.absent)
}

pub fn diff(resource_type: impl Into<ResourceType>, request: &DiffRequest) -> DiffResult {
    without_schema(resource_type).diff(request)
}

pub async fn create<C: CloudControl>(
    resource_type: impl Into<ResourceType>,
    request: CreateRequest,
    cloud: &C,
) -> Result<CreateResult, Failure> {
    without_schema(resource_type).create(request, cloud).await
}

pub async fn read<C: CloudControl>(
    resource_type: impl Into<ResourceType>,
    request: ReadRequest,
    cloud: &C,
) -> Result<ReadResult, Failure> {
    without_schema(resource_type).read(request, cloud).await
}

pub async fn update<C: CloudControl>(
    resource_type: impl Into<ResourceType>,
    request: UpdateRequest,
    cloud: &C,
) -> Result<UpdateResult, Failure> {
    without_schema(resource_type).update(request, cloud).await
}

pub async fn delete<C: CloudControl>(
    resource_type: impl Into<ResourceType>,
    request: DeleteRequest,
    cloud: &C,
) -> Result<(), Failure> {
    without_schema(resource_type).delete(request, &Map::new(), cloud).await
}
