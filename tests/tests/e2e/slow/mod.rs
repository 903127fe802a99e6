//! The slow tier, which `make test-slow` runs: sweeps, and most tests that need the Pulumi engine or Python.

mod chaos;
mod composite_ids;
mod credential_advice;
mod default_tags;
mod drift_job;
mod generated_model;
mod hand_written_in_engine;
mod imported_values;
mod interop;
mod kept_values;
mod live;
mod load;
#[cfg(unix)]
mod lock;
mod matrix;
pub(crate) mod ministack;
mod options;
mod ordered_lists;
mod printed_code;
mod rule_warnings;
mod secrets;
mod shared_lists;
mod soak;
mod stacks;
mod yaml_editor;
mod yaml_loops;
