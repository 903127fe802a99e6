//! The provider sets up each SDK operation once. These tests compare that with the SDK's own client.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use aws::cloud_control::api::{Api as _, Mutation};
use aws::cloud_control::sdk::SdkApi;
use aws_sdk_cloudcontrol::Client;
use aws_sdk_cloudcontrol::config::interceptors::BeforeTransmitInterceptorContextRef;
use aws_sdk_cloudcontrol::config::{ConfigBag, Credentials, Intercept, Region, RuntimeComponents};
use aws_sdk_cloudcontrol::error::BoxError;

use super::http_responses::{configuration, connect};
use super::server::{DONE, Reply, Server};

/// Collects the names of the interceptors and the types of the settings of each request.
#[derive(Debug, Clone, Default)]
struct Parts(Arc<Mutex<Vec<BTreeSet<String>>>>);

impl Intercept for Parts {
    fn name(&self) -> &'static str {
        "PartsForMetrics"
    }

    fn read_before_transmit(
        &self,
        _context: &BeforeTransmitInterceptorContextRef<'_>,
        components: &RuntimeComponents,
        config: &mut ConfigBag,
    ) -> Result<(), BoxError> {
        // Only `Debug` lists the settings, as in `TypeErasedBox[Clone]:Set(Region("eu-west-1"))`.
        let config = format!("{config:?}");
        let settings = config
            .split(":Set(")
            .skip(1)
            .filter_map(|rest| rest.trim_start_matches('[').split(['(', ')', ' ', ']']).next());
        let names = settings.chain(components.interceptors().map(|interceptor| interceptor.name()));
        self.0.lock().unwrap().push(names.map(str::to_owned).collect());
        Ok(())
    }
}

/// Sends one create through the SDK's client, and the same twice through the provider.
async fn create_both_ways() -> (Server, Vec<BTreeSet<String>>) {
    let (server, parts) = (Server::start(|_, _| Reply::json(200, DONE)).await, Parts::default());
    let session = connect(&configuration(&server.url, &[])).unwrap();
    let client = Client::from_conf(session.cloud_control.config().to_builder().interceptor(parts.clone()).build());
    client
        .create_resource()
        .type_name("A::B::C")
        .desired_state("{}")
        .client_token("t")
        .role_arn("r")
        .send()
        .await
        .unwrap();
    let api = SdkApi::new(client, Some("r".to_owned()));
    for _ in 0..2 {
        api.submit("A::B::C", Mutation::Create { desired: "{}" }, "t").await.unwrap();
    }
    let parts = parts.0.lock().unwrap().clone();
    (server, parts)
}

#[tokio::test]
async fn request_equals_the_clients_apart_from_its_second_user_agent() {
    let seen = create_both_ways().await.0.seen();
    let headers = |head: &str| -> BTreeSet<String> {
        let lines = head.lines().filter(|line| !line.starts_with("x-amz-user-agent"));
        let varying = ["amz-sdk-invocation-id", "x-amz-date", "authorization"];
        lines.map(|line| varying.into_iter().find(|name| line.starts_with(name)).unwrap_or(line).to_owned()).collect()
    };
    assert_eq!(seen.len(), 3, "the setup must send nothing");
    for request in &seen[1..] {
        assert_eq!((headers(&request.head), &request.body), (headers(&seen[0].head), &seen[0].body));
        assert!(request.head.contains("/eu-west-1/cloudcontrolapi/aws4_request"), "{}", request.head);
    }
}

#[tokio::test]
async fn another_programs_client_sends_the_same_bodies_with_its_own_user_agent() {
    let server = Server::start(|_, _| Reply::json(200, DONE)).await;
    let ours = connect(&configuration(&server.url, &[])).unwrap().cloud_control;
    let other = aws_sdk_cloudcontrol::Config::builder()
        .behavior_version_latest()
        .endpoint_url(&server.url)
        .region(Region::new("eu-west-1"))
        .credentials_provider(Credentials::new("test", "test", None, None, "test"))
        .http_client(ours.config().http_client().unwrap());
    for client in [ours, Client::from_conf(other.build())] {
        let (api, identifier) = (SdkApi::new(client, Some("r".to_owned())), "i");
        for mutation in [
            Mutation::Create { desired: "{}" },
            Mutation::Update { identifier, patch: "[]" },
            Mutation::Delete { identifier },
        ] {
            api.submit("A::B::C", mutation, "t").await.unwrap();
        }
        api.status("t").await.unwrap();
        api.get("A::B::C", identifier).await.expect_err("the reply has no resource");
    }
    let seen = server.seen();
    assert_eq!(seen.len(), 10);
    for (ours, other) in seen.iter().zip(&seen[5..]) {
        assert_eq!(ours.body, other.body);
        assert!(other.head.contains("\nuser-agent: aws-sdk-rust"), "{}", other.head);
    }
}

/// If an update of the SDK adds a name, copy that setting in `sdk/prepared.rs`, or confirm that no request needs it.
#[tokio::test]
async fn only_known_parts_of_the_sdk_are_omitted() {
    let (_, parts) = create_both_ways().await;
    // `EndpointOverride` and `RetryModeStandard` are entries of the user agent's list of features.
    let omitted: Vec<_> = parts[0].difference(&parts[2]).collect();
    assert_eq!(
        omitted,
        [
            "ApiMetadata",
            "AwsUserAgent",
            "CreateResourceTelemetryInputCaptureInterceptor",
            "EndpointOverride",
            "EndpointOverrideFeatureTrackerInterceptor",
            "IdempotencyTokenInterceptor",
            "IdempotencyTokenProvider",
            "MeasurementsContainer",
            "MetricsInterceptor",
            "ObservabilityFeatureTrackerInterceptor",
            "OperationTelemetry",
            "RetryModeFeatureTrackerInterceptor",
            "RetryModeStandard",
            "TelemetryBytesInterceptor",
            "UserAgentInterceptor"
        ]
    );
}
