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

// Internal. A plain `doc(hidden)` would also turn off the `missing_docs` lint.
#![cfg_attr(doc, doc(hidden))]

pub mod emit;
pub mod explain;
pub mod fetch;
pub mod json_schemas;
mod released;

pub use lowering::{
    Availability, Docs, Input, LowerError, NoGetter, Output, Skip, SkipReason, Source, Supported, compat, docs,
    generate, lower, metadata_json, package, source,
};
#[doc(hidden)]
pub use released::*;
