//! Process-wide facilities: the wall clock, the supported engines, logging and panic handling.

pub(crate) mod clock;
pub(crate) mod engine;
pub mod log;
pub(crate) mod panics;
