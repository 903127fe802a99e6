//! Engines other than the pinned one, and the warnings about one that turns the protections off.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use protocol::channel::TOKEN_VARIABLE;
use protocol::plugin::{self, Access};
use protocol::pulumirpc::CheckRequest;
use protocol::pulumirpc::resource_provider_client::ResourceProviderClient;
use serde_json::json;
use tests::harness::binaries::built;
use tests::harness::cloud::Cloud;
use tests::harness::provider::structure;
use tests::harness::sandbox::Sandbox;
use tests::harness::service::Service;
use tokio_util::sync::CancellationToken;
use tonic::body::Body;
use tonic::codegen::http;
use tonic::transport::Channel;
use tonic::{Code, Request, Status};
use tonic_prost::ProstCodec;

use super::{PLUGIN, assert_contains, output, provider};

const LEGACY_DIFF: &str = "PULUMI_ENABLE_LEGACY_DIFF";
const TOO_OLD: &str = "this Pulumi CLI is older than";

#[test]
fn doctor_shows_the_version_and_warns_without_failing() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::empty(cloud.url()).unwrap();
    let path = tempfile::tempdir().unwrap();
    let doctor = |legacy_diff: &str| {
        let template = sandbox.command(&[]).unwrap();
        let variables = template.get_envs().filter_map(|(name, value)| Some((name, value?)));
        let mut command = provider(&["doctor"]);
        command.env_clear().envs(variables).env("PATH", path.path()).env(LEGACY_DIFF, legacy_diff);
        output(command.current_dir(sandbox.program()), 0)
    };
    assert_contains(&doctor(""), &["engine       unknown (failed to run `pulumi`"]);
    assert_contains(&doctor("true"), &[&format!("warning      {LEGACY_DIFF}")]);

    let cli = path.path().join("pulumi");
    for (printed, shown, is_too_old) in [
        ("v3.99.0", "Pulumi 3.99.0", true),
        ("3.174.0\r", "Pulumi 3.174.0", true),
        ("v3.175.0", "Pulumi 3.175.0", false),
        ("v4.0.0-alpha.1", "Pulumi 4.0.0-alpha.1", false),
        ("", "printed no version", false),
    ] {
        fs::write(&cli, format!("#!/bin/sh\necho '{printed}'\n")).unwrap();
        fs::set_permissions(&cli, fs::Permissions::from_mode(0o755)).unwrap();
        let report = doctor("");
        assert_contains(&report, &[shown]);
        assert_eq!(report.contains(TOO_OLD), is_too_old, "{report}");
    }
}

/// Pulumi 3.281 calls CheckConfig2 first, and fails the run on any other error than Unimplemented.
#[tokio::test]
async fn check_config2_is_unimplemented_so_that_the_engine_falls_back() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::empty(cloud.url()).unwrap();
    let plugin = Service::start(&mut sandbox.process(&built(PLUGIN).unwrap()).unwrap()).unwrap();
    let url = format!("http://127.0.0.1:{}", plugin.address);
    let channel = Channel::from_shared(url).unwrap().connect().await.unwrap();

    let mut client = tonic::client::Grpc::new(channel.clone());
    client.ready().await.unwrap();
    let method = "/pulumirpc.ResourceProvider/CheckConfig2".parse().unwrap();
    let response = client.unary(Request::new(()), method, ProstCodec::<(), ()>::default()).await;
    assert_eq!(response.unwrap_err().code(), Code::Unimplemented);

    let request = CheckRequest { news: Some(structure(&json!({"maxRetries": "many"}))), ..Default::default() };
    let response = ResourceProviderClient::new(channel).check_config(request).await.unwrap().into_inner();
    assert_eq!(Vec::from_iter(response.failures.into_iter().map(|failure| failure.property)), ["maxRetries"]);
}

/// An SDK can also set the variable for an engine before 3.283, which sends no token, as this test's client does not.
#[tokio::test]
async fn provider_sends_the_token_with_a_warning_and_demands_none() {
    const TOKEN: &str = "the-token-of-this-engine";
    let listener = plugin::listen::bind(None).await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let (sender, accepted) = std::sync::mpsc::channel();
    let engine = tower::service_fn(move |request: http::Request<Body>| {
        sender.send(request.uri().path().to_owned()).unwrap();
        async { Ok(Status::unimplemented("stub engine").into_http()) }
    });
    let access = Access::new(Some(TOKEN), TOKEN_VARIABLE).unwrap();
    tokio::spawn(plugin::serve_restricted(listener.into(), access, engine, CancellationToken::new()));

    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::empty(cloud.url()).unwrap();
    let mut command = sandbox.process(&built(PLUGIN).unwrap()).unwrap();
    let plugin = Service::start(command.arg(address).env(TOKEN_VARIABLE, TOKEN)).unwrap();
    let mut client = ResourceProviderClient::connect(format!("http://127.0.0.1:{}", plugin.address)).await.unwrap();
    let request = CheckRequest { news: Some(structure(&json!({"maxRetrys": 3}))), ..Default::default() };
    client.check_config(request).await.unwrap();
    assert_eq!(accepted.try_recv().as_deref(), Ok("/pulumirpc.Engine/Log"));
}

mod slow {
    use super::*;

    const TWO_PROVIDERS: &str = "name: engines
runtime: yaml
resources:
  other: {type: 'pulumi:providers:aws-native', properties: {region: us-west-2}}
  one: {type: 'aws-native:sqs:Queue'}
  two: {type: 'aws-native:sqs:Queue', options: {provider: '${other}'}}
";

    #[test]
    fn legacy_diff_warns_once_per_run_and_disabled_refresh_before_update_never() {
        let cloud = Cloud::start().unwrap();
        let mut sandbox = Sandbox::of_text(TWO_PROVIDERS, cloud.url()).unwrap();
        // Only a new process of the CLI reads this variable.
        sandbox.set_env("PULUMI_DISABLE_REFRESH_BEFORE_UPDATE", "true");
        let preview = output(&mut sandbox.command(&["preview"]).unwrap(), 0);
        assert!(!preview.contains(TOO_OLD) && !preview.contains(LEGACY_DIFF), "{preview}");

        sandbox.set_env(LEGACY_DIFF, "true");
        for _ in 0..2 {
            let printed = output(&mut sandbox.command(&["up", "--yes", "--skip-preview", "--diff"]).unwrap(), 0);
            assert_eq!(printed.matches(LEGACY_DIFF).count(), 1, "{printed}");
            assert!(!printed.contains(TOO_OLD), "{printed}");
        }
    }
}
