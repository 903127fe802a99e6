//! Validation in Configure.

use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use serde_json::json;
use tonic::{Code, Request};

use super::server::{Reply, Server};
use super::service::{configure, plain, provider, rejected, structure};

#[tokio::test]
async fn accepts_valid_and_rejects_invalid_configurations() {
    let provider = provider();
    let news = |json| pb::CheckRequest { news: structure(json), ..Default::default() };
    let good = json!({"region": "eu-west-1", "version": "1.0.0"});
    let response = provider.check_config(Request::new(news(good.clone()))).await.unwrap().into_inner();
    assert_eq!((plain(&response.inputs), response.failures.len()), (good, 0));
    let response = provider
        .check_config(Request::new(news(json!({"regoin": "x", "strictValidation": true}))))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(response.failures[0].reason, "unknown configuration key \"regoin\"; did you mean \"region\"?");
    assert!(response.inputs.is_none());

    let diff = pb::DiffRequest {
        olds: structure(json!({"region": "a", "profile": "p"})),
        news: structure(json!({"region": "b", "profile": "p"})),
        ..Default::default()
    };
    let diff = provider.diff_config(Request::new(diff)).await.unwrap().into_inner();
    assert_eq!((diff.replaces, diff.diffs), (vec![], vec!["region".to_owned()]));
    assert!(diff.has_detailed_diff);

    let (code, text) = rejected(provider.configure(Request::new(Default::default())).await);
    assert_eq!(code, Code::InvalidArgument);
    assert!(text.starts_with("no AWS region is set: ") && text.contains("the AWS profile `default`"), "{text}");

    let same = || configure("http://127.0.0.1:9", json!({}));
    provider.configure(same()).await.unwrap();
    provider.configure(same()).await.unwrap();
    let other = configure("http://127.0.0.1:9", json!({"region": "eu-west-1"}));
    assert_eq!(rejected(provider.configure(other).await).0, Code::FailedPrecondition);
}

#[tokio::test]
async fn the_account_guard_holds_even_without_validation() {
    const IDENTITY: &str = "<GetCallerIdentityResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\">\
        <GetCallerIdentityResult><Account>111122223333</Account></GetCallerIdentityResult></GetCallerIdentityResponse>";
    let server = Server::start(|_, _| Reply { content_type: "text/xml", ..Reply::json(200, IDENTITY) }).await;
    let guarded = |lists| configure(&server.url, lists);
    let response = provider().configure(guarded(json!({"forbiddenAccountIds": ["111122223333"]}))).await;
    assert_eq!(
        rejected(response),
        (
            Code::PermissionDenied,
            "forbidden account ID (111122223333): it is listed in `aws-native:forbiddenAccountIds`; use \
             credentials for another account, or remove it from the list"
                .to_owned()
        )
    );
    let response = provider().configure(guarded(json!({"allowedAccountIds": "[\"1\"]"}))).await;
    assert_eq!(
        rejected(response).1,
        "account ID not allowed (111122223333): it is not listed in `aws-native:allowedAccountIds`; use \
         credentials for a listed account, or add it to the list"
    );
    provider().configure(guarded(json!({"allowedAccountIds": [], "forbiddenAccountIds": ["1"]}))).await.unwrap();
    assert_eq!(server.count("getcalleridentity"), 3);
    provider().configure(guarded(json!({}))).await.unwrap();
    assert_eq!(server.count("getcalleridentity"), 3);
}

#[tokio::test]
async fn every_warning_of_a_call_is_shown_in_one_message() {
    use protocol::engine::EngineClient;
    use provider::catalog::Catalog;
    use provider::rpc::Provider;

    let engine = crate::support::engine::RecordingEngine::default();
    let address = engine.listen().await;
    let catalog =
        Catalog { resource: generated::resource, schema: crate::support::calls::embedded_schema, ..Catalog::EMPTY };
    let cancel = tokio_util::sync::CancellationToken::new();
    let provider = Provider::new(catalog, EngineClient::attached(&address), &cancel, |_| None);
    provider.configure(configure(&format!("http://{address}"), json!({}))).await.unwrap();

    let tags = Vec::from_iter((0..30).map(|index| json!({"key": format!("k{index}"), "value": "v".repeat(300)})));
    let urn = "urn:pulumi:dev::shop::aws-native:logs:LogGroup::logs".to_owned();
    let request = pb::CheckRequest { urn, news: structure(json!({"tags": tags})), ..Default::default() };
    provider.check(Request::new(request)).await.unwrap();

    let logs = engine.take();
    let [log] = &logs[..] else { panic!("{logs:?}") };
    assert!((0..30).all(|index| log.message.contains(&format!("tags[{index}]"))), "{}", log.message);
}
