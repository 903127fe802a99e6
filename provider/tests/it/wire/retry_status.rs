//! The status lines of retries.

use lifecycle::cloud::{CloudControl as _, Operation, RecordedCreate};
use lifecycle::diagnostics::Secrets;
use lifecycle::state::Outline;
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::json;
use tokio::time::{Duration, timeout};
use tokio_util::sync::CancellationToken;
use tonic::Request;
use value::Value;

use crate::support::engine::RecordingEngine;
use crate::support::models;
use crate::support::server::{Reply, Server};
use crate::wire::script::{HOUR, Harness, operation};
use crate::wire::service::{URN, configure, structure};

#[tokio::test(start_paused = true)]
async fn first_retry_shows_the_message_and_the_limit_at_once() {
    for (failure, max_attempts, expected) in [
        ("InvalidRequest+5#r cannot be assumed", 25, "r cannot be assumed (InvalidRequest); retrying for up to 89 s"),
        ("ServiceInternalError+5#oops", 25, "oops (ServiceInternalError); retrying for up to 89 s"),
        ("ServiceInternalError+5", 2, "ServiceInternalError; retrying for up to 1 more attempt"),
        (
            "InvalidRequest+5#retry later",
            3,
            "retry later (InvalidRequest); retrying for up to 299 s or 2 more attempts",
        ),
    ] {
        // The read that must precede the retry does not respond.
        let harness = Harness::new(&format!("create IN_PROGRESS@q+1\nstatus FAILED/{failure}\nget ..."), max_attempts);
        let (operation, desired) = (operation(HOUR), json!({"QueueName": "q"}));
        assert!(
            timeout(Duration::from_millis(1010), harness.client.create(&operation, &desired, &Outline::default()))
                .await
                .is_err()
        );
        assert_eq!(harness.notices(), [expected]);
    }
}

#[tokio::test(start_paused = true)]
async fn later_statuses_repeat_the_cause_without_secrets() {
    let inputs = [("password".to_owned(), Value::secret(Value::from("hunter22")))].into_iter().collect();
    let secrets = Secrets::of([&inputs]);
    let script = "delete IN_PROGRESS+1\nstatus FAILED/ResourceConflict+2#hunter22 is \t busy\n\
                  delete IN_PROGRESS+20\nstatus IN_PROGRESS+4\nstatus IN_PROGRESS+1#emptying\nstatus SUCCESS";
    for (secrets, cause, count) in
        [(Some(&secrets), "[secret] is busy (ResourceConflict)", 3), (None, "ResourceConflict", 2)]
    {
        let harness = Harness::new(script, 25);
        harness
            .client
            .delete(&Operation { secrets, ..operation(HOUR) }, "q-1", RecordedCreate::default())
            .await
            .unwrap();
        let lines = [
            format!("{cause}; retrying for up to 29 s"),
            format!("{cause}; retrying: delete has been IN_PROGRESS for 23 s"),
            format!("{cause}; retrying: emptying"),
        ];
        assert_eq!(harness.notices(), lines[..count]);
    }
}

fn find(_token: &str) -> Option<metadata::view::Resource> {
    use metadata::model::Type;
    static THING: std::sync::OnceLock<metadata::view::Resource> = std::sync::OnceLock::new();
    Some(*THING.get_or_init(|| {
        models::resource(|model| model.properties.push(models::prop("variables", models::map(Type::String))))
    }))
}

async fn provider(server: &Server) -> (Provider, RecordingEngine) {
    let engine = RecordingEngine::default();
    let client = EngineClient::attached(&engine.listen().await);
    let provider =
        Provider::new(Catalog { resource: find, ..Catalog::EMPTY }, client, &CancellationToken::new(), |_| None);
    // This is also the default, but it counts as explicit.
    provider.configure(configure(&server.url, json!({"maxRetries": 25}))).await.unwrap();
    (provider, engine)
}

/// Returns the first status of a create to which Cloud Control always gives this response.
async fn first_status(reply: Reply) -> String {
    let respond = move |target: &str, _| if target.contains("resource") { reply.clone() } else { Reply::json(403, "") };
    let server = Server::start(respond).await;
    let (provider, engine) = provider(&server).await;
    let secret = json!({"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "value": {"key-canary": "value-canary"}});
    let create = pb::CreateRequest {
        urn: URN.to_owned(),
        properties: structure(json!({"variables": secret})),
        ..Default::default()
    };
    let status = async {
        loop {
            if let Some(line) = engine.take().into_iter().find(|line| line.ephemeral && line.urn == URN) {
                return line.message;
            }
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    };
    tokio::select! {
        result = provider.create(Request::new(create)) => panic!("no status before {result:?}"),
        status = status => status,
    }
}

#[tokio::test]
async fn engine_gets_the_cause_of_a_retried_call_or_operation() {
    const MESSAGE: &str = "bad\nkey-canary=value-canary";
    let error = |status, code: &str| Reply::json(status, json!({"__type": code, "Message": MESSAGE}).to_string());
    let event = json!({"ProgressEvent": {
        "OperationStatus": "FAILED", "RequestToken": "t", "ErrorCode": "ServiceInternalError", "StatusMessage": MESSAGE,
    }});
    let call = "retrying CreateResource for up to 24 more attempts";
    for (reply, limit, code) in [
        (error(500, "ServiceInternalErrorException"), call, "ServiceInternalErrorException"),
        (error(400, "com.amazon#ThrottlingException"), call, "ThrottlingException"),
        (Reply::json(200, event.to_string()), "retrying for up to 24 more attempts", "ServiceInternalError"),
    ] {
        assert_eq!(first_status(reply).await, format!("bad [secret]=[secret] ({code}); {limit}"));
    }
}

#[tokio::test]
async fn success_replaces_the_status_of_a_retry() {
    let event = |status: &str| {
        let event = json!({"OperationStatus": status, "RequestToken": "t", "ErrorCode": "Throttling"});
        Reply::json(200, json!({"ProgressEvent": event}).to_string())
    };
    for (first, is_retried) in [(Reply::json(500, "{}"), true), (event("FAILED"), true), (event("SUCCESS"), false)] {
        let server = Server::start(move |target, before| match (target, before) {
            ("deleteresource", 0) => first.clone(),
            ("deleteresource", _) => event("SUCCESS"),
            ("getresourcerequeststatus", _) => event("FAILED"),
            _ => Reply::json(403, ""),
        })
        .await;
        let (provider, engine) = provider(&server).await;
        let delete = pb::DeleteRequest {
            urn: URN.to_owned(),
            id: "q".to_owned(),
            properties: structure(json!({})),
            ..Default::default()
        };
        provider.delete(Request::new(delete)).await.unwrap();
        let last = engine.take().into_iter().rfind(|line| line.ephemeral).map(|line| line.message);
        assert_eq!(last.as_deref(), if is_retried { Some("succeeded after retrying") } else { None });
    }
}
