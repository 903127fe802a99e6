//! Process-wide facilities: the supported engines and logging.

pub(crate) mod engine;
pub mod log;
