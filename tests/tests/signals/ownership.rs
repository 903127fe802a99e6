//! Ownership and the create journal across runs, with real processes.

use std::io::{BufRead as _, BufReader};
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex};

use protocol::pulumirpc as rpc;
use protocol::pulumirpc::resource_provider_client::ResourceProviderClient;
use serde_json::json;
use tests::harness::cloud::Cloud;
use tests::harness::engine::signal;
use tests::harness::provider::structure;
use tests::harness::proxy::{Call, Proxy, Verdict};
use tests::harness::sandbox::Sandbox;

use super::{Fixture, PROGRAM};

const UP: &[&str] = &["up", "--yes", "--skip-preview"];
const DESTROY: &[&str] = &["destroy", "--yes", "--skip-preview"];
const VPC: &str = "name: signals
runtime: yaml
resources:
  network:
    type: aws-native:ec2:Vpc
    properties: { cidrBlock: 10.0.0.0/16 }
";
const VPC_URN: &str = "urn:pulumi:dev::signals::aws-native:ec2:Vpc::network";

#[test]
fn an_interrupted_create_does_not_adopt_a_foreign_resource() {
    let fixture = Fixture::of(PROGRAM);
    fixture
        .cloud
        .create_resource("eu-west-1", "AWS::IAM::Role", &json!({"RoleName": "slow", "AssumeRolePolicyDocument": {}}))
        .unwrap();
    let before = fixture.cloud.all_resources().unwrap();
    let (engine, _) = fixture.waiting();
    signal("INT", &engine.id().to_string()).unwrap();
    let output = engine.wait().unwrap().all();
    assert!(output.contains(&fixture.token()) && output.contains("not added to the state"), "{output}");
    assert!(fixture.sandbox.state().unwrap().is_empty());
    fixture.cloud.clear_rules().unwrap();
    fixture.cloud.complete(&fixture.token()).unwrap();
    let output = fixture.sandbox.run(UP).unwrap();
    assert!(!output.ok && output.all().contains("AlreadyExists"), "{}", output.all());
    fixture.sandbox.succeed(DESTROY).unwrap();
    assert_eq!(fixture.cloud.all_resources().unwrap(), before);
}

#[test]
fn a_resource_that_the_engine_could_not_save_is_reported() {
    let cloud = Cloud::start().unwrap();
    let to_break = Arc::new(Mutex::new(None::<std::path::PathBuf>));
    let folder = Arc::clone(&to_break);
    let listener = move |call: &Call, _| {
        if let Some(stacks) = folder.lock().unwrap().take_if(|_| call.operation == "CreateResource") {
            // Unlike permissions, a file in place of the folder also stops root.
            std::fs::rename(&stacks, stacks.with_extension("saved")).unwrap();
            std::fs::write(&stacks, "").unwrap();
        }
        Verdict::Go
    };
    let proxy = Proxy::start(cloud.url(), Arc::new(listener)).unwrap();
    let sandbox = Sandbox::of_text(VPC, proxy.url()).unwrap();
    let stacks = sandbox.home().with_file_name("backend").join(".pulumi/stacks");
    *to_break.lock().unwrap() = Some(stacks.clone());
    assert!(!sandbox.run(UP).unwrap().ok);
    std::fs::remove_file(&stacks).unwrap();
    std::fs::rename(stacks.with_extension("saved"), &stacks).unwrap();
    let lost = cloud.resources("AWS::EC2::VPC").unwrap().remove(0).0;

    let output = sandbox.succeed(UP).unwrap().all();
    assert!(output.contains(&format!("an earlier run created {VPC_URN} as {lost}")), "{output}");
    assert!(output.contains("`pulumi stack --show-ids`") && !output.contains("delete it"), "{output}");
    assert_ne!(sandbox.state().unwrap()[0]["id"], lost.as_str());
}

#[test]
fn a_forced_replacement_reports_nothing() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_text(VPC, cloud.url()).unwrap();
    sandbox.succeed(UP).unwrap();
    let old = cloud.resources("AWS::EC2::VPC").unwrap().remove(0).0;
    let output = sandbox.succeed(&[UP, &["--replace", VPC_URN]].concat()).unwrap().all();
    assert!(!output.contains("an earlier run"), "{output}");
    let vpcs = cloud.resources("AWS::EC2::VPC").unwrap();
    assert!(vpcs.len() == 1 && vpcs[0].0 != old, "{vpcs:?}");
}

#[test]
fn a_forced_replacement_that_returns_the_old_identifier_is_not_deleted() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_text(PROGRAM, cloud.url()).unwrap();
    sandbox.succeed(UP).unwrap();
    // With the role gone, the second create succeeds like one that overwrites.
    cloud.reset().unwrap();
    sandbox.succeed(&[UP, &["--replace", "urn:pulumi:dev::signals::aws-native:iam:Role::slow"]].concat()).unwrap();
    assert_eq!(cloud.resources("AWS::IAM::Role").unwrap().len(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_run_that_ends_with_a_signal_and_no_cancel_is_not_resumed() {
    let cloud = Cloud::start().unwrap();
    let journal = tempfile::tempdir().unwrap();
    let settings = json!({"region": "eu-west-1", "accessKey": "test", "secretKey": "test"});
    let mut old: Option<String> = None;
    for name in ["INT", "TERM", "INT"] {
        let mut plugin = Command::new(tests::harness::binaries::built("pulumi-resource-aws-native").unwrap())
            .env_clear()
            .env("PULUMI_AWS_NATIVE_JOURNAL", journal.path())
            .envs([("AWS_ENDPOINT_URL", cloud.url()), ("AWS_EC2_METADATA_DISABLED", "true")])
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let port = BufReader::new(plugin.stdout.take().unwrap()).lines().next().unwrap().unwrap();
        let replace = async {
            let mut client = ResourceProviderClient::connect(format!("http://127.0.0.1:{port}")).await?;
            client.configure(rpc::ConfigureRequest { args: Some(structure(&settings)), ..Default::default() }).await?;
            let properties = Some(structure(&json!({"cidrBlock": "10.0.0.0/16"})));
            let created =
                client.create(rpc::CreateRequest { urn: VPC_URN.to_owned(), properties, ..Default::default() }).await?;
            if let Some(id) = old.clone() {
                client.delete(rpc::DeleteRequest { urn: VPC_URN.to_owned(), id, ..Default::default() }).await?;
            }
            anyhow::Ok(created.into_inner().id)
        };
        let new = replace.await;
        signal(name, &plugin.id().to_string()).unwrap();
        assert!(plugin.wait().unwrap().success());
        let new = Some(new.unwrap());
        assert_ne!(new, old);
        assert_eq!(cloud.resources("AWS::EC2::VPC").unwrap().len(), 1);
        old = new;
    }
}
