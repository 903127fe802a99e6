//! The identifier that a read records.

use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use serde_json::json;
use tonic::Request;

use super::server::{MODEL, Reply, Server};
use super::service::{URN, configure, provider, structure};

#[tokio::test]
async fn an_import_records_the_primary_identifier_and_a_refresh_keeps_the_id() {
    const JSON_ID: &str = r#"{"Name":"q-1"}"#;
    let server = Server::start(|_, _| Reply::json(200, MODEL)).await;
    let provider = provider();
    provider.configure(configure(&server.url, json!({}))).await.unwrap();
    for (inputs, expected) in [(None, "q-1"), (structure(json!({"name": "q-1"})), JSON_ID)] {
        let request = pb::ReadRequest { urn: URN.to_owned(), id: JSON_ID.to_owned(), inputs, ..Default::default() };
        assert_eq!(provider.read(Request::new(request)).await.unwrap().into_inner().id, expected);
    }
}
