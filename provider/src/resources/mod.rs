//! Implements the two resources that are not generated from a CloudFormation schema.

pub(crate) mod custom;
pub(crate) mod extension;
mod inputs;
