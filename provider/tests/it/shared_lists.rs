//! Shared lists in the settings and in an extension resource. The crate `lifecycle` tests their rules.

use std::collections::BTreeMap;

use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use serde_json::{Value as Json, json};
use tonic::Request;

use crate::support::server::{Reply, Server};
use crate::support::values::props;
use crate::wire::service::{configure, provider, structure};

fn live_role(policies: &str) -> Json {
    let document = |action| json!({ "Version": "2012-10-17", "Statement": [{ "Effect": "Allow", "Action": action, "Resource": "*" }] });
    let policy = |name| json!({ "PolicyName": name, "PolicyDocument": document("s3:GetObject") });
    let policies: Json = policies.split(' ').map(policy).collect();
    json!({ "RoleName": "worker", "AssumeRolePolicyDocument": document("sts:AssumeRole"), "Policies": policies })
}

#[test]
fn exclusive_lists_take_a_token_or_a_type_name() {
    for name in ["aws-native:iam:Role", "AWS::IAM::Role"] {
        let settings = props(json!({ "exclusiveLists": [name] }));
        let configuration = aws::config::read(&settings, &BTreeMap::new(), None, &|_| None).unwrap();
        assert_eq!(configuration.settings.exclusive_lists, ["AWS::IAM::Role"]);
    }
}

#[test]
fn exclusive_lists_must_name_types_with_a_shared_list() {
    for (setting, expected) in [
        (
            json!(["aws-native:iam:Rol"]),
            "'exclusiveLists[0]': not a resource type with a list that other resources add to; did you mean AWS::IAM::Role?",
        ),
        (
            json!(["AWS::IAM::Role", "AWS::Logs::LogGroup"]),
            "'exclusiveLists[1]': not a resource type with a list that other resources add to; use one of",
        ),
        (json!(true), "'exclusiveLists': expected a list of strings"),
    ] {
        let settings = props(json!({ "exclusiveLists": setting }));
        let error = aws::config::read(&settings, &BTreeMap::new(), None, &|_| None).unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
        assert_eq!(aws::config::check::failures(&settings)[0].reason, error);
    }
}

#[tokio::test]
async fn an_extension_resource_shares_the_lists_of_its_type() {
    let server = Server::start(|target, _| match target {
        "getresource" => {
            let description = json!({ "Identifier": "worker", "Properties": live_role("data logs").to_string() });
            Reply::json(200, json!({ "ResourceDescription": description }).to_string())
        }
        _ => Reply::json(200, r#"{"ProgressEvent":{"OperationStatus":"SUCCESS","Identifier":"worker"}}"#),
    })
    .await;
    let provider = provider();
    provider.configure(configure(&server.url, json!({}))).await.unwrap();
    let inputs = |names: &str| json!({ "type": "AWS::IAM::Role", "properties": live_role(names) });
    let request = pb::UpdateRequest {
        urn: "urn:pulumi:dev::p::aws-native:index:ExtensionResource::role".to_owned(),
        id: "worker".to_owned(),
        olds: structure(json!({ "outputs": live_role("logs"), "__inputs": inputs("logs") })),
        news: structure(inputs("audit")),
        ..Default::default()
    };
    provider.update(Request::new(request)).await.unwrap();
    let sent = server.seen().into_iter().find(|request| request.target == "updateresource").unwrap();
    let body: Json = serde_json::from_str(&sent.body).unwrap();
    let patch: Json = serde_json::from_str(body["PatchDocument"].as_str().unwrap()).unwrap();
    assert_eq!(patch, json!([{ "op": "replace", "path": "/Policies", "value": live_role("audit data")["Policies"] }]));
}
