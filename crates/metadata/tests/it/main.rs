//! Integration tests of the metadata format, in one binary so that they link once.
#![allow(clippy::unwrap_used, clippy::panic, reason = "a test stops at its first failure")]

mod corrupt_records;
mod encode_errors;
mod round_trip;
