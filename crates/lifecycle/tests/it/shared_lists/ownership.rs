//! Updates and refreshes leave foreign entries alone.

use serde_json::{Value as Json, json};

use super::{GROUP, INGRESS, ROLE, document, group, live_group_rule, live_policy, live_role, live_rule};
use super::{policies, role, rule, shared_role, with};
use crate::support::deployment::{Deployment, NOTHING};
use crate::support::values::props;

#[tokio::test]
async fn editing_an_inline_policy_keeps_a_separate_one() {
    let mut stack = shared_role("logs").await;
    stack.up(&role("logs=logs:PutLogEvents")).await;
    let logs = json!({ "PolicyName": "logs", "PolicyDocument": document("logs:PutLogEvents") });
    assert_eq!(
        stack.aws().patches(),
        [json!([{ "op": "replace", "path": "/Policies", "value": [logs, live_policy("data")] }])]
    );
    assert_eq!(stack.cloud.with(|aws| (aws.reads, aws.warnings.len())), (1, 0));
    assert_eq!(stack.next_run().refresh().await.plan(&role("logs=logs:PutLogEvents")), NOTHING);
    assert!(!stack.state.contains_key("__lastWrite"));
}

#[tokio::test]
async fn refresh_shows_a_foreign_entry_in_the_outputs_only() {
    let mut stack = shared_role("logs").await;
    assert_eq!(stack.next_run().refresh().await.inputs(), props(role("logs")));
    assert_eq!(stack.state["policies"].as_array().unwrap().len(), 2);
    stack.up(&role("logs")).await;
    assert_eq!((stack.cloud.patches().len(), policies(&stack).as_str()), (0, "data logs"));
}

#[tokio::test]
async fn editing_an_imported_list_keeps_a_separate_entry() {
    for refreshes in [false, true] {
        let mut stack = Deployment::imported(ROLE, &live_role("data logs")).await;
        assert_eq!(stack.plan(&role("logs")), NOTHING);
        stack.up(&role("logs")).await;
        assert_eq!(stack.aws().patches().len(), 0);
        if refreshes {
            assert_eq!(stack.next_run().refresh().await.plan(&role("logs")), NOTHING);
        }
        stack.up(&role("logs=logs:PutLogEvents")).await;
        assert_eq!((policies(&stack).as_str(), &stack.aws().warnings), ("data logs", &Vec::new()));
    }
}

#[tokio::test]
async fn adding_an_inline_rule_keeps_a_separate_one() {
    let mut stack = Deployment::deployed(GROUP, &group("securityGroupIngress", json!([rule(22, "10.0.0.0/8")]))).await;
    stack.list(INGRESS).push(live_group_rule("sg-app"));
    stack.up(&group("securityGroupIngress", json!([rule(22, "10.0.0.0/8"), rule(443, "0.0.0.0/0")]))).await;
    assert_eq!(
        *stack.list(INGRESS),
        [live_rule(22, "10.0.0.0/8"), live_rule(443, "0.0.0.0/0"), live_group_rule("sg-app")]
    );
}

#[tokio::test]
async fn a_new_subscription_keeps_a_separate_one() {
    let topic = |names: &[&str]| match names {
        [] => json!({ "topicName": "t" }),
        _ => {
            let list: Json = names.iter().map(|name| json!({ "protocol": "sqs", "endpoint": name })).collect();
            json!({ "topicName": "t", "subscription": list })
        }
    };
    for first in [&["mail"][..], &[]] {
        let mut stack = Deployment::deployed("sns:Topic", &topic(first)).await;
        stack.list("/Subscription").push(json!({ "Protocol": "sqs", "Endpoint": "billing" }));
        stack.up(&topic(&["mail", "audit"])).await;
        let endpoints: Vec<_> = stack.list("/Subscription").iter().map(|entry| entry["Endpoint"].clone()).collect();
        assert_eq!(endpoints, ["mail", "audit", "billing"]);
    }
}

#[tokio::test]
async fn only_the_entries_that_the_program_dropped_go() {
    for (old, new, expected) in [
        ("logs audit", "logs", "data logs"),
        ("logs", "audit", "audit data"),
        ("logs", "", "data"),
        ("", "logs", "data logs"),
        // Listing a foreign entry takes it over.
        ("logs", "logs data=s3:*", "data logs"),
    ] {
        for refreshes in [false, true] {
            let mut stack = shared_role(old).await;
            if refreshes {
                stack.next_run().refresh().await;
            }
            stack.up(&role(new)).await;
            assert_eq!((policies(&stack).as_str(), &stack.aws().warnings), (expected, &Vec::new()), "{old} to {new}");
            assert_eq!(stack.next_run().refresh().await.plan(&role(new)), NOTHING, "{old} to {new}");
        }
    }
    let mut stack = shared_role("logs").await;
    stack.up(&with(role(""), "policies", json!([]))).await;
    assert_eq!(policies(&stack), "data");
}

#[tokio::test]
async fn an_unrelated_update_does_not_touch_the_list() {
    let mut stack = shared_role("logs").await;
    stack.up(&with(role("logs"), "description", json!("d"))).await;
    assert_eq!(stack.aws().patches(), [json!([{ "op": "add", "path": "/Description", "value": "d" }])]);
}

#[tokio::test]
async fn a_listed_entry_still_drifts() {
    let mut stack = shared_role("logs audit").await;
    stack.next_run().refresh().await;
    stack.list("/Policies")[1]["PolicyDocument"] = document("*");
    stack.list("/Policies").remove(2);
    let plan = stack.next_run().refresh().await.plan(&role("logs audit"));
    assert_eq!(plan, ["Update policies[0].policyDocument.Statement[0].Action", "Add policies[1]"]);
    stack.up(&role("logs audit")).await;
    assert_eq!(*stack.list("/Policies"), ["logs", "audit", "data"].map(live_policy));
}

#[tokio::test]
async fn lists_of_strings_are_shared() {
    let program = |arns: Json| with(role(""), "managedPolicyArns", arns);
    let mut stack = Deployment::deployed(ROLE, &program(json!(["arn:a", "arn:b"]))).await;
    stack.list("/ManagedPolicyArns").push(json!("arn:attached"));
    assert_eq!(stack.next_run().refresh().await.plan(&program(json!(["arn:a", "arn:b"]))), NOTHING);
    stack.up(&program(json!(["arn:b", "arn:c"]))).await;
    assert_eq!(*stack.list("/ManagedPolicyArns"), ["arn:b", "arn:c", "arn:attached"]);
}

#[tokio::test]
async fn a_nested_list_survives_the_removal_of_its_object() {
    let own = json!({ "queueConfigurations": [{ "event": "s3:ObjectCreated:*", "queue": "arn:own" }] });
    let mut stack =
        Deployment::deployed("s3:Bucket", &json!({ "bucketName": "b", "notificationConfiguration": own })).await;
    let queue = json!({ "Event": "s3:ObjectRemoved:*", "Queue": "arn:own" });
    let function = json!({ "Event": "s3:ObjectCreated:*", "Function": "arn:other" });
    stack.list("/NotificationConfiguration/QueueConfigurations").push(queue.clone());
    stack.list("/NotificationConfiguration/LambdaConfigurations").push(function.clone());
    stack.up(&json!({ "bucketName": "b" })).await;
    let expected = json!({ "QueueConfigurations": [queue], "LambdaConfigurations": [function] });
    assert_eq!(stack.model()["NotificationConfiguration"], expected);
    stack.assert_warning(&[super::APPEARED, "arn:other", "s3:ObjectRemoved"]);
}

#[tokio::test]
async fn statements_of_a_bus_policy_are_shared() {
    let statement = |id: &str| json!({ "Sid": id, "Effect": "Allow", "Action": "events:PutEvents", "Principal": "*" });
    let bus = |id: &str| json!({ "name": "bus", "policy": { "Version": "2012-10-17", "Statement": [statement(id)] } });
    let mut stack = Deployment::deployed("events:EventBus", &bus("old")).await;
    stack.list("/Policy/Statement").push(statement("separate"));
    assert_eq!(stack.next_run().refresh().await.plan(&bus("old")), NOTHING);
    stack.up(&bus("new")).await;
    assert_eq!(*stack.list("/Policy/Statement"), ["new", "separate"].map(statement));
}

#[tokio::test]
async fn carried_entries_are_sent_as_read_except_for_invalid_empty_values() {
    let mut stack = shared_role("logs").await;
    let exact =
        json!({ "PolicyName": "data", "PolicyDocument": { "N": 9_007_199_254_740_993_u64, "x": null }, "New": 1 });
    stack.list("/Policies")[0] = exact.clone();
    stack.list("/Policies").push(Json::Null);
    stack.up(&role("audit")).await;
    assert_eq!(*stack.list("/Policies"), [live_policy("audit"), exact]);
}

#[tokio::test]
async fn an_invalid_foreign_entry_alone_causes_no_write() {
    let mut stack = shared_role("logs").await;
    stack.list("/Policies").push(Json::Null);
    stack.next_run().update(&role("logs")).await.unwrap();
    assert_eq!(stack.cloud.patches().len(), 0);
}
