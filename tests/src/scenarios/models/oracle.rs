//! Compares the cloud's model of a resource with its program and its outputs, without the provider's equality rules.

use anyhow::{Result, ensure};
use lifecycle::model::{Mark, Object, Place, Shape};
use metadata::view::{Operation, Resource};
use value::equality::equal_ignoring_secrets;
use value::{Map, Value};

use super::Program;
use super::edits::field_place;

/// The last operation on a resource.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Write {
    Create,
    /// Cloud Control drops values that are both write-only and create-only, because no patch may contain them.
    Update,
}

/// Checks that `live` has every value of the program, as the service rewrites it. The order of lists is ignored.
pub fn ensure_applied(resource: Resource, program: &Program, live: &Map, write: Write) -> Result<()> {
    for (name, input) in &program.inputs {
        let place = Object::of(resource).member(name).1;
        let own_entries = without_root_device(resource, name, live).filter(|_| write == Write::Update);
        let (expected, actual) = (program.reference.get(name), own_entries.as_ref().or_else(|| live.get(name)));
        ensure!(
            is_applied(input, expected, actual, place, write),
            "the cloud has {name} = {}, expected {}",
            display(actual),
            display(expected)
        );
    }
    Ok(())
}

/// Values that the emulator's reads add to the stored model, or put in place of an empty list or a count of 0.
const ECHOED: &[(&str, &[&str])] = &[
    ("AWS::CloudFront::Distribution", &["distributionConfig", "viewerCertificate", "sslSupportMethod"]),
    ("AWS::Connect::User", &["voiceEnhancementConfigs"]),
    ("AWS::EC2::NetworkInterface", &["ipv4PrefixCount"]),
    ("AWS::EC2::NetworkInterface", &["ipv6AddressCount"]),
    ("AWS::EC2::NetworkInterface", &["ipv6PrefixCount"]),
    ("AWS::ElasticLoadBalancingV2::ListenerRule", &["conditions"]),
    ("AWS::VpcLattice::ServiceNetworkVpcAssociation", &["dnsOptions", "privateDnsSpecifiedDomains"]),
];

fn without_echoed(resource: Resource, model: &Map) -> Map {
    let mut model = model.clone();
    let paths = ECHOED.iter().filter(|(type_name, _)| *type_name == resource.cfn_type());
    for (name, parents) in paths.filter_map(|(_, path)| path.split_last()) {
        if let Some(parent) = parents.iter().try_fold(&mut model, |parent, step| parent.get_mut(*step)?.as_object_mut())
        {
            parent.remove(*name);
        }
    }
    model
}

/// Checks that `outputs` has every property of `live` without a write-only part, if the type can be read.
pub fn ensure_reported(resource: Resource, outputs: &Map, live: &Map) -> Result<()> {
    if resource.handler(Operation::Read).is_none() {
        return Ok(());
    }
    let (outputs, live) = (without_echoed(resource, outputs), without_echoed(resource, live));
    for (name, expected) in &live {
        let place = Object::of(resource).member(name).1;
        let is_equal = |output| equal_ignoring_secrets(&place.visible(output), &place.visible(expected));
        ensure!(
            has_write_only_part(resource, name) || outputs.get(name).is_some_and(is_equal),
            "the output {name} is {}, but the cloud has {}",
            display(outputs.get(name)),
            display(Some(expected))
        );
    }
    Ok(())
}

/// Checks that two property maps are identical.
pub fn ensure_unchanged(before: &Map, after: &Map) -> Result<()> {
    for name in before.keys().chain(after.keys()) {
        let (before, after) = (before.get(name), after.get(name));
        ensure!(before == after, "{name} changed from {} to {}", display(before), display(after));
    }
    Ok(())
}

pub fn has_write_only_part(resource: Resource, name: &str) -> bool {
    let place = Object::of(resource).member(name).1;
    place.is_write_only() || place.marks.below(Mark::WriteOnly)
}

/// Compares only the fields that `input` has: the service generates different values for the others.
fn is_applied(input: &Value, expected: Option<&Value>, actual: Option<&Value>, place: Place, write: Write) -> bool {
    if write == Write::Update && place.is_write_only() && place.marks.covered(Mark::CreateOnly) {
        return true;
    }
    match (input, expected, place.shape(input)) {
        (Value::Object(fields), Some(Value::Object(expected)), shape) => fields.iter().all(|(key, field)| {
            let actual = actual.and_then(|actual| actual.get(key));
            field_place(shape, key).is_some_and(|place| is_applied(field, expected.get(key), actual, place, write))
        }),
        (Value::Array(items), Some(Value::Array(expected)), Shape::Items(place)) => {
            let actual = actual.and_then(Value::as_array).unwrap_or_default();
            let actual: Vec<_> = actual.iter().filter(|item| !is_system_tag(item)).collect();
            let is_present = |(item, expected)| {
                actual.iter().any(|actual| is_applied(item, Some(expected), Some(actual), place, write))
            };
            actual.len() == expected.len() && items.iter().zip(expected).all(is_present)
        }
        _ => actual == expected,
    }
}

/// An instance that is created without these shared lists shows its root device in them. That entry is not the
/// program's, so it stays when an update sets the list.
fn without_root_device(resource: Resource, name: &str, live: &Map) -> Option<Value> {
    let key = match (resource.cfn_type(), name) {
        ("AWS::EC2::Instance", "volumes") => "device",
        ("AWS::EC2::Instance", "blockDeviceMappings") => "deviceName",
        _ => return None,
    };
    let entries = live.get(name)?.as_array()?.iter();
    let own = entries.filter(|entry| entry.get(key).and_then(Value::as_str) != Some("/dev/xvda"));
    Some(Value::Array(own.cloned().collect()))
}

fn is_system_tag(item: &Value) -> bool {
    item.get("key").and_then(Value::as_str).is_some_and(|key| key.starts_with("aws:"))
}

fn display(value: Option<&Value>) -> String {
    let json = |value: &Value| {
        value::json::to_json(value.unsecret()).map_or_else(|_| format!("{value:?}"), |json| json.to_string())
    };
    value.map_or_else(|| "nothing".to_owned(), json)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value as Json, json};

    use super::*;

    fn map(json: &Json) -> Map {
        value::json::from_json(json).as_object().cloned().unwrap()
    }

    #[test]
    fn missing_stale_and_extra_values_are_detected() {
        let queue = generated::resource("aws-native:sqs:Queue").unwrap();
        let [a, b, c] = ["a", "b", "c"].map(|key| json!({"key": key, "value": "v"}));
        let reference = map(&json!({"queueName": "q", "tags": [a, b], "arn": "1"}));
        let program = Program { inputs: map(&json!({"queueName": "Q", "tags": [a, b]})), reference };
        for (live, expected) in [
            (json!({"queueName": "q", "tags": [b, a], "arn": "2"}), true),
            (json!({"queueName": "r", "tags": [a, b]}), false),
            (json!({"queueName": "q", "tags": [a, c]}), false),
            (json!({"queueName": "q", "tags": [a, b, c]}), false),
            (json!({"tags": [a, b]}), false),
        ] {
            assert_eq!(ensure_applied(queue, &program, &map(&live), Write::Update).is_ok(), expected, "{live}");
            assert!(ensure_reported(queue, &map(&live), &program.reference).is_err(), "{live}");
        }
    }
}
