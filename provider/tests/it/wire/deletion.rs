//! Deletions that fail, and deletions that must be skipped.

use lifecycle::cloud::{CloudControl as _, RecordedCreate};
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use serde_json::json;
use tonic::Request;

use super::script::{HOUR, Harness, operation};
use super::server::{DONE, MODEL, Reply, Server};
use super::service::{URN, configure, provider, structure};

#[tokio::test(start_paused = true)]
async fn a_failed_deletion_succeeds_if_the_resource_is_gone() {
    for failure in ["IN_PROGRESS\nstatus FAILED/InvalidRequest#bad", "!GeneralServiceException#bad"] {
        for (read, deleted) in
            [("!ResourceNotFoundException", true), ("{}", false), ("?", false), ("!AccessDenied", false)]
        {
            let harness = Harness::new(&format!("delete {failure}\nget {read}"), 25);
            let error = harness.client.delete(&operation(HOUR), "q-1", RecordedCreate::default()).await.err();
            assert_eq!(error.is_none(), deleted, "{failure} {read}");
            assert!(error.is_none_or(|error| error.message.contains(": bad")));
            harness.calls();
        }
    }
}

#[tokio::test]
async fn a_replacement_with_the_old_identifier_is_not_deleted() {
    const ENGINE: Option<&str> = Some("6f1c0b1e-5d0a-4c53-9d55-0d1f6d3b7a11");
    for (provider_id, steps, deletions) in [
        (None, "diff create delete", 0),
        (None, "diff create delete delete", 1),
        (None, "diff delete create delete", 2),
        (None, "create delete", 1),
        // `--replace` and a renamed resource have no Diff.
        (ENGINE, "create delete", 0),
        (ENGINE, "create delete-renamed", 0),
        (ENGINE, "create delete-other", 1),
        (ENGINE, "create configure delete", 1),
    ] {
        let server =
            Server::start(|target, _| Reply::json(200, if target == "getresource" { MODEL } else { DONE })).await;
        let provider = provider();

        for step in std::iter::once("configure").chain(steps.split(' ')) {
            let urn = if step == "delete-renamed" { format!("{URN}-old") } else { URN.to_owned() };
            let id = if step == "delete-other" { "q-0" } else { "q-1" }.to_owned();
            let properties = structure(json!({"name": "q"}));
            match step {
                "configure" => {
                    let mut request = configure(&server.url, json!({"protectData": false}));
                    request.get_mut().id = provider_id.map(str::to_owned);
                    provider.configure(request).await.map(drop)
                }
                "diff" => {
                    let request =
                        pb::DiffRequest { urn, id, olds: properties.clone(), news: properties, ..Default::default() };
                    provider.diff(Request::new(request)).await.map(drop)
                }
                "create" => provider
                    .create(Request::new(pb::CreateRequest { urn, properties, ..Default::default() }))
                    .await
                    .map(drop),
                _ => provider.delete(Request::new(pb::DeleteRequest { urn, id, ..Default::default() })).await.map(drop),
            }
            .unwrap();
        }

        assert_eq!(server.count("deleteresource"), deletions, "{provider_id:?} {steps}");
    }
}
