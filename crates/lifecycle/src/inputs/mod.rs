//! Completes and validates a program's inputs.

pub(crate) mod assets;
pub(crate) mod autoname;
pub(crate) mod python_keys;
pub(crate) mod undeclared;
pub(crate) mod validate;

pub use assets::inline as inline_assets;
pub use autoname::origin::{CheckedName, NameOrigin};
pub use autoname::{has_generated_name, looks_generated_by};
pub use undeclared::{Origin, find as find_undeclared};
pub use validate::raw::{Report as RawReport, validate as validate_raw};
pub use validate::rules::{Layout, RuleSet, Subject, UNREADABLE_RULE};
pub use validate::{Given, Schema, Schemas, Validation};
