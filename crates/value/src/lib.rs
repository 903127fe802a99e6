//! Pulumi property values ([`Value`]), property paths ([`PropertyPath`]) and resource names ([`Urn`]).
//!
//! This crate performs no I/O. The wire encoding is in `protocol`.
//!
//! # Depth
//!
//! Cloning, comparing, printing and dropping a value are recursive. At [`MAX_DEPTH`] they fit in a 2 MiB stack in debug
//! builds. Code that builds values from external data must enforce that limit, as the codec and [`json::parse`] do.

pub mod asset;
mod debug;
pub mod equality;
mod error;
pub mod json;
mod kinds;
mod path;
mod provider_reference;
mod urn;
#[allow(clippy::module_inception, reason = "the module holds the type that gives the crate its name")]
pub mod value;

pub use asset::{Archive, ArchiveMember, ArchiveSource, Asset, AssetSource};
pub use error::Error;
pub use kinds::{Output, Reference, Unknown};
pub use path::{PropertyPath, Segment};
pub use provider_reference::ProviderReference;
pub use urn::Urn;
pub use value::{Map, Value};

/// Maximum nesting of objects, arrays and wrappers, including the root.
pub const MAX_DEPTH: usize = 512;
