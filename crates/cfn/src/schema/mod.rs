//! The parsed CloudFormation resource schema.
//!
//! [`ResourceSchema`] is the root and [`Node`] is a subschema. Parsing is strict about most known keywords and lenient
//! otherwise. Unknown keywords are ignored (see [`faults()`]), the last duplicate key wins (see [`document()`]), and
//! malformed pointers are resolved where possible (see [`ResourceSchema::understand`]).

mod document;
mod faults;
mod node;
mod node_map;
mod pointers;
mod primitives;
mod read;
mod root;
mod type_configuration;

pub use document::document;
pub use faults::{Fault, faults};
pub use node::{AdditionalProperties, Constraints, JsonType, Node, TypeList};
pub use node_map::NodeMap;
pub use primitives::kind as json_kind;
pub use root::{Handler, Handlers, ReplacementStrategy, ResourceSchema, Tagging};
pub use type_configuration::is_type_configuration;

/// Maximum nesting depth. AWS schemas reach 13.
pub(crate) const MAX_DEPTH: usize = 100;
