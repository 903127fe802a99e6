//! Serialization support for the generated structs in [`types`](crate::types).
//!
//! - Every field is optional, because responses omit write-only properties. Field docs state which are required.
//! - Deserialization is lossless. Unknown or unexpectedly null properties go to `other`, unknown enum values go to
//!   `Other`, and integers stay integers.
//! - A value of the wrong type is an error that includes its path, except in a union, where it goes to `Other`.
//!
//! The provider does not use the structs, for three reasons. Its values can be unknown or secret at any depth, which a
//! plain struct cannot express. One implementation that reads metadata serves every type, also those of a user's
//! schemas, which arrive at run time. And just checking the structs of all services takes minutes and several GiB,
//! which every user's build would pay.

#[allow(unused_macros, reason = "which of these are used depends on the services that are turned on")]
mod macros;
mod read;
mod write;

use serde::Serialize;
use serde::de::DeserializeOwned;

pub use read::{Mismatch, Mode, Read};

#[doc(hidden)]
pub use read::{Members, arm, deserialize};
#[doc(hidden)]
pub use write::{Writer, debug};

/// A resource as a struct.
pub trait Resource: Serialize + DeserializeOwned {
    /// CloudFormation type name, for example `AWS::S3::Bucket`.
    const TYPE_NAME: &'static str;
    /// Pulumi token, for example `aws-native:s3:Bucket`; [`resource`](crate::resource) finds the metadata by it.
    const TOKEN: &'static str;
}

/// Imports for the generated modules.
#[allow(unused_imports, reason = "which of these are used depends on the services that are turned on")]
pub(crate) mod prelude {
    pub(crate) use super::macros::{arms, common, members, resource, values};
    pub(crate) use serde_json::{Number, Value};
    pub(crate) use std::collections::BTreeMap;
}
