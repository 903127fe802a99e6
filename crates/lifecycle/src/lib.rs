//! The provider's rules: what to send to AWS, what to show and what to store.
//!
//! [`Lifecycle`] is the entry, and [`cloud::CloudControl`] the exit. This crate opens no file and no connection.
//!
//! A module may import only modules that are listed before it. Other crates see only what this file and each module's
//! `mod.rs` export.
//!
//! | modules | purpose |
//! |---|---|
//! | `panics` | catching the panics of third-party code |
//! | `diagnostics` | secret redaction, suggestions, shared hints and the commands that messages print |
//! | `model` | resource types, name conversion, tags, the detector of credentials, settings |
//! | `compare` | semantic equality of property values, and the pairing of list elements |
//! | `inputs` | autonaming and validation of resource inputs |
//! | `state` | the stored entry, and what a write, refresh or import makes of it |
//! | `requests` | the requests and responses of the lifecycle |
//! | `change` | diffs, JSON patches and previewed outputs |
//! | `step`, `records` | what one call of the engine passes to a later one; what the rules need to know of the run |
//! | `cloud` | the operations of Cloud Control as a trait, and their errors |
//! | `operations` | Check, Diff, Create, Read, Update and Delete, and the next step after a failure |
#![allow(
    missing_docs,
    reason = "an item is public only for the provider's other crates, and has a comment where its name does not suffice"
)]

pub mod change;
pub mod cloud;
pub mod compare;
pub mod diagnostics;
pub mod inputs;
pub mod model;
mod operations;
mod panics;
mod records;
mod requests;
pub mod state;
mod step;

pub use model::requests::{
    AutoNamingSettings, ChangeKind, CheckFailure, CheckResult, Code, EngineNaming, EngineNamingMode, FailureKind,
    Settings,
};
pub use operations::{Absence, FailedDelete, Lifecycle, MAY_NEED_REPLACEMENT, SchemaSource, advice, unconvertible};
pub use panics::is_caught as is_panic_caught;
pub use records::{Namesake, Records};
pub use requests::{
    CheckRequest, CreateRequest, CreateResult, DeleteRequest, DiffRequest, DiffResult, Failure, ReadFound, ReadRequest,
    ReadResult, UpdateRequest,
};
pub use step::{DiffKind, Steps};
