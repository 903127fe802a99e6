//! The released names of the pairing of lists.

pub use crate::compare::pairing::{Guess, owned, partners};
