//! An error that is too long for a gRPC status reaches the user whole.

use protocol::codec::{EncodeOptions, encode};
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::{Value as Json, json};
use tokio_util::sync::CancellationToken;
use tonic::{Code, Request};

use super::driver::{Fault, Outcome, Resource, Stack, role};
use crate::support::engine::RecordingEngine;
use crate::support::server::{Reply, Server};
use crate::support::values::props;
use crate::wire::service::configure;

const POINTER: &str = "printed this error separately";

fn policies(count: usize) -> Json {
    let policy = |index| json!({"policyName": format!("policy{index}"), "policyDocument": {"Statement": []}});
    (0..count).map(policy).collect()
}

fn api(count: usize) -> Resource {
    role("api").with("policies", policies(count))
}

/// The state after a refresh by the Go provider.
fn switched(count: usize) -> Stack {
    let mut stack = Stack::deployed(&api(count));
    stack.current().outputs.retain(|key, _| key == "__inputs" || !key.starts_with("__"));
    stack
}

/// The key and the value of each command below a heading.
fn block(outcome: &Outcome, heading: &str) -> Vec<(String, String)> {
    let (_, rest) = outcome.errors().iter().find_map(|error| error.split_once(heading)).unwrap();
    let commands = rest.lines().skip(1).take_while(|line| line.starts_with("    "));
    let setting = |command: &str| match Vec::from_iter(command.split('\''))[..] {
        ["    pulumi config set --path ", key, " ", value, " --stack dev"] => {
            (key.strip_prefix("aws-native:unlistedItems.").unwrap().to_owned(), value.to_owned())
        }
        _ => panic!("not a whole command: {command}"),
    };
    commands.map(setting).collect()
}

#[test]
fn block_that_leaves_items_in_aws_keeps_every_item() {
    // The first question fits in a status, and the others do not.
    for count in [5, 31, 200] {
        let mut stack = switched(count);
        let refused = stack.up(&api(1));
        refused.writes(&[]);
        assert_eq!(refused.errors().len(), if count == 5 { 1 } else { 2 }, "{refused:#?}");

        let [keep, remove] = ["To leave an item in AWS:", "To remove it from AWS:"].map(|it| block(&refused, it));
        assert_eq!([keep.len(), remove.len()], [count - 1; 2]);
        assert!(keep.iter().all(|(_, value)| value == "keep") && remove.iter().all(|(_, value)| value == "remove"));
        stack.settings.config["unlistedItems"] = Json::from_iter(keep);
        stack.up(&api(1)).succeeds().writes(&[]);
        assert_eq!(stack.cloud.model("api")["Policies"].as_array().unwrap().len(), count);
    }
}

#[test]
fn long_error_is_whole_and_redacted_and_its_status_has_no_part_of_it() {
    let message = format!("first {} last", "input-canary/setting-canary/".repeat(400));
    let mut stack = Stack::new();
    stack.settings.config["sharedCredentialsFile"] = json!({"$secret": "setting-canary"});
    stack.cloud.fail_next("create", Fault::Rejected(message.leak()));
    let failed = stack.up(&role("api").with("description", json!({"$secret": "input-canary"})));

    let whole = format!("first {} last", "[secret]/[secret]/".repeat(400));
    failed.fails_with(&["resource \"main\": ", &whole]).never_mentions("canary");
    let [_, status] = failed.errors() else { panic!("{failed:#?}") };
    assert!(status.contains(POINTER) && status.len() < 100, "{status}");
}

async fn provider(engine: EngineClient, server: &Server) -> Provider {
    let catalog = Catalog { resource: generated::resource, ..Catalog::EMPTY };
    let variables = |name: &str| (name == "PULUMI_AWS_NATIVE_JOURNAL").then(|| "off".to_owned());
    let provider = Provider::new(catalog, engine, &CancellationToken::new(), variables);
    let mut request = configure(&server.url, json!({"skipRequestingAccountId": true}));
    request.get_mut().id = Some(uuid::Uuid::new_v4().to_string());
    provider.configure(request).await.unwrap();
    provider
}

fn field(json: Json) -> Option<bytes::Bytes> {
    Some(encode(&props(json), EncodeOptions::KEEP))
}

#[tokio::test]
async fn partial_failure_keeps_its_state_whether_or_not_an_engine_gets_the_error() {
    let message = "m".repeat(100_000);
    let event = json!({"OperationStatus": "FAILED", "ErrorCode": "NotStabilized", "Identifier": "vpc-1",
        "RequestToken": "t", "StatusMessage": message});
    let body = json!({"ProgressEvent": event, "ResourceDescription": {"Identifier": "vpc-1", "Properties": "{}"}});
    let server = Server::start(move |_, _| Reply::json(200, body.to_string())).await;
    let engine = RecordingEngine::default();

    for client in [EngineClient::attached(&engine.listen().await), EngineClient::detached()] {
        let urn = "urn:pulumi:dev::p::aws-native:ec2:Vpc::main".to_owned();
        let create = pb::CreateRequest { urn, properties: field(json!({})), ..Default::default() };
        let status = provider(client, &server).await.create(Request::new(create)).await.unwrap_err();
        let Some(protocol::status::Detail::InitFailed(partial)) = protocol::status::detail(&status) else {
            panic!("{status:?}")
        };
        assert_eq!((partial.id.as_str(), partial.reasons), ("vpc-1", vec![status.message().to_owned()]));
        assert!(status.message().contains(POINTER), "{}", status.message());
    }
    let errors = Vec::from_iter(engine.take().into_iter().filter(|log| log.severity() == pb::LogSeverity::Error));
    assert!(matches!(&errors[..], [error] if error.message.contains(&message) && error.urn.ends_with("::main")));
}

#[tokio::test]
async fn earlier_question_of_a_preview_is_redacted_as_the_error_is() {
    let server = Server::start(|_, _| Reply::json(400, "{}")).await;
    let engine = RecordingEngine::default();
    let provider = provider(EngineClient::attached(&engine.listen().await), &server).await;
    let inputs = |count| json!({"roleName": "api", "policies": policies(count), "description": {"$secret": "policy1"}});
    let mut olds = inputs(2);
    olds["__inputs"] = inputs(2);
    let update = |name: &str| {
        provider.update(Request::new(pb::UpdateRequest {
            urn: format!("urn:pulumi:dev::p::aws-native:iam:Role::{name}"),
            id: "api".to_owned(),
            olds: field(olds.clone()),
            old_inputs: field(inputs(2)),
            news: field(inputs(1)),
            preview: true,
            ..Default::default()
        }))
    };

    let (first, second) = tokio::join!(update("first"), update("second"));
    let errors = Vec::from_iter([first, second].into_iter().filter_map(Result::err));
    assert!(matches!(&errors[..], [error] if error.code() == Code::FailedPrecondition), "{errors:?}");
    let warning = String::from_iter(engine.take().into_iter().map(|log| log.message));
    for message in [errors[0].message(), &warning] {
        assert!(message.contains("policies: [secret]") && !message.contains("policy1"), "{message}");
    }
}
