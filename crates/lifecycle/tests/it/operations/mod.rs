//! Tests the lifecycle functions with small hand-written types and a fake cloud.

use crate::support::fake_cloud;
use crate::support::models;
use crate::support::values;

mod check;
mod convert;
mod create;
mod default_tags;
mod diff_detail;
mod diff_replace;
mod diff_suppression;
mod diff_write_only;
mod drift;
mod equivalence;
mod failed_create;
mod ignored_tags;
mod import;
mod marks;
mod patch;
mod patch_whole_values;
mod plan_matches_patch;
mod preview;
mod reformatted;
mod refresh;
mod schema_rules;
mod secrets;
mod state_repair;
mod types;
mod update;
