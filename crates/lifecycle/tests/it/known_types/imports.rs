//! Values that do not come from the program: imported values and generated names.

use lifecycle::DiffResult;
use serde_json::json;

use crate::known_types::json_of;
use crate::known_types::last_write::{attributes, fixture, live_attributes};
use crate::known_types::values::state;
use crate::support::deployment::{Deployment, NOTHING};

#[tokio::test]
async fn an_existing_resource_gets_no_generated_name() {
    // Without recorded inputs, Check treats the resource as new.
    for program in [json!({ "billingMode": "PROVISIONED" }), json!({})] {
        let mut stack =
            Deployment::stored("dynamodb:GlobalTable", state(json!({ "tableName": "Xk3PqT7" }), program.clone()));
        assert_eq!(stack.diff(&program), DiffResult::default());
        assert_eq!(stack.diff(&json!({ "tableName": "chosen" })).replaces, ["tableName"]);
        let changed = json!({ "billingMode": "PAY_PER_REQUEST" });
        stack.update_to(&changed, &json!({ "TableName": "Xk3PqT7", "BillingMode": "PAY_PER_REQUEST" })).await;
        assert_eq!(json_of(stack.inputs()), changed);
    }
}

#[tokio::test]
async fn an_imported_resource_keeps_its_name_or_stays_unnamed() {
    for (token, live) in [
        ("signer:SigningProfile", json!({ "ProfileName": "p", "PlatformId": "AWSLambda-SHA384-ECDSA" })),
        ("ssm:MaintenanceWindowTarget", json!({ "WindowId": "w", "ResourceType": "INSTANCE" })),
    ] {
        let stack = Deployment::imported(token, &live).await;
        let program = json_of(stack.inputs());
        assert_eq!(stack.check(&program).inputs, stack.inputs());
        assert_eq!(stack.diff(&program), DiffResult::default());
    }
}

#[tokio::test]
async fn an_import_keeps_a_required_empty_list() {
    let live = json!({ "Cluster": "c", "CapacityProviders": ["FARGATE"], "DefaultCapacityProviderStrategy": [] });
    let stack = Deployment::imported("ecs:ClusterCapacityProviderAssociations", &live).await;
    assert_eq!(stack.check(&json_of(stack.inputs())).failures, []);
}

#[tokio::test]
async fn an_import_omits_placeholders() {
    let live = json!({ "Qualifier": "q", "DestinationConfig": { "OnSuccess": {}, "OnFailure": {} } });
    assert_eq!(
        json_of(Deployment::imported("lambda:EventInvokeConfig", &live).await.inputs()),
        json!({ "qualifier": "q" })
    );
    let live = json!({ "MetricsConfigurations": [{ "Id": "m", "TagFilters": [null, {}] }] });
    let inputs = Deployment::imported("s3:Bucket", &live).await.inputs();
    assert_eq!(json_of(inputs), json!({ "metricsConfigurations": [{ "id": "m" }] }));
}

#[tokio::test]
async fn a_nested_property_that_the_existing_resource_lacks_is_not_reported() {
    let stack = Deployment::imported("s3:Bucket", &json!({ "MetricsConfigurations": [{ "Prefix": "p" }] })).await;
    let program = json_of(stack.inputs());
    let checked = stack.check(&program);
    assert_eq!((checked.failures.len(), checked.warnings.len()), (0, 0));
    assert_eq!(Deployment::undeployed("s3:Bucket").check(&program).failures.len(), 1);
}

#[tokio::test]
async fn only_a_value_that_the_program_wrote_is_removed() {
    let live = json!({ "QueueName": "q", "FifoQueue": false, "SqsManagedSseEnabled": true, "DelaySeconds": 5 });
    let mut stack = Deployment::imported("sqs:Queue", &live).await;
    assert_eq!(stack.refresh_to(&live).await.state, fixture("imported"));
    let program = json!({ "delaySeconds": 5 });
    let diff = stack.diff(&program);
    assert!(diff.detailed.is_empty() && diff.record_only, "{diff:?}");
    assert!(diff.warnings[0].contains("fifoQueue, sqsManagedSseEnabled"), "{diff:?}");
    assert_eq!(stack.plan(&json!({ "fifoQueue": true })), ["UpdateReplace fifoQueue"]);
    assert_eq!(stack.update_to(&program, &live).await, json!([]));
    assert_eq!(stack.diff(&program), DiffResult::default());
    assert_eq!(stack.update_to(&json!({}), &live).await, json!([{ "op": "remove", "path": "/DelaySeconds" }]));
}

#[tokio::test]
async fn imported_entries_are_not_drift_and_imported_tags_survive_updates() {
    let (program, live) = (attributes("a=1"), live_attributes("x=0 a=1"));
    let mut stack = Deployment::imported("elasticloadbalancingv2:TargetGroup", &live).await;
    assert_eq!(stack.update_to(&program, &live).await, json!([]));
    assert_eq!(stack.refresh_to(&live).await.plan(&program), NOTHING);
    assert!(stack.diff(&attributes("a=2")).warnings[0].starts_with("targetGroupAttributes is sent as a whole"));

    // The program also omits a default. One that repeats every imported property owns all the tags.
    let foreign = json!({ "Key": "theirs", "Value": "t" });
    let mut stack = Deployment::imported("sqs:Queue", &json!({ "Tags": [foreign], "DelaySeconds": 0 })).await;
    for value in ["1", "2"] {
        let program = json!({ "tags": [{ "key": "ours", "value": value }] });
        let live = json!({ "Tags": [{ "Key": "ours", "Value": value }, foreign] });
        assert_eq!(stack.update_to(&program, &live).await[0]["value"], live["Tags"]);
        assert_eq!(stack.refresh_to(&live).await.plan(&program), NOTHING);
    }
}

#[tokio::test]
async fn an_imported_alternative_gives_way_to_the_one_in_the_program() {
    let stack = Deployment::imported("wafv2:WebAcl", &json!({ "DefaultAction": { "Allow": {} } })).await;
    let plan = stack.plan(&json!({ "defaultAction": { "block": {} } }));
    assert_eq!(plan, ["Delete defaultAction.allow", "Add defaultAction.block"]);
}

#[tokio::test]
async fn imported_elements_are_matched_through_property_transforms() {
    let live = json!({ "Schema": [{ "Name": "email" }, { "Name": "custom:team" }] });
    let stack = Deployment::imported("cognito:UserPool", &live).await;
    assert_eq!(stack.plan(&json!({ "schema": [{ "name": "team" }] })), NOTHING);
    assert_ne!(stack.plan(&json!({ "schema": [{ "name": "other" }] })), NOTHING);
}
