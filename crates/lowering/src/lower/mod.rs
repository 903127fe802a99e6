//! Lowers one CloudFormation schema to a Pulumi resource, its nested types and its runtime metadata.
//!
//! The entry point is `resource::assemble`.

mod autoname;
mod combine;
mod create_only;
pub(crate) mod getter;
pub(crate) mod go_metadata;
mod list_inputs;
mod model;
mod name_pattern;
mod pointers;
mod provider_metadata;
pub(crate) mod resource;
pub(crate) mod retired;
pub mod trace;
mod types;
pub(crate) mod unordered;
pub(crate) mod unprovisionable;
