//! Property tests on one type with every feature, on random types and on every real type.

use crate::support::models;
use crate::support::random;
#[cfg(feature = "embedded")]
use crate::support::samples;

mod all_features;
mod driver;
mod holds;
mod plan_matches_patch;
mod random_tags;
mod random_types;
#[cfg(feature = "embedded")]
mod real_types;
