//! `EventBridge`: the ARNs of the Cloud Control rules of one bus, in a single page, and the creation time of a bus.

use serde_json::{Value, json};

use super::error::{Protocol, ServiceError};
use super::{Service, ServiceCall, json_reply, stamps};
use crate::codec::json;
use crate::wire::response::Reply;

pub(super) struct Events;

impl Service for Events {
    fn name(&self) -> &'static str {
        "events"
    }

    fn targets(&self) -> &'static [&'static str] {
        &["AWSEvents"]
    }

    fn protocol(&self) -> Protocol {
        Protocol::Json
    }

    fn operations(&self) -> &'static [&'static str] {
        &["ListRules", "DescribeEventBus"]
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let request = call.json()?;
        Ok(json_reply(&match call.operation {
            "ListRules" => list_rules(call, &bus_name(&request["EventBusName"])),
            "DescribeEventBus" => describe_bus(call, &bus_name(&request["Name"]))?,
            _ => return Err(super::unsupported(call, self)),
        }))
    }
}

fn list_rules(call: &ServiceCall<'_>, bus: &str) -> Value {
    let table = call.core.table_key(&call.request.caller.scope, "AWS::Events::Rule");
    let txn = call.txn();
    let rules = txn.after(&table, 0, None).filter(|rule| bus_name(&json::stored(&rule.model)["EventBusName"]) == bus);
    let rules: Vec<_> = rules.map(|rule| json!({"Arn": rule.identifier, "EventBusName": bus})).collect();
    json!({"Rules": rules})
}

fn describe_bus(call: &ServiceCall<'_>, bus: &str) -> Result<Value, ServiceError> {
    match stamps::created(call, "AWS::Events::EventBus", bus) {
        Some(created) => Ok(json!({"Name": bus, "CreationTime": stamps::timestamp(created)})),
        None if bus == "default" => Ok(json!({"Name": bus})),
        None => Err(ServiceError::new(400, "ResourceNotFoundException", format!("Event bus {bus} does not exist."))),
    }
}

/// A request or a model has the name or the ARN of the bus.
fn bus_name(name_or_arn: &Value) -> String {
    let bus = name_or_arn.as_str().unwrap_or("default");
    bus.split_once(":event-bus/").map_or(bus, |(_, name)| name).to_owned()
}
