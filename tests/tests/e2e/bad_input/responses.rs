//! Unreachable, malformed and unresponsive endpoints.

use std::time::{Duration, Instant};

use serde_json::json;
use tests::harness::endpoint::{Endpoint, Reply};
use tests::harness::provider::structure;
use tonic::Code;

use crate::bad_input::calls::{
    AWS_JSON, BUCKET, CANARY, Calls, PARAMETER, assert_alive, assert_rejected, configured, secret, urn,
};

/// Exceeds the depth limit for responses.
const DEPTH: usize = 100_000;

#[tokio::test]
async fn unreachable_endpoint() {
    // A socket that does not listen refuses connections, and keeps another test's server from taking the port.
    let closed = tokio::net::TcpSocket::new_v4().unwrap();
    closed.bind(([127, 0, 0, 1], 0).into()).unwrap();
    let address = closed.local_addr().unwrap().to_string();
    let mut provider = configured(&format!("http://{address}")).await;
    let before = Instant::now();
    for (call, status) in Calls::of(BUCKET, "b").cloud_errors(&mut provider.client).await {
        let parts = ["AWS::S3::Bucket", "cannot connect", "Connection refused", "endpoints", address.as_str()];
        assert_rejected(call, status, Code::Unavailable, &parts);
    }
    assert!(before.elapsed() < Duration::from_secs(20), "took {:?}", before.elapsed());
    assert_alive(&mut provider).await;
}

#[tokio::test]
async fn malformed_responses() {
    let long = "m".repeat(3 << 20);
    let json = |text: &str| Reply::Says(200, AWS_JSON, text.to_owned());
    let deep = format!("{{\"ResourceDescription\":{}", "[".repeat(DEPTH));
    for (what, reply, part) in [
        ("a web page", Reply::Says(200, "text/html", "<html>".into()), "HTML page"),
        ("a web page of a proxy", Reply::Says(502, "text/html", "<html>".into()), "HTML page"),
        ("broken off", json("{\"ProgressEvent\":{\"OperationSta"), "failed to parse the response"),
        ("nothing", json(""), "received no "),
        ("null", json("null"), "failed to parse the response"),
        ("no event", json("{\"ProgressEvent\":null,\"ResourceDescription\":null}"), "received no "),
        ("wrong types", json("{\"ProgressEvent\":7,\"ResourceDescription\":7}"), "failed to parse the response"),
        ("too deep", json(&deep), "nested deeper than 512 levels"),
        ("too long", json(&format!("\"{}\"", " ".repeat(17 << 20))), "larger than 16 MiB"),
        ("a bare 404", Reply::Says(404, "text/plain", String::new()), "404"),
        (
            "oversized message",
            Reply::Says(400, AWS_JSON, json!({"__type": "ValidationException", "message": long}).to_string()),
            "printed this error separately",
        ),
    ] {
        let endpoint = Endpoint::start(reply).unwrap();
        let mut provider = configured(endpoint.url()).await;
        for (call, status) in Calls::of(BUCKET, "b").cloud_errors(&mut provider.client).await {
            // A well-formed service error proves that nothing changed.
            let (code, parts) = match what {
                "oversized message" => (Code::InvalidArgument, vec![part]),
                _ => (Code::Unknown, vec!["AWS::S3::Bucket", part]),
            };
            assert_rejected(&format!("{call}: {what}"), status, code, &parts);
        }
        assert!(endpoint.requests() <= 16, "{what}: {} requests", endpoint.requests());
        assert_alive(&mut provider).await;
    }
}

#[tokio::test]
async fn an_identifier_once_seen_is_kept() {
    let event = json!({"OperationStatus": "SUCCESS", "Identifier": "kept-id", "RequestToken": "t"});
    let body = json!({"ProgressEvent": event, "ResourceDescription": {"Properties": "{"}}).to_string();
    let endpoint = Endpoint::start(Reply::Says(200, AWS_JSON, body)).unwrap();
    let mut provider = configured(endpoint.url()).await;
    let status = Calls::of(BUCKET, "").create(&mut provider.client).await.unwrap_err();
    let detail = String::from_utf8_lossy(status.details()).into_owned();
    assert!(detail.contains("pulumirpc.ErrorResourceInitFailed") && detail.contains("kept-id"), "{status:?}");
    assert_rejected("Create", Some(status), Code::Unknown, &["kept-id", "AWS::S3::Bucket", "GetResource"]);
    assert_alive(&mut provider).await;
}

#[tokio::test]
async fn cancel_stops_calls_to_an_unresponsive_endpoint() {
    let endpoint = Endpoint::start(Reply::Silent).unwrap();
    let mut provider = configured(endpoint.url()).await;
    let calls = Calls::of(BUCKET, "b");
    let waiting: Vec<_> = (0..4)
        .map(|which| {
            let (calls, mut client) = (calls.clone(), provider.client.clone());
            tokio::spawn(async move {
                match which {
                    0 => calls.create(&mut client).await.err(),
                    1 => calls.read(&mut client).await.err(),
                    2 => calls.update(&mut client).await.err(),
                    _ => calls.delete(&mut client).await.err(),
                }
            })
        })
        .collect();
    until(|| endpoint.requests() >= 4).await;
    let before = Instant::now();
    provider.client.cancel(()).await.unwrap();
    for (which, call) in waiting.into_iter().enumerate() {
        // A refresh would not help: the create has no identifier, and the read and the update changed nothing.
        let next = if which < 3 { "next step: " } else { "pulumi refresh" };
        let parts = ["canceled", "AWS::S3::Bucket", next];
        assert_rejected("a canceled call", call.await.unwrap(), Code::Cancelled, &parts);
    }
    // Generous, for slow machines. Virtual-clock tests check the real one-second limit.
    assert!(before.elapsed() < Duration::from_secs(10), "took {:?}", before.elapsed());
    assert_alive(&mut provider).await;
}

#[tokio::test]
async fn signal_reports_running_operations_and_exits_cleanly() {
    for signal in ["-INT", "-TERM"] {
        let endpoint = Endpoint::start(Reply::Silent).unwrap();
        let mut provider = configured(endpoint.url()).await;
        let mut client = provider.client.clone();
        let call = tokio::spawn(async move { Calls::of(BUCKET, "b").create(&mut client).await.err() });
        until(|| endpoint.requests() >= 1).await;
        let before = Instant::now();
        std::process::Command::new("kill").args([signal, &provider.id().to_string()]).status().unwrap();
        assert_rejected(signal, call.await.unwrap(), Code::Cancelled, &["canceled", "AWS::S3::Bucket"]);
        assert!(provider.wait().unwrap(), "{signal}: not code 0");
        assert!(before.elapsed() < Duration::from_secs(10), "{signal}: took {:?}", before.elapsed());
        let log = provider.log().unwrap();
        assert!(log.contains(&format!("Create of {}", urn(BUCKET))), "{signal}: {log}");
    }
}

/// Polls until the condition holds.
async fn until(happened: impl Fn() -> bool) {
    let deadline = Instant::now() + Duration::from_secs(30);
    while !happened() {
        assert!(Instant::now() < deadline, "timed out");
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
}

#[tokio::test]
async fn echoed_secrets_are_redacted() {
    let inputs = json!({"name": "/p", "type": "String", "value": secret(&json!(CANARY))});
    let mut changed = inputs.clone();
    changed["description"] = json!("new");
    let mut state = inputs.clone();
    state["__inputs"] = secret(&inputs);
    let calls = Calls {
        state: structure(&state),
        inputs: structure(&inputs),
        news: structure(&changed),
        ..Calls::of(PARAMETER, "/p")
    };
    let long_message = format!("Value '{CANARY}' at 'value' is not good");
    let event = json!({"OperationStatus": "FAILED", "Identifier": "/p", "RequestToken": "t", "ErrorCode": "InvalidRequest",
        "StatusMessage": long_message});
    let model = json!({"Name": "/p", "Type": "String", "Value": CANARY}).to_string();
    let asynchronous =
        json!({"ProgressEvent": event, "ResourceDescription": {"Identifier": "/p", "Properties": model}});
    for (what, status, body) in [
        ("refused", 400, json!({"__type": "ValidationException", "message": long_message})),
        ("failed", 200, asynchronous),
    ] {
        let endpoint = Endpoint::start(Reply::Says(status, AWS_JSON, body.to_string())).unwrap();
        let mut provider = configured(endpoint.url()).await;
        for (call, status) in calls.cloud_errors(&mut provider.client).await {
            // Only check the message: the error detail legitimately contains the inputs, marked as secret.
            let output = status.map(|status| status.message().to_owned()).unwrap_or_default();
            assert!(!output.contains(CANARY), "{call}, {what}: {output}");
        }
        assert!(!provider.log().unwrap().contains(CANARY), "{what}: in the log");
        assert_alive(&mut provider).await;
    }
}
