//! Property tests on one type with every feature, on random types and on every real type.

use crate::support::models;
use crate::support::random;
use crate::support::samples;

mod all_features;
mod driver;
mod holds;
mod lists;
mod random_tags;
mod similar_edits;
mod slow;
mod transformed_keys;
