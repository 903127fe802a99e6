//! Tests the client of Cloud Control against scripted responses, on a virtual clock or over real HTTP.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, reason = "a test stops at its first failure")]
#![allow(clippy::disallowed_methods, reason = "tests open files and connections")]

mod adoption;
mod expired_tokens;
mod http_responses;
mod identifiers;
mod identity;
mod journal;
mod killed;
mod lookalikes;
mod outages;
mod outcomes;
mod ownership;
mod prepared_calls;
mod progress;
mod random_scripts;
mod retries;
mod script;
mod server;
#[path = "../../../lifecycle/tests/it/support/mod.rs"]
#[allow(dead_code, reason = "the tests of the rules use the rest")]
mod support;
mod timeouts;
mod waiting;
