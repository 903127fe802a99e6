//! Valid and malformed HTTP responses, through the real AWS SDK.

use std::sync::Arc;
use std::time::Duration;

use aws::cloud_control::client::Client;
use aws::cloud_control::failure::Location;
use aws::cloud_control::sdk::SdkApi;
use aws::config::{self, Configuration};
use aws::identity;
use lifecycle::cloud::{CloudControl, CloudErrorKind, Operation, RecordedCreate};
use lifecycle::state::Outline;
use serde_json::json;
use tokio_util::sync::CancellationToken;

use super::identity::STORED;
use super::server::{DONE, MODEL, Reply, Server};

pub const RUNNING: &str =
    r#"{"ProgressEvent":{"OperationStatus":"IN_PROGRESS","RequestToken":"t","Identifier":"q-1"}}"#;

/// Connects in an environment without credentials, in which the default chain reaches no metadata service.
pub fn connect(configuration: &Configuration) -> Result<identity::Session, identity::IdentityError> {
    let environment = |name: &str| (name == "AWS_EC2_METADATA_DISABLED").then(|| "true".to_owned());
    identity::connect(configuration, &environment, &mut Vec::new())
}

/// A configuration that reaches `url` and nothing else.
pub fn configuration(url: &str, more: &[(&str, &str)]) -> Configuration {
    let endpoints = json!({"cloudcontrol": url, "sts": url}).to_string();
    let keys = [
        ("region", "eu-west-1"),
        ("accessKey", "AKIDTEST"),
        ("secretKey", "canary-secret"),
        ("maxRetries", "2"),
        ("endpoints", endpoints.as_str()),
    ];
    let variables = keys.iter().chain(more).map(|(key, text)| (format!("aws-native:config:{key}"), (*text).to_owned()));
    config::read(&value::Map::new(), &variables.collect(), None, &|_| None).unwrap()
}

pub async fn client(configuration: &Configuration) -> Client<SdkApi> {
    struct Silent;
    impl aws::cloud_control::notices::Notices for Silent {
        fn show<'a>(
            &'a self,
            _: aws::cloud_control::notices::NoticeKind,
            _: &'a str,
            _: &'a str,
        ) -> std::pin::Pin<Box<dyn Future<Output = ()> + Send + 'a>> {
            Box::pin(std::future::ready(()))
        }
    }
    let session = connect(configuration).unwrap();
    let api = SdkApi::new(session.cloud_control, configuration.role_arn.clone());
    Client::new(api, Location::default(), Arc::new(Silent), CancellationToken::new(), configuration.attempts())
}

pub fn operation() -> Operation<'static> {
    Operation { urn: "", type_name: "AWS::SQS::Queue", deadline: Duration::from_secs(60), secrets: None }
}

#[tokio::test]
async fn lifecycle_over_http() {
    let server = Server::start(|target, before| {
        Reply::json(
            200,
            match (target, before) {
                ("createresource", _) => {
                    r#"{"ProgressEvent":{"OperationStatus":"IN_PROGRESS","RequestToken":"t","Identifier":"q-1"}}"#
                }
                ("getresourcerequeststatus", 0) => {
                    r#"{"ProgressEvent":{"OperationStatus":"IN_PROGRESS","RequestToken":"t","RetryAfter":1.5}}"#
                }
                ("getresourcerequeststatus", _) => {
                    r#"{"ProgressEvent":{"OperationStatus":"SUCCESS","Identifier":"q-1"}}"#
                }
                ("getresource", _) => {
                    r#"{"ResourceDescription":{"Identifier":"q-1","Properties":"{\"Delay\":30000000000}"}}"#
                }
                _ => "{}",
            },
        )
    })
    .await;
    let configuration = configuration(&server.url, &[("roleArn", "arn:aws:iam::123456789012:role/Deploy")]);
    let created = client(&configuration)
        .await
        .create(&operation(), &json!({"Delay": 30_000_000_000_u64}), &Outline::default())
        .await
        .0
        .unwrap();
    assert_eq!((created.identifier.as_str(), created.model), ("q-1", json!({"Delay": 30_000_000_000_u64})));

    let seen = server.seen();
    let create: serde_json::Value = serde_json::from_str(&seen[0].body).unwrap();
    assert_eq!(create["DesiredState"], r#"{"Delay":30000000000}"#);
    assert_eq!(create["RoleArn"], "arn:aws:iam::123456789012:role/Deploy");
    assert!(create["ClientToken"].as_str().is_some_and(|token| token.len() == 36));
    for request in &seen {
        assert!(request.head.contains("\nuser-agent: apn/1.1 (c7qiae2l6usvzoynupds6v7hf)"), "{}", request.head);
        assert!(!request.head.contains("canary") && !request.body.contains("canary"));
    }
}

#[tokio::test]
async fn malformed_responses_are_reported_with_bounded_retries() {
    let deep = format!("{{\"x\":{}{}}}", "[".repeat(100_000), "]".repeat(100_000));
    let deep_model =
        json!({"ResourceDescription": {"Properties": format!("{{\"a\":{}", "[".repeat(10_000))}}).to_string();
    let html =
        |status| Reply { content_type: "text/html; charset=utf-8", ..Reply::json(status, "<html>secret page</html>") };

    for (response, most_requests, expected) in [
        (Reply::json(200, "{}"), 1, "GetResource failed: received no ResourceDescription"),
        (Reply::json(200, r#"{"ResourceDescription":null}"#), 1, "GetResource failed: received no ResourceDescription"),
        (
            Reply::json(200, r#"{"ResourceDescription":{"Properties":null}}"#),
            1,
            "GetResource failed: received nil properties",
        ),
        (
            Reply::json(200, r#"{"ResourceDescription":{"Prop"#),
            1,
            "GetResource failed: failed to parse the response (HTTP status 200)",
        ),
        (Reply::json(200, deep), 1, "GetResource failed: the response is nested deeper than 512 levels"),
        (
            Reply::json(200, deep_model),
            1,
            "invalid GetResource response: the resource's properties are nested deeper than 512 levels",
        ),
        (Reply::json(200, " ".repeat(17 * 1024 * 1024)), 1, "GetResource failed: the response is larger than 16 MiB"),
        (
            html(200),
            1,
            "GetResource failed: the endpoint returned an HTML page (HTTP status 200) instead of an AWS response",
        ),
        (
            html(404),
            1,
            "GetResource failed: the endpoint returned an HTML page (HTTP status 404) instead of an AWS response",
        ),
        (
            html(502),
            3,
            "GetResource failed: the endpoint returned an HTML page (HTTP status 502) instead of an AWS response",
        ),
        // A bare 404 does not mean that the resource is gone.
        (Reply::json(404, "{}"), 1, "GetResource failed: HTTP status 404 without an error code"),
    ] {
        let what = format!("{response:?}").chars().take(80).collect::<String>();
        let server = Server::start(move |_, _| response.clone()).await;
        let error = client(&configuration(&server.url, &[])).await.read(&operation(), "q-1").await.unwrap_err();
        assert_eq!(error.message.lines().next(), Some(expected), "{what}");
        assert_eq!(error.kind, CloudErrorKind::Malformed, "{what}");
        assert!(error.message.contains("AWS::SQS::Queue"), "{}", error.message);
        assert!(server.seen().len() <= most_requests, "{what}: {} requests", server.seen().len());
    }
}

#[tokio::test]
async fn service_errors_keep_code_message_and_request_id() {
    for (body, kind, expected) in [
        (
            r#"{"__type":"com.amazon.coral.service#AccessDeniedException","Message":"User: arn is not authorized"}"#,
            CloudErrorKind::Service { code: "AccessDeniedException".to_owned() },
            "GetResource failed with \"AccessDeniedException\": User: arn is not authorized",
        ),
        (
            r#"{"__type":"ExpiredTokenException","message":"The security token included in the request is expired"}"#,
            CloudErrorKind::Credentials {
                next: format!("renew the credentials in the settings `accessKey`, `secretKey` and `token`; {STORED}"),
            },
            "GetResource failed: ExpiredTokenException: The security token included in the request is expired",
        ),
        // New credentials do not fix clock skew.
        (
            r#"{"__type":"InvalidSignatureException","message":"Signature expired: is now earlier than"}"#,
            CloudErrorKind::Credentials {
                next: format!(
                    "check that the secret key matches the access key and that the system clock is correct; {STORED}"
                ),
            },
            "GetResource failed: InvalidSignatureException: Signature expired: is now earlier than",
        ),
    ] {
        let server = Server::start(move |_, _| Reply::json(400, body)).await;
        let error = client(&configuration(&server.url, &[])).await.read(&operation(), "q-1").await.unwrap_err();
        assert_eq!(error.kind, kind);
        assert_eq!(error.message.lines().next(), Some(expected));
        assert!(
            error.message.contains("request id: id-1") && !error.message.contains("next step"),
            "{}",
            error.message
        );
    }

    let server =
        Server::start(|_, _| Reply::json(400, r#"{"__type":"ResourceNotFoundException","Message":"gone"}"#)).await;
    assert_eq!(client(&configuration(&server.url, &[])).await.read(&operation(), "q-1").await.unwrap(), None);
}

#[tokio::test]
async fn throttled_requests_are_retried_with_the_same_token() {
    let server = Server::start(|target, before| match (target, before) {
        ("deleteresource", 0) => Reply::json(400, r#"{"__type":"ThrottlingException","Message":"Rate exceeded"}"#),
        _ => Reply::json(200, r#"{"ProgressEvent":{"OperationStatus":"SUCCESS"}}"#),
    })
    .await;
    client(&configuration(&server.url, &[]))
        .await
        .delete(&operation(), "q-1", RecordedCreate::default())
        .await
        .unwrap();
    let tokens =
        server.seen().iter().map(|seen| seen.body.split("ClientToken").nth(1).unwrap().to_owned()).collect::<Vec<_>>();
    assert_eq!(tokens.len(), 2);
    assert_eq!(tokens[0], tokens[1], "the same request must keep its token");
}

/// Runs a create with these responses to CreateResource and the first poll.
async fn created(first: Reply, polled: Reply) -> Result<String, String> {
    let server = Server::start(move |target, before| match (target, before) {
        ("createresource", _) => first.clone(),
        ("getresourcerequeststatus", 0) => polled.clone(),
        ("getresource", _) => Reply::json(200, MODEL),
        _ => Reply::json(200, DONE),
    })
    .await;
    let created =
        client(&configuration(&server.url, &[])).await.create(&operation(), &json!({}), &Outline::default()).await.0;
    created.map(|created| created.identifier).map_err(|failure| format!("{failure}"))
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn operation_survives_one_malformed_field() {
        for odd in [
            r#""RetryAfter":"2020-01-01T00:00:00Z""#,
            r#""RetryAfter":"soon""#,
            r#""RetryAfter":{}"#,
            r#""RetryAfter":-1e300"#,
            r#""EventTime":"2020-01-01T00:00:00Z""#,
            r#""ErrorCode":7"#,
            r#""StatusMessage":["words"]"#,
            r#""OperationStatus":7"#,
            r#""OperationStatus":null"#,
        ] {
            let body = match odd.contains("OperationStatus") {
                true => format!(r#"{{"ProgressEvent":{{"RequestToken":"t","Identifier":"q-1",{odd}}}}}"#),
                false => RUNNING.replace(r#""Identifier""#, &format!(r#"{odd},"Identifier""#)),
            };
            let done = Reply::json(200, DONE);
            assert_eq!(created(Reply::json(200, body), done).await, Ok("q-1".to_owned()), "{odd}");
        }
        let failed = r#"{"ProgressEvent":{"OperationStatus":"FAILED","RequestToken":"t","Identifier":"q-1",
        "ErrorCode":"AccessDenied","StatusMessage":"no"},"HooksProgressEvent":[{"HookStatus":7},null]}"#;
        let error = created(Reply::json(200, RUNNING), Reply::json(200, failed)).await.unwrap_err();
        assert!(error.starts_with("operation CREATE failed with \"AccessDenied\": no"), "{error}");
        // A failure in a progress event includes the poll's request ID.
        assert!(error.contains("request token: t, request id: id-1"), "{error}");
    }

    #[tokio::test]
    async fn operation_survives_one_malformed_poll() {
        let html = |status| Reply { content_type: "text/html", ..Reply::json(status, "<html>") };
        for polled in [
            Reply::json(429, ""),
            html(429),
            html(200),
            Reply::json(200, "null"),
            Reply::json(200, ""),
            Reply::json(404, ""),
            Reply::json(503, "upstream"),
            Reply { length: Some(1000), ..Reply::json(200, r#"{"ProgressEvent":{"Op"#) },
            Reply::json(400, r#"{"__type":"ThrottledException"}"#),
            Reply::json(200, r#"{"ProgressEvent":{"RequestToken":"t"}}"#),
        ] {
            let what = format!("{polled:?}");
            assert_eq!(created(Reply::json(200, RUNNING), polled).await, Ok("q-1".to_owned()), "{what}");
        }
    }
}
