//! Process-wide facilities: the supported engines, logging and the parent's command.

pub(crate) mod engine;
pub mod log;
pub mod parent;
