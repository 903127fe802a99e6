//! Building blocks for error messages and warnings.

pub mod commands;
pub mod hints;
pub mod manual;
pub mod newer;
pub mod redact;
pub mod regions;
pub mod suggest;
pub mod unsupported_types;
