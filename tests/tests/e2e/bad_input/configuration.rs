//! Configuration that is misspelled, of the wrong shape, absent, or given twice.

use protocol::pulumirpc as rpc;
use serde_json::json;
use tests::harness::cloud::Cloud;
use tests::harness::provider::structure;
use tonic::Code;

use crate::bad_input::calls::{BUCKET, CANARY, Calls, assert_alive, assert_rejected, settings, started};

#[tokio::test]
async fn unknown_configuration_keys_fail_strict_validation() {
    let mut provider = started(&[]).await;
    for (key, reason) in [("regoin", "did you mean \"region\"?"), ("wat", "configuration.md")] {
        let news = Some(structure(&json!({"region": "us-east-1", "strictValidation": true, key: "x"})));
        let urn = "urn:pulumi:dev::p::pulumi:providers:aws-native::default".to_owned();
        let request = rpc::CheckRequest { urn, news, ..Default::default() };
        let response = provider.client.check_config(request).await.unwrap().into_inner();
        let [failure] = response.failures.as_slice() else { panic!("{key}: {response:?}") };
        assert_eq!(failure.property, key);
        assert!(failure.reason.contains(reason), "{key}: {}", failure.reason);
    }
    assert_alive(&mut provider).await;
}

#[tokio::test]
async fn invalid_configuration_is_rejected() {
    let mut provider = started(&[]).await;
    for (key, value, parts) in [
        ("region", json!({"a": 1}), &["region", "expected a string, got an object"][..]),
        ("maxRetries", json!("many"), &["maxRetries", "many", "an integer"]),
        ("maxRetries", json!(1e308), &["maxRetries", "an integer"]),
        ("insecure", json!("maybe"), &["insecure", "true or false"]),
        ("endpoints", json!("{"), &["endpoints"]),
        ("endpoints", json!(7), &["endpoints", "expected a map of services to URLs"]),
        ("endpoints", json!(["http://x"]), &["endpoints", "expected a list of maps"]),
        ("endpoints", json!([{"cloudcontrol": 7}]), &["endpoints", "cloudcontrol", "must be a string"]),
        ("endpoints", json!({"cloudcontrol": "nowhere"}), &["endpoints", "nowhere", "http://"]),
        ("endpoints", json!({"cloudcontrol": "http://"}), &["endpoints", "cloudcontrol"]),
        ("endpoints", json!({"cloudcontrol": "http://[::1"}), &["endpoints", "cloudcontrol"]),
        // Ignoring the typo would send requests meant for an emulator to AWS.
        ("endpoints", json!({"clodcontrol": "http://127.0.0.1:9"}), &["endpoints", "clodcontrol", "cloudcontrol"]),
        ("assumeRole", json!({}), &["assumeRole", "roleArn"]),
        ("accessKey", json!(CANARY), &["secretKey is missing"]),
        ("token", json!(CANARY), &["accessKey is missing"]),
    ] {
        let mut all = settings(&tests::harness::endpoint::closed_url().unwrap());
        all[key] = value.clone();
        let status = provider.configure(&all).await.err();
        assert_rejected(&format!("{key}: {value}"), status, Code::InvalidArgument, parts);
    }
    // A key read from a file may end in a newline, which is invalid in a header.
    let mut all = settings(&tests::harness::endpoint::closed_url().unwrap());
    all["accessKey"] = json!("AKIDEXAMPLE");
    all["secretKey"] = json!("good");
    all["token"] = json!(format!("{CANARY}\n"));
    let status = provider.configure(&all).await.err();
    assert!(!status.as_ref().is_some_and(|status| status.message().contains(CANARY)), "{status:?}");
    assert_rejected("a line break in a token", status, Code::InvalidArgument, &["token"]);
    assert_alive(&mut provider).await;
    assert!(!provider.log().unwrap().contains("canary"));
}

#[tokio::test]
async fn both_shapes_of_endpoints_are_used() {
    let cloud = Cloud::start().unwrap();
    let endpoints = json!({"cloudcontrol": cloud.url(), "sts": cloud.url()});
    for shape in [
        endpoints.clone(),
        json!([endpoints.clone()]),
        json!(endpoints.to_string()),
        json!([{"sts": cloud.url()}, endpoints]),
    ] {
        let mut provider = started(&[]).await;
        provider.configure(&json!({"region": "us-east-1", "endpoints": shape})).await.unwrap();
        let read = Calls::of(BUCKET, "nobodys-bucket").read(&mut provider.client).await.unwrap();
        assert_eq!(read.id, "", "{shape}");
    }
}

#[tokio::test]
async fn before_configure_and_configured_twice() {
    let mut provider = started(&[]).await;
    for (call, status) in Calls::of(BUCKET, "x").cloud_errors(&mut provider.client).await {
        assert_rejected(call, status, Code::FailedPrecondition, &["not configured", "Configure"]);
    }
    let settings = settings(&tests::harness::endpoint::closed_url().unwrap());
    provider.configure(&settings).await.unwrap();
    provider.configure(&settings).await.unwrap();
    let mut other = settings;
    other["region"] = json!("eu-west-1");
    let status = provider.configure(&other).await.err();
    assert_rejected(
        "other values",
        status,
        Code::FailedPrecondition,
        &["already configured", "another provider process"],
    );
    assert_alive(&mut provider).await;
}
