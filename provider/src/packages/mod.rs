//! Packages that Parameterize builds from a user's CloudFormation schemas.
//!
//! [`Arguments`] select schemas in files or in the CloudFormation registry. The [`Package`] embeds them in a parameter,
//! which SDKs and stack state store and from which later runs rebuild it.
//!
//! In a package `acme`, `MongoDB::Atlas::Cluster` becomes `acme:mongodbatlas:Cluster`, and the properties `Id` and
//! `Urn` become `awsId` and `awsUrn`. `pulumi package get-schema` with the arguments of `package add` prints all names.
//!
//! The schemas are used as given, without overlays, examples or a record of an earlier version, so:
//!
//! - A type needs create, read and delete handlers, and may have only one schema.
//! - A property that a new schema drops leaves the package.
//! - An object without declared properties accepts any value. A property that is a list or something else is untyped.
//! - A `$ref` to another file is not followed; the user must copy the definition into the schema.
//! - A type named `Object` breaks the TypeScript SDK with the error TS2725, and needs an `ExtensionResource`.
//!
//! `findResources` and `getPermissions` know only built-in types. An explicit `aws-native` provider can manage a
//! package's resources only if the package is an extension. `pulumi install` looks for a package's plugin only in the
//! plugin cache, and uses neither the project's `plugins` block nor `PATH`.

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
