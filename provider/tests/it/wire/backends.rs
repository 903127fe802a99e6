//! Which runs share a journal: SST has a new backend for each run, and elsewhere another backend is another stack.

use std::cell::RefCell;
use std::collections::HashMap;

use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::{Value as Json, json};
use tokio_util::sync::CancellationToken;
use tonic::Request;

use super::server::{Reply, Server};
use super::service::{configure, structure};

thread_local! {
    static VARIABLES: RefCell<HashMap<&'static str, String>> = RefCell::default();
}

/// `SST_SERVER`, the backend, and the provider's id.
type Run = (Option<&'static str>, &'static str, &'static str);

const SST: Option<&str> = Some("http://127.0.0.1:13557");

/// Whether the second run repeats the client token of a create that the first has left open.
async fn resumes(first: Run, second: Run) -> bool {
    let journal = tempfile::tempdir().unwrap();
    // Without a request token or an identifier, a create stays open.
    let server = Server::start(|_, _| Reply::json(200, r#"{"ProgressEvent":{"OperationStatus":"IN_PROGRESS"}}"#)).await;
    for (sst, backend, id) in [first, second] {
        let variables = [
            ("PULUMI_AWS_NATIVE_JOURNAL", journal.path().to_str()),
            ("PULUMI_BACKEND_URL", Some(backend)),
            ("SST_SERVER", sst),
        ];
        VARIABLES.set(variables.into_iter().filter_map(|(name, value)| Some((name, value?.to_owned()))).collect());
        let variable = |name: &str| VARIABLES.with_borrow(|variables| variables.get(name).cloned());
        let catalog = Catalog { resource: generated::resource, ..Catalog::EMPTY };
        let provider = Provider::new(catalog, EngineClient::detached(), &CancellationToken::new(), variable);
        let mut request = configure(&server.url, json!({}));
        request.get_mut().id = Some(id.to_owned());
        provider.configure(request).await.unwrap();

        let create = pb::CreateRequest {
            urn: "urn:pulumi:dev::shop::aws-native:ec2:Vpc::main".to_owned(),
            properties: structure(json!({"cidrBlock": "10.0.0.0/16"})),
            ..Default::default()
        };
        provider.create(Request::new(create)).await.unwrap_err();
    }

    let creates = server.seen().into_iter().filter(|seen| seen.target == "createresource");
    let tokens = Vec::from_iter(creates.map(|seen| seen.body.parse::<Json>().unwrap()["ClientToken"].clone()));
    assert_eq!(tokens.len(), 2);
    tokens[0] == tokens[1]
}

#[tokio::test]
async fn sst_resumes_in_another_backend_only_with_the_same_known_provider() {
    let unknown = value::Unknown::String.sentinel();
    for (first, second, expected) in [("a", "a", true), ("a", "b", false), ("", "", false), (unknown, unknown, false)] {
        assert_eq!(resumes((SST, "file:///1", first), (SST, "file:///2", second)).await, expected, "{first} {second}");
    }
}

#[tokio::test]
async fn copied_state_resumes_nothing_outside_sst() {
    for (first, second) in [(None, None), (Some(""), Some("")), (SST, None), (None, SST)] {
        assert!(!resumes((first, "file:///1", "a"), (second, "file:///2", "a")).await, "{first:?} {second:?}");
    }
}

/// Releases up to 1.85.1006 stored every entry as a run outside SST does.
#[tokio::test]
async fn entry_under_the_key_with_the_backend_is_still_resumed() {
    for sst in [None, SST] {
        assert!(resumes((None, "file:///1", "a"), (sst, "file:///1", "a")).await, "{sst:?}");
    }
}
