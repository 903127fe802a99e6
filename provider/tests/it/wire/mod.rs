//! Tests the gRPC service against scripted responses, on a virtual clock or over real HTTP.
#![allow(clippy::unwrap_used, clippy::panic, clippy::disallowed_methods)] // tests panic on failure

use crate::support::random;

mod aliases;
mod backends;
mod commands;
mod configuration;
mod deletion;
mod emptying;
mod engines;
mod failures;
mod interrupted_update;
mod lookups;
mod missing_types;
mod newer_permissions;
mod protected_types;
mod reads;
mod resume;
mod retry_status;
mod rpc_log;
#[path = "../../../../crates/aws/tests/it/script.rs"]
#[allow(dead_code, reason = "the tests of the client use the rest")]
mod script;
mod secrets;
use crate::support::server;
pub mod service;
mod tags;
mod updates;
