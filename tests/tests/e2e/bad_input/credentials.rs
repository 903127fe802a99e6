//! Missing, incomplete and expired credentials.

use serde_json::json;
use tests::harness::cloud::Cloud;
use tests::harness::endpoint::{Endpoint, Reply};
use tonic::Code;

use crate::bad_input::calls::{AWS_JSON, BUCKET, Calls, assert_alive, assert_rejected, configured, settings, started};

#[tokio::test]
async fn expired_credentials() {
    for (kind, status, step) in [
        ("ExpiredTokenException", 400, "renew the credentials"),
        ("ExpiredToken", 403, "renew the credentials"),
        ("UnrecognizedClientException", 400, "AWS does not know the credentials in us-east-1"),
    ] {
        let body = json!({"__type": kind, "message": "the token is not good"}).to_string();
        let endpoint = Endpoint::start(Reply::Says(status, AWS_JSON, body)).unwrap();
        let mut provider = configured(endpoint.url()).await;
        for (call, status) in Calls::of(BUCKET, "b").cloud_errors(&mut provider.client).await {
            assert!(status.as_ref().is_some_and(|status| status.details().is_empty()), "{call}: owns nothing");
            let parts = [kind, "the token is not good", "AWS::S3::Bucket", step];
            assert_rejected(&format!("{call}: {kind}"), status, Code::Unauthenticated, &parts);
        }
        assert_eq!(endpoint.requests(), 4, "{kind}: retried");
        assert_alive(&mut provider).await;
    }
}

#[tokio::test]
async fn missing_credentials() {
    let none = [("AWS_ACCESS_KEY_ID", ""), ("AWS_SECRET_ACCESS_KEY", "")];
    let cloud = Cloud::start().unwrap();
    for (what, environment, extra, part) in [
        ("none", &none[..], json!({}), "no AWS credentials found"),
        ("half a pair", &none[1..], json!({}), "AWS_SECRET_ACCESS_KEY"),
        ("no such file", &none, json!({"sharedCredentialsFile": "/nonexistent/file"}), "/nonexistent/file"),
    ] {
        let mut all = settings(cloud.url());
        all.as_object_mut().unwrap().extend(extra.as_object().unwrap().clone());
        let mut provider = started(environment).await;
        provider.configure(&all).await.unwrap();
        for (call, status) in Calls::of(BUCKET, "b").cloud_errors(&mut provider.client).await {
            assert_rejected(&format!("{call}: {what}"), status, Code::Unauthenticated, &[part, "AWS::S3::Bucket"]);
        }
        // With validation, Configure reports the same error.
        all["skipCredentialsValidation"] = json!("false");
        let mut provider = started(environment).await;
        let status = provider.configure(&all).await.err();
        assert_rejected(&format!("Configure: {what}"), status, Code::Unauthenticated, &[part]);
        assert_alive(&mut provider).await;
    }
    // An undefined profile can never work, so it is rejected even without validation.
    let mut all = settings(cloud.url());
    all["profile"] = json!("nobody");
    let mut provider = started(&none).await;
    let status = provider.configure(&all).await.err();
    assert_rejected("Configure: no such profile", status, Code::Unauthenticated, &["nobody", "aws configure"]);
    assert_alive(&mut provider).await;
    assert!(cloud.requests().unwrap().is_empty());
}
