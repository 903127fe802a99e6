//! Test doubles and sample data. The provider's tests use some of them too.

pub mod calls;
pub mod deployment;
pub mod fake_cloud;
pub mod handler;
pub mod models;
pub mod random;
pub mod record;
pub mod rng;
pub mod samples;
pub mod stored;
pub mod values;
