//! Builds the descriptions of resources and properties, including constraints, examples and import instructions.

pub mod coverage;
pub(crate) mod describe;
pub mod example;
pub(crate) mod import;
pub mod markdown;
pub(crate) mod marks;
pub mod source;

pub use marks::UNDESCRIBED;
pub use source::{Docs, DocsError, TypeDocs};
