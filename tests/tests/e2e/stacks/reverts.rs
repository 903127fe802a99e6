//! A failed deployment can be reverted.

use serde_json::{Value as Json, json};

use super::{Stack, TABLE, assert_contains, function, log_group, resource, role, table, urn, with_options};

const FUNCTION: &str = "AWS::Lambda::Function";

/// A resource, and a function that uses its id.
fn used(resource: Json) -> Json {
    json!({"used": resource, "user": function(json!({"environment": {"variables": {"ID": "${used.id}"}}}))})
}

/// Deploys `old`, and fails after it has been replaced by `new`.
fn failed_rename(old: &Json, new: &Json) -> Stack {
    let stack = Stack::deployed(old);
    stack.deny("update", FUNCTION);
    stack.fail(new, &[]);
    stack
}

#[test]
fn reverted_rename_takes_the_table_back_even_if_the_run_fails_again() {
    let original = used(table("orders"));
    let stack = failed_rename(&original, &used(table("orders-v2")));
    let mut failing = original.clone();
    failing["later"] = with_options(log_group("later"), json!({"dependsOn": ["${used}"]}));
    stack.deny("create", "AWS::Logs::LogGroup");
    assert_contains(&stack.fail(&failing, &[]), &["orders is taken back"]);
    assert_eq!(stack.ids(TABLE), ["orders", "orders-v2"]);
    stack.up(&original, &[]);
    assert_eq!((stack.ids(TABLE), stack.requests("DELETE", "orders")), (vec!["orders".to_owned()], 0));
    stack.assert_destroys();
}

#[test]
fn generated_name_returns_with_its_exclusive_value() {
    const POLICY: &str = "AWS::IAM::RolePolicy";
    let program = |name: &str| {
        let policy =
            resource("iam:RolePolicy", json!({"roleName": "${owner.id}", "policyDocument": {"Statement": []}}));
        json!({"owner": role(json!({"roleName": name})), "policy": policy})
    };
    let stack = Stack::deployed(&program("first"));
    let original = stack.ids(POLICY);
    stack.cloud.create_resource("eu-west-1", "AWS::Logs::LogGroup", &json!({"LogGroupName": "taken"})).unwrap();
    let mut failing = program("second");
    failing["later"] = with_options(log_group("taken"), json!({"dependsOn": ["${policy}"]}));
    stack.fail(&failing, &[]);
    assert_contains(&stack.up(&program("first"), &[]), &[&format!("{} is taken back", original[0])]);
    assert_eq!(stack.ids(POLICY), original);
    // The second policy is gone by now, so it is created again.
    assert!(!stack.up(&program("second"), &[]).contains("taken back"));
    assert!(matches!(&stack.ids(POLICY)[..], [id] if id.ends_with("|second")));
}

#[test]
fn retained_role_is_taken_back_by_its_id_and_gets_the_inputs() {
    let named = |name: &str, text: &str| json!({"used": with_options(role(json!({"roleName": name, "description": text})), json!({"retainOnDelete": true}))});
    let stack = Stack::deployed(&named("first", "one"));
    stack.up(&named("second", "one"), &[]);
    assert_contains(&stack.up(&named("first", "two"), &[]), &["first is taken back"]);
    let roles = stack.cloud.resources("AWS::IAM::Role").unwrap();
    assert_eq!(roles.iter().find(|(id, _)| id == "first").unwrap().1["Description"], "two");
}

#[test]
fn name_that_someone_has_created_again_is_not_taken_back() {
    let stack = Stack::deployed(&json!({"logs": log_group("app")}));
    stack.up(&json!({"logs": log_group("app-v2")}), &[]);
    stack.cloud.create_resource("eu-west-1", "AWS::Logs::LogGroup", &json!({"LogGroupName": "app"})).unwrap();
    assert_contains(
        &stack.fail(&json!({"logs": log_group("app")}), &[]),
        &["cannot verify that app is the original resource"],
    );
    stack.sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
    assert_eq!(stack.ids("AWS::Logs::LogGroup"), ["app"]);
}

#[test]
fn without_proof_the_advised_import_keeps_the_old_resource() {
    let bucket = |name: &str| resource("s3:Bucket", json!({"bucketName": name}));
    let stack = failed_rename(&used(bucket("files")), &used(bucket("files-v2")));
    assert_contains(&stack.fail(&used(bucket("files")), &[]), &["`import: files`"]);
    stack.up(&used(with_options(bucket("files"), json!({"import": "files"}))), &[]);
    assert_eq!((stack.ids("AWS::S3::Bucket"), stack.requests("DELETE", "files")), (vec!["files".to_owned()], 0));
    stack.assert_destroys();
}

#[test]
fn follower_that_collides_is_replaced_after_the_advice() {
    let program = |is_fifo: bool, options: Json| {
        json!({
            "jobs": resource("sqs:Queue", if is_fifo { json!({"fifoQueue": true}) } else { json!({}) }),
            "worker": with_options(function(json!({"functionName": "worker"})), options),
        })
    };
    let follows = json!({"replaceWith": ["${jobs}"]});
    let stack = Stack::deployed(&program(false, follows.clone()));
    let error = stack.fail(&program(true, follows), &[]);
    assert_contains(
        &error,
        &["`replaceWith`, set the resource option `deleteBeforeReplace` and force the replacement"],
    );
    let advised = program(true, json!({"replaceWith": ["${jobs}"], "deleteBeforeReplace": true}));
    stack.up(&advised, &["--replace", &urn("lambda:Function", "worker")]);
    assert_eq!(
        (stack.requests("DELETE", "worker"), stack.ids(FUNCTION).len(), stack.ids("AWS::SQS::Queue").len()),
        (1, 1, 1)
    );
}

#[test]
fn name_that_passes_to_another_resource_is_explained() {
    let stack = Stack::deployed(&json!({"a": log_group("app")}));
    let passed = |options: Json| json!({"a": log_group("app-old"), "b": with_options(log_group("app"), options)});
    let program = passed(json!({"dependsOn": ["${a}"]}));
    assert_contains(
        &stack.run(&program, &["preview"], true),
        &["unless `a` has the resource option `deleteBeforeReplace`"],
    );
    assert_contains(&stack.fail(&program, &[]), &["`import: app`", "`deleteBeforeReplace` on `a`"]);
    stack.up(&passed(json!({"dependsOn": ["${a}"], "import": "app"})), &[]);
    assert_eq!((stack.ids("AWS::Logs::LogGroup").len(), stack.requests("DELETE", "app")), (2, 0));
}
