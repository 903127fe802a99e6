//! Tests inputs and resource types that the published SDK has, but the pinned schemas change or lack.

use std::sync::mpsc;

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::endpoint::{Endpoint, Reply};
use tests::harness::sandbox::Sandbox;

use crate::support::{Provider, Recorded, assert_destroys, assert_error, assert_settled};

const QUEUE_ARN: &str = "arn:aws:sqs:us-east-1:123456789012:dead";
const JSON: &str = "application/x-amz-json-1.0";

/// Asserts that the emulator receives `expected` at `pointer`, and that a refresh leaves no difference.
async fn assert_sent(token: &str, inputs: Json, pointer: &str, expected: Json) {
    let (cloud, provider) = Provider::on_emulator(json!({})).await;
    let resource = provider.resource(token);
    let created = resource.create(&inputs).await.unwrap();
    let (_, _, model) = cloud.all_resources().unwrap().remove(0);
    assert_eq!(model.pointer(pointer), Some(&expected), "{token}: {model}");
    let refreshed = resource.refresh(&created).await.unwrap();
    assert_eq!(resource.changed_paths(&refreshed, &inputs).await, [""; 0], "{token}: {inputs}");
}

#[tokio::test]
async fn every_listed_json_type_is_sent() {
    let policy = json!({"deadLetterTargetArn": QUEUE_ARN, "maxReceiveCount": 3});
    for policy in [policy.to_string().into(), policy] {
        assert_sent("sqs:Queue", json!({"redrivePolicy": policy}), "/RedrivePolicy", policy).await;
    }
    for value in [json!("v"), json!(3), json!(true), json!(["v"]), json!({"someKey": "v"})] {
        let inputs = json!({
            "controlIdentifier": "arn:aws:controltower:us-east-1::control/A",
            "targetIdentifier": "arn:aws:organizations::123456789012:ou/o-1/ou-1",
            "parameters": [{"key": "K", "value": value}],
        });
        assert_sent("controltower:EnabledControl", inputs, "/Parameters/0/Value", value).await;
    }
}

#[tokio::test]
async fn product_info_is_sent_under_its_cloudformation_name() {
    let url = "https://example.com/template.json";
    // The second spelling is from programs for the release in which `info` was untyped.
    for key in ["loadTemplateFromUrl", "LoadTemplateFromURL"] {
        let inputs = json!({"owner": "shop", "provisioningArtifactParameters": [{"info": {key: url}}]});
        let pointer = "/ProvisioningArtifactParameters/0/Info";
        assert_sent("servicecatalog:CloudFormationProduct", inputs, pointer, json!({"LoadTemplateFromURL": url})).await;
    }
}

#[tokio::test]
async fn catalog_is_an_object() {
    let tags = json!([{"catalogId": "123456789012", "tagKey": "k", "tagValues": ["v"]}]);
    let association = json!({"resource": {"catalog": {}}, "lfTags": tags});
    assert_sent("lakeformation:TagAssociation", association, "/Resource/Catalog", json!({})).await;
    let permissions = json!({
        "resource": {"catalog": {}}, "permissions": ["ALL"], "permissionsWithGrantOption": [],
        "principal": {"dataLakePrincipalIdentifier": "arn:aws:iam::123456789012:role/app"},
    });
    assert_sent("lakeformation:PrincipalPermissions", permissions, "/Resource/Catalog", json!({})).await;
}

#[tokio::test]
async fn idle_settings_are_sent() {
    let app = json!({"appLifecycleManagement": {"idleSettings": {"idleTimeoutInMinutes": 60}}});
    let sent = json!({"AppLifecycleManagement": {"IdleSettings": {"IdleTimeoutInMinutes": 60}}});
    for (token, settings, pointer) in [
        ("sagemaker:UserProfile", "userSettings", "/UserSettings"),
        ("sagemaker:Space", "spaceSettings", "/SpaceSettings"),
    ] {
        let inputs = json!({"domainId": "d-1", settings: {"jupyterLabAppSettings": app, "codeEditorAppSettings": app}});
        assert_sent(token, inputs, pointer, json!({"JupyterLabAppSettings": sent, "CodeEditorAppSettings": sent}))
            .await;
    }
}

#[tokio::test]
async fn receive_count_may_be_a_string() {
    let policy = json!({"deadLetterTargetArn": QUEUE_ARN, "maxReceiveCount": "3"});
    assert_sent("sqs:Queue", json!({"redrivePolicy": policy}), "/RedrivePolicy", policy).await;
}

#[tokio::test]
async fn redrive_policy_equals_the_object_that_aws_returns() {
    let live = json!({"deadLetterTargetArn": QUEUE_ARN, "maxReceiveCount": 3});
    let (cloud, provider) = Provider::on_emulator(json!({})).await;
    let queue = provider.resource("sqs:Queue");
    for policy in [live.to_string().into(), json!({"deadLetterTargetArn": QUEUE_ARN, "maxReceiveCount": "3"})] {
        let inputs = json!({"redrivePolicy": policy});
        let created = queue.create(&inputs).await.unwrap();
        let patch = json!([{"op": "replace", "path": "/RedrivePolicy", "value": live}]);
        cloud.drift("AWS::SQS::Queue", &created.id, &patch).unwrap();
        assert_eq!(queue.changed_paths(&queue.refresh(&created).await.unwrap(), &inputs).await, [""; 0], "{policy}");
        queue.delete(&created).await.unwrap();
    }
}

fn existing(id: &str) -> Recorded {
    Recorded { id: id.to_owned(), inputs: json!({}), state: json!({"__inputs": {}}) }
}

#[tokio::test]
async fn type_unknown_to_aws_suggests_state_delete() {
    for code in ["TypeNotFoundException", "UnsupportedActionException"] {
        let body = json!({"__type": code, "Message": "unknown type"}).to_string();
        let endpoint = Endpoint::start(Reply::Says(400, JSON, body)).unwrap();
        let provider = Provider::start_with(endpoint.url(), json!({}), &[]).await;
        let server = provider.resource("opsworkscm:Server");
        assert_error(server.refresh(&existing("id")).await, "`pulumi state delete --stack <STACK> <URN>`");
        assert_error(server.delete(&existing("id")).await, "  pulumi state delete '");
    }
}

#[tokio::test]
async fn snake_case_keys_are_translated_only_where_a_union_declares_them() {
    let (_cloud, provider) = Provider::on_emulator(json!({"strictValidation": true})).await;
    let queue = provider.resource("sqs:Queue");
    let python = json!({"dead_letter_target_arn": QUEUE_ARN, "max_receive_count": 3});
    let free_form = json!({"redrivePermission": "allowAll", "max_receive_count": 3});
    let inputs = json!({"redrivePolicy": python, "redriveAllowPolicy": free_form});
    let checked = queue.check(&json!({}), &inputs).await.unwrap();
    assert_eq!(checked["redrivePolicy"], json!({"deadLetterTargetArn": QUEUE_ARN, "maxReceiveCount": 3}));
    assert_eq!(checked["redriveAllowPolicy"], free_form);
}

#[tokio::test]
async fn request_parameters_need_distinct_map_keys() {
    let (_cloud, provider) = Provider::on_emulator(json!({"strictValidation": true})).await;
    let route = provider.resource("apigatewayv2:Route");
    for (second, is_valid) in [(json!("b"), true), (json!("a"), false), (Json::Null, false)] {
        let parameters = json!([{"mapKey": "a", "required": true}, {"mapKey": second, "required": true}]);
        let inputs = json!({"apiId": "a", "routeKey": "$connect", "requestParameters": parameters});
        let created = route.create(&inputs).await;
        if is_valid {
            created.unwrap();
        } else {
            assert_error(created, "a distinct mapKey in every element");
        }
    }
}

mod slow {
    use super::*;

    #[test]
    fn yaml_host_accepts_published_strings() {
        let program = "
name: published
runtime: yaml
resources:
  queue:
    type: aws-native:sqs:Queue
    properties:
      redrivePolicy:
        fn::toJSON: {deadLetterTargetArn: 'arn:aws:sqs:us-east-1:123456789012:dead', maxReceiveCount: 3}
  function:
    type: aws-native:lambda:Function
    properties: {runtime: nodejs99.x, handler: index.run, role: 'arn:aws:iam::123456789012:role/app', code: {zipFile: x}}
";
        let cloud = Cloud::start().unwrap();
        let output = Sandbox::of_text(program, cloud.url()).unwrap().succeed(&["preview"]).unwrap().all();
        assert!(output.contains("3 to create"), "{output}");
    }

    #[test]
    fn stack_with_a_retired_type_is_refreshed_and_destroyed() {
        let program = "
name: retired
runtime: yaml
resources:
  application:
    type: aws-native:iotfleethub:Application
    properties: {roleArn: 'arn:aws:iam::123456789012:role/app', tags: [{key: team, value: a}]}
";
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_text(program, cloud.url()).unwrap();
        sandbox.up().unwrap();
        assert_eq!(cloud.resources("AWS::IoTFleetHub::Application").unwrap().len(), 1);
        assert_settled(&sandbox);
        assert_destroys(&sandbox, &cloud);
    }

    /// `make check-published` ensures that the generated resources include all published ones.
    #[tokio::test]
    async fn every_resource_is_read_and_deleted() {
        let (sender, calls) = mpsc::channel();
        let endpoint = Endpoint::scripted(move |head, body| {
            let request: Json = serde_json::from_str(body).unwrap();
            let id = &request["Identifier"];
            let (operation, response) = if head.contains(".DeleteResource") {
                (
                    "delete",
                    json!({"ProgressEvent": {"Identifier": id, "RequestToken": "r", "OperationStatus": "SUCCESS"}}),
                )
            } else {
                ("read", json!({"ResourceDescription": {"Identifier": id, "Properties": "{}"}}))
            };
            sender.send((operation, request["TypeName"].clone())).unwrap();
            Reply::Says(200, JSON, response.to_string())
        });
        let provider = Provider::start_with(endpoint.unwrap().url(), json!({"verifyDeletes": false}), &[]).await;
        for metadata in generated::resources() {
            let resource = provider.resource(metadata.token().trim_start_matches("aws-native:"));
            let old = existing(&vec!["id"; metadata.primary_identifier().len()].join("|"));
            assert_eq!(resource.refresh(&old).await.unwrap().id, old.id, "{}", metadata.token());
            resource.delete(&old).await.unwrap();
            let expected = ["read", "delete"].map(|operation| (operation, json!(metadata.cfn_type())));
            assert_eq!(calls.try_iter().collect::<Vec<_>>(), expected);
        }
    }
}
