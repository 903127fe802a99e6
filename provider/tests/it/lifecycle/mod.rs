//! Tests the lifecycle functions with small hand-written types and a fake cloud.

use crate::support::fake_cloud;
use crate::support::models;
use crate::support::values;

mod agreement;
mod check;
mod convert;
mod create;
mod damaged_states;
mod default_tags;
mod diff_detail;
mod diff_quiet;
mod diff_replace;
mod diff_unseen;
mod drift;
mod failed_create;
mod ignored_tags;
mod import;
mod invariants;
mod marks;
mod next_steps;
mod patch;
mod preview;
mod printed;
mod refresh;
mod rewritten;
mod schema_rules;
mod secrets;
mod types;
mod update;
mod whole;
