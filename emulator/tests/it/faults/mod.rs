//! Tests every fault action over HTTP.

mod connections;
mod reads;
mod rejections;
mod requests;
use crate::support;

use emulator::{Clock, Options, Rule};
use serde_json::{Value, json};
use std::time::{Duration, SystemTime};
use support::Client;

const THING: &str = "Test::Fault::Thing";

fn schema() -> Value {
    let text = json!({"type": "string"});
    json!({
        "typeName": THING,
        "properties": {"Name": text, "Arn": text, "Status": text, "A": text, "B": text, "C": text, "D": text,
            "List": {"type": "array", "insertionOrder": false, "items": text}},
        "primaryIdentifier": ["/properties/Name"],
        "readOnlyProperties": ["/properties/Arn", "/properties/Status"],
        "createOnlyProperties": ["/properties/Name"],
        "handlers": {"create": {"timeoutInMinutes": 5}, "read": {}, "update": {}, "delete": {}, "list": {}},
    })
}

/// Starts an emulator with YAML rules and a manual clock.
fn client(rules: &str) -> (Client, Clock) {
    let clock = Clock::manual(SystemTime::UNIX_EPOCH + Duration::from_secs(1_700_000_000));
    let rules = Rule::read(rules).unwrap();
    (Client::start(&[schema()], Options { clock: clock.clone(), rules, ..Options::default() }), clock)
}

fn desired(name: &str) -> Value {
    json!({"Name": name, "A": "1", "B": "1", "C": "1", "D": "1"})
}

fn get(name: &str) -> Value {
    json!({"TypeName": THING, "Identifier": name})
}
