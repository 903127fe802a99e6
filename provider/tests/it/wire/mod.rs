//! The provider against a scripted service: waiting on a virtual clock, answers over real HTTP, and the gRPC service.
#![allow(clippy::unwrap_used, clippy::panic, clippy::disallowed_methods)] // a failure here is the test's failure

use crate::support::numbers;
use crate::support::random;

mod adoption;
mod answers;
mod cases;
mod configuration;
mod cut_off;
mod deletion;
mod identifiers;
mod identity;
mod journal;
mod killed;
mod limits;
mod missing_types;
mod outages;
mod outcomes;
mod ownership;
mod picked_up;
mod random_scripts;
mod reads;
mod retries;
mod rpc_log;
mod script;
mod secrets;
use crate::support::server;
mod service;
mod tags;
mod telling;
mod waiting;

use service::models;
