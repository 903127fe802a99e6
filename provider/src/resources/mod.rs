//! Implements the resources that are not generated from a CloudFormation schema.

pub(crate) mod custom;
pub(crate) mod extension;
mod inputs;
pub(crate) mod object;
