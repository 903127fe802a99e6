//! The gRPC service before and after Configure, and with malformed requests.

use std::sync::OnceLock;

use metadata::view::Resource;
use protocol::codec::{DecodeOptions, EncodeOptions, decode, encode};
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::json;
use tokio_util::sync::CancellationToken;
use tonic::{Code, Request, Status};

use super::server::{Reply, Server};

/// Generous, for slow machines: uncanceled calls would take minutes. Virtual-clock tests check the real one-second
/// limit.
const CANCEL_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(10);

pub(super) use crate::support::models;

pub const URN: &str = "urn:pulumi:dev::p::aws-native:test:Thing::q";

fn find(token: &str) -> Option<Resource> {
    static THING: OnceLock<Resource> = OnceLock::new();
    let thing = THING.get_or_init(|| {
        models::resource(|model| {
            model.properties.push(models::prop("name", metadata::model::Type::String));
            model.properties.push(models::output("arn", metadata::model::Type::String));
            let size = metadata::model::Type::Enum(vec!["S".to_owned(), "L".to_owned()]);
            model.properties.push(models::prop("sizes", models::list(size)));
            model.primary_identifier = vec!["name".to_owned()];
            model.handlers.create = Some(metadata::model::Handler {
                timeout_minutes: None,
                permissions: vec!["test:CreateThing".to_owned()],
            });
        })
    });
    (token == "aws-native:test:Thing").then_some(*thing)
}

pub fn provider() -> Provider {
    let catalog = Catalog { resource: find, ..Catalog::EMPTY };
    Provider::new(catalog, EngineClient::detached(), &CancellationToken::new(), |_| None)
}

pub fn structure(json: serde_json::Value) -> Option<bytes::Bytes> {
    let value::Value::Object(map) = value::json::from_json(&json) else { return None };
    Some(encode(&map, EncodeOptions::KEEP))
}

pub fn plain(bytes: &Option<bytes::Bytes>) -> serde_json::Value {
    let map = decode(bytes.as_ref().unwrap(), DecodeOptions::KEEP).unwrap();
    value::json::map_to_json(&map).unwrap()
}

pub fn configure(url: &str, more: serde_json::Value) -> Request<pb::ConfigureRequest> {
    let mut args = json!({
        "region": "us-east-1", "accessKey": "AK", "secretKey": "SK", "skipCredentialsValidation": "true",
        "endpoints": [{"cloudcontrol": url}, {"STS": url}], "maxRetries": 2,
    });
    for (key, value) in more.as_object().unwrap() {
        args[key] = value.clone();
    }
    Request::new(pb::ConfigureRequest { args: structure(args), ..Default::default() })
}

pub(super) fn rejected<T>(response: Result<T, Status>) -> (Code, String) {
    let status = response.err().unwrap();
    (status.code(), status.message().to_owned())
}

#[tokio::test]
async fn handshake_and_plugin_info() {
    let provider = provider();
    let flags = provider.handshake(Request::new(Default::default())).await.unwrap().into_inner();
    assert!(flags.accept_secrets && flags.accept_resources && flags.supports_autonaming_configuration);
    assert!(!flags.accept_outputs);
    let info = provider.get_plugin_info(Request::new(())).await.unwrap().into_inner();
    assert_eq!(info.version, env!("CARGO_PKG_VERSION"));
}

#[tokio::test]
async fn before_configure() {
    let provider = provider();
    let urn = || URN.to_owned();
    let create = pb::CreateRequest { urn: urn(), properties: structure(json!({})), ..Default::default() };
    let read = pb::ReadRequest { urn: urn(), id: "q".to_owned(), ..Default::default() };
    let update = pb::UpdateRequest { urn: urn(), id: "q".to_owned(), ..Default::default() };
    let delete = pb::DeleteRequest { urn: urn(), id: "q".to_owned(), ..Default::default() };
    for (code, text) in [
        rejected(provider.create(Request::new(create)).await),
        rejected(provider.read(Request::new(read)).await),
        rejected(provider.update(Request::new(update)).await),
        rejected(provider.delete(Request::new(delete)).await),
        rejected(provider.invoke(Request::new(Default::default())).await),
        rejected(provider.list(Request::new(Default::default())).await),
    ] {
        assert_eq!(code, Code::FailedPrecondition, "{text}");
        assert!(text.starts_with("provider is not configured"), "{text}");
    }
    assert_eq!(rejected(provider.construct(Request::new(Default::default())).await).0, Code::Unimplemented);
    assert_eq!(rejected(provider.call(Request::new(Default::default())).await).1, "Call is not yet implemented");
    provider.get_mapping(Request::new(Default::default())).await.unwrap();
    let check = pb::CheckRequest { urn: urn(), news: structure(json!({"name": "q"})), ..Default::default() };
    assert_eq!(plain(&provider.check(Request::new(check)).await.unwrap().into_inner().inputs), json!({"name": "q"}));
}

#[tokio::test]
async fn malformed_requests_are_rejected_without_crashing() {
    let provider = provider();
    let check = |urn: &str, news: Option<bytes::Bytes>| {
        provider.check(Request::new(pb::CheckRequest { urn: urn.to_owned(), news, ..Default::default() }))
    };
    let token = |token: &str| URN.replace("aws-native:test:Thing", token);
    assert_eq!(rejected(check("nonsense", None).await).0, Code::InvalidArgument);
    let (code, text) = rejected(check(&token("aws-native:test:Nothing"), None).await);
    assert_eq!(code, Code::NotFound);
    assert!(text.starts_with("resource type aws-native:test:Nothing not found"), "{text}");

    for bytes in [nested(100_000), vec![0xff; 100]] {
        let (code, text) = rejected(check(URN, Some(bytes.into())).await);
        assert_eq!(code, Code::InvalidArgument, "{text}");
        assert!(text.starts_with("malformed resource inputs: "), "{text}");
    }
    assert_eq!(
        rejected(provider.get_schema(Request::new(pb::GetSchemaRequest { version: 1, ..Default::default() })).await).1,
        "unsupported schema version 1"
    );
}

/// Builds a struct nested `levels` deep, back to front.
fn nested(levels: usize) -> Vec<u8> {
    let mut reversed = Vec::new();
    for _ in 0..levels {
        // Value.struct_value, the entry's value, Struct.fields.
        for tag in [5 << 3 | 2, 2 << 3 | 2, 1 << 3 | 2] {
            let mut length = vec![];
            let mut rest = reversed.len();
            while rest >= 0x80 {
                length.push((rest & 0x7f) as u8 | 0x80);
                rest >>= 7;
            }
            length.push(rest as u8);
            reversed.extend(length.into_iter().rev());
            reversed.push(tag);
        }
    }
    reversed.reverse();
    reversed
}

#[tokio::test]
async fn full_resource_lifecycle() {
    let server = Server::start(|target, _| {
        Reply::json(
            200,
            match target {
                "createresource" => r#"{"ProgressEvent":{"OperationStatus":"SUCCESS","Identifier":"q"}}"#,
                "getresource" => r#"{"ResourceDescription":{"Properties":"{\"Name\":\"q\",\"Arn\":\"arn:q\"}"}}"#,
                _ => r#"{"ProgressEvent":{"OperationStatus":"SUCCESS"}}"#,
            },
        )
    })
    .await;
    let provider = provider();
    provider.configure(configure(&server.url, json!({}))).await.unwrap();
    let create =
        pb::CreateRequest { urn: URN.to_owned(), properties: structure(json!({"name": "q"})), ..Default::default() };
    let created = provider.create(Request::new(create)).await.unwrap().into_inner();
    assert_eq!(created.id, "q");
    let outputs = plain(&created.properties);
    assert_eq!((&outputs["name"], &outputs["arn"]), (&json!("q"), &json!("arn:q")));
    assert!(!outputs["__inputs"].is_null());
    let delete = pb::DeleteRequest { urn: URN.to_owned(), id: "q".to_owned(), ..Default::default() };
    provider.delete(Request::new(delete)).await.unwrap();
    assert!(provider.inflight().names().is_empty());
    assert_eq!(server.count("deleteresource"), 1);
}

#[tokio::test]
async fn partial_create_is_in_the_error_detail() {
    let server = Server::start(|target, _| {
        Reply::json(
            200,
            match target {
                "getresource" => r#"{"ResourceDescription":{"Properties":"{\"Name\":\"q\",\"Arn\":\"x\"}"}}"#,
                _ => {
                    r#"{"ProgressEvent":{"OperationStatus":"FAILED","RequestToken":"t","Identifier":"q",
                        "ErrorCode":"NotStabilized","StatusMessage":"slow"}}"#
                }
            },
        )
    })
    .await;
    let provider = provider();
    provider.configure(configure(&server.url, json!({}))).await.unwrap();
    let create =
        pb::CreateRequest { urn: URN.to_owned(), properties: structure(json!({"name": "q"})), ..Default::default() };
    let status = provider.create(Request::new(create)).await.unwrap_err();
    assert!(status.message().contains("operation CREATE failed with \"NotStabilized\": slow"), "{}", status.message());
    let details = String::from_utf8_lossy(status.details()).into_owned();
    assert!(details.contains("pulumirpc.ErrorResourceInitFailed"), "{details}");
}

#[tokio::test]
async fn cancel_stops_running_operations() {
    let server = Server::start(|_, _| {
        Reply::json(200, r#"{"ProgressEvent":{"OperationStatus":"IN_PROGRESS","RequestToken":"t","Identifier":"q-1"}}"#)
    })
    .await;
    let provider = std::sync::Arc::new(provider());
    provider.configure(configure(&server.url, json!({}))).await.unwrap();
    let create =
        pb::CreateRequest { urn: URN.to_owned(), properties: structure(json!({"name": "q"})), ..Default::default() };
    let running = tokio::spawn({
        let provider = provider.clone();
        async move { provider.create(Request::new(create)).await }
    });
    while server.count("getresourcerequeststatus") == 0 {
        tokio::task::yield_now().await;
    }
    assert_eq!(provider.inflight().names(), [format!("Create of {URN}")]);
    let canceled = std::time::Instant::now();
    provider.cancel(Request::new(())).await.unwrap();
    provider.cancel(Request::new(())).await.unwrap();
    let status = running.await.unwrap().unwrap_err();
    assert!(canceled.elapsed() < CANCEL_TIMEOUT, "took {:?}", canceled.elapsed());
    // The identifier is not lost.
    assert!(String::from_utf8_lossy(status.details()).contains("ErrorResourceInitFailed"), "{status:?}");
    assert_eq!(server.count("cancelresourcerequest"), 1);
}

#[tokio::test]
async fn denial_without_an_action_points_to_the_manual() {
    let server = Server::start(|_, _| {
        Reply::json(400, r#"{"__type":"AccessDeniedException","Message":"User is not authorized"}"#)
    })
    .await;
    let provider = provider();
    provider.configure(configure(&server.url, json!({}))).await.unwrap();
    let create =
        pb::CreateRequest { urn: URN.to_owned(), properties: structure(json!({"name": "q"})), ..Default::default() };
    assert_eq!(
        rejected(provider.create(Request::new(create)).await).1,
        "creating resource: CreateResource failed with \"AccessDeniedException\": User is not authorized\n  \
         type: AWS::Test::Thing, request id: id-1, region: us-east-1\n  more: run `pulumi-resource-aws-native explain \
         E34` (errors.md)"
    );
}

#[tokio::test]
async fn cancel_stops_waiting_for_an_unresponsive_engine() {
    // Connections succeed but never get a response.
    let engine = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = engine.local_addr().unwrap().to_string();
    let catalog = Catalog { resource: find, ..Catalog::EMPTY };
    let provider = Provider::new(catalog, EngineClient::attached(&address), &CancellationToken::new(), |_| None);
    let provider = std::sync::Arc::new(provider);
    let news = structure(json!({"name": "q", "sizes": ["a", "b", "c", "d"]}));
    let check = pb::CheckRequest { urn: URN.to_owned(), news, ..Default::default() };
    let running = tokio::spawn({
        let provider = provider.clone();
        async move { provider.check(Request::new(check)).await }
    });
    engine.accept().await.unwrap();
    let canceled = std::time::Instant::now();
    provider.cancel(Request::new(())).await.unwrap();
    assert!(running.await.unwrap().unwrap().into_inner().failures.is_empty());
    assert!(canceled.elapsed() < CANCEL_TIMEOUT, "took {:?}", canceled.elapsed());
}
