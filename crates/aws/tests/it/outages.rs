//! Retries of single API calls, through the AWS SDK and over HTTP.

use std::time::Duration;

use aws::config::Configuration;
use lifecycle::cloud::{CloudControl as _, CloudErrorKind};
use lifecycle::state::Outline;
use serde_json::json;
use tokio::net::TcpSocket;

use super::http_responses::{RUNNING, client, configuration, connect, operation};
use super::server::{DONE, MODEL, Reply, Server};

fn gateway_page() -> Reply {
    Reply { content_type: "text/html", ..Reply::json(503, "<html>") }
}

fn xml(status: u16, body: &str) -> Reply {
    Reply { content_type: "text/xml", ..Reply::json(status, body) }
}

fn without_max_retries(url: &str) -> Configuration {
    let mut configuration = configuration(url, &[]);
    configuration.max_attempts = None;
    configuration
}

/// A port that refuses connections until the socket listens, and its URL.
fn reserved_port() -> (TcpSocket, String) {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
    let url = format!("http://{}", socket.local_addr().unwrap());
    (socket, url)
}

#[tokio::test]
async fn unreachable_endpoint_is_reported_within_seconds() {
    let (_socket, url) = reserved_port();
    // With all 25 attempts, the read would end as timed out.
    let error = client(&without_max_retries(&url)).await.read(&operation(), "q-1").await.unwrap_err();
    assert_eq!(error.kind, CloudErrorKind::Unreachable, "{error}");
    assert!(error.message.contains("cannot connect to"), "{error}");
}

#[tokio::test]
async fn refused_connections_are_retried() {
    let read_after_outage = async |max_attempts, seconds| {
        let (socket, url) = reserved_port();
        let mut configuration = configuration(&url, &[]);
        configuration.max_attempts = max_attempts;
        let client = client(&configuration).await;
        tokio::spawn(async move {
            tokio::time::sleep(Duration::from_secs(seconds)).await;
            Server::on(socket.listen(8).unwrap(), |_, _| Reply::json(200, MODEL));
        });
        assert_eq!(client.read(&operation(), "q-1").await.unwrap(), Some(json!({})));
    };
    tokio::join!(read_after_outage(None, 4), read_after_outage(Some(25), 7));
}

#[tokio::test]
async fn gateway_pages_are_retried_after_a_successful_read() {
    let server =
        Server::start(|_, before| if (1..=3).contains(&before) { gateway_page() } else { Reply::json(200, MODEL) })
            .await;
    let client = client(&without_max_retries(&server.url)).await;
    for _ in 0..2 {
        assert_eq!(client.read(&operation(), "q-1").await.unwrap(), Some(json!({})));
    }
    assert_eq!(server.count("getresource"), 5);
}

#[tokio::test]
async fn sts_is_retried_too() {
    const IDENTITY: &str = "<GetCallerIdentityResponse><GetCallerIdentityResult><Account>111122223333</Account>\
        </GetCallerIdentityResult></GetCallerIdentityResponse>";
    let server = Server::start(|_, before| if before == 0 { gateway_page() } else { xml(200, IDENTITY) }).await;
    let session = connect(&without_max_retries(&server.url)).unwrap();
    assert_eq!(session.account().await.unwrap(), "111122223333");
}

#[tokio::test]
async fn only_a_rejected_credential_renewal_ends_the_wait() {
    // The session has expired already, so every call renews it.
    const SESSION: &str = "<AssumeRoleResponse><AssumeRoleResult><Credentials><AccessKeyId>ASIA</AccessKeyId>\
        <SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken><Expiration>2020-01-01T00:00:00Z</Expiration>\
        </Credentials></AssumeRoleResult></AssumeRoleResponse>";
    let error =
        |status, code| xml(status, &format!("<ErrorResponse><Error><Code>{code}</Code></Error></ErrorResponse>"));
    for (failure, succeeds) in [
        (gateway_page(), true),
        (error(400, "Throttling"), true),
        (error(500, "InternalFailure"), true),
        (error(403, "AccessDenied"), false),
    ] {
        let case = format!("{failure:?}");
        let server = Server::start(move |target, before| match (target, before) {
            ("assumerole", 1) => failure.clone(),
            ("assumerole", _) => xml(200, SESSION),
            ("createresource", _) => Reply::json(200, RUNNING),
            ("getresource", _) => Reply::json(200, MODEL),
            _ => Reply::json(200, DONE),
        })
        .await;
        // With one attempt per call, the failure reaches the polling loop.
        let settings = [("assumeRole", r#"{"roleArn":"arn:aws:iam::111122223333:role/R"}"#), ("maxRetries", "1")];
        let created = client(&configuration(&server.url, &settings))
            .await
            .create(&operation(), &json!({}), &Outline::default())
            .await
            .0;
        assert_eq!(created.is_ok(), succeeds, "{case}: {created:?}");
        assert!(server.count("assumerole") > 1 && server.count("createresource") == 1, "{case}");
    }
}

#[tokio::test]
async fn a_crashing_read_handler_gets_four_attempts() {
    const MESSAGE: &str = "Internal error occurred. (HandlerErrorCode: InternalFailure, RequestToken: r-7)";
    let body = json!({"__type": "HandlerInternalFailureException", "Message": MESSAGE}).to_string();
    let server = Server::start(move |_, _| Reply::json(500, &body)).await;
    let error = client(&without_max_retries(&server.url)).await.read(&operation(), "q-1").await.unwrap_err();
    assert!(error.message.contains(MESSAGE), "{error}");
    assert_eq!(server.count("getresource"), 4);
}
