//! Integration tests of the metadata format, in one binary so that they link once.
#![allow(clippy::unwrap_used, clippy::panic, reason = "a test stops at its first failure")]

mod refusals;
mod round_trip;
mod total_views;
