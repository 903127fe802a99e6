//! A released function that the provider does not use.

use metadata::view::Resource;
use value::Urn;

use super::no_update_handler;
use super::replacement::Order;
use crate::model::requests::Failure;

/// Returns the failure for updating a type that has no update handler, for a caller without the inputs.
pub fn no_update(resource: Resource, urn: &Urn) -> Failure {
    no_update_handler(resource, urn, Order::default())
}
