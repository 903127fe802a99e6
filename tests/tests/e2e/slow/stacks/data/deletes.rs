//! With no setting, `up` keeps a store whose Delete no Diff announces, and a destroy deletes it.

use std::time::Duration;

use serde_json::{Value as Json, json};
use tests::harness::binaries::built;
use tests::harness::engine::{Engine, signal};

use super::super::{LOGS, Stack, TABLE, UP, assert_contains, log_group, resource, table, urn, with_options};
use super::{LOSES, QUEUE, queue};

const OLD_SDK: &str = "1.85.1000";

/// Deploys one resource. After an upgrade, its entry belongs to another provider process than the program's resources.
fn deployed(name: &str, resource: Json, is_upgraded: bool) -> Stack {
    let stack = Stack::new();
    stack.sandbox.add_plugin(OLD_SDK, &built("pulumi-resource-aws-native").unwrap()).unwrap();
    let options = if is_upgraded { json!({"version": OLD_SDK}) } else { json!({}) };
    stack.up(&json!({name: with_options(resource, options)}), &[]);
    stack
}

/// Runs the program twice, as CI might, and returns the second error.
#[track_caller]
fn assert_keeps(stack: &Stack, program: &Json, id: &str) -> String {
    let [_, error] = [(); 2].map(|()| {
        let error = stack.fail(program, &[]);
        assert_contains(&error, &[&format!("{id} {LOSES}"), "other removals may not have happened"]);
        error
    });
    assert_eq!(stack.requests("DELETE", id), 0);
    error
}

#[test]
fn new_logical_name_keeps_the_store_and_the_advised_steps_rename_it() {
    for is_upgraded in [false, true] {
        let stack = deployed("jobs", queue(), is_upgraded);
        let original = stack.ids(QUEUE);
        let error = assert_keeps(&stack, &json!({"tasks": queue()}), &original[0]);
        assert_contains(&error, &["restore its declaration and deploy. If you meant to rename it"]);

        let restored = json!({"jobs": queue()});
        stack.consent(&stack.fail(&restored, &[]));
        stack.up(&restored, &[]);
        stack.up(&json!({"tasks": with_options(queue(), json!({"aliases": [{"name": "jobs"}]}))}), &[]);
        assert_eq!(stack.ids(QUEUE), original);
    }
}

#[test]
#[allow(clippy::disallowed_methods, reason = "polls other processes")]
fn run_after_an_interrupted_forced_replacement_keeps_the_original() {
    let program = |options: Json| json!({"jobs": with_options(queue(), options)});
    let stack = Stack::deployed(&program(json!({})));
    let original = stack.ids(QUEUE);
    let first = stack.cloud.accepted().unwrap().remove(0);
    stack.cloud.rule(&json!({"when": {"operation": "create", "times": 1}, "then": {"stuck": {}}})).unwrap();
    let denied = json!({"error": {"code": "AccessDeniedException"}});
    stack.cloud.rule(&json!({"when": {"operation": "CancelResourceRequest"}, "then": denied})).unwrap();
    let engine = Engine::start(&stack.sandbox, &[&UP[..], &["--replace", &urn("sqs:Queue", "jobs")]].concat()).unwrap();
    let pause = |_| {
        std::thread::sleep(Duration::from_millis(20));
        stack.cloud.accepted().unwrap().into_iter().find(|request| request["token"] != first["token"])
    };
    let request = (0..3000).find_map(pause).unwrap();
    signal("INT", &engine.id().to_string()).unwrap();
    engine.wait().unwrap();
    stack.cloud.fail(request["token"].as_str().unwrap(), "ServiceLimitExceeded").unwrap();

    let error = assert_keeps(&stack, &program(json!({})), &original[0]);
    assert_contains(&error, &["`import: ", &original[0]]);
    let imported = program(json!({"import": original[0]}));
    stack.consent(&stack.fail(&imported, &[]));
    stack.up(&imported, &[]);
    assert_eq!(stack.ids(QUEUE), original);
}

#[test]
fn import_under_a_logical_name_in_use_keeps_the_store_until_its_consent() {
    for is_upgraded in [false, true] {
        let stack = deployed("orders", table("orders"), is_upgraded);
        let mut model = stack.model(TABLE);
        model
            .as_object_mut()
            .unwrap()
            .retain(|name, _| ["AttributeDefinitions", "KeySchema", "BillingMode"].contains(&&**name));
        model["TableName"] = json!("legacy");
        stack.cloud.create_resource("eu-west-1", TABLE, &model).unwrap();

        let importing = json!({"orders": with_options(table("legacy"), json!({"import": "legacy"}))});
        stack.consent(&assert_keeps(&stack, &importing, "orders"));
        stack.up(&importing, &[]);
        assert_eq!(stack.ids(TABLE), ["legacy"]);
    }
}

#[test]
fn removed_log_group_needs_no_consent() {
    let stack = Stack::deployed(&json!({"logs": log_group("app"), "orders": table("orders")}));
    stack.up(&json!({"orders": table("orders")}), &[]);
    assert!(stack.ids(LOGS).is_empty());
}

#[test]
fn destroy_of_a_review_stack_needs_no_consent() {
    let provider = json!({"type": "pulumi:providers:aws-native", "properties": {"region": "eu-west-1"}});
    let program = json!({
        "own": provider,
        "files": resource("s3:Bucket", json!({})),
        "jobs": with_options(queue(), json!({"provider": "${own}"})),
        "logs": log_group("${files.id}"),
        "orders": table("orders"),
    });
    let stack = Stack::new();
    for flags in [&[][..], &["--refresh"], &["--run-program"], &["--refresh", "--run-program"]] {
        stack.up(&program, &[]);
        stack.run(&program, &[&["destroy", "--yes"], flags].concat(), true);
        assert_eq!(stack.cloud.all_resources().unwrap(), [], "{flags:?}");
    }
}
