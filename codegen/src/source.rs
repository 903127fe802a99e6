//! Generator inputs besides the schemas, and the reasons for skipping a schema.
//!
//! These modules parse strings; the command reads the files.

pub mod availability;
pub mod merge;
pub mod overlay;
pub mod semantics;
pub mod yaml;
pub(crate) mod error;
pub(crate) mod skip;
pub(crate) mod supported;
