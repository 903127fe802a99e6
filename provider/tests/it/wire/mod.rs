//! Tests the cloud client and the gRPC service against scripted responses, on a virtual clock or over real HTTP.
#![allow(clippy::unwrap_used, clippy::panic, clippy::disallowed_methods)] // tests panic on failure

use crate::support::numbers;
use crate::support::random;

mod adoption;
mod http_responses;
mod failures;
mod configuration;
mod interrupted_update;
mod deletion;
mod identifiers;
mod identity;
mod journal;
mod killed;
mod timeouts;
mod missing_types;
mod outages;
mod outcomes;
mod ownership;
mod resume;
mod random_scripts;
mod reads;
mod retries;
mod rpc_log;
mod script;
mod secrets;
use crate::support::server;
mod service;
mod tags;
mod progress;
mod waiting;

use service::models;
