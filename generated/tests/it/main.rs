//! Integration tests of the generated metadata and package schema, in one binary so that they link once.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, reason = "a test stops at its first failure")]

mod accepted;
mod bundle;
mod descriptions;
mod generated_names;
mod marks;
mod names;
mod notes;
mod records;
mod regions;
