//! Updates with an unknown outcome.

use lifecycle::cloud::CloudControl as _;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use protocol::status::Detail;
use serde_json::{Value as Json, json};
use tokio::time::{Duration, sleep};
use tonic::{Code, Request};

use super::script::{Harness, operation};
use super::server::{Reply, Server};
use super::service::{URN, configure, plain, provider, structure};

/// A state with its checkpoint.
fn recorded(inputs: &Json) -> Option<bytes::Bytes> {
    let mut state = inputs.clone();
    state["__inputs"] = inputs.clone();
    structure(state)
}

#[tokio::test]
async fn interrupted_update_records_its_request_without_forcing_a_refresh() {
    let server = Server::start(|target, _| match target {
        "getresource" => Reply::json(200, r#"{"ResourceDescription":{"Properties":"{\"Name\":\"q\"}"}}"#),
        "updateresource" => Reply::json(
            200,
            r#"{"ProgressEvent":{"OperationStatus":"IN_PROGRESS","Identifier":"q","RequestToken":"t-1"}}"#,
        ),
        _ => Reply::json(400, r#"{"__type":"AccessDeniedException","Message":"no"}"#),
    })
    .await;

    for reads_first in [true, false] {
        let provider = provider();
        let handshake =
            pb::ProviderHandshakeRequest { supports_refresh_before_update: reads_first, ..Default::default() };
        provider.handshake(Request::new(handshake)).await.unwrap();
        provider.configure(configure(&server.url, json!({}))).await.unwrap();

        let old = json!({"name": "q"});
        let update = pb::UpdateRequest {
            urn: URN.to_owned(),
            id: "q".to_owned(),
            olds: recorded(&old),
            old_inputs: structure(old.clone()),
            news: structure(json!({"name": "q", "sizes": ["S"]})),
            ..Default::default()
        };
        let status = provider.update(Request::new(update)).await.unwrap_err();

        let Some(Detail::InitFailed(detail)) = protocol::status::detail(&status) else { panic!("{status:?}") };
        assert_eq!((status.code(), detail.id.as_str(), detail.refresh_before_update), (Code::Unknown, "q", false));
        assert!(detail.reasons[0].contains("request token: t-1"), "{:?}", detail.reasons);
        assert_eq!(plain(&detail.inputs), old);
        // The checkpoint claims nothing new, so it is right whether or not the engine refreshes first.
        let stored = plain(&detail.properties);
        assert_eq!(stored["__inputs"], old);
        assert_eq!(stored["__pending"], json!({"request": "t-1", "sent": {"sizes": false}}));
    }
}

#[tokio::test(start_paused = true)]
async fn canceled_update_reads_what_it_has_applied_and_returns_within_two_seconds() {
    for (script, deadline, has_model) in [
        ("update IN_PROGRESS+60\ncancel ok\nget ~900 {}", 60, true),
        // During the submission, the read after a success, and the read after a failure.
        ("update ...\nget {}", 60, true),
        ("update SUCCESS\nget ...\nget {}", 60, true),
        ("update IN_PROGRESS+1\nstatus FAILED/InvalidRequest\nget ~2500 {}", 60, true),
        // Every call takes as long as it may.
        ("update ~3399 IN_PROGRESS\ncancel ...\nget ...", 60, false),
        ("update IN_PROGRESS+60\ncancel ...\nget ...", 2, false),
        // A rejected request has applied nothing.
        ("update !ValidationException\nget ~3500 {}", 60, false),
    ] {
        let harness = Harness::new(script, 25);
        let (operation, patch) = (operation(Duration::from_secs(deadline)), json!([]));
        let cancel = async {
            sleep(Duration::from_secs(3)).await;
            harness.cancellation.cancel();
        };

        let (result, ()) = tokio::join!(harness.client.update(&operation, "q-1", &patch), cancel);
        assert_eq!(result.unwrap_err().model.is_some(), has_model, "{script}");
        assert!(harness.seconds() < 5.0, "{script}: {} s", harness.seconds());
        harness.calls();
    }
}
