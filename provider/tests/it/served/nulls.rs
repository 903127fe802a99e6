//! Nulls are data in free-form JSON, and mean "unset" everywhere else.

use lifecycle::DiffResult;
use serde_json::{Value as Json, json};

use super::{Served, json_of};
use crate::support::deployment::{Deployment, NOTHING};
use crate::support::values::state;

fn rule(codes: &Json) -> (Json, Json) {
    let pattern = json!({ "detail": { "errorCode": codes } });
    (json!({ "name": "r", "eventPattern": pattern }), json!({ "Name": "r", "EventPattern": pattern }))
}

fn model(schema: &Json) -> (Json, Json) {
    (
        json!({ "restApiId": "a", "name": "m", "schema": schema }),
        json!({ "RestApiId": "a", "Name": "m", "Schema": schema }),
    )
}

#[tokio::test]
async fn null_elements_survive_create_refresh_update_and_import() {
    let mut served = Served::new("events:Rule", "arn").await;
    let (program, live) = rule(&json!(["Throttled", null]));
    assert_eq!(served.create(&program, &live).await, live);
    served.read(&live).await;
    assert_eq!((served.inputs(), served.plan(&program).await), (program.clone(), Vec::new()));

    let (without, drifted) = rule(&json!(["Throttled"]));
    assert_eq!(served.plan(&without).await, ["Delete eventPattern.detail.errorCode[1]"]);
    served.read(&drifted).await;
    assert_eq!(served.plan(&program).await, ["Add eventPattern.detail.errorCode[1]"]);
    let patch = json!([{ "op": "replace", "path": "/EventPattern/detail/errorCode", "value": ["Throttled", null] }]);
    assert_eq!(served.update(&program, &live).await, patch);

    let (other, live) = rule(&json!([null, "Denied"]));
    served.read(&live).await;
    assert_eq!(served.inputs(), other);
    let mut imported = Served::new("events:Rule", "arn").await;
    imported.read(&live).await;
    assert_eq!(imported.inputs(), other);
}

#[tokio::test]
async fn null_properties_of_a_state_machine_are_sent() {
    let definition = |state: Json| json!({ "StartAt": "a", "States": { "a": state } });
    let role = "arn:aws:iam::111122223333:role/r";
    let program = |state| json!({ "stateMachineName": "m", "roleArn": role, "definition": definition(state) });
    let (with, without) = (json!({ "Type": "Pass", "ResultPath": null }), json!({ "Type": "Pass" }));
    let live = json!({ "StateMachineName": "m", "RoleArn": role });
    let mut served = Served::new("stepfunctions:StateMachine", "arn").await;
    assert_eq!(served.create(&program(with.clone()), &live).await["Definition"], definition(with.clone()));
    served.read(&live).await;
    assert_eq!(served.plan(&program(with.clone())).await, NOTHING);
    for (state, change) in [(without, "Delete"), (with, "Add")] {
        assert_eq!(served.plan(&program(state.clone())).await, [format!("{change} definition.States.a.ResultPath")]);
        let patch = json!([{ "op": "add", "path": "/Definition", "value": definition(state.clone()) }]);
        assert_eq!(served.update(&program(state), &live).await, patch);
    }
}

#[tokio::test]
async fn null_properties_of_a_readable_document_are_patched_and_refreshed() {
    let [absent, null, zero] =
        [json!({ "a": 1 }), json!({ "a": 1, "default": null }), json!({ "a": 1, "default": 0 })].map(|it| model(&it));
    let mut served = Served::new("apigateway:Model", "a|m").await;
    served.create(&absent.0, &absent.1).await;
    let add = |value: Json| json!({ "op": "add", "path": "/Schema/default", "value": value });
    for ((program, live), change, operation) in [
        (&null, "Add", add(Json::Null)),
        (&zero, "Update", add(json!(0))),
        (&null, "Update", add(Json::Null)),
        (&absent, "Delete", json!({ "op": "remove", "path": "/Schema/default" })),
        (&null, "Add", add(Json::Null)),
    ] {
        assert_eq!(served.plan(program).await, [format!("{change} schema.default")]);
        assert_eq!(served.update(program, live).await, json!([operation]));
        served.read(live).await;
        assert_eq!(served.inputs(), *program);
    }
    for (program, live) in [&zero, &null, &absent] {
        served.read(live).await;
        assert_eq!(served.inputs(), *program);
    }
    let mut imported = Served::new("apigateway:Model", "a|m").await;
    imported.read(&null.1).await;
    assert_eq!(imported.inputs(), null.0);
}

#[tokio::test]
async fn nulls_that_only_one_side_has_are_not_drift() {
    let ((plain, plain_live), (null, null_live)) = (model(&json!({ "a": 1 })), model(&json!({ "a": 1, "b": null })));
    // The Go provider left nulls out of its outputs.
    let mut stack = Deployment::stored("apigateway:Model", state(plain.clone(), plain.clone()));
    assert_eq!(stack.refresh_to(&null_live).await.diff(&plain), DiffResult::default());
    // AWS does not return the null.
    let mut stack = Deployment::created("apigateway:Model", &null, &plain_live).await;
    assert_eq!(stack.refresh_to(&plain_live).await.diff(&null), DiffResult::default());
}

#[tokio::test]
async fn a_null_that_an_earlier_provider_dropped_does_not_replace() {
    let program = |settings| json!({ "name": "c", "securityConfiguration": settings });
    let old = program(json!({ "a": [1], "b": {} }));
    let stack = Deployment::stored("emr:SecurityConfiguration", state(old.clone(), old));
    let diff = stack.diff(&program(json!({ "a": [1, null], "b": { "c": null } })));
    assert!(diff.detailed.is_empty() && !diff.record_only, "{diff:?}");
    assert!(diff.warnings[0].contains("without the nulls in securityConfiguration"), "{diff:?}");

    let old = program(json!({ "a": null }));
    let stack = Deployment::stored("emr:SecurityConfiguration", state(old.clone(), old));
    assert_eq!(stack.plan(&program(json!({}))), ["DeleteReplace securityConfiguration.a"]);
}

#[test]
fn nulls_that_mean_unset_are_removed() {
    for (token, program, expected) in [
        (
            "lambda:Function",
            json!({ "description": null, "layers": [null], "environment": { "variables": { "A": null } } }),
            json!({ "layers": [], "environment": { "variables": {} } }),
        ),
        (
            "iam:Role",
            json!({ "assumeRolePolicyDocument": { "$secret": { "Statement": [{ "Condition": null }, null] } } }),
            json!({ "assumeRolePolicyDocument": { "Statement": [{}] } }),
        ),
        ("sqs:Queue", json!({ "redrivePolicy": { "other": null } }), json!({ "redrivePolicy": {} })),
        ("rds:DbParameterGroup", json!({ "parameters": { "a": null } }), json!({ "parameters": {} })),
        ("apigatewayv2:Stage", json!({ "tags": { "env": null } }), json!({ "tags": {} })),
        (
            "sns:Subscription",
            json!({ "filterPolicy": { "$secret": { "a": [null] } }, "deliveryPolicy": { "a": null } }),
            json!({ "filterPolicy": { "a": [null] }, "deliveryPolicy": {} }),
        ),
    ] {
        let mut inputs = Deployment::undeployed(token).check(&program).inputs;
        inputs.retain(|name, _| program.get(name).is_some());
        assert_eq!(json_of(inputs), expected, "{token}");
    }
}

#[tokio::test]
async fn an_extension_resource_keeps_the_nulls_that_its_type_allows() {
    let program = |ty, properties: &Json| json!({ "type": ty, "properties": properties });
    let live = json!({ "Name": "r", "EventPattern": { "a": [null], "b": null }, "Targets": [] });
    let written = json!({ "Name": "r", "EventPattern": live["EventPattern"], "Targets": [null], "State": null });
    let mut served = Served::new("index:ExtensionResource", "arn").await;
    assert_eq!(served.create(&program("AWS::Events::Rule", &written), &live).await, live);
    served.read(&live).await;
    assert_eq!(served.plan(&program("AWS::Events::Rule", &written)).await, NOTHING);

    let mut unknown = Served::new("index:ExtensionResource", "arn").await;
    let sent = unknown.create(&program("My::Own::Rule", &written), &live).await;
    assert_eq!(sent["EventPattern"], json!({ "a": [] }));
}
