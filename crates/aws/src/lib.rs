//! Clients for AWS, their credentials, and the journal of unfinished creates, events and uploads.

mod causes;
pub mod cloud_control;
pub(crate) mod denial;
pub(crate) mod http;
pub mod identity;
mod inventory;
pub mod journal;
pub(crate) mod partition;
pub(crate) mod rate_limit;
pub mod records;
mod service_table;
pub(crate) mod services;

pub use inventory::{DefaultNetwork, Inventory};
pub use services::{CloudFormation, Encoding};

/// The clients of one region.
pub(crate) struct Clients {
    pub(crate) cloud: cloud_control::AwsCloud,
    pub(crate) services: services::Services,
}
