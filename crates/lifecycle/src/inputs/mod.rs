//! Completes and validates a program's inputs.

pub(crate) mod assets;
pub mod autoname;
pub(crate) mod composite_ids;
pub(crate) mod python_keys;
pub mod validate;
