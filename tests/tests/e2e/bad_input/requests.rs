//! Unknown types, malformed URNs and IDs, and invalid values.

use protocol::codec::{EncodeOptions, encode};
use protocol::pulumirpc as rpc;
use serde_json::json;
use tests::harness::cloud::Cloud;
use tests::harness::provider::structure;
use tonic::Code;
use value::Value;

use crate::bad_input::calls::{BUCKET, Calls, STAGE, assert_alive, assert_rejected, configured, secret};

/// Exceeds the depth limit for requests.
const DEPTH: usize = 100_000;

#[tokio::test]
async fn unknown_types() {
    let cloud = Cloud::start().unwrap();
    let mut provider = configured(cloud.url()).await;
    for token in ["aws-native:s3:Bukket", "aws-native:s3", "aws:s3/bucket:Bucket"] {
        for (call, status) in Calls::of(token, "x").all_errors(&mut provider.client).await {
            let parts = [token, "not found", "check the spelling"];
            assert_rejected(&format!("{call} {token}"), status, Code::NotFound, &parts);
        }
    }
    assert_alive(&mut provider).await;
}

#[tokio::test]
async fn malformed_urns() {
    let cloud = Cloud::start().unwrap();
    let mut provider = configured(cloud.url()).await;
    let endless = format!("urn:pulumi:{}", "x".repeat(1 << 20));
    for text in
        ["", "urn", "urn:pulumi:", "::::", "urn:pulumi:dev::p::aws-native:s3:Bucket", "URN:x", "\u{202e}\0\n", &endless]
    {
        let calls = Calls { urn: text.to_owned(), ..Calls::of(BUCKET, "x") };
        for (call, status) in calls.all_errors(&mut provider.client).await {
            let what = format!("{call} {:.30}", text);
            let output = status.as_ref().map(|status| status.message().matches("malformed URN").count());
            assert_rejected(&what, status, Code::InvalidArgument, &["urn:pulumi:STACK::PROJECT::TYPE::NAME"]);
            assert_eq!(output, Some(1), "{what}: repeated in the message");
        }
    }
    assert_alive(&mut provider).await;
}

#[tokio::test]
async fn ids_with_the_wrong_number_of_parts() {
    let cloud = Cloud::start().unwrap();
    let mut provider = configured(cloud.url()).await;
    let recorded = json!({"restApiId": "a", "stageName": "b"});
    for id in ["", "x", "a|b|c"] {
        let imported = Calls::of(STAGE, id);
        let mut calls = Calls { inputs: structure(&recorded), ..imported.clone() };
        let mut changed = recorded.clone();
        changed["description"] = json!("new");
        calls.news = structure(&changed);
        let mut state = recorded.clone();
        state["__inputs"] = secret(&recorded);
        calls.state = structure(&state);
        let client = &mut provider.client;
        for (call, status) in [
            ("import", imported.read(client).await.err()),
            ("refresh", calls.read(client).await.err()),
            ("Update", calls.update(client).await.err()),
            ("Delete", calls.delete(client).await.err()),
        ] {
            let what = format!("{call} {id:?}");
            // Extra parts are allowed, because a part may contain the separator. Recorded IDs are not checked, because
            // a type's identifier may have gained parts.
            assert_rejected(&what, status, Code::InvalidArgument, &["AWS::ApiGateway::Stage", "RestApiId|StageName"]);
        }
    }
    assert_alive(&mut provider).await;
}

/// `{"tags": {"a": {"a": …}}}` in its wire form, from the inside out.
fn nested(depth: usize) -> bytes::Bytes {
    fn tagged(tag: u8, length: usize, out: &mut Vec<u8>) {
        out.push(tag);
        let mut rest = length;
        while rest >= 0x80 {
            out.push((rest & 0x7f) as u8 | 0x80);
            rest >>= 7;
        }
        out.push(rest as u8);
    }
    // Each level only adds a prefix, so build the prefixes from the inside out.
    let leaf = [0x1a, 1, b'x'];
    let mut length = leaf.len();
    let mut heads: Vec<Vec<u8>> = Vec::new();
    for level in 0..=depth {
        let key: &[u8] = if level == depth { b"tags" } else { b"a" };
        let mut entry = Vec::new();
        tagged(0x0a, key.len(), &mut entry);
        entry.extend_from_slice(key);
        tagged(0x12, length, &mut entry);
        length += entry.len();
        let mut field = Vec::new();
        tagged(0x0a, length, &mut field);
        length += field.len();
        field.extend_from_slice(&entry);
        if level < depth {
            let mut head = Vec::new();
            tagged(0x2a, length, &mut head);
            length += head.len();
            head.extend_from_slice(&field);
            field = head;
        }
        heads.push(field);
    }
    let mut wire: Vec<u8> = heads.into_iter().rev().flatten().collect();
    wire.extend_from_slice(&leaf);
    wire.into()
}

#[tokio::test]
async fn values_nested_too_deep() {
    let cloud = Cloud::start().unwrap();
    let mut provider = configured(cloud.url()).await;
    let deep = nested(DEPTH);
    let calls = Calls::of(BUCKET, "x");
    for (field, calls) in [
        ("state", Calls { state: deep.clone(), ..calls.clone() }),
        ("inputs", Calls { inputs: deep.clone(), ..calls.clone() }),
        ("news", Calls { news: deep.clone(), ..calls.clone() }),
    ] {
        let client = &mut provider.client;
        let reads = |call: &str| match field {
            "state" => ["Diff", "Read", "Update"].contains(&call),
            "inputs" => ["Check", "Diff", "Read", "Update"].contains(&call),
            _ => ["Check", "Diff", "Create", "Update"].contains(&call),
        };
        for (call, status) in calls.all_errors(client).await {
            if reads(call) {
                let parts = ["tags.a.a", "nested deeper than 512 levels", "JSON text"];
                assert_rejected(&format!("{call} {field}"), status, Code::InvalidArgument, &parts);
            }
        }
    }
    let news = Some(deep.clone());
    let check = rpc::CheckRequest { news: news.clone(), ..Default::default() };
    let diff = rpc::DiffRequest { news, olds: Some(deep.clone()), ..Default::default() };
    let configure = rpc::ConfigureRequest { args: Some(deep.clone()), ..Default::default() };
    let invoke = rpc::InvokeRequest { args: Some(deep), ..Default::default() };
    let client = &mut provider.client;
    for (call, status) in [
        ("CheckConfig", client.check_config(check).await.err()),
        ("DiffConfig", client.diff_config(diff).await.err()),
        ("Configure", client.configure(configure).await.err()),
    ] {
        assert_rejected(call, status, Code::InvalidArgument, &["nested deeper than 512 levels"]);
    }
    // The arguments are never decoded, and the process survives.
    assert!(client.invoke(invoke).await.is_err());
    assert_alive(&mut provider).await;
}

#[tokio::test]
async fn numbers_beyond_integer_range() {
    let cloud = Cloud::start().unwrap();
    let mut provider = configured(cloud.url()).await;
    for number in [f64::NAN, f64::INFINITY, 1.5, 1e308, 9_007_199_254_740_994.0] {
        let fields = [("visibilityTimeout".to_owned(), Value::Number(number))].into_iter().collect();
        let news = encode(&fields, EncodeOptions::KEEP);
        let calls = Calls { news, ..Calls::of("aws-native:sqs:Queue", "q") };
        let response = calls.check(&mut provider.client).await.unwrap();
        let named = response.failures.iter().any(|failure| failure.property == "visibilityTimeout");
        assert!(named, "{number:e}: {:?}", response.failures);
    }
    assert_alive(&mut provider).await;
}
