//! Generates the Pulumi package schema and the provider's runtime metadata from CloudFormation resource schemas.
//!
//! [`generate()`] is the entry point. It and the layers that it uses are pure: they neither fetch schemas nor emit Rust.
//! A module imports only from modules listed before it.
//!
//! | layer | purpose |
//! |---|---|
//! | `package` | package schema model, tokens and the hand-written parts of the package |
//! | `source` | overlays, semantics, regional availability and skip reasons |
//! | `compat` | API inventory, name lock, change detection and digests |
//! | `docs` | descriptions and examples |
//! | `lower` | conversion of one schema to a resource |
//! | `generate` | conversion of all schemas to a package and a report |
//! | `emit` | contents of the `generated` crate |
//! | `explain` | derivation of a name or type |
//! | `fetch` | schema downloads and archives |
//! | `json_schemas` | JSON Schemas of the hand-written input files |
//! | `commands` | subcommands of the binary, which read and write the checkout |

pub mod compat;
pub mod docs;
pub mod emit;
pub mod explain;
pub mod fetch;
pub mod generate;
pub mod json_schemas;
pub mod lower;
pub mod package;
mod released;
pub mod source;

pub use docs::Docs;
pub use generate::metadata_json::metadata_json;
pub use generate::{Input, Output, Source, generate};
pub use lower::getter::NoGetter;
#[doc(hidden)]
pub use released::*;
pub use source::availability::Availability;
pub use source::error::LowerError;
pub use source::skip::{Skip, SkipReason};
pub use source::supported::Supported;
