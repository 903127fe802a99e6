//! Tags that a service puts on a resource, and without which it can no longer manage that resource.
//!
//! They are never drift, and no update removes them. Unlike an `aws:` tag, a program may set one.

use metadata::view::Resource;
use value::{Map, Value};

use super::{key, keys};
use crate::model::place::unsecret_mut;

/// The policies of the service-linked roles of ECS, Batch, Network Firewall and Firewall Manager require these.
const KEYS: [&str; 4] = ["AmazonECSManaged", "AWSBatchServiceTag", "AWSNetworkFirewallManaged", "FMManaged"];

/// Removes the service tags that `program` lacks from `inputs`, and the property if that empties it.
pub(crate) fn remove_unless_set(resource: Resource, inputs: &mut Map, program: &Map) {
    let Some(name) = resource.tags().map(|tags| tags.property) else { return };
    let (present, set) = (keys(inputs.get(name)), keys(program.get(name)));
    let unset: Vec<&str> = KEYS.into_iter().filter(|key| present.contains(key) && !set.contains(key)).collect();
    if unset.len() == present.len() && !unset.is_empty() && !program.contains_key(name) {
        inputs.remove(name);
    }
    match inputs.get_mut(name).map(unsecret_mut) {
        Some(Value::Array(tags)) => tags.retain(|tag| key(tag).is_none_or(|key| !unset.contains(&key))),
        Some(Value::Object(tags)) => tags.retain(|key, _| !unset.contains(&key.as_str())),
        _ => {}
    }
}
