//! Backward compatibility: records the published API and compares a new package with it.

pub mod baseline;
pub mod behavior;
pub mod changes;
pub mod constraints;
pub mod digest;
pub mod inventory;
pub mod names;
pub mod sources;
mod tsv;
pub mod widened;
