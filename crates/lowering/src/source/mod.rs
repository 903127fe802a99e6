//! Generator inputs besides the schemas, and the reasons for skipping a schema.
//!
//! These modules do no I/O; the command reads the files.

pub mod availability;
pub(crate) mod error;
pub mod merge;
pub mod overlay;
pub mod semantics;
pub mod skip;
pub(crate) mod supported;
pub(crate) mod tables;
pub mod yaml;
