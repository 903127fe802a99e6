//! The Cloud Control client. Every wait is bounded and cancelable.
//!
//! [`client`] implements [`lifecycle::cloud::CloudControl`] on the single calls of [`api`].

mod adopt;
pub mod api;
mod attempt;
pub(crate) mod awaiter;
pub mod backoff;
pub mod client;
mod create;
mod deadline;
mod delete;
pub mod failure;
mod lookalike;
pub mod model;
pub mod notices;
mod outcome;
mod polling;
mod progress;
mod read_back;
pub mod retry;
mod run;
mod salvage;
pub mod sdk;
pub mod tap;
pub(crate) mod tracking;
mod wind_down;

pub use create::ownership::is_generated;

/// The Cloud Control client of a configured provider.
pub type AwsCloud = client::Client<tap::Tapped<sdk::SdkApi>>;
