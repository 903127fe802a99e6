//! With no setting, a replacement stops before it loses data, whatever causes it.

use serde_json::{Value as Json, json};

use super::super::{FUNCTION, Stack, TABLE, assert_contains, function, log_group, resource, role, table, with_options};
use super::{LOSES, QUEUE, queue};

const WITH_PREVIEW: [&str; 2] = ["up", "--yes"];

/// Deploys the program for `first`. The one for `second` must delete the resource of the type only after its consent.
#[track_caller]
fn check(type_name: &str, expected: &str, program: impl Fn(&str) -> Json) {
    let stack = Stack::deployed(&program("first"));
    let original = stack.ids(type_name).remove(0);
    let changed = program("second");

    stack.cloud.clear_log().unwrap();
    let error = stack.run(&changed, &WITH_PREVIEW, false);
    assert_contains(&error, &[expected, "next step: to keep it"]);
    assert_eq!(stack.cloud.mutations().unwrap().len(), 0);

    stack.consent(&error);
    stack.run(&changed, &WITH_PREVIEW, true);
    assert_eq!((stack.requests("DELETE", &original), stack.ids(type_name).len()), (1, 1));
}

fn owner(name: &str, options: Json) -> Json {
    with_options(role(json!({"roleName": name})), options)
}

#[test]
fn changed_input_needs_a_consent() {
    let expected = "a change of tableName would replace AWS::DynamoDB::Table first and lose its data";
    check(TABLE, expected, |name| json!({"orders": table(name)}));
}

#[test]
fn changed_input_of_an_identity_needs_a_consent() {
    check("AWS::Cognito::UserPoolUser", "and lose what it holds", |name| {
        let attributes = json!([{"name": "nickname", "value": name}]);
        let user = json!({"userPoolId": "${pool.id}", "username": "ann", "userAttributes": attributes});
        json!({"pool": resource("cognito:UserPool", json!({})), "ann": resource("cognito:UserPoolUser", user)})
    });
}

#[test]
fn replace_on_changes_needs_a_consent() {
    check(QUEUE, "the option `replaceOnChanges` would replace", |name| {
        let jobs = resource("sqs:Queue", json!({"delaySeconds": name.len()}));
        json!({"jobs": with_options(jobs, json!({"replaceOnChanges": ["delaySeconds"]}))})
    });
}

#[test]
fn replace_with_and_a_trigger_need_a_consent() {
    let expected = "a resource option would replace AWS::SQS::Queue `jobs`";
    check(
        QUEUE,
        expected,
        |name| json!({"owner": owner(name, json!({})), "jobs": with_options(queue(), json!({"replaceWith": ["${owner}"]}))}),
    );
    check(QUEUE, expected, |name| json!({"jobs": with_options(queue(), json!({"replacementTrigger": name}))}));
}

#[test]
fn deployment_without_a_preview_stops_before_the_store_too() {
    let program = |name: &str, options: &Json| {
        let jobs = with_options(queue(), json!({"replaceWith": ["${owner}"]}));
        json!({"owner": owner(name, options.clone()), "jobs": jobs})
    };
    for options in [json!({}), json!({"deleteBeforeReplace": true})] {
        let stack = Stack::deployed(&program("first", &options));
        let original = stack.ids(QUEUE);
        assert_contains(&stack.fail(&program("second", &options), &[]), &[LOSES]);
        assert_eq!(stack.ids(QUEUE), original);
    }
}

#[test]
fn probed_dependent_needs_a_consent() {
    check(
        TABLE,
        "undo the change that replaces the resource it refers to",
        |name| json!({"owner": owner(name, json!({"deleteBeforeReplace": true})), "orders": table("${owner.id}-orders")}),
    );
}

#[test]
fn create_only_value_that_is_copied_from_aws_deploys_with_a_refresh() {
    const SYSTEM: &str = "AWS::EFS::FileSystem";
    let program = |mode: &str| json!({"files": resource("efs:FileSystem", json!({"performanceMode": mode}))});
    let stack = Stack::deployed(&program("generalPurpose"));
    let ids = stack.ids(SYSTEM);
    let patch = json!([{"op": "replace", "path": "/PerformanceMode", "value": "maxIO"}]);
    stack.cloud.drift(SYSTEM, &ids[0], &patch).unwrap();
    assert_contains(&stack.fail(&program("maxIO"), &[]), &[LOSES, "deploy with `--refresh`"]);
    stack.up(&program("maxIO"), &["--refresh"]);
    assert_eq!(stack.ids(SYSTEM), ids);
}

/// The id of `source` is unknown until it exists. With a parent, the preview also probes the table.
#[test]
fn unknown_value_passes_the_preview_and_the_deployment_decides() {
    for has_parent in [false, true] {
        let program = |name: &str| match has_parent {
            true => json!({"owner": owner(name, json!({"deleteBeforeReplace": true})), "orders": table("${owner.id}")}),
            false => json!({"orders": table(name)}),
        };
        for (value, deploys) in [("orders", true), ("other", false)] {
            let stack = Stack::deployed(&program("orders"));
            let mut referring = program("${source.id}");
            referring["source"] = log_group(value);
            let output = stack.run(&referring, &WITH_PREVIEW, deploys);
            assert_contains(&output, &["which the preview cannot know", if deploys { "1 created" } else { LOSES }]);
            assert_eq!((stack.ids(TABLE), stack.requests("DELETE", "orders")), (vec!["orders".to_owned()], 0));
        }
    }
}

#[test]
fn store_whose_create_failed_is_replaced_without_a_consent() {
    let stack = Stack::new();
    let failure = json!({"fail": {"code": "NotStabilized", "left": "everything"}});
    stack.cloud.rule(&json!({"when": {"operation": "create", "times": 1}, "then": failure})).unwrap();
    stack.fail(&json!({"orders": table("odrers")}), &[]);
    assert_eq!(stack.ids(TABLE), ["odrers"]);
    stack.run(&json!({"orders": table("orders")}), &WITH_PREVIEW, true);
    assert_eq!(stack.ids(TABLE), ["orders"]);
}

const MAPPING: &str = "AWS::Lambda::EventSourceMapping";

/// A queue with these properties, and a function that reads it.
fn consumed(properties: Json) -> Json {
    let mapping = json!({"functionName": "${worker.id}", "eventSourceArn": "${jobs.arn}"});
    json!({
        "jobs": resource("sqs:Queue", properties),
        "worker": function(json!({})),
        "trigger": resource("lambda:EventSourceMapping", mapping),
    })
}

#[test]
fn nothing_is_deleted_first_for_a_successor_that_is_invalid() {
    let stack = Stack::deployed(&consumed(json!({"queueName": "orders"})));
    let invalid = consumed(json!({"queueName": "orders", "fifoQueue": true}));
    stack.cloud.clear_log().unwrap();
    assert_contains(&stack.run(&invalid, &WITH_PREVIEW, false), &["AWS is likely to reject the new resource"]);
    stack.allow_losses();
    assert_contains(&stack.fail(&invalid, &[]), &["AWS is likely to reject the new resource"]);
    assert_eq!(stack.cloud.mutations().unwrap().len(), 0);
}

#[test]
fn trigger_of_a_renamed_queue_stays_until_its_successor_exists() {
    let stack = Stack::deployed(&consumed(json!({"queueName": "orders"})));
    let (original, renamed) = (stack.ids(MAPPING), consumed(json!({"queueName": "orders-v2"})));
    stack.consent(&stack.fail(&renamed, &[]));
    stack.deny("create", MAPPING);
    assert_contains(&stack.fail(&renamed, &[]), &["AccessDenied"]);
    assert_eq!((stack.ids(MAPPING), stack.ids(QUEUE).len()), (original.clone(), 2));

    stack.up(&renamed, &[]);
    assert_ne!(stack.ids(MAPPING), original);
    assert_eq!([MAPPING, QUEUE, FUNCTION].map(|type_name| stack.ids(type_name).len()), [1; 3]);
}
