//! Completes and validates a program's inputs.

pub mod assets;
pub mod autoname;
pub(crate) mod python_keys;
pub mod undeclared;
pub mod validate;
