//! With no setting, a revert returns to an original that is provably the stack's, and to no other resource.

use serde_json::{Value as Json, json};

use super::super::{
    BUCKET, FUNCTION, Stack, TABLE, assert_contains, function, resource, role, table, used, with_options,
};
use super::LOSES;

/// The program for a name.
type Program<'a> = &'a dyn Fn(&str) -> Json;

/// Deploys the program for `first`, and fails after its replacement by that for `second`. Also returns the old ids.
fn failed_rename(type_name: &str, holds_data: bool, program: impl Fn(&str) -> Json) -> (Stack, Vec<String>) {
    let stack = Stack::deployed(&program("first"));
    let original = stack.ids(type_name);
    if holds_data {
        stack.consent(&stack.fail(&program("second"), &[]));
    }
    // After a new role, the provider would retry most other errors.
    let when = json!({"operation": "update", "type": FUNCTION, "times": 1});
    stack.cloud.rule(&json!({"when": when, "then": {"fail": {"code": "NotUpdatable"}}})).unwrap();
    stack.fail(&program("second"), &[]);
    assert_eq!(stack.ids(type_name).len(), original.len() + 1);
    (stack, original)
}

#[track_caller]
fn assert_kept(stack: &Stack, type_name: &str, original: &[String]) {
    assert_eq!(stack.ids(type_name), original);
    assert!(original.iter().all(|id| stack.requests("DELETE", id) == 0));
}

fn worker(name: &str) -> Json {
    function(json!({"functionName": name}))
}

#[test]
fn plain_revert_of_a_resource_without_data_deploys() {
    let with_policy = |name: &str| {
        let policy = json!({"roleName": "${used.id}", "policyDocument": {"Statement": []}});
        let mut program = used(role(json!({"roleName": name})));
        program["policy"] = resource("iam:RolePolicy", policy);
        program["user"]["options"] = json!({"dependsOn": ["${policy}"]});
        program
    };
    let cases: [(&str, Program<'_>); 3] = [
        (FUNCTION, &|name| used(worker(name))),
        ("AWS::IAM::RolePolicy", &with_policy),
        ("AWS::ElasticLoadBalancingV2::TargetGroup", &|name| {
            used(resource("elasticloadbalancingv2:TargetGroup", json!({"name": name, "targetType": "lambda"})))
        }),
    ];
    for (type_name, program) in cases {
        let (stack, original) = failed_rename(type_name, false, program);
        assert_contains(&stack.run(&program("first"), &["up", "--yes"], true), &["is taken back"]);
        assert_kept(&stack, type_name, &original);
    }
}

/// The consent for the original is still set when the revert starts.
#[test]
fn plain_revert_of_a_store_needs_only_the_consent_for_the_new_one() {
    let cases: [(&str, Program<'_>); 2] = [
        (TABLE, &|name| used(table(name))),
        ("AWS::EFS::FileSystem", &|name| used(resource("efs:FileSystem", json!({"encrypted": name == "second"})))),
    ];
    for (type_name, program) in cases {
        let (stack, original) = failed_rename(type_name, true, program);
        let new = stack.ids(type_name).into_iter().find(|id| *id != original[0]).unwrap();
        let error = stack.fail(&program("first"), &[]);
        assert_contains(&error, &[&format!("the revert to {} would delete {type_name} {new} {LOSES}", original[0])]);
        stack.consent(&error);
        stack.run(&program("first"), &["up", "--yes"], true);
        assert_kept(&stack, type_name, &original);
    }
}

/// After a change of `defaultTags`, the refresh and the Create reach different provider processes.
#[test]
fn revert_without_a_proof_deploys_with_the_advised_refresh() {
    for (type_name, token, property) in
        [("AWS::SNS::Topic", "sns:Topic", "topicName"), (BUCKET, "s3:Bucket", "bucketName")]
    {
        for changes_tags in [false, true] {
            let program = |name: &str| used(resource(token, json!({property: name})));
            let (stack, original) = failed_rename(type_name, type_name == BUCKET, program);
            let mut error = stack.fail(&program("first"), &[]);
            if error.contains(LOSES) {
                stack.consent(&error);
                error = stack.fail(&program("first"), &[]);
            }
            if changes_tags {
                stack.sandbox.configure("aws-native:defaultTags", r#"{"tags": {"build": "2"}}"#, false).unwrap();
            }
            assert_contains(&error, &["pulumi up --refresh --stack dev"]);
            stack.run(&program("first"), &["up", "--yes", "--refresh"], true);
            assert_kept(&stack, type_name, &original);
        }
    }
}

#[test]
fn identical_function_of_another_stack_is_not_taken() {
    let program = |name: &str| json!({"worker": worker(name)});
    let stack = Stack::deployed(&program("first"));
    let mut model = stack.model(FUNCTION);
    model
        .as_object_mut()
        .unwrap()
        .retain(|name, _| ["FunctionName", "Role", "Runtime", "Handler", "Code"].contains(&&**name));
    stack.up(&program("second"), &[]);
    stack.cloud.create_resource("eu-west-1", FUNCTION, &model).unwrap();

    for flags in [&[][..], &["--refresh"]] {
        assert!(!stack.fail(&program("first"), flags).contains("is taken back"));
    }
    stack.run(&program("first"), &["destroy", "--yes", "--skip-preview"], true);
    assert_eq!((stack.ids(FUNCTION), stack.requests("UPDATE", "first")), (vec!["first".to_owned()], 0));
}

#[test]
fn removed_name_does_not_exchange_a_table_for_the_retained_one() {
    let named = json!({"orders": with_options(table("orders"), json!({"retainOnDelete": true}))});
    let mut unnamed = named.clone();
    unnamed["orders"]["properties"].as_object_mut().unwrap().remove("tableName");
    let stack = Stack::deployed(&unnamed);
    stack.consent(&stack.fail(&named, &[]));
    stack.up(&json!({"orders": table("orders")}), &[]);
    assert_eq!(stack.ids(TABLE).len(), 2);

    unnamed["orders"]["options"] = json!({});
    stack.cloud.clear_log().unwrap();
    assert_contains(&stack.fail(&unnamed, &[]), &[&format!("would delete {TABLE} orders {LOSES}")]);
    assert_eq!(stack.cloud.mutations().unwrap().len(), 0);
    assert_eq!(stack.sandbox.state().unwrap()[0]["id"], "orders");
}
