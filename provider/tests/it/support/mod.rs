//! Test doubles and sample data that the tests share.

pub mod deployment;
pub mod engine;
pub mod fake_cloud;
pub mod handler;
pub mod lifecycle;
pub mod models;
pub mod random;
pub mod record;
pub mod recording;
pub mod rng;
pub mod samples;
pub mod server;
pub mod values;
