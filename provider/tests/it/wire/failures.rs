//! Reported failure scenarios, through the gRPC service and real HTTP.

use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use serde_json::json;
use tonic::{Code, Request};

use super::server::{Reply, Server};
use super::service::{URN, configure, provider, structure};

fn create() -> Request<pb::CreateRequest> {
    let properties = structure(json!({"name": "orders"}));
    Request::new(pb::CreateRequest { urn: URN.to_owned(), properties, ..Default::default() })
}

#[tokio::test]
async fn name_collision_records_no_state() {
    let failed = r#"{"ProgressEvent":{"OperationStatus":"FAILED","RequestToken":"t","Identifier":"orders",
        "ErrorCode":"AlreadyExists","StatusMessage":"orders is taken"}}"#;
    let server = Server::start(move |_, _| Reply::json(200, failed)).await;
    let provider = provider();
    provider.configure(configure(&server.url, json!({}))).await.unwrap();
    let status = provider.create(create()).await.unwrap_err();
    assert_eq!(status.code(), Code::AlreadyExists);
    assert!(status.details().is_empty(), "nothing may get into the state");
    assert_eq!(server.count("getresource"), 0);
    let text = status.message();
    assert!(text.contains("\"AlreadyExists\": orders is taken") && text.contains("identifier: orders"), "{text}");
    assert!(text.contains("next step: find out who has the name") && !text.contains("'orders'"), "{text}");
}

#[tokio::test]
async fn access_denied_names_the_caller() {
    const IDENTITY: &str = "<GetCallerIdentityResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\">\
        <GetCallerIdentityResult><Account>111122223333</Account><Arn>arn:aws:iam::111122223333:user/u</Arn>\
        </GetCallerIdentityResult></GetCallerIdentityResponse>";
    let server = Server::start(|target, _| match target {
        "getcalleridentity" => Reply { content_type: "text/xml", ..Reply::json(200, IDENTITY) },
        _ => Reply::json(400, r#"{"__type":"AccessDeniedException","Message":"no"}"#),
    })
    .await;
    let provider = provider();
    provider.configure(configure(&server.url, json!({"skipCredentialsValidation": "false"}))).await.unwrap();
    let status = provider.create(create()).await.unwrap_err();
    assert_eq!(status.code(), Code::PermissionDenied);
    let facts = "region: us-east-1, account: 111122223333, caller: arn:aws:iam::111122223333:user/u\n  more: ";
    assert!(status.message().contains(facts), "{}", status.message());
}

#[tokio::test]
async fn handler_access_denied_names_the_action() {
    let failed = r#"{"ProgressEvent":{"OperationStatus":"FAILED","RequestToken":"t-1","ErrorCode":"AccessDenied",
        "StatusMessage":"User is not authorized to perform: test:CreateThing"}}"#;
    let server = Server::start(move |_, _| Reply::json(200, failed)).await;
    let provider = provider();
    provider.configure(configure(&server.url, json!({}))).await.unwrap();
    let status = provider.create(create()).await.unwrap_err();
    assert_eq!(status.code(), Code::PermissionDenied);
    assert_eq!(
        status.message(),
        "creating resource: operation CREATE failed with \"AccessDenied\": User is not authorized to perform: \
         test:CreateThing\n  type: AWS::Test::Thing, request token: t-1, request id: id-1, region: us-east-1\n  \
         next step: grant the identity that AWS names the IAM action test:CreateThing; `pulumi-resource-aws-native \
         explain aws-native:test:Thing` lists all that it needs\n  more: run `pulumi-resource-aws-native explain \
         E34` (errors.md)"
    );
}

/// The error describes the running request and how to resume it. After Cancel, the provider only cancels the request
/// and reads the resource.
#[tokio::test]
async fn canceled_create_reports_how_to_resume() {
    let server = Server::start(|target, _| match target {
        "getresource" => Reply::json(400, r#"{"__type":"ResourceNotFoundException","Message":"not yet"}"#),
        _ => Reply::json(
            200,
            r#"{"ProgressEvent":{"OperationStatus":"IN_PROGRESS","RequestToken":"t-1","Identifier":"q-1"}}"#,
        ),
    })
    .await;
    let provider = provider();
    provider.configure(configure(&server.url, json!({}))).await.unwrap();

    let cancel = async {
        while server.count("getresourcerequeststatus") == 0 {
            tokio::task::yield_now().await;
        }
        let polls = server.count("getresourcerequeststatus");
        provider.cancel(Request::new(())).await.unwrap();
        polls
    };
    let (response, polls) = tokio::join!(provider.create(create()), cancel);

    let status = response.unwrap_err();
    assert_eq!(
        status.message(),
        "creating resource: operation CREATE was canceled while it was running; it may still finish\n  type: \
         AWS::Test::Thing, identifier: q-1, request token: t-1, region: us-east-1\n  next step: run the command \
         again; the resource is in the state and will be refreshed first\n  more: run \
         `pulumi-resource-aws-native explain E39` (errors.md)"
    );
    assert!(String::from_utf8_lossy(status.details()).contains("ErrorResourceInitFailed"));
    assert_eq!(server.count("createresource"), 1);
    assert_eq!(server.count("cancelresourcerequest"), 1);
    assert_eq!(server.count("getresourcerequeststatus"), polls, "polling must stop");
    assert!(provider.inflight().shutdown_warnings().is_empty());

    // No new operation starts.
    let late = provider.create(create()).await.unwrap_err();
    assert!(late.message().contains("operation CREATE was canceled before it started"), "{}", late.message());
    assert_eq!(server.count("createresource"), 1);
}

#[tokio::test]
async fn timeout_reports_type_resource_request_and_status() {
    let server = Server::start(|target, _| {
        Reply::json(
            200,
            match target {
                "getresource" => r#"{"ResourceDescription":{"Properties":"{\"Name\":\"orders\"}"}}"#,
                _ => r#"{"ProgressEvent":{"OperationStatus":"IN_PROGRESS","RequestToken":"t-1","Identifier":"q-1"}}"#,
            },
        )
    })
    .await;
    let provider = provider();
    provider.configure(configure(&server.url, json!({}))).await.unwrap();
    let request = pb::CreateRequest { timeout: 1.0, ..create().into_inner() };
    let status = provider.create(Request::new(request)).await.unwrap_err();
    let text = status.message();
    assert!(text.contains("did not finish within 1 s (last status IN_PROGRESS)"), "{text}");
    assert!(text.contains("type: AWS::Test::Thing, identifier: q-1, request token: t-1, region: us-east-1"), "{text}");
    assert_eq!(server.count("cancelresourcerequest"), 1);
    assert!(String::from_utf8_lossy(status.details()).contains("ErrorResourceInitFailed"));
}

#[tokio::test]
async fn a_rejected_update_explains_how_to_replace() {
    for (code, message, suggested) in [
        ("InvalidRequest", "Volume properties other than type, size and IOPS cannot be updated.", true),
        ("GeneralServiceException", "The size cannot be modified", true),
        ("InvalidRequest", "The parameter iops is not supported for gp2 volumes.", false),
        ("AlreadyExists", "The zone is immutable", true),
        ("AccessDenied", "no", false),
        ("ServiceLimitExceeded", "too large", false),
    ] {
        let failed =
            json!({"ProgressEvent": {"OperationStatus": "FAILED", "ErrorCode": code, "StatusMessage": message}});
        let server = Server::start(move |target, _| match target {
            "getresource" => Reply::json(200, super::server::MODEL),
            _ => Reply::json(200, failed.to_string()),
        })
        .await;
        let provider = provider();
        provider.configure(configure(&server.url, json!({}))).await.unwrap();
        let (olds, news) = (structure(json!({})), structure(json!({"sizes": ["L"]})));
        let request = pb::UpdateRequest { urn: URN.to_owned(), id: "q-1".to_owned(), olds, news, ..Default::default() };
        let status = provider.update(Request::new(request)).await.unwrap_err();
        // The type is not reviewed, so a forced replacement may lose data.
        let hints = ["declare a second resource", "--replace"].map(|hint| status.message().contains(hint));
        assert_eq!(hints, [suggested, false], "{}", status.message());
    }
}
