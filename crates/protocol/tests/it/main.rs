//! Integration tests of the codec and the plugin process, in one binary so that they link once.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, reason = "a test stops at its first failure")]

mod codec_hostile;
mod codec_round_trip;
mod codec_values;
mod engine;
mod process;
mod serving;
mod support;
