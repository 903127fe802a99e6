//! Credentials that expire in AWS before they do by the local clock.

use std::sync::atomic::{AtomicUsize, Ordering};

use aws::cloud_control::client::Client;
use aws::cloud_control::sdk::SdkApi;
use futures_util::future::join_all;
use lifecycle::cloud::{CloudControl as _, CloudErrorKind};
use lifecycle::state::Outline;
use serde_json::json;

use super::http_responses::{RUNNING, client, configuration, operation};
use super::identity::role_credentials;
use super::server::{DONE, MODEL, ReceivedRequest, Reply, Server};

const ROLE: &str = r#"{"roleArn":"arn:aws:iam::111122223333:role/deploy"}"#;
const EXPIRED: &str = r#"{"__type":"ExpiredTokenException","message":"The security token is expired"}"#;

/// Starts an AWS whose sessions have the keys `AKID0`, `AKID1` and so on. After `last`, it repeats that key.
async fn aws(last: usize, respond: impl Fn(&ReceivedRequest) -> Option<Reply> + Send + Sync + 'static) -> Server {
    let sessions = AtomicUsize::new(0);
    Server::handling(move |request| {
        respond(request).unwrap_or_else(|| match request.target.as_str() {
            "assumerole" => {
                role_credentials("AssumeRole", &sessions.fetch_add(1, Ordering::SeqCst).min(last).to_string())
            }
            "createresource" => Reply::json(200, RUNNING),
            "getresource" => Reply::json(200, MODEL),
            _ => Reply::json(200, DONE),
        })
    })
    .await
}

/// It has attempts to spare, so that a second repetition would show.
async fn client_with(server: &Server, roles: &str) -> Client<SdkApi> {
    client(&configuration(&server.url, &[("assumeRole", roles), ("maxRetries", "5")])).await
}

fn has_first_key(request: &ReceivedRequest) -> bool {
    request.head.contains("credential=akid0/")
}

#[tokio::test]
async fn create_outlasts_its_session() {
    join_all(["createresource", "getresourcerequeststatus"].map(async |rejected| {
        let server = aws(1, move |request| {
            (request.target == rejected && has_first_key(request)).then(|| Reply::json(400, EXPIRED))
        })
        .await;
        let created = client_with(&server, ROLE).await.create(&operation(), &json!({}), &Outline::default()).await.0;
        assert_eq!(created.map(|created| created.identifier).map_err(|error| error.to_string()), Ok("q-1".to_owned()));

        assert_eq!((server.count(rejected), server.count("assumerole")), (2, 2), "{rejected}");
        let creates = Vec::from_iter(server.seen().into_iter().filter(|request| request.target == "createresource"));
        assert!(creates.iter().all(|request| request.body == creates[0].body), "the client token must stay");
    }))
    .await;
}

#[tokio::test]
async fn role_that_assumes_another_is_renewed_too() {
    let server = aws(2, |request| {
        let error = "<ErrorResponse><Error><Code>ExpiredToken</Code></Error></ErrorResponse>";
        has_first_key(request).then(|| Reply::json(403, error))
    })
    .await;
    let client = client_with(&server, &format!("[{ROLE},{ROLE}]")).await;
    assert!(client.read(&operation(), "q-1").await.unwrap().is_some());
    assert_eq!((server.count("assumerole"), server.count("getresource")), (4, 1));
}

#[tokio::test]
async fn concurrent_calls_share_one_renewal_and_fail_if_the_keys_stay_expired() {
    join_all([0, 1].map(async |last| {
        let server = aws(last, |request| has_first_key(request).then(|| Reply::json(403, EXPIRED))).await;
        let (client, operation) = (client_with(&server, ROLE).await, operation());
        for result in join_all((0..4).map(|_| client.read(&operation, "q-1"))).await {
            match result {
                Ok(_) => assert_eq!(last, 1),
                Err(error) => assert!(last == 0 && matches!(error.kind, CloudErrorKind::Credentials { .. }), "{error}"),
            }
        }
        assert!(server.count("getresource") <= 8);
        assert_eq!(server.count("assumerole"), 2);
    }))
    .await;
}

#[tokio::test]
async fn call_is_repeated_only_once_although_each_session_has_new_keys() {
    let server = aws(9, |request| (request.target == "getresource").then(|| Reply::json(400, EXPIRED))).await;
    assert!(client_with(&server, ROLE).await.read(&operation(), "q-1").await.is_err());
    assert_eq!((server.count("getresource"), server.count("assumerole")), (2, 2));
}

#[tokio::test]
async fn operation_that_failed_with_an_expired_token_is_not_repeated() {
    let server = aws(1, |request| {
        let event = json!({"OperationStatus": "FAILED", "RequestToken": "t", "ErrorCode": "ExpiredTokenException"});
        // The client polls once for the details of a failure.
        (request.target != "assumerole").then(|| Reply::json(200, json!({"ProgressEvent": event}).to_string()))
    })
    .await;
    assert!(client_with(&server, ROLE).await.create(&operation(), &json!({}), &Outline::default()).await.0.is_err());
    assert_eq!((server.count("createresource"), server.count("assumerole")), (1, 1));
}
