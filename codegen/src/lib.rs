//! Fetches CloudFormation resource schemas, converts them with [`lowering`] and emits the `generated` crate.
//!
//! A module imports only from modules listed before it.
//!
//! | layer | purpose |
//! |---|---|
//! | `emit` | contents of the `generated` crate |
//! | `explain` | derivation of a name or type |
//! | `fetch` | schema downloads and archives |
//! | `json_schemas` | JSON Schemas of the hand-written input files |
//! | `commands` | subcommands of the binary, which read and write the checkout |
//!
//! Known gaps:
//!
//! - An enum beside a type of the same name plus `Input` or `Output` breaks the Go SDK. `make check-sdk` detects this.
//! - The change report does not cover list ordering or name constraints.
//! - There is no warning if `required` or `createOnlyProperties` names a missing property, or if a zip archive repeats an entry.
//! - `names.lock` is checked against the inventory by name only, not by owner.
//! - Overlay `copy` operations, shared descriptions and pattern alternatives have no size limit.
//! - The metadata omits `taggable: false`, and `explain` does not show the value that an overlay removed.

pub mod emit;
pub mod explain;
pub mod fetch;
pub mod json_schemas;

pub use lowering::{
    Availability, Docs, Input, LowerError, NoGetter, Output, Skip, SkipReason, Source, Supported, compat, docs,
    generate, lower, metadata_json, package, source,
};
