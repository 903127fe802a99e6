//! An item of a shared list is removed only if a program is known to have dropped it.

use serde_json::{Value as Json, json};

use super::driver::{Outcome, Resource, Stack, resource, role};
use crate::support::stored::checkpoint;
use crate::support::values::props;

const ASKS: &str = "does not show whether you dropped them";

fn policies(names: &[&str]) -> Json {
    names.iter().map(|name| json!({"policyName": name, "policyDocument": {"Statement": []}})).collect()
}

fn api(names: &[&str]) -> Resource {
    role("api").with("policies", policies(names))
}

fn live(stack: &Stack) -> Vec<String> {
    let model = stack.cloud.model("api");
    let names =
        model["Policies"].as_array().into_iter().flatten().map(|it| it["PolicyName"].as_str().unwrap().to_owned());
    names.collect::<std::collections::BTreeSet<_>>().into_iter().collect()
}

/// The state after a refresh by the Go provider, which has every policy in both copies of the inputs.
fn switched(names: &[&str]) -> Stack {
    let mut stack = Stack::deployed(&api(names));
    stack.current().outputs.retain(|key, _| key == "__inputs" || !key.starts_with("__"));
    stack
}

/// Pastes the commands for the items whose key has one of these names.
fn answer(stack: &mut Stack, refused: &Outcome, answers: &[(&str, &str)]) {
    for key in refused.words_after("aws-native:unlistedItems.") {
        let (_, answer) = answers.iter().find(|(name, _)| key.starts_with(&format!("main-{name}-"))).unwrap();
        stack.settings.config["unlistedItems"][key] = json!(answer);
    }
}

#[test]
fn first_program_keeps_and_revokes_as_the_user_answers() {
    for program in [&["queue"][..], &["new", "queue"]] {
        let mut stack = switched(&["admin", "logs", "queue"]);
        let refused = stack.up(&api(program));
        refused.fails_with(&[ASKS, "policies: admin", "policies: logs"]).writes(&[]);
        answer(&mut stack, &refused, &[("admin", "remove"), ("logs", "keep")]);
        stack.up(&api(program)).succeeds().never_mentions("may have recorded");
        assert_eq!(live(&stack), [&["logs"], program].concat());

        stack.settings.config = json!({});
        stack.refresh().succeeds();
        stack.up(&api(program)).changes_nothing();
        stack.up(&api(&[])).succeeds();
        assert_eq!(live(&stack), ["logs"]);
    }
}

#[test]
fn answer_that_keeps_everything_writes_nothing_and_is_needed_once() {
    for program in [api(&["queue"]), role("api")] {
        let mut stack = switched(&["logs", "queue"]);
        stack.cloud.change("api", json!({"AssumeRolePolicyDocument": {"Version": "2008-10-17"}}));
        let refused = stack.up(&program);
        answer(&mut stack, &refused, &[("logs", "keep"), ("queue", "keep")]);
        stack.up(&program).succeeds().writes(&[]);

        stack.settings.config = json!({});
        stack.up(&program).changes_nothing().plans(&["same"]);
        assert_eq!(live(&stack), ["logs", "queue"]);
    }
}

#[test]
fn first_program_that_lacks_nothing_plans_nothing_and_later_revokes_unasked() {
    for refreshes in [false, true] {
        let mut stack = switched(&["admin", "queue"]);
        stack.up(&api(&["admin", "queue"])).changes_nothing().plans(&["same"]);
        if refreshes {
            stack.refresh().succeeds().reports_drift(&[]);
        }
        stack.up(&api(&["queue"])).succeeds();
        assert_eq!(live(&stack), ["queue"]);
    }
}

#[test]
fn later_refresh_by_the_go_provider_voids_the_mark_of_the_first_program() {
    let mut stack = switched(&["queue"]);
    stack.up(&api(&["queue"])).changes_nothing();
    let copied = switched(&["logs", "queue"]);
    stack.cloud.change("api", json!({"Policies": copied.cloud.model("api")["Policies"]}));
    let (entry, all) = (stack.current(), props(json!({"policies": policies(&["logs", "queue"])})));
    let mut inputs = checkpoint::inputs(&entry.outputs).unwrap().clone();
    [&mut entry.inputs, &mut entry.outputs, &mut inputs].into_iter().for_each(|it| it.extend(all.clone()));
    checkpoint::put(&mut entry.outputs, inputs);

    stack.up(&api(&["queue"])).fails_with(&[ASKS, "policies: logs"]);
}

#[test]
fn ignored_list_is_asked_about_once_it_is_no_longer_ignored() {
    let mut stack = switched(&["logs", "queue"]);
    let ignoring = api(&["queue"]).ignoring("policies");
    stack.up(&ignoring).succeeds().writes(&[]);
    stack.up(&ignoring).changes_nothing().plans(&["same"]);
    stack.up(&ignoring.with("description", json!("edited"))).succeeds();
    stack.up(&api(&["queue"])).fails_with(&[ASKS, "policies: logs"]).writes(&[]);
}

#[test]
fn exclusive_list_needs_no_answer_and_an_invalid_answer_is_rejected() {
    let mut stack = switched(&["logs", "queue"]);
    stack.settings.config = json!({"exclusiveLists": ["aws-native:iam:Role"]});
    stack.up(&api(&["queue"])).succeeds();
    assert_eq!(live(&stack), ["queue"]);

    let failures = aws::config::check::failures(&props(json!({"unlistedItems": {"a": "stay"}})));
    assert!(failures[0].reason.contains("'unlistedItems.a': expected keep or remove"), "{failures:?}");
}

#[test]
fn key_of_a_rule_has_its_ports_and_nothing_of_its_address() {
    let group = |addresses: &[&str]| {
        let rule = |address| json!({"ipProtocol": "tcp", "fromPort": 22, "toPort": 22, "cidrIp": address});
        let rules = Json::from_iter(addresses.iter().map(rule));
        resource("ec2:SecurityGroup", json!({"groupDescription": "web", "securityGroupIngress": rules}))
    };
    let [one, other] = ["203.0.113.1/32", "203.0.113.2/32"].map(|address| {
        let mut stack = Stack::deployed(&group(&["10.0.0.0/8", address]));
        stack.current().outputs.remove("__shared");
        stack.up(&group(&["10.0.0.0/8"])).words_after("aws-native:unlistedItems.")
    });
    assert!(one == other && one[0].starts_with("main-tcp-22-22-"), "{one:?} {other:?}");
}

#[test]
fn policy_that_moves_inline_is_not_deleted_even_by_a_later_run() {
    let separate = |name: &str| {
        let inputs = json!({"roleName": "api", "policyName": name, "policyDocument": {"Statement": []}});
        resource("iam:RolePolicy", inputs).named("separate")
    };
    for (name, program, is_spared) in [
        ("logs", api(&["logs"]), true),
        ("other", api(&["logs"]), false),
        ("logs", api(&["logs"]).ignoring("policies"), false),
    ] {
        for upgrades in [false, true] {
            let mut stack = Stack::deployed(&api(&[]));
            stack.run().register(&api(&[])).register(&separate(name)).finish().succeeds();
            stack.up_until_deletions(&api(&["logs"])).succeeds();
            if upgrades {
                stack.upgrade_sdk();
            }

            let (outcome, delete) = (stack.up(&program), format!("delete {name}|api"));
            outcome.succeeds().writes(&[delete.as_str()][..usize::from(!is_spared)]);
            assert_eq!(stack.ids(), ["api"]);
            if !is_spared {
                stack.assert_destroys();
            }
        }
    }
}
