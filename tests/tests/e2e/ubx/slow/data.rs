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
fn refusal(ubx: &Ubx, call: &[&str]) -> String {
    let output = ubx.client(&[call, &[IR_FILE, "--json"]].concat()).unwrap().output().unwrap();
    let events = super::Events::parse(&String::from_utf8_lossy(&output.stdout));
    assert_contains(&events.error, &["and lose its data"]);
    events.error
}

/// The provider `aws` with the consent that an error prints.
fn consenting(error: &str) -> Json {
    let line = error.lines().find(|line| line.contains("\"allow_data_loss_once\"")).expect(error);
    json!({"name": "aws", "config": format!("{{{line}}}").parse::<Json>().unwrap()})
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

        ir["providers"] = json!([consenting(&refusal(&ubx, &["apply"]))]);
        ubx.write(&ir).unwrap();
        deploy(&ubx, &["apply"]);
        let queues = ubx.cloud.resources(QUEUE).unwrap();
        assert!(matches!(&queues[..], [(id, _)] if id.ends_with("/orders-v2")), "{queues:?}");
    }
}

/// No resource is checked, and the provider that has the consent need not be the one that deletes.
#[test]
fn printed_consent_allows_the_removal_of_the_last_or_only_targeted_store() {
    let topic = json!({"name": "alerts", "type_path": ["aws", "sns", "Topic"], "props": []});
    let (own, east) = (json!({"name": "aws", "config": {}}), json!({"name": "aws", "alias": "east", "config": {}}));
    for (runtime, provider, is_targeted) in
        [("yaml", None, false), ("yaml", None, true), ("yaml", Some(&own), true), ("python", Some(&east), false)]
    {
        let (mut orders, remaining) = (queue("orders"), Vec::from_iter(is_targeted.then_some(&topic)));
        if let Some(alias) = provider.and_then(|provider| provider.get("alias")) {
            orders["provider"] = alias.clone();
        }
        let (providers, resources) = (Vec::from_iter(provider), [&remaining[..], &[&orders]].concat());
        let mut ir = json!({"stack_name": "shop", "runtime": runtime, "providers": providers, "resources": resources});
        let ubx = Ubx::start(&ir).unwrap();
        deploy(&ubx, &["apply"]);
        ir["resources"] = json!(remaining);
        ubx.write(&ir).unwrap();

        let apply: &[&str] = if is_targeted { &["apply", "--target=orders"] } else { &["apply"] };
        let consent = consenting(&refusal(&ubx, apply));
        assert_eq!(ubx.cloud.resources(QUEUE).unwrap().len(), 1);
        ir["providers"] = json!(Vec::from_iter(provider.filter(|it| **it != own).into_iter().chain([&consent])));
        ubx.write(&ir).unwrap();
        assert_eq!(deploy(&ubx, apply).operations, ["orders delete complete"]);
        assert_eq!(ubx.cloud.all_resources().unwrap().len(), remaining.len());
    }
}

#[test]
fn consent_that_leaves_the_ir_is_withdrawn_and_destroy_needs_none() {
    let with_queue = json!({"stack_name": "shop", "resources": [queue("orders")]});
    let empty = json!({"stack_name": "shop", "resources": []});
    let ubx = Ubx::start(&with_queue).unwrap();
    deploy(&ubx, &["apply"]);
    ubx.write(&empty).unwrap();
    let mut consented = empty.clone();
    consented["providers"] = json!([consenting(&refusal(&ubx, &["apply"]))]);
    ubx.write(&consented).unwrap();
    ubx.run(&["plan", IR_FILE]).unwrap();

    ubx.write(&empty).unwrap();
    refusal(&ubx, &["apply"]);
    assert_eq!(deploy(&ubx, &["destroy"]).operations, ["orders delete complete"]);
}

#[test]
fn protected_stack_is_destroyed_after_the_printed_step() {
    let providers = json!([{"name": "aws", "config": {"protect_data": true}}]);
    let mut ir = json!({"stack_name": "shop", "providers": providers, "resources": [queue("orders")]});
    let ubx = Ubx::start(&ir).unwrap();
    deploy(&ubx, &["apply"]);
    assert_contains(&refusal(&ubx, &["destroy"]), &["set `protect_data` to false", "run Apply first"]);

    ir["providers"][0]["config"]["protect_data"] = json!(false);
    ubx.write(&ir).unwrap();
    deploy(&ubx, &["apply"]);
    deploy(&ubx, &["destroy"]);
    assert_eq!(ubx.cloud.all_resources().unwrap(), []);
}
