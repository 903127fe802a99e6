//! A provider that is started by hand, and to which engines attach with `PULUMI_DEBUG_PROVIDERS`.

use std::net::TcpListener;
use std::time::Duration;

use protocol::pulumirpc as rpc;
use serde_json::json;
use tests::harness::binaries::built;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;
use tests::harness::service::Service;
use tonic::Code;

use crate::support::{Provider, assert_error};

const PROGRAM: &str = "name: attached
runtime: yaml
resources:
  orders: {type: 'aws-native:logs:LogGroup', properties: {logGroupName: orders, retentionInDays: 7}}
";

async fn attach(provider: &Provider, engine: &TcpListener) {
    let address = engine.local_addr().unwrap().to_string();
    provider.client().attach(rpc::PluginAttach { address }).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn cancel_aborts_operations_and_a_handshake_starts_afresh() {
    let (cloud, mut provider) = Provider::on_emulator(json!({})).await;
    let (group, inputs) = (provider.resource("logs:LogGroup"), json!({"logGroupName": "orders"}));
    cloud.rule(&json!({"when": {"operation": "create"}, "then": {"stuck": {}}})).unwrap();
    let cancel = async {
        while cloud.accepted().unwrap().is_empty() {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        // The engine repeats the handshake for each provider resource, which must not end the run.
        provider.client().handshake(rpc::ProviderHandshakeRequest::default()).await.unwrap();
        provider.client().cancel(()).await.unwrap();
    };
    assert_error(tokio::join!(group.create(&inputs), cancel).0, "canceled");
    cloud.clear_rules().unwrap();
    assert_error(group.create(&json!({"logGroupName": "late"})).await, "canceled");

    provider.client().handshake(rpc::ProviderHandshakeRequest::default()).await.unwrap();
    assert_error(group.create(&inputs).await, "not configured");
    provider.0.configure(&json!({"region": "eu-north-1"})).await.unwrap();
    assert!(group.create(&inputs).await.unwrap().state["arn"].as_str().unwrap().contains("eu-north-1"));
}

#[tokio::test]
async fn run_without_cancel_ends_only_when_its_engine_is_gone() {
    let (_cloud, mut provider) = Provider::on_emulator(json!({})).await;
    let [first, second, third] = [(); 3].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
    attach(&provider, &first).await;
    provider.0.configure(&json!({"region": "eu-west-1"})).await.unwrap();
    attach(&provider, &second).await;
    let other = json!({"region": "eu-north-1"});
    assert_eq!(provider.0.configure(&other).await.unwrap_err().code(), Code::FailedPrecondition);
    drop((first, second));
    attach(&provider, &third).await;
    provider.0.configure(&other).await.unwrap();
}

mod slow {
    use super::*;

    #[test]
    fn attached_provider_serves_run_after_run() {
        let cloud = Cloud::start().unwrap();
        let mut sandbox = Sandbox::of_text(PROGRAM, cloud.url()).unwrap().with_cli();
        let log = sandbox.home().join("rpc.jsonl");
        let mut command = sandbox.process(&built("pulumi-resource-aws-native").unwrap()).unwrap();
        let provider = Service::start(command.env("PULUMI_AWS_NATIVE_RPC_LOG", &log)).unwrap();
        sandbox.set_env("PULUMI_DEBUG_PROVIDERS", &format!("aws-native:{}", provider.address));

        // The engine sends Cancel between the preview and the update.
        sandbox.succeed(&["up", "--yes"]).unwrap();
        sandbox.configure("aws-native:defaultTags", r#"{"tags": {"team": "a"}}"#, false).unwrap();
        sandbox.up().unwrap();
        assert_eq!(cloud.all_resources().unwrap()[0].2["Tags"], json!([{"Key": "team", "Value": "a"}]));
        // A run does not delete what it has created, but a later run must.
        sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
        assert_eq!(cloud.all_resources().unwrap(), []);
        let log = std::fs::read_to_string(log).unwrap();
        assert!(["Create", "Update", "Delete"].iter().all(|method| log.contains(&format!("/{method}\""))), "{log}");
    }
}
