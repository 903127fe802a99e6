//! A failed deployment can be reverted.

use serde_json::{Value as Json, json};

use super::{
    FUNCTION, LOGS, REFRESH, Stack, TABLE, VPC, advised, assert_contains, function, log_group, resource, role, table,
    urn, used, vpc, with_options,
};

/// Deploys `old`, and fails after it has been replaced by `new`.
fn failed_rename(old: &Json, new: &Json) -> Stack {
    let stack = Stack::disposable(old);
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
fn refresh_that_drops_a_replacement_names_the_import_that_keeps_the_original() {
    let unnamed = |options| used(with_options(resource("logs:LogGroup", json!({})), options));
    let stack = Stack::disposable(&unnamed(json!({})));
    let ids = stack.ids(LOGS);
    stack.deny("update", FUNCTION);
    stack.fail(&used(log_group("app")), &[]);
    stack.delete_in_aws(LOGS, "app");
    assert_contains(&stack.run(&json!({}), &REFRESH, true), &[&format!("`import: {}`", ids[0])]);
    stack.up(&unnamed(json!({"import": ids[0]})), &[]);
    assert_eq!(stack.ids(LOGS), ids);
}

/// The probe replaces the stream, although the log group gets its name again.
#[test]
fn retained_dependent_with_the_same_inputs_is_no_original() {
    let program = |class: &str| {
        let logs = resource("logs:LogGroup", json!({"logGroupName": "app", "logGroupClass": class}));
        let options = json!({"replaceOnChanges": ["logGroupClass"], "deleteBeforeReplace": true});
        let stream = resource("logs:LogStream", json!({"logGroupName": "${logs.id}"}));
        json!({"logs": with_options(logs, options), "stream": with_options(stream, json!({"retainOnDelete": true}))})
    };
    let stack = Stack::disposable(&program("STANDARD"));
    stack.up(&program("INFREQUENT_ACCESS"), &[]);
    assert_eq!(stack.ids("AWS::Logs::LogStream").len(), 2);
    stack.up(&program("INFREQUENT_ACCESS"), &["--expect-no-changes"]);
}

#[test]
fn revert_of_a_failed_revert_takes_the_named_resource_back() {
    let unnamed = used(resource("logs:LogGroup", json!({})));
    let stack = failed_rename(&unnamed, &used(log_group("app")));
    stack.deny("create", VPC);
    let mut failing = unnamed.clone();
    failing["later"] = with_options(vpc(), json!({"dependsOn": ["${used}"]}));
    assert_contains(&stack.fail(&failing, &[]), &["this revert deletes app"]);
    assert_contains(&stack.up(&used(log_group("app")), &[]), &["app is taken back"]);
    assert_eq!(stack.ids(LOGS), ["app"]);
}

#[test]
fn changed_original_with_a_generated_name_is_kept_or_given_up_as_the_error_says() {
    const QUEUE: &str = "AWS::SQS::Queue";
    let queue = |properties| resource("sqs:Queue", properties);
    for keeps in [true, false] {
        let stack = Stack::disposable(&used(queue(json!({}))));
        let original = stack.ids(QUEUE).remove(0);
        stack.deny("update", FUNCTION);
        stack.fail(&used(queue(json!({"fifoQueue": true}))), &[]);
        stack.cloud.drift(QUEUE, &original, &json!([{"op": "add", "path": "/DelaySeconds", "value": 7}])).unwrap();
        let error = stack.fail(&used(queue(json!({}))), &["--continue-on-error"]);
        assert_contains(&error, &[&format!("`import: {original}`")]);
        match keeps {
            true => stack.up(&used(with_options(queue(json!({})), json!({"import": original}))), &[]),
            false => stack.up(&used(queue(json!({}))), &advised(&error, "up --replace")[1..]),
        };
        assert!(matches!(&stack.ids(QUEUE)[..], [id] if (*id == original) == keeps));
    }
}

#[test]
fn generated_name_returns_with_its_exclusive_value() {
    const POLICY: &str = "AWS::IAM::RolePolicy";
    let program = |name: &str| {
        let policy =
            resource("iam:RolePolicy", json!({"roleName": "${owner.id}", "policyDocument": {"Statement": []}}));
        json!({"owner": role(json!({"roleName": name})), "policy": policy})
    };
    let stack = Stack::disposable(&program("first"));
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
fn name_that_someone_has_created_again_is_not_taken_back() {
    let stack = Stack::disposable(&json!({"logs": log_group("app")}));
    stack.up(&json!({"logs": log_group("app-v2")}), &[]);
    stack.cloud.create_resource("eu-west-1", "AWS::Logs::LogGroup", &json!({"LogGroupName": "app"})).unwrap();
    assert_contains(
        &stack.fail(&json!({"logs": log_group("app")}), &[]),
        &["cannot verify that it is the same resource"],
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
    let stack = Stack::disposable(&program(false, follows.clone()));
    let error = stack.fail(&program(true, follows), &[]);
    assert_contains(
        &super::advice::explained(&error, "E"),
        &["`replaceWith` is replacing", "set `deleteBeforeReplace` and run `pulumi up --replace URN`"],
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
    let stack = Stack::disposable(&json!({"a": log_group("app")}));
    let passed = |options: Json| json!({"a": log_group("app-old"), "b": with_options(log_group("app"), options)});
    let program = passed(json!({"dependsOn": ["${a}"]}));
    assert_contains(
        &stack.run(&program, &["preview"], true),
        &["make sure that `a` has the resource option `deleteBeforeReplace`"],
    );
    assert_contains(&stack.fail(&program, &[]), &["`import: app`", "`a` had the name"]);
    stack.up(&passed(json!({"dependsOn": ["${a}"], "import": "app"})), &[]);
    assert_eq!((stack.ids("AWS::Logs::LogGroup").len(), stack.requests("DELETE", "app")), (2, 0));
}
