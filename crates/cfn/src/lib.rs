//! The CloudFormation resource schema model. This crate performs no I/O.
//!
//! | Module | Purpose |
//! |---|---|
//! | `error`, `location`, `json` | errors, JSON pointers, JSON nesting depth |
//! | `naming`, `type_name` | conversion between CloudFormation and SDK names; type names |
//! | `path` | property paths such as `/properties/Rules/*/Id` |
//! | `java_pattern`, `pattern` | matching regular expressions; generating strings that match them |
//! | `schema`, `list_inputs` | the parsed schema; inputs of list handlers |
//! | `bundle` | a compressed archive of schemas |

pub mod bundle;
mod error;
pub mod java_pattern;
pub mod json;
pub mod list_inputs;
pub mod naming;
pub mod path;
pub mod pattern;
pub mod schema;
mod type_name;

mod location;

pub use error::SchemaError;
pub use location::{escape_token, unescape_token};
pub use path::{PropertyPath, Segment};
pub use schema::{Node, ResourceSchema};
pub use type_name::TypeName;

/// The keyword that marks the rebuilt schema of a retired resource, so that Check can warn about it.
pub const RETIRED_KEYWORD: &str = "x-retired";
