//! Building blocks for error messages and warnings.

pub(crate) mod commands;
pub mod hints;
pub(crate) mod manual;
pub(crate) mod newer;
pub mod redact;
pub mod regions;
pub(crate) mod suggest;
pub mod unsupported_types;
