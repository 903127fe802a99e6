//! Property tests over random resource types and over every real type.

use crate::support::models;
use crate::support::random;
#[cfg(feature = "embedded")]
use crate::support::samples;

mod driver;
mod plan_matches_patch;
mod random_tags;
mod random_types;
#[cfg(feature = "embedded")]
mod real_types;
