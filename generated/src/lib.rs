//! Generator output: runtime metadata, the Pulumi package schema and the CloudFormation schemas.
//!
//! This file, `typed/`, `build.rs` and `Cargo.toml` (except its features) are hand-written. `make generate` writes the
//! rest, which is not checked in. Startup does no parsing or allocation: [`metadata::view`] reads records in place.
//!
//! Enable a service's feature to get its resources as structs in `types`.

#[rustfmt::skip] // Output, already formatted.
mod index;
#[rustfmt::skip] // Output, already formatted.
mod regions;
#[rustfmt::skip] // Output, already formatted.
pub mod services;
#[cfg(feature = "typed")]
pub mod typed;
#[cfg(feature = "typed")]
#[rustfmt::skip] // Output, already formatted.
#[allow(
    ambiguous_glob_reexports,
    missing_docs,
    unexpected_cfgs,
    unused_imports,
    clippy::all,
    rustdoc::all,
    reason = "names and docs come from the schemas, type names can repeat, and other schema sources can add services"
)]
pub mod types;

use metadata::view::Resource;

/// The Pulumi package schema without `version`, as JSON in one zstd frame whose header includes the content size.
pub static PACKAGE_SCHEMA_ZST: &[u8] = include_bytes!("../schema.json.zst");

/// The CloudFormation schemas, including types without handlers, in the `cfn::bundle` format.
pub static RESOURCE_SCHEMAS_ZST: &[u8] = include_bytes!("../resource-schemas.zst");

/// The resource type with this Pulumi token, for example `aws-native:s3:Bucket`.
#[must_use]
pub fn resource(token: &str) -> Option<Resource> {
    index::BY_TOKEN.find(token, Resource::token)
}

/// The resource type with this CloudFormation type name, for example `AWS::S3::Bucket`.
#[must_use]
pub fn resource_by_cfn(type_name: &str) -> Option<Resource> {
    index::BY_CFN_TYPE.find(type_name, Resource::cfn_type)
}

/// All resource types in order of token.
pub fn resources() -> impl ExactSizeIterator<Item = Resource> + DoubleEndedIterator + Clone {
    index::RECORDS.iter().map(|record| Resource::from(*record))
}

/// All known regions, sorted.
#[must_use]
pub fn regions() -> &'static [&'static str] {
    regions::REGIONS.names()
}

/// Whether the type is available in the region, or `None` if there is no data for either.
#[must_use]
pub fn is_offered_in(resource: Resource, region: &str) -> Option<bool> {
    regions::REGIONS.is_offered(position(resource)?, region)
}

/// The regions that offer the type, in ascending order; `None` when nothing is known.
#[must_use]
pub fn regions_offering(resource: Resource) -> Option<impl Iterator<Item = &'static str> + Clone> {
    regions::REGIONS.offering(position(resource)?)
}

fn position(resource: Resource) -> Option<usize> {
    index::BY_TOKEN.find_position(resource.token(), Resource::token).map(|(position, _)| position)
}
