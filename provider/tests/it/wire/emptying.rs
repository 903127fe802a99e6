//! Failures of S3 and STS while a bucket is emptied, and the hooks that prevent the emptying.

use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::json;
use tokio_util::sync::CancellationToken;
use tonic::Request;

use super::server::{Reply, Server};
use super::service::{configure, provider, rejected, structure};

const ACCOUNT: &str = "<GetCallerIdentityResponse><GetCallerIdentityResult><Account>111122223333</Account>\
                       </GetCallerIdentityResult></GetCallerIdentityResponse>";
const DENIED: &str = "<ErrorResponse><Error><Code>AccessDenied</Code><Message>no</Message></Error></ErrorResponse>";
const DONE: &str = r#"{"ProgressEvent":{"OperationStatus":"SUCCESS","Identifier":"files"}}"#;
const RUNNING: &str = r#"{"ProgressEvent":{"OperationStatus":"IN_PROGRESS","RequestToken":"t-1"}}"#;
const NOT_EMPTY: &str = r#"{"ProgressEvent":{"OperationStatus":"FAILED","ErrorCode":"GeneralServiceException",
    "StatusMessage":"The bucket you tried to delete is not empty"}}"#;

/// Creates and deletes a bucket with `forceDestroy`. S3 sends `responses` in order, each with status 200. Returns the
/// error and the bodies of the requests to S3.
async fn destroy(sts: (u16, &'static str), responses: &'static [&'static str]) -> (Option<String>, Vec<String>) {
    destroy_after(NOT_EMPTY.to_owned(), sts, responses).await
}

/// Like [`destroy`]. `rejection` is the status of the first delete; only a poll can report hooks.
async fn destroy_after(
    rejection: String,
    sts: (u16, &'static str),
    responses: &'static [&'static str],
) -> (Option<String>, Vec<String>) {
    let server = Server::start(move |target, before| match (target, before) {
        ("getcalleridentity", _) => Reply::json(sts.0, sts.1),
        ("getresource", 0) => Reply::json(400, r#"{"__type":"ResourceNotFoundException"}"#),
        ("getresource", _) => {
            Reply::json(200, r#"{"ResourceDescription":{"Properties":"{\"BucketName\":\"files\"}"}}"#)
        }
        ("deleteresource", 0) => Reply::json(200, RUNNING),
        ("getresourcerequeststatus", _) => Reply::json(200, rejection.clone()),
        ("", _) => Reply::json(200, responses[before]),
        _ => Reply::json(200, DONE),
    })
    .await;
    let catalog = Catalog { resource: generated::resource, ..Catalog::EMPTY };
    let provider = Provider::new(catalog, EngineClient::detached(), &CancellationToken::new(), |_| None);
    let settings = json!({"endpoints": {"cloudcontrol": server.url, "sts": server.url, "s3": server.url}});
    provider.configure(configure(&server.url, settings)).await.unwrap();
    let urn = "urn:pulumi:dev::p::aws-native:s3:Bucket::files".to_owned();
    let properties = structure(json!({"bucketName": "files", "forceDestroy": true}));
    let create = pb::CreateRequest { urn: urn.clone(), properties, ..Default::default() };
    let pb::CreateResponse { id, properties, .. } = provider.create(Request::new(create)).await.unwrap().into_inner();
    let deleted = provider.delete(Request::new(pb::DeleteRequest { urn, id, properties, ..Default::default() })).await;
    let bodies = server.seen().into_iter().filter(|request| request.target.is_empty()).map(|request| request.body);
    (deleted.err().map(|status| status.message().to_owned()), bodies.collect())
}

/// Like [`destroy`], if the first delete fails with `message` and with a failed hook in each of the `modes`.
async fn destroy_with_hooks(message: &str, modes: &[&str]) -> (Option<String>, Vec<String>) {
    let hook = |mode| json!({"HookTypeName": "Acme::Guard", "HookStatus": "HOOK_COMPLETE_FAILED", "FailureMode": mode});
    let event = json!({"OperationStatus": "FAILED", "ErrorCode": "GeneralServiceException", "StatusMessage": message});
    let rejection = json!({"ProgressEvent": event, "HooksProgressEvent": Vec::from_iter(modes.iter().map(hook))});
    destroy_after(rejection.to_string(), (200, ACCOUNT), &["<Uploads/>", "<Versions/>"]).await
}

#[tokio::test]
async fn failed_hook_in_mode_fail_prevents_the_emptying() {
    let (error, bodies) = destroy_with_hooks("The bucket you tried to delete is not empty", &["WARN", "FAIL"]).await;
    assert!(error.unwrap().contains("Acme::Guard"));
    assert_eq!(bodies, [""; 0]);
}

#[tokio::test]
async fn failed_hook_that_only_the_status_message_reports_prevents_the_emptying() {
    let message = "The following hook(s) failed: [Acme::Guard]. The bucket you tried to delete is not empty";
    let (error, bodies) = destroy_with_hooks(message, &[]).await;
    assert!(error.unwrap().contains(message));
    assert_eq!(bodies, [""; 0]);
}

#[tokio::test]
async fn failed_hook_in_mode_warn_lets_the_emptying_run() {
    let (error, bodies) = destroy_with_hooks("The bucket you tried to delete is not empty", &["WARN"]).await;
    assert_eq!((error, bodies.len()), (None, 2));
}

#[tokio::test]
async fn responses_that_break_off_and_single_busy_keys_are_retried() {
    const BROKEN_OFF: &str = r#"<?xml version="1.0" encoding="UTF-8"?>"#;
    const RESPONSES: &[&str] = &[
        "<Uploads/>",
        BROKEN_OFF,
        "<Versions><Version><Key>a</Key><VersionId>1</VersionId></Version>\
         <Version><Key>b</Key><VersionId>2</VersionId></Version></Versions>",
        BROKEN_OFF,
        "<Result><Error><Key>b</Key><VersionId>2</VersionId><Code>SlowDown</Code></Error></Result>",
        "<Result/>",
        "<Versions/>",
    ];
    let (error, bodies) = destroy((200, ACCOUNT), RESPONSES).await;
    let sizes = Vec::from_iter(bodies.iter().map(|body| body.matches("<Object>").count()));
    assert_eq!((error, sizes), (None, vec![0, 0, 0, 2, 2, 1, 0]));
}

#[tokio::test]
async fn only_configure_advises_to_skip_the_lookup_of_the_account() {
    let (error, bodies) = destroy((403, DENIED), &[]).await;
    let error = error.unwrap();
    assert!(error.contains("sts:GetCallerIdentity; allow it") && !error.contains("skip"), "{error}");
    assert!(bodies.is_empty());

    let server = Server::start(|_, _| Reply::json(403, DENIED)).await;
    let validated = configure(&server.url, json!({"skipCredentialsValidation": "false"}));
    assert!(rejected(provider().configure(validated).await).1.contains("set skipCredentialsValidation"));
    let provider = provider();
    provider.configure(configure(&server.url, json!({}))).await.unwrap();
    let lookup = pb::InvokeRequest { tok: "aws-native:index:getAccountId".to_owned(), ..Default::default() };
    let (_, error) = rejected(provider.invoke(Request::new(lookup)).await);
    assert!(error.contains("sts:GetCallerIdentity; allow it") && !error.contains("skip"), "{error}");
}
