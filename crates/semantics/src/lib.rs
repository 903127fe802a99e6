//! The formats of the tables in `cf-schemas/semantics/`. This crate performs no I/O.
//!
//! A table's own comments explain its sections and fields. Its declaration here yields the parser, the JSON Schema in
//! `docs/schemas`, and [`Tables::paths`].
//! `lowering` declares the three tables that it applies to the schemas: `equality.yaml`, `name-limits.yaml` and `sets.yaml`.
//!
//! | Module | Purpose |
//! |---|---|
//! | `names` | the types of fields that name a resource type or a property |
//! | `fields` | a row as a list of fields, from which `compile` generates structs |
//! | `declare` | the macros that declare a format |
//! | `formats`, `updates`, `writes` | the formats |
//! | `kept_values` | one table that is read in place |
//! | `tables` | all tables together |
//! | `compile` | Rust constants for build scripts |

#[cfg(feature = "compile")]
pub mod compile;
mod declare;
pub mod fields;
pub mod formats;
pub mod kept_values;
pub mod names;
mod tables;
pub mod updates;
pub mod writes;

pub use tables::Tables;
