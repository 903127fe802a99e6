//! The provider's clients for AWS, with their settings and credentials, and the journal of unfinished requests.
//!
//! | modules | purpose |
//! |---|---|
//! | `clock`, `causes` | the wall clock; the chain of an error's causes |
//! | `partition`, `service_table` | AWS's partitions; the names and endpoints of services |
//! | `config` | the provider's settings, parsed without I/O |
//! | `rate_limit`, `http` | the pace of requests; their transport and retries |
//! | `identity` | profiles, credentials and the account |
//! | `journal`, `records` | unfinished creates, events and uploads; the files that a run's processes share |
//! | `cloud_control` | the implementation of `lifecycle`'s `CloudControl`, with polling, retries and read-back |
//! | `services` | a few operations of S3, EC2, SSM, Lambda, CloudFormation and others |
//! | `inventory` | the reads of a discovery |
#![allow(
    missing_docs,
    reason = "an item is public only for the provider's other crates, and has a comment where its name does not suffice"
)]

mod causes;
pub mod clock;
pub mod cloud_control;
pub mod config;
pub mod http;
pub mod identity;
mod inventory;
pub mod journal;
pub mod partition;
mod rate_limit;
pub mod records;
mod service_table;
pub mod services;

pub use inventory::{DefaultNetwork, Inventory};
pub use services::{CloudFormation, Encoding};

/// The clients of one region.
pub struct Clients {
    pub cloud: cloud_control::AwsCloud,
    pub services: services::Services,
}
