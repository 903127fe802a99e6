//! Converts CloudFormation schemas to a Pulumi package schema and the provider's runtime metadata, without I/O.
//!
//! The generator calls [`generate()`]. The provider uses [`standalone`], [`single`] and
//! [`package::slim`] at run time.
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
//! | `standalone` | a package with its own name and only the given types |
//! | `single` | the runtime metadata of one type, without a package |

pub mod compat;
pub mod docs;
pub mod generate;
pub mod lower;
pub mod package;
pub mod single;
pub mod source;
pub mod standalone;

pub use docs::Docs;
pub use generate::metadata_json::metadata_json;
pub use generate::{Input, Output, Source, generate};
pub use lower::getter::NoGetter;
pub use source::availability::Availability;
pub use source::error::LowerError;
pub use source::skip::{Skip, SkipReason};
pub use source::supported::Supported;
