//! Recovery from a failure affects only what failed, and a healthy run has none.

use std::time::Duration;

use serde_json::json;
use tests::harness::engine::{Engine, signal};

use super::{FUNCTION, Stack, UP, assert_contains, function, log_group, program, resource, role, with_options};

#[test]
#[allow(clippy::disallowed_methods, reason = "polls other processes")]
fn name_that_someone_takes_after_an_abandoned_create_is_not_deleted() {
    let stack = Stack::new();
    stack.sandbox.write_program(&program(&json!({"logs": log_group("app")}))).unwrap();
    stack.cloud.rule(&json!({"when": {"operation": "create"}, "then": {"stuck": {}}})).unwrap();
    let engine = Engine::start(&stack.sandbox, &UP).unwrap();
    let pause = |_| {
        std::thread::sleep(Duration::from_millis(20));
        stack.cloud.accepted().unwrap().pop()
    };
    let request = (0..3000).find_map(pause).unwrap();
    signal("INT", &engine.id().to_string()).unwrap();
    engine.wait().unwrap();
    assert_eq!(stack.sandbox.state().unwrap().len(), 1);
    stack.cloud.fail(request["token"].as_str().unwrap(), "ServiceLimitExceeded").unwrap();
    stack.cloud.create_resource("eu-west-1", "AWS::Logs::LogGroup", &json!({"LogGroupName": "app"})).unwrap();
    assert_contains(
        &stack.sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap().all(),
        &["may be someone else's"],
    );
    assert_eq!(stack.ids("AWS::Logs::LogGroup"), ["app"]);
}

#[test]
fn half_created_resource_with_a_derived_identifier_is_finished() {
    for (token, name) in [("sqs:Queue", "queueName"), ("sns:Topic", "topicName")] {
        let (stack, resources) = (Stack::new(), json!({"jobs": resource(token, json!({name: "jobs"}))}));
        let failure = json!({"fail": {"code": "AccessDenied", "left": "everything"}});
        stack.cloud.rule(&json!({"when": {"operation": "create", "times": 1}, "then": failure})).unwrap();
        stack.fail(&resources, &[]);
        stack.up(&resources, &[]);
        stack.assert_destroys();
    }
}

#[test]
fn omission_is_a_removal_once_a_program_has_repeated_the_import() {
    const ADMIN: &str = "arn:aws:iam::aws:policy/AdministratorAccess";
    let stack = Stack::new();
    let model = json!({"RoleName": "ops", "ManagedPolicyArns": [ADMIN], "AssumeRolePolicyDocument": {"Version": "2012-10-17", "Statement": []}});
    stack.cloud.create_resource("eu-west-1", "AWS::IAM::Role", &model).unwrap();
    stack.sandbox.succeed(&["import", "aws-native:iam:Role", "ops", "ops", "--yes", "--protect=false"]).unwrap();
    stack.sandbox.succeed(&["refresh", "--yes", "--skip-preview", "--expect-no-changes"]).unwrap();
    let mut inputs = stack.sandbox.state().unwrap()[0]["inputs"].take();
    inputs.as_object_mut().unwrap().retain(|name, _| !name.starts_with("__"));
    stack.up(&json!({"ops": resource("iam:Role", inputs.clone())}), &["--expect-no-changes"]);
    inputs.as_object_mut().unwrap().remove("managedPolicyArns").unwrap();
    stack.up(&json!({"ops": resource("iam:Role", inputs)}), &[]);
    assert!(!stack.model("AWS::IAM::Role").to_string().contains(ADMIN));
}

#[test]
fn run_after_a_denied_update_keeps_a_manual_change() {
    let original = json!({"worker": function(json!({"functionName": "worker", "memorySize": 256}))});
    let stack = Stack::deployed(&original);
    stack.deny("update", FUNCTION);
    stack.fail(&json!({"worker": function(json!({"functionName": "worker", "memorySize": 256, "timeout": 9}))}), &[]);
    stack.cloud.drift(FUNCTION, "worker", &json!([{"op": "replace", "path": "/MemorySize", "value": 1024}])).unwrap();
    stack.up(&original, &[]);
    assert_eq!(stack.model(FUNCTION)["MemorySize"], 1024);
    stack.up(&original, &["--refresh"]);
    assert_eq!(stack.model(FUNCTION)["MemorySize"], 256);
}

#[test]
fn resource_that_was_deleted_with_another_causes_no_warning() {
    let statement = json!({"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"});
    let document = json!({"Version": "2012-10-17", "Statement": [statement]});
    let policy = json!({"roleName": "${role.roleName}", "policyDocument": document});
    let resources = json!({
        "role": role(json!({})),
        "policy": with_options(resource("iam:RolePolicy", policy), json!({"deletedWith": "${role}"})),
    });
    let stack = Stack::deployed(&resources);
    stack.assert_destroys();
    // The replacement of the role creates first, so the old policy goes only at the end of the run.
    let mut renamed = resources.clone();
    renamed["role"]["properties"]["roleName"] = json!("renamed");
    for output in [stack.up(&resources, &[]), stack.up(&renamed, &[])] {
        assert!(!output.lines().any(|line| line.contains("warning:") && !line.contains("from $PATH")), "{output}");
    }
}
