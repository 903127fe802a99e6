//! Secret settings and the keys of secret maps stay out of errors and warnings, through the RPCs. Null settings are unset.

use protocol::pulumirpc as rpc;
use serde_json::{Value as Json, json};
use tests::harness::binaries::built;
use tests::harness::cloud::Cloud;
use tests::harness::endpoint::{Endpoint, Reply, closed_url};
use tests::harness::provider::{Process, structure};
use tests::harness::sandbox::Sandbox;

use crate::support::{Provider, assert_error, secret};

const ROLE: &str = "arn:aws:iam::123456789012:role/deploy";

async fn unconfigured(endpoint: &str) -> Process {
    let environment =
        [("AWS_ENDPOINT_URL", endpoint), ("PULUMI_AWS_NATIVE_JOURNAL", "off"), ("PULUMI_AWS_NATIVE_RPC_LOG", "-")];
    Process::start(&built("pulumi-resource-aws-native").unwrap(), &[], &environment).await.unwrap()
}

/// The settings as the engine sends them to CheckConfig.
fn unwrapped(value: &Json) -> Json {
    match value {
        _ if *value == secret(value["value"].clone()) => unwrapped(&value["value"]),
        Json::Object(members) => members.iter().map(|(key, member)| (key.clone(), unwrapped(member))).collect(),
        other => other.clone(),
    }
}

/// The failures, errors and warnings of CheckConfig, Configure and a call to AWS.
async fn messages(endpoint: &str, mut settings: Json) -> String {
    settings["maxRetries"] = 1.into();
    let mut provider = unconfigured(endpoint).await;
    let check = rpc::CheckRequest { news: Some(structure(&unwrapped(&settings))), ..Default::default() };
    let mut messages = format!("{:?}", provider.client.check_config(check).await.unwrap().into_inner().failures);
    messages.extend(provider.configure(&settings).await.err().map(|error| error.message().to_owned()));
    let mut provider = Provider(provider);
    messages.extend(provider.invoke("index:getAzs", json!({})).await.err().map(|error| error.message().to_owned()));
    let log = provider.0.log().unwrap();
    let calls = log.lines().filter_map(|line| serde_json::from_str::<Json>(line).ok());
    messages + &String::from_iter(calls.filter_map(|call| Some(call.get("log")?.to_string())))
}

#[tokio::test]
async fn secret_settings_are_redacted_in_every_message() {
    let (cloud, closed) = (Cloud::start().unwrap(), closed_url().unwrap());
    let web = |file: Json| json!({"assumeRoleWithWebIdentity": {"roleArn": ROLE, "webIdentityTokenFile": file}});
    let encoded = |value: Json| secret(value.to_string());
    for (settings, context, hidden) in [
        (json!({"roleArn": secret("canary")}), "roleArn", "canary"),
        (json!({"assumeRole": {"roleArn": secret(" canary\n")}}), "assumeRole.roleArn", "canary"),
        (json!({"assumeRole": encoded(json!({"roleArn": "canary"}))}), "assumeRole.roleArn", "canary"),
        (json!({"assumeRole": encoded(json!({"roleArn": ROLE, "durationSeconds": 77}))}), "out of range", "77"),
        (json!({"region": secret("canary region")}), "region", "canary"),
        (json!({"region": secret("EU_WEST_3")}), "region", "eu-west-3"),
        (json!({"profile": secret("canary-profile")}), "profile", "canary"),
        (json!({"maxRetryRateTokens": secret("canary")}), "expected an integer", "canary"),
        (json!({"endpoints": encoded(json!({"sts": "ftp://u:p@canary"}))}), "must start with http", "canary"),
        (json!({"endpoints": {"ec2": secret(closed.as_str())}}), "Availability Zones", &closed["http://".len()..]),
        (json!({"defaultTags": encoded(json!({"tags": {"aws:canary": "a"}}))}), "prefix is reserved", "canary"),
        (web(secret("/canary/token")), "webIdentityTokenFile", "canary"),
        (web(json!("eyJcanary.payload.signature")), "instead of the path", "canary"),
    ] {
        let messages = messages(cloud.url(), settings.clone()).await;
        assert!(messages.contains(context) && !messages.contains(hidden), "{settings}: {messages}");
    }
}

#[tokio::test]
async fn check_config_marks_credentials_and_its_log_has_no_values() {
    let mut provider = unconfigured(&closed_url().unwrap()).await;
    let role = json!({"roleArn": ROLE, "externalId": "canary"}).to_string();
    let settings =
        json!({"accessKey": "id", "secretKey": "canary", "assumeRole": role, "defaultTags": {"tags": {"a": "canary"}}});
    let check = rpc::CheckRequest { news: Some(structure(&settings)), ..Default::default() };
    let inputs = provider.client.check_config(check).await.unwrap().into_inner().inputs.unwrap();
    let inputs = protocol::codec::decode(&inputs, protocol::codec::DecodeOptions::KEEP).unwrap();
    let marked = inputs.iter().filter(|(_, value)| value.is_secret()).map(|(key, _)| key);
    assert_eq!(Vec::from_iter(marked), ["assumeRole", "secretKey"]);

    let diff =
        rpc::DiffRequest { olds: Some(structure(&settings)), news: Some(structure(&settings)), ..Default::default() };
    provider.client.diff_config(diff).await.unwrap();
    let log = provider.log().unwrap();
    assert!(log.contains("DiffConfig") && log.contains("defaultTags") && !log.contains("canary"), "{log}");
}

#[tokio::test]
async fn keys_of_secret_maps_stay_out_of_failures_plans_and_errors() {
    let (_cloud, provider) = Provider::on_emulator(json!({"strictValidation": true})).await;
    let parameter = provider.resource("ssm:Parameter");
    let inputs = |tags: Json| json!({"type": "String", "value": "v", "tags": secret(tags)});
    let invalid = assert_error(parameter.check(&json!({}), &inputs(json!({"canary": []}))).await, "tags.[secret]");
    assert!(!invalid.message().contains("canary"), "{invalid}");
    let created = parameter.create(&inputs(json!({"canary": "a"}))).await.unwrap();
    assert_eq!(parameter.changed_paths(&created, &inputs(json!({"canary": "b", "other": "c"}))).await, ["tags"]);

    let body = json!({"__type": "InvalidRequestException", "Message": "the tag canary is reserved"}).to_string();
    let rejecting = Endpoint::start(Reply::Says(400, "application/x-amz-json-1.0", body)).unwrap();
    let provider = Provider::start_with(rejecting.url(), json!({}), &[]).await;
    let rejected = provider.resource("ssm:Parameter").create(&inputs(json!({"canary": "a"}))).await;
    assert_error(rejected, "the tag [secret] is reserved");
}

mod slow {
    use super::*;

    #[test]
    fn preview_prints_no_part_of_a_secret_setting() {
        let cloud = Cloud::start().unwrap();
        let program = "name: p\nruntime: yaml\nresources:\n  queue: {type: 'aws-native:sqs:Queue'}\n  \
                       other: {type: 'pulumi:providers:aws-native', properties: {region: eu-west-1, \
                       roleArn: {fn::secret: {fn::fromBase64: Y2FuYXJ5}}}}\n";
        let sandbox = Sandbox::of_text(program, cloud.url()).unwrap().with_cli();
        let explicit = sandbox.run(&["preview"]).unwrap().all();
        sandbox.configure("aws-native:assumeRole", r#"{"roleArn": "canary"}"#, true).unwrap();
        sandbox.write_program(program.split("  other").next().unwrap()).unwrap();
        for output in [explicit, sandbox.run(&["preview"]).unwrap().all()] {
            assert!(output.contains("the value is not an ARN") && !output.contains("canary"), "{output}");
        }
    }

    #[test]
    fn failed_function_does_not_quote_its_secret_argument_and_a_plain_key_is_encrypted() {
        let cloud = Cloud::start().unwrap();
        let program = "name: p\nruntime: yaml\nresources:\n  queue: {type: 'aws-native:sqs:Queue'}\n";
        let sandbox = Sandbox::of_text(program, cloud.url()).unwrap();
        sandbox.configure("aws-native:accessKey", "test", false).unwrap();
        sandbox.succeed(&["config", "set", "--plaintext", "aws-native:secretKey", "canary"]).unwrap();
        sandbox.up().unwrap();
        assert!(!sandbox.export().unwrap().to_string().contains("canary"));
        sandbox.succeed(&["up", "--yes", "--skip-preview", "--refresh", "--expect-no-changes"]).unwrap();

        let call = "{function: 'aws-native:getSsmParameterString', arguments: {name: {fn::secret: {fn::fromBase64: Y2FuYXJ5}}}}";
        sandbox.write_program(&format!("{program}variables:\n  value: {{fn::invoke: {call}}}\n")).unwrap();
        let output = sandbox.run(&["preview"]).unwrap().all();
        assert!(output.contains("parameter '[secret]' does not exist") && !output.contains("canary"), "{output}");
    }

    #[test]
    fn pulumi_do_configures_the_provider_from_a_file() {
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_text("name: empty\nruntime: yaml\n", cloud.url()).unwrap();
        std::fs::write(sandbox.program().join("provider.pp"), "region = \"eu-west-3\"\n").unwrap();
        let command = ["do", "aws-native:index:getRegion", "--provider-file", "provider.pp", "--input", "pcl"];
        assert!(sandbox.succeed(&command).unwrap().out.contains("eu-west-3"));
    }
}
