//! Integration tests of the provider library, in one binary so that they link once.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, reason = "a test stops at its first failure")]

mod classic;
mod deployed_rules;
mod explain;
mod next_steps;
mod recorded;
mod refreshes;
mod resolution;
mod served;
mod settings;
mod shared_lists;
mod stack;
mod support;
mod suppressed;
mod transcripts;
mod vectors;
mod wire;
