//! Resuming a create through the gRPC service: the next provider reuses the generated name and finds the resource.

use std::sync::{Mutex, OnceLock};

use metadata::view::Resource;
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::check_request::AutonamingOptions;
use protocol::pulumirpc::check_request::autonaming_options::Mode;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::{Value as Json, json};
use tempfile::TempDir;
use tokio_util::sync::CancellationToken;
use tonic::Request;

use super::script::FILES_PER_JOURNAL;
use super::server::{Reply, Server};
use super::service::{configure, models, plain, structure};

const URN: &str = "urn:pulumi:dev::p::aws-native:test:Thing::q";

/// The shared journal directory.
fn folder() -> &'static TempDir {
    static FOLDER: OnceLock<TempDir> = OnceLock::new();
    FOLDER.get_or_init(|| tempfile::tempdir().unwrap())
}

/// Serializes the tests, because Configure reads the shared directory.
static SERIAL: Mutex<()> = Mutex::new(());

fn variable(name: &str) -> Option<String> {
    (name == "PULUMI_AWS_NATIVE_JOURNAL").then(|| folder().path().to_str().unwrap().to_owned())
}

fn find(token: &str) -> Option<Resource> {
    static THING: OnceLock<Resource> = OnceLock::new();
    let thing = THING.get_or_init(|| {
        models::resource(|model| {
            model.properties.push(models::prop("name", metadata::model::Type::String));
            model.primary_identifier = vec!["name".to_owned()];
            model.auto_name = Some(models::auto_name("name"));
        })
    });
    (token == "aws-native:test:Thing").then_some(*thing)
}

async fn provider(url: &str) -> Provider {
    let catalog = Catalog { resource: find, ..Catalog::EMPTY };
    let provider = Provider::new(catalog, EngineClient::detached(), &CancellationToken::new(), variable);
    provider.configure(configure(url, json!({}))).await.unwrap();
    provider
}

/// The name that Check generates.
async fn name(provider: &Provider, olds: Json, news: Json, proposed: Option<(&str, Mode)>) -> String {
    let check = pb::CheckRequest {
        urn: URN.to_owned(),
        olds: structure(olds),
        news: structure(news),
        autonaming: proposed
            .map(|(name, mode)| AutonamingOptions { proposed_name: name.to_owned(), mode: mode.into() }),
        ..Default::default()
    };
    let inputs = plain(&provider.check(Request::new(check)).await.unwrap().into_inner().inputs);
    inputs["name"].as_str().unwrap().to_owned()
}

fn create(name: &str) -> Request<pb::CreateRequest> {
    let properties = structure(json!({"name": name}));
    Request::new(pb::CreateRequest { urn: URN.to_owned(), properties, ..Default::default() })
}

#[tokio::test]
#[allow(clippy::await_holding_lock, reason = "the tests of this file wait for each other")]
async fn generated_name_is_reused_until_saved_to_state() {
    let _guard = SERIAL.lock();
    let server = Server::start(|target, before| {
        Reply::json(
            200,
            match target {
                // Without a request token or an identifier, the first create stays open.
                "createresource" if before == 0 => r#"{"ProgressEvent":{"OperationStatus":"IN_PROGRESS"}}"#,
                "createresource" => {
                    r#"{"ProgressEvent":{"OperationStatus":"SUCCESS","Identifier":"q","RequestToken":"t"}}"#
                }
                _ => r#"{"ResourceDescription":{"Properties":"{\"Name\":\"q\"}"}}"#,
            },
        )
    })
    .await;
    let none = || json!({});
    let first = provider(&server.url).await;
    let given = name(&first, none(), none(), None).await;
    first.create(create(&given)).await.unwrap_err();
    drop(first);

    let second = provider(&server.url).await;
    assert_eq!(name(&second, none(), none(), None).await, given);
    assert_eq!(name(&second, none(), none(), Some(("proposal", Mode::Propose))).await, given);
    // A name from the program, the state or the engine takes precedence.
    assert_eq!(name(&second, none(), json!({"name": "mine"}), None).await, "mine");
    assert_eq!(name(&second, json!({"name": "old"}), none(), None).await, "old");
    assert_eq!(name(&second, none(), none(), Some(("demand", Mode::Enforce))).await, "demand");
    assert_eq!(name(&second, none(), none(), None).await, given);
    second.create(create(&given)).await.unwrap();
    let token = |index: usize| {
        let creates: Vec<_> = server.seen().into_iter().filter(|seen| seen.target == "createresource").collect();
        serde_json::from_str::<Json>(&creates[index].body).unwrap()["ClientToken"].clone()
    };
    assert_eq!(token(0), token(1));

    // A call that carries the identifier: the state has the resource.
    let diff = pb::DiffRequest {
        urn: URN.to_owned(),
        id: "q".to_owned(),
        olds: structure(json!({"name": given})),
        news: structure(json!({"name": given})),
        ..Default::default()
    };
    second.diff(Request::new(diff.clone())).await.unwrap();
    assert_ne!(name(&second, none(), none(), None).await, given);

    // After an orderly end the name is not reused.
    let files = || std::fs::read_dir(folder().path()).unwrap().count();
    let other = name(&second, none(), none(), None).await;
    second.create(create(&other)).await.unwrap();
    assert_eq!(files(), FILES_PER_JOURNAL);
    second.cancel(Request::new(())).await.unwrap();
    drop(second);
    let third = provider(&server.url).await;
    assert_ne!(name(&third, none(), none(), None).await, other);
    assert_eq!(files(), FILES_PER_JOURNAL);
    // An alias may have renamed the resource by the time a call carries its identifier.
    third.diff(Request::new(pb::DiffRequest { urn: format!("{URN}-renamed"), ..diff })).await.unwrap();
    assert_eq!(files(), 0);
}

#[tokio::test]
#[allow(clippy::await_holding_lock, reason = "the tests of this file wait for each other")]
async fn early_refresh_does_not_forget_a_pending_create() {
    let _guard = SERIAL.lock();
    let server = Server::start(|target, before| match (target, before) {
        // The first provider loses the request; the second one finds it running, then done.
        ("createresource", _) | ("getresourcerequeststatus", 2) => Reply::json(
            200,
            r#"{"ProgressEvent":{"OperationStatus":"IN_PROGRESS","Identifier":"q","RequestToken":"t"}}"#,
        ),
        ("getresourcerequeststatus", 3..) => {
            Reply::json(200, r#"{"ProgressEvent":{"OperationStatus":"SUCCESS","Identifier":"q","RequestToken":"t"}}"#)
        }
        ("getresource", 0 | 1) => Reply::json(400, r#"{"__type":"ResourceNotFoundException"}"#),
        ("getresource", _) => Reply::json(200, r#"{"ResourceDescription":{"Properties":"{\"Name\":\"orders\"}"}}"#),
        _ => Reply::json(400, r#"{"__type":"AccessDeniedException","Message":"no"}"#),
    })
    .await;
    let first = provider(&server.url).await;
    let status = first.create(create("orders")).await.unwrap_err();
    let Some(protocol::status::Detail::InitFailed(detail)) = protocol::status::detail(&status) else {
        panic!("{status:?}")
    };
    assert!(detail.id == "q" && detail.refresh_before_update);
    first.cancel(Request::new(())).await.unwrap();
    drop(first);

    // The next run refreshes while its poll is denied, and again while the request is running.
    let second = provider(&server.url).await;
    let read = || {
        Request::new(pb::ReadRequest {
            urn: URN.to_owned(),
            id: "q".to_owned(),
            properties: detail.properties.clone(),
            inputs: detail.inputs.clone(),
            ..Default::default()
        })
    };
    for _ in 0..2 {
        assert!(second.read(read()).await.unwrap_err().message().contains("still be running (request token t)"));
    }
    // Once it has succeeded, a stale read does not drop the resource, and nothing is left to finish.
    let found = second.read(read()).await.unwrap().into_inner();
    assert_eq!((found.id.as_str(), plain(&found.properties).get("__pending")), ("q", None));
    assert_eq!((server.count("createresource"), std::fs::read_dir(folder().path()).unwrap().count()), (1, 0));
}
