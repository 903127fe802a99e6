//! Packages that Parameterize builds from a user's CloudFormation schemas.
//!
//! [`Arguments`] select schemas in files or in the CloudFormation registry. The [`Package`] embeds them in a parameter,
//! which SDKs and stack state store and from which later runs rebuild it.

pub(crate) use arguments::Arguments;
pub(crate) use error::PackageError;
pub(crate) use loaded::Packages;
pub(crate) use package::Package;

mod arguments;
mod error;
mod formats;
mod layout;
mod loaded;
mod package;
mod parameter;
mod remote;
pub(crate) mod sources;

const MIB: usize = 1 << 20;
/// The maximum total size of a package's schemas as JSON.
const MAX_SCHEMA_BYTES: usize = 16 * MIB;
/// The maximum size of a parameter. The engine rewrites it with every checkpoint.
const MAX_PARAMETER_BYTES: usize = MIB;

/// The JSON of one resource schema.
#[derive(Debug)]
pub(crate) struct Document {
    /// The file or other origin, for messages.
    origin: String,
    json: serde_json::Value,
}
