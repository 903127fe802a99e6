//! Tests of the host binary against a fake engine.
#![allow(clippy::unwrap_used, clippy::panic, reason = "a test stops at its first failure")]

mod check_command;
mod convert;
mod fake_engine;
mod golden;
mod host;
mod ignored;
mod manual;
mod resource_limits;
mod service;
#[cfg(unix)]
mod token;
mod transcript;

mod slow {
    mod limits;
}
