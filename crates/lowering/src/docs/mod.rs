//! Builds the descriptions of resources and properties, including constraints, examples and import instructions.

pub(crate) mod constraints;
mod copies;
mod corrections;
pub mod coverage;
pub(crate) mod describe;
pub(crate) mod example;
mod gaps;
pub(crate) mod import;
pub(crate) mod lookup;
pub(crate) mod markdown;
pub(crate) mod notes;
pub mod source;

pub use constraints::UNDESCRIBED;
pub use source::{Docs, DocsError};
