//! Tests the cloud client and the gRPC service against scripted responses, on a virtual clock or over real HTTP.
#![allow(clippy::unwrap_used, clippy::panic, clippy::disallowed_methods)] // tests panic on failure

use crate::support::random;

mod adoption;
mod aliases;
mod backends;
mod commands;
mod configuration;
mod deletion;
mod emptying;
mod engines;
mod expired_tokens;
mod failures;
mod http_responses;
mod identifiers;
mod identity;
mod interrupted_update;
mod journal;
mod killed;
mod lookups;
mod missing_types;
mod newer_permissions;
mod outages;
mod outcomes;
mod ownership;
mod prepared_calls;
mod protected_types;
mod random_scripts;
mod reads;
mod resume;
mod retries;
mod rpc_log;
mod script;
mod secrets;
mod timeouts;
use crate::support::server;
mod progress;
pub mod service;
mod tags;
mod updates;
mod waiting;

use service::models;
