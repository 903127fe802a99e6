//! Updates with an unknown outcome, through the gRPC service.

use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use protocol::status::Detail;
use serde_json::{Value as Json, json};
use tonic::{Code, Request};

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
