//! The step that a refusal to delete data prints is an edit of the IR.

use serde_json::{Value as Json, json};
use tests::harness::ubx::{IR_FILE, Ubx};

use super::{assert_contains, deploy};

const QUEUE: &str = "AWS::SQS::Queue";

fn queue(name: &str) -> Json {
    json!({"name": name, "type_path": ["aws", "sqs", "Queue"], "props": [{"key": "queue_name", "value": name}]})
}

/// Runs a call that must fail, and returns its error.
#[track_caller]
fn refusal(ubx: &Ubx, call: &str) -> String {
    let output = ubx.client(&[call, IR_FILE, "--json"]).unwrap().output().unwrap();
    let events = super::Events::parse(&String::from_utf8_lossy(&output.stdout));
    assert_contains(&events.error, &["and lose its data"]);
    events.error
}

#[test]
fn printed_consent_allows_a_replacement_or_a_removal_also_without_a_provider_in_the_ir() {
    let mut renamed = queue("orders");
    renamed["props"][0]["value"] = json!("orders-v2");
    for (has_provider, successor) in [(true, &renamed), (false, &renamed), (false, &queue("orders-v2"))] {
        let mut ir = json!({"stack_name": "shop", "resources": [queue("orders")]});
        if has_provider {
            ir["providers"] = json!([{"name": "aws", "config": {}}]);
        }
        let ubx = Ubx::start(&ir).unwrap();
        deploy(&ubx, &["apply"]);
        ir["resources"][0] = successor.clone();
        ubx.write(&ir).unwrap();

        let error = refusal(&ubx, "apply");
        let line = error.lines().find(|line| line.contains("\"allow_data_loss_once\"")).expect(&error);
        ir["providers"] = json!([{"name": "aws", "config": format!("{{{line}}}").parse::<Json>().unwrap()}]);
        ubx.write(&ir).unwrap();
        deploy(&ubx, &["apply"]);
        let queues = ubx.cloud.resources(QUEUE).unwrap();
        assert!(matches!(&queues[..], [(id, _)] if id.ends_with("/orders-v2")), "{queues:?}");
    }
}

#[test]
fn protected_stack_is_destroyed_after_the_printed_step() {
    let providers = json!([{"name": "aws", "config": {"protect_data": true}}]);
    let mut ir = json!({"stack_name": "shop", "providers": providers, "resources": [queue("orders")]});
    let ubx = Ubx::start(&ir).unwrap();
    deploy(&ubx, &["apply"]);
    assert_contains(&refusal(&ubx, "destroy"), &["set `protect_data` to false", "run Apply first"]);

    ir["providers"][0]["config"]["protect_data"] = json!(false);
    ubx.write(&ir).unwrap();
    deploy(&ubx, &["apply"]);
    deploy(&ubx, &["destroy"]);
    assert_eq!(ubx.cloud.all_resources().unwrap(), []);
}
