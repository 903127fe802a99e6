//! Reads Pulumi package schemas lazily.
//!
//! [`Package::parse`] scans the JSON once and records the byte range of each resource, function and type.
//! A definition is parsed on first use. The crate does no I/O.
//!
//! | module | purpose |
//! |---|---|
//! | `error`, `suggest` | errors and "did you mean" |
//! | `classic` | the equivalents in `aws-native` of the names of the `aws` package |
//! | `compact` | a smaller copy of a schema that is being received |
//! | `types`, `definitions` | property types; resources, functions and named types |
//! | `section` | the index of one schema section, and token resolution |
//! | `package` | the entry point |

mod classic;
mod compact;
mod definitions;
mod error;
mod package;
mod section;
mod suggest;
mod types;

pub use classic::{classic_hint, classic_note};
pub use compact::Compactor;
pub use definitions::{Function, NamedType, Object, Property, Resource, Returns};
pub use error::Error;
pub use package::{BaseProvider, Header, Package, Parameterization};
pub use section::Section;
pub use suggest::closest;
pub use types::{ExternalPackage, Type, TypeRef};
