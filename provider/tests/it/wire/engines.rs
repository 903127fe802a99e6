//! Which callers get the warning about an old engine.

use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::json;
use tokio_util::sync::CancellationToken;
use tonic::Request;

use super::service::configure;
use crate::support::engine::RecordingEngine;

const GO: &str = "grpc-go/1.63.2";

/// Returns how many warnings a caller gets that configures the provider twice.
async fn warnings(user_agent: &str, handshake: Option<pb::ProviderHandshakeRequest>, has_id: bool) -> usize {
    let engine = RecordingEngine::default();
    let address = engine.listen().await;
    let catalog = Catalog::EMPTY;
    let provider = Provider::new(catalog, EngineClient::attached(&address), &CancellationToken::new(), |_| None);
    if let Some(handshake) = handshake {
        provider.handshake(Request::new(handshake)).await.unwrap();
    }
    for _ in 0..2 {
        let mut request = configure(&format!("http://{address}"), json!({}));
        request.metadata_mut().insert("user-agent", user_agent.parse().unwrap());
        if has_id {
            request.get_mut().id = Some(value::Unknown::String.sentinel().to_owned());
        }
        provider.configure(request).await.unwrap();
    }
    engine.take().iter().filter(|log| log.message.contains("this Pulumi CLI is older than")).count()
}

fn handshake(supports_refresh_before_update: bool, supports_views: bool) -> Option<pb::ProviderHandshakeRequest> {
    Some(pb::ProviderHandshakeRequest { supports_refresh_before_update, supports_views, ..Default::default() })
}

#[tokio::test]
async fn only_an_old_engine_is_warned_and_only_once() {
    for (caller, user_agent, handshake, has_id, expected) in [
        ("3.125", GO, None, false, 1),
        ("3.143", GO, handshake(false, false), false, 1),
        ("3.154", GO, handshake(false, false), true, 1),
        ("3.175", GO, handshake(true, false), true, 0),
        ("an attached engine without refresh before update", GO, handshake(false, true), true, 0),
        ("a Rust client", "tonic/0.14", None, false, 0),
        ("a Python client", "grpc-python/1.70.0 grpc-c/45.0.0", handshake(false, false), false, 0),
    ] {
        assert_eq!(warnings(user_agent, handshake, has_id).await, expected, "{caller}");
    }
}
