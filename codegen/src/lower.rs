//! Lowers one CloudFormation schema to a Pulumi resource, its nested types and its runtime metadata.
//!
//! The entry point is `resource::assemble`.

pub mod go_metadata;
pub mod trace;
pub(crate) mod getter;
pub(crate) mod resource;
mod autoname;
mod combine;
mod create_only;
mod list_inputs;
mod model;
mod name_pattern;
mod pointers;
mod provider_metadata;
mod types;
mod unordered;
