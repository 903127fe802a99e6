//! Sends signed requests through the AWS SDK's orchestrator.

use std::time::Duration;

use aws_credential_types::Credentials;
use aws_runtime::auth::sigv4::{SCHEME_ID, SigV4AuthScheme};
use aws_runtime::auth::{SigV4OperationSigningConfig, SigningOptions};
use aws_runtime::retries::classifiers::AwsErrorCodeClassifier;
use aws_smithy_runtime::client::orchestrator::operation::Operation;
use aws_smithy_runtime::client::retries::RetryPartition;
use aws_smithy_runtime::client::retries::classifiers::{HttpStatusCodeClassifier, TransientErrorClassifier};
use aws_smithy_runtime_api::client::auth::AuthSchemeOptionResolverParams;
use aws_smithy_runtime_api::client::auth::static_resolver::StaticAuthSchemeOptionResolver;
use aws_smithy_runtime_api::client::orchestrator::{HttpRequest, OrchestratorError};
use aws_smithy_runtime_api::client::runtime_components::RuntimeComponentsBuilder;
use aws_smithy_runtime_api::client::runtime_plugin::StaticRuntimePlugin;
use aws_smithy_runtime_api::http::Headers;
use aws_smithy_types::config_bag::Layer;
use aws_smithy_types::error::ErrorMetadata;
use aws_smithy_types::retry::RetryConfig;
use aws_types::region::Region;
use aws_types::{SdkConfig, SigningName};
use bytes::Bytes;
use serde::de::DeserializeOwned;

use super::clock::AwsClock;
use super::endpoint::query_string;
use super::error::{self, S3Failures, ServiceError};
use super::objects::RANGE_BYTES;
use crate::config::Configuration;
use crate::http::retry::RetryPolicy;
use crate::http::user_agent::UserAgent;
use crate::identity::rejection::{Signer, signs_with_settings};
use crate::identity::{self, LastFailure, ServiceUrls, Session};
use crate::rate_limit::{DESCRIBE_TYPE, RateLimiter};
use crate::service_table::{Service, Variant};

/// The slowest transfer, in bytes per second, that does not time out.
const MIN_TRANSFER_RATE: u64 = 16 * 1024;

/// The client for every service but Cloud Control and STS. Nothing is set up before a call.
pub struct Services {
    pub(super) sdk_config: SdkConfig,
    pub(super) region: String,
    pub(super) clock: AwsClock,
    pub(super) s3_use_path_style: bool,
    /// Cached apart from the session's credentials, which are used until seconds before they expire.
    pub(super) presigning_credentials: tokio::sync::Mutex<Option<Credentials>>,
    pub(super) presigning_failure: LastFailure,
    pub(super) urls: ServiceUrls,
    keys_are_settings: bool,
    rate_limiter: RateLimiter,
    retry_partition: RetryPartition,
    retry_policy: RetryPolicy,
}

/// An unsigned request.
#[derive(Clone)]
pub(super) struct Request {
    pub(crate) service: Service,
    /// The name of the operation, or of its IAM action, as in `InvokeFunction`.
    pub(crate) action: &'static str,
    pub(crate) region: String,
    pub(crate) base_url: String,
    pub(crate) method: &'static str,
    /// The percent-encoded path below `base_url`, with any query string.
    pub(crate) path: String,
    pub(crate) headers: Vec<(String, String)>,
    pub(crate) body: Bytes,
}

/// A successful response. The orchestrator logs outputs with `Debug`, which must not show secrets.
pub(super) struct Response {
    pub(crate) headers: Headers,
    pub(crate) body: Vec<u8>,
}

impl Request {
    pub(super) fn with_header(mut self, name: &str, value: impl Into<String>) -> Self {
        self.headers.push((name.to_owned(), value.into()));
        self
    }
}

impl Response {
    /// Parses the XML body of a response from S3.
    pub(super) fn xml<T: DeserializeOwned>(&self, action: &'static str) -> Result<T, ServiceError> {
        quick_xml::de::from_reader(self.body.trim_ascii()).map_err(|_| ServiceError::malformed(Service::S3, action))
    }
}

impl std::fmt::Debug for Response {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{} bytes", self.body.len())
    }
}

impl Services {
    pub fn new(session: &Session, configuration: &Configuration) -> Self {
        let token_bucket = identity::token_bucket(configuration);
        Self {
            sdk_config: session.sdk_config.clone(),
            region: session.region.clone(),
            clock: AwsClock::new(&session.sdk_config),
            s3_use_path_style: configuration.connection.s3_use_path_style,
            presigning_credentials: tokio::sync::Mutex::default(),
            presigning_failure: LastFailure::default(),
            urls: session.urls.clone(),
            keys_are_settings: signs_with_settings(configuration),
            rate_limiter: session.rate_limiter.clone(),
            retry_partition: RetryPartition::custom("aws-native-services").token_bucket(token_bucket).build(),
            retry_policy: RetryPolicy::new(configuration),
        }
    }

    /// Starts a request: an empty POST to the root of the service's endpoint.
    pub(super) fn request(&self, service: Service, action: &'static str, region: &str) -> Request {
        Request {
            service,
            action,
            region: region.to_owned(),
            base_url: self.url(service, region).trim_end_matches('/').to_owned(),
            method: "POST",
            path: "/".to_owned(),
            headers: Vec::new(),
            body: Bytes::new(),
        }
    }

    /// Sends a request in the AWS Query protocol and parses the XML response.
    pub(super) async fn query<T: DeserializeOwned>(
        &self,
        request: Request,
        parameters: &[(&str, &str)],
    ) -> Result<T, ServiceError> {
        let Request { service, action, .. } = request;
        let body = query_string([("Action", action)].into_iter().chain(parameters.iter().copied()));
        let request = request.with_header("content-type", "application/x-www-form-urlencoded");
        let response = self.send(Request { body: body.into(), ..request }).await?;
        quick_xml::de::from_reader(response.as_slice()).map_err(|_| ServiceError::malformed(service, action))
    }

    /// Sends a request in the AWS JSON 1.1 protocol. `prefix` is the service's part of `X-Amz-Target`.
    pub(super) async fn json<T: DeserializeOwned>(
        &self,
        (service, prefix): (Service, &str),
        action: &'static str,
        body: &serde_json::Value,
    ) -> Result<T, ServiceError> {
        let request = Request { body: body.to_string().into(), ..self.request(service, action, &self.region) }
            .with_header("content-type", "application/x-amz-json-1.1")
            .with_header("x-amz-target", format!("{prefix}.{action}"));
        serde_json::from_slice(&self.send(request).await?).map_err(|_| ServiceError::malformed(service, action))
    }

    /// Whether Cloud Control has a custom endpoint, such as an emulator, but a call to this service would reach AWS. A
    /// resource of the same name there is another one.
    pub fn bypasses_custom_endpoint(&self, service: &str) -> bool {
        self.urls.get("cloudcontrol").is_some() && self.urls.get(service).is_none()
    }

    /// Signs and sends a request, with retries, and returns the body of a successful response.
    pub(super) async fn send(&self, request: Request) -> Result<Vec<u8>, ServiceError> {
        self.exchange(request).await.map(|response| response.body)
    }

    /// Like [`Self::send`], and also returns the headers.
    pub(super) async fn exchange(&self, request: Request) -> Result<Response, ServiceError> {
        let Request { service, action, region, base_url, method, path, headers, body } = request;
        let mut builder = Operation::builder();
        if action == DESCRIBE_TYPE {
            self.rate_limiter.acquire(action).await;
            builder = builder.interceptor(self.rate_limiter.clone());
        }
        let operation = builder
            .service_name(service.name())
            .operation_name(action)
            .endpoint_url(&base_url)
            .runtime_plugin(self.session_plugin(service, region.clone(), transfer_time(&headers, &body)))
            .standard_retry(self.sdk_config.retry_config().unwrap_or(&RetryConfig::standard()))
            .retry_classifier(HttpStatusCodeClassifier::default())
            .retry_classifier(TransientErrorClassifier::<ErrorMetadata>::new())
            .retry_classifier(AwsErrorCodeClassifier::<ErrorMetadata>::new())
            .retry_classifier(S3Failures { action })
            .retry_classifier(self.retry_policy.clone())
            .interceptor(self.retry_policy.clone())
            .interceptor(crate::cloud_control::sdk::RetryReporter)
            .time_source(self.clock.clone())
            .interceptor(self.clock.clone())
            .retry_classifier(self.clock.clone())
            .with_connection_poisoning()
            .interceptor(UserAgent)
            .interceptor(Signer { region: region.clone(), keys_are_settings: self.keys_are_settings })
            .serializer(move |()| {
                let builder = http::Request::builder().method(method).uri(&path);
                let builder = headers.iter().fold(builder, |builder, (name, value)| builder.header(name, value));
                Ok(HttpRequest::try_from(builder.body(body.clone().into())?)?)
            })
            .deserializer(move |response| {
                if !response.status().is_success() || error::failed_late(action, response) {
                    return Err(OrchestratorError::operation(error::parse(response)));
                }
                let body = response.body().bytes().unwrap_or_default().to_vec();
                Ok(Response { headers: response.headers().clone(), body })
            })
            .build();

        operation.invoke(()).await.map_err(|error| ServiceError {
            service,
            status: error.raw_response().map(|response| response.status().as_u16()),
            next_step: error.raw_response().and_then(|response| error::region_advice(response, &region, &self.region)),
            request: Box::new(crate::cloud_control::sdk::request_error(action, error)),
        })
    }

    /// Returns the custom URL that the session resolved for a service, or else its public URL.
    fn url(&self, service: Service, region: &str) -> String {
        let config = &self.sdk_config;
        let variant =
            Variant { fips: config.use_fips() == Some(true), dual_stack: config.use_dual_stack() == Some(true) };
        self.urls.get(service.name()).unwrap_or_else(|| service.default_url(region, variant))
    }

    /// Gives an operation the session's HTTP client, timeouts and cached credentials, and a signer.
    fn session_plugin(&self, service: Service, region: String, transfer_time: Duration) -> StaticRuntimePlugin {
        let mut signing_options = SigningOptions::default();
        if service == Service::S3 {
            signing_options.double_uri_encode = false;
            signing_options.normalize_uri_path = false;
            signing_options.content_sha256_header = true;
        }

        let mut layer = Layer::new("session");
        layer.store_put(AuthSchemeOptionResolverParams::new(()));
        layer.store_put(self.retry_partition.clone());
        layer.store_or_unset(self.sdk_config.timeout_config().map(|timeouts| {
            let attempt = timeouts.operation_attempt_timeout().map(|timeout| timeout + transfer_time);
            let mut timeouts = timeouts.to_builder();
            timeouts.set_operation_attempt_timeout(attempt);
            timeouts.build()
        }));
        layer.store_or_unset(self.sdk_config.stalled_stream_protection());
        layer.store_put(SigV4OperationSigningConfig {
            region: Some(Region::new(region).into()),
            name: Some(SigningName::from_static(service.name())),
            signing_options,
            ..SigV4OperationSigningConfig::default()
        });

        let mut components = RuntimeComponentsBuilder::new("session")
            .with_http_client(self.sdk_config.http_client())
            .with_identity_cache(self.sdk_config.identity_cache())
            .with_auth_scheme(SigV4AuthScheme::new())
            .with_auth_scheme_option_resolver(Some(StaticAuthSchemeOptionResolver::new(vec![SCHEME_ID])));
        if let Some(credentials) = self.sdk_config.credentials_provider() {
            components.set_identity_resolver(SCHEME_ID, credentials);
        }

        StaticRuntimePlugin::new().with_config(layer.freeze()).with_runtime_components(components)
    }
}

/// Returns the time to add to an attempt's timeout for sending its body or receiving a range of an object.
fn transfer_time(headers: &[(String, String)], body: &[u8]) -> Duration {
    let is_download = headers.iter().any(|(name, _)| name == "range");
    Duration::from_secs(if is_download { RANGE_BYTES } else { body.len() as u64 } / MIN_TRANSFER_RATE)
}
