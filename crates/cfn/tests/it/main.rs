//! Integration tests of the schema model, in one binary so that they link once.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, reason = "a test stops at its first failure")]

mod patterns_agree;
mod reading;
