//! An `up` that sends no Check differs from a destroy only in the arguments of the CLI, so these tests start the real one.

use std::os::unix::fs::PermissionsExt as _;
use std::time::Duration;

use serde_json::{Value as Json, json};
use tests::harness::binaries::built;
use tests::harness::engine::{Engine, plugins, signal};
use tests::harness::service::{grpc_python, stdout_of};

use super::super::{
    DESTROY, FUNCTION, Stack, TABLE, UP, advised, assert_contains, function, program, resource, table, urn,
    with_options,
};
use super::{LOSES, QUEUE, queue};

const PLUGIN: &str = "pulumi-resource-aws-native";
/// Resources of this version get a process of their own.
const OTHER_VERSION: &str = "1.85.1000";

/// A stack in which the executable `other` serves [`OTHER_VERSION`].
fn deployed(other: &str, resources: &Json) -> Stack {
    let Stack { cloud, sandbox } = Stack::new();
    sandbox.add_plugin(OTHER_VERSION, &built(other).unwrap()).unwrap();
    let stack = Stack { cloud, sandbox: sandbox.with_cli() };
    stack.up(resources, &[]);
    stack
}

/// With `null-provider`, this stands for a resource of another package.
fn of_other_version() -> Json {
    let parameter = resource("ssm:Parameter", json!({"type": "String", "value": "a"}));
    with_options(parameter, json!({"version": OTHER_VERSION}))
}

fn explicit_provider() -> Json {
    let provider = json!({"type": "pulumi:providers:aws-native", "properties": {"region": "eu-west-1"}});
    with_options(provider, json!({"version": env!("CARGO_PKG_VERSION")}))
}

#[test]
fn removal_of_the_only_store_needs_the_printed_consent_and_a_destroy_does_not() {
    let (with_queue, without) =
        (json!({"other": of_other_version(), "jobs": queue()}), json!({"other": of_other_version()}));
    let stack = deployed("null-provider", &with_queue);
    assert_contains(&stack.fail(&json!({}), &["-m", "destroy"]), &[LOSES]);
    let error = stack.fail(&without, &[]);
    assert_contains(&error, &[LOSES, "' --stack dev\n"]);
    assert_eq!(stack.ids(QUEUE).len(), 1);
    stack.consent(&error);
    stack.up(&without, &[]);
    assert!(stack.ids(QUEUE).is_empty());

    stack.up(&with_queue, &[]);
    stack.run(&with_queue, &[&DESTROY[..], &["-m", "up"]].concat(), true);
    assert!(stack.ids(QUEUE).is_empty());
}

#[test]
fn exclusion_of_the_only_other_resource_does_not_lift_the_refusal() {
    let topic = resource("sns:Topic", json!({}));
    let stack = deployed(PLUGIN, &json!({"alerts": topic, "jobs": queue()}));
    let error = stack.fail(&json!({"alerts": topic}), &["--exclude", &urn("sns:Topic", "alerts")]);
    assert_contains(&error, &[LOSES]);
    assert_eq!(stack.ids(QUEUE).len(), 1);
}

#[test]
fn store_that_is_deleted_first_with_a_resource_of_another_package_needs_consent() {
    let mut other = of_other_version();
    other["options"]["deleteBeforeReplace"] = json!(true);
    // The engine cannot delete the queue before the program has registered its provider.
    other["options"]["dependsOn"] = json!(["${own}"]);
    let jobs = with_options(queue(), json!({"provider": "${own}", "replaceWith": ["${other}"]}));
    let resources = json!({"own": explicit_provider(), "other": other, "jobs": jobs});
    let stack = deployed("null-provider", &resources);
    let (original, replace) = (stack.ids(QUEUE), ["--replace", &urn("ssm:Parameter", "other")]);
    let error = stack.fail(&resources, &replace);
    assert_contains(&error, &[LOSES]);
    assert_eq!(stack.requests("DELETE", &original[0]), 0);

    stack.consent(&error);
    stack.up(&resources, &replace);
    assert_eq!((stack.requests("DELETE", &original[0]), stack.ids(QUEUE).len()), (1, 1));
}

#[test]
#[cfg(target_os = "linux")]
#[allow(clippy::disallowed_methods, reason = "polls other processes")]
fn removal_needs_consent_after_the_only_process_with_a_check_was_killed() {
    let remaining = json!({"own": explicit_provider(), "other": of_other_version()});
    let mut resources = remaining.clone();
    resources["orders"] = with_options(table("orders"), json!({"provider": "${own}"}));
    resources["worker"] = with_options(function(json!({})), json!({"provider": "${own}", "dependsOn": ["${orders}"]}));
    let stack = deployed(PLUGIN, &resources);
    stack.cloud.rule(&json!({"when": {"operation": "delete", "type": FUNCTION}, "then": {"stuck": {}}})).unwrap();
    stack.sandbox.write_program(&program(&remaining)).unwrap();

    let engine = Engine::start(&stack.sandbox, &UP).unwrap();
    let find_delete = |_| {
        std::thread::sleep(Duration::from_millis(20));
        stack.cloud.accepted().unwrap().into_iter().find(|request| request["event"]["Operation"] == "DELETE")
    };
    let request = (0..6000).find_map(find_delete).unwrap();
    let has_checked =
        |pid: &u32| std::fs::read_to_string(format!("/proc/{pid}/cmdline")).is_ok_and(|it| it.contains(OTHER_VERSION));
    let victims = Vec::from_iter(plugins(engine.id()).into_iter().filter(has_checked));
    assert!(!victims.is_empty());
    victims.iter().for_each(|pid| signal("KILL", &pid.to_string()).unwrap());
    stack.cloud.complete(request["token"].as_str().unwrap()).unwrap();

    assert_contains(&engine.wait().unwrap().all(), &[&format!("orders {LOSES}")]);
    assert_eq!(stack.ids(TABLE), ["orders"]);
}

#[test]
fn destroy_deletes_if_a_wrapper_hides_the_cli() {
    let resources = json!({"jobs": queue()});
    let stack = deployed(PLUGIN, &resources);
    let wrapper = stack.sandbox.home().join("wrapper");
    // The second command keeps the shell from replacing itself with the provider.
    std::fs::write(&wrapper, format!("#!/bin/sh\n'{}' \"$@\"\nexit $?\n", built(PLUGIN).unwrap().display())).unwrap();
    std::fs::set_permissions(&wrapper, std::fs::Permissions::from_mode(0o755)).unwrap();
    stack.sandbox.use_plugin(env!("CARGO_PKG_VERSION"), &wrapper).unwrap();
    stack.run(&resources, &DESTROY, true);
    assert!(stack.ids(QUEUE).is_empty());
}

#[test]
fn automation_api_removes_the_only_store_with_the_printed_consent_and_destroys_without_one() {
    let resources = json!({"jobs": queue()});
    let stack = deployed(PLUGIN, &resources);
    let call = |resources: &Json, method: &str| {
        stack.sandbox.write_program(&program(resources)).unwrap();
        let script = format!("from pulumi.automation import *; select_stack('dev', work_dir='.').{method}");
        stdout_of(stack.sandbox.process(&grpc_python()).unwrap().args(["-c", &script]))
    };
    let error = call(&json!({}), "up()").unwrap_err().to_string();
    assert_contains(&error, &[LOSES, "as `setConfig` does"]);
    assert_eq!(stack.ids(QUEUE).len(), 1);
    let [_, _, _, key, value, ..] = advised(&error, "config set")[..] else { panic!("{error}") };
    call(&json!({}), &format!("set_config({key:?}, ConfigValue({value:?}), path=True)")).unwrap();
    call(&json!({}), "up()").unwrap();
    assert!(stack.ids(QUEUE).is_empty());

    stack.up(&resources, &[]);
    call(&resources, "destroy()").unwrap();
    assert!(stack.ids(QUEUE).is_empty());
}
