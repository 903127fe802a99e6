//! Completes and validates a program's inputs.

pub(crate) mod assets;
pub mod autoname;
pub mod validate;
