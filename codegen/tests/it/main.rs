//! Integration tests of the generator, in one binary so that they link once.
#![allow(clippy::unwrap_used, clippy::panic, reason = "a test stops at its first failure")]

mod added_skips;
mod aws_archives;
mod bad_input;
mod bad_schemas;
mod cases;
mod cases_tags;
mod change_report;
mod checkout;
mod commands;
mod common;
mod compatibility;
mod create_only_marks;
mod determinism;
mod examples;
mod explain;
mod explain_command;
mod fetching;
mod fidelity;
mod goldens;
mod interruption;
mod json_schemas;
mod name_lock;
mod one_change;
mod property_types;
#[cfg(unix)]
mod readable_report;
mod released_inventory;
mod report_command;
mod resource_facts;
mod rules;
mod shared_tokens;
mod sources;
mod typed_modules;
mod worked_example;

/// These run the generator many times, through the steps of a schema refresh.
mod slow {
    mod breaking_gate;
    mod deployments;
    mod descriptions;
    mod new_types;
    mod refresh;
    mod repeated;
    mod stack_report;
    #[cfg(unix)]
    mod stale_output;
}
