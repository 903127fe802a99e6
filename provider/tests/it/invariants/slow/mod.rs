//! The sweeps over random types and over every real type, which `make test-slow` runs.

mod plan_matches_patch;
mod random_types;
#[cfg(feature = "embedded")]
mod real_types;
