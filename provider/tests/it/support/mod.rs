//! Test doubles and sample data that the tests share.

pub mod engine;
pub mod recording;
#[path = "../../../../crates/aws/tests/it/server.rs"]
pub mod server;

#[path = "../../../../crates/lifecycle/tests/it/support/mod.rs"]
#[allow(dead_code, reason = "the tests of the rules use the rest")]
mod rules;

pub use rules::{calls, deployment, fake_cloud, handler, models, random, rng, samples, stored, values};
