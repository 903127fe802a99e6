//! Process-wide facilities: the wall clock, logging and panic handling.

pub(crate) mod clock;
pub mod log;
pub(crate) mod panics;
