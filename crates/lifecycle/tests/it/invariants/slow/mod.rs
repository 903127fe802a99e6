//! The sweeps over random types and over every real type, which `make test-slow` runs.

mod plan_matches_patch;
mod random_types;
mod real_types;
