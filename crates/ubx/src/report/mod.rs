//! Converts the engine's JSON events to the results of the service.

pub(crate) mod engine_event;
pub(crate) mod plan;
pub(crate) mod progress;
pub(crate) mod refresh;
pub(crate) mod targets;
