//! Zero-copy views of a `static` record, starting at [`Resource`].
//!
//! Reads always terminate and never panic, even on a corrupt record: an invalid offset yields an empty string, an empty
//! list or [`Type::Any`].

mod decode;
mod properties;
mod record;
mod resource;
mod types;

pub use properties::{Properties, Property};
pub use record::{Record, StrList};
pub use resource::{AutoName, Getter, Handler, Operation, Resource, SuffixRule, Tags};
pub use types::{ObjectType, ObjectTypes, Type, TypeList, TypeRef};
