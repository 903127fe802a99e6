//! Integration tests of the rules, in one binary so that they link once.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, reason = "a test stops at its first failure")]

mod every_type;
mod invariants;
mod known_types;
mod operations;
mod released_entries;
mod rules;
mod shared_lists;
mod support;
