//! Resolves credentials, region and account, and builds the SDK clients.
//!
//! The provider calls [`connect`] during Configure, so that process startup does not read the AWS files.

use std::sync::Arc;
use std::time::Duration;

use aws_config::BehaviorVersion;
use aws_config::retry::RetryConfig;
use aws_config::stalled_stream_protection::StalledStreamProtectionConfig;
use aws_config::timeout::TimeoutConfig;
use aws_sdk_cloudcontrol::config::retry::RetryPartition;
use aws_smithy_async::rt::sleep::TokioSleep;
use aws_smithy_async::time::SystemTimeSource;
use aws_smithy_runtime::client::retries::TokenBucket;
use aws_smithy_runtime_api::client::http::SharedHttpClient;
use aws_types::SdkConfig;
use aws_types::origin::Origin;
use aws_types::region::Region;
use tokio::sync::OnceCell;

use crate::cloud_control::notices::Notices;
use crate::config::{self, Configuration, Environment};
use crate::http::tls::Trust;
use crate::http::transport::Transport;
use crate::http::{CONNECT_TIMEOUT, guard, retry, user_agent};
use crate::rate_limit::RateLimiter;
use account::Caller;
pub use account::IdentityError;
pub use diagnosis::MissingCredentials;
use local_endpoint::AwsWarning;
pub use other_profile::ProfileLocation;
use rejection::{Signer, signs_with_settings};
pub use resolve::Resolver;
pub(crate) use resolve::ServiceUrls;
pub(super) use resolve::{Proxies, decode};
pub(crate) use shared_failure::LastFailure;
pub(crate) use transient::{is_transient, is_transient_status};

mod account;
mod cache;
pub mod credentials;
mod diagnosis;
pub(super) mod expired_token;
mod local_endpoint;
mod other_profile;
pub(crate) mod rejection;
mod resolve;
mod roles;
mod shared_failure;
mod sources;
pub(super) mod transient;

/// The timeout of one HTTP request, which may include a resource handler running for up to 30 s.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(75);
const MAX_BACKOFF: Duration = Duration::from_secs(20);

/// The AWS clients of a configured provider.
#[derive(Debug)]
pub struct Session {
    /// The AWS region.
    pub region: String,
    /// The Cloud Control client.
    pub cloud_control: aws_sdk_cloudcontrol::Client,
    /// Observes the responses of `cloud_control`.
    pub rate_limiter: RateLimiter,
    /// The settings and credentials that all service clients share.
    pub(crate) sdk_config: SdkConfig,
    pub(crate) urls: ServiceUrls,
    sts: aws_sdk_sts::Client,
    caller: OnceCell<Caller>,
    aws_warning: Option<Arc<AwsWarning>>,
}

/// Resolves region and credentials and builds the clients; no request is sent.
///
/// # Errors
///
/// [`IdentityError::Profile`] if the selected profile or the CA bundle cannot be loaded, [`IdentityError::Config`] if there
/// is no usable region.
pub fn connect(
    configuration: &Configuration,
    environment: Environment<'_>,
    warnings: &mut Vec<String>,
) -> Result<Session, IdentityError> {
    let connection = &configuration.connection;
    let resolver = Resolver::load(connection, environment);
    let chain = resolver.chain(&configuration.credentials, warnings).map_err(IdentityError::Profile)?;
    let region = resolver.region(configuration.region.as_deref())?;
    config::region::validate(&region)?;
    let trust = match resolver.ca_bundle() {
        _ if connection.insecure => Trust::Any,
        Some(path) => Trust::bundle(&path).map_err(IdentityError::Profile)?,
        None => Trust::System,
    };
    let transport = Transport::new(trust, Proxies::from_environment(environment));
    let urls = resolver.service_urls(&configuration.endpoints);
    let aws_warning = AwsWarning::new(&urls);
    let client = guard::guarded(transport.sdk_client());
    let client = match aws_warning.clone() {
        Some(warning) => warning.watch(client),
        None => client,
    };
    let shared = chain.install(base_config(configuration, &resolver, &region, client), configuration, &transport);
    Ok(Session { aws_warning, ..Session::new(region, shared, urls, configuration) })
}

impl Session {
    fn new(region: String, shared: SdkConfig, urls: ServiceUrls, configuration: &Configuration) -> Self {
        let rate_limiter = RateLimiter::default();
        Self {
            region,
            cloud_control: cloud_control_client(&shared, configuration, rate_limiter.clone()),
            rate_limiter,
            sts: sts_client(&shared, configuration, signs_with_settings(configuration)),
            sdk_config: shared,
            urls,
            caller: OnceCell::new(),
            aws_warning: None,
        }
    }

    /// Sets the receiver of the warnings about requests, also for the sessions of other regions.
    pub fn send_warnings_to(&self, notices: Arc<dyn Notices>) {
        if let Some(warning) = &self.aws_warning {
            warning.send_to(notices);
        }
    }

    /// A session for another region, with the same credentials and their cache.
    pub fn in_region(&self, region: &str, configuration: &Configuration) -> Self {
        let shared = self.sdk_config.to_builder().region(Region::new(region.to_owned())).build();
        Self {
            caller: OnceCell::new_with(self.caller.get().cloned()),
            ..Self::new(region.to_owned(), shared, self.urls.clone(), configuration)
        }
    }
}

/// The settings that all clients share, without credentials.
fn base_config(
    configuration: &Configuration,
    resolver: &Resolver<'_>,
    region: &str,
    client: SharedHttpClient,
) -> SdkConfig {
    let timeouts = TimeoutConfig::builder().connect_timeout(CONNECT_TIMEOUT).operation_attempt_timeout(ATTEMPT_TIMEOUT);
    // With `latest`, an update of the SDK would change the documented retries. Later versions wait a twentieth as long
    // before a retry, and repeat a call with an expired web identity token until the attempts run out.
    // The pin does not reach the renewal of `aws login`, whose client has the latest behavior and three attempts.
    #[expect(deprecated, reason = "every version but the latest is")]
    let behavior = BehaviorVersion::v2026_01_12();
    let mut builder = SdkConfig::builder()
        .behavior_version(behavior)
        .sleep_impl(TokioSleep::new())
        .time_source(SystemTimeSource::new())
        .http_client(client)
        .region(Region::new(region.to_owned()))
        .use_fips(resolver.is_enabled("use_fips_endpoint"))
        .use_dual_stack(resolver.is_enabled("use_dualstack_endpoint"))
        .service_config(resolver.service_urls(&configuration.endpoints))
        .retry_config(retry_config(configuration))
        .timeout_config(timeouts.build())
        // Every attempt has a timeout, so watching each stream gains nothing.
        .stalled_stream_protection(StalledStreamProtectionConfig::disabled())
        .identity_cache(cache::Cache::default());
    builder.set_endpoint_url(resolver.base_url());
    builder.set_disable_clock_skew_correction(Some(resolver.is_enabled("disable_clock_skew_correction")));
    builder.insert_origin("retry_config", Origin::shared_config());
    builder.build()
}

/// The settings for one service. A URL in `endpoints` is used as given, also when FIPS or dual-stack is enabled.
fn service_config(shared: &SdkConfig, configuration: &Configuration, service: &str) -> SdkConfig {
    match configuration.endpoints.get(service) {
        Some(_) => shared.to_builder().use_fips(false).use_dual_stack(false).build(),
        None => shared.clone(),
    }
}

/// Uses standard mode, because [`RateLimiter`] takes the place of adaptive mode.
fn retry_config(configuration: &Configuration) -> RetryConfig {
    RetryConfig::standard().with_max_attempts(configuration.attempts()).with_max_backoff(MAX_BACKOFF)
}

/// Without `maxRetryRateTokens` retries are limited by attempts only: a bucket would make parallel operations fail each
/// other when AWS throttles all of them.
pub(crate) fn token_bucket(configuration: &Configuration) -> TokenBucket {
    match configuration.retry_rate_tokens {
        Some(tokens) => TokenBucket::builder()
            .capacity(usize::try_from(tokens).unwrap_or(usize::MAX))
            .retry_cost(5)
            .timeout_retry_cost(10)
            .build(),
        None => TokenBucket::unlimited(),
    }
}

fn cloud_control_client(
    shared: &SdkConfig,
    configuration: &Configuration,
    rate_limiter: RateLimiter,
) -> aws_sdk_cloudcontrol::Client {
    let retries = retry::RetryPolicy::new(configuration);
    let builder = aws_sdk_cloudcontrol::config::Builder::from(&service_config(shared, configuration, "cloudcontrol"))
        .interceptor(user_agent::UserAgent)
        .interceptor(signer(shared, signs_with_settings(configuration)))
        .interceptor(rate_limiter)
        .interceptor(retries.clone())
        .interceptor(crate::cloud_control::sdk::RetryReporter)
        .retry_classifier(retries)
        .retry_partition(
            RetryPartition::custom("aws-native-cloudcontrol").token_bucket(token_bucket(configuration)).build(),
        );
    aws_sdk_cloudcontrol::Client::from_conf(builder.build())
}

fn signer(shared: &SdkConfig, keys_are_settings: bool) -> Signer {
    Signer { region: shared.region().map(Region::to_string).unwrap_or_default(), keys_are_settings }
}

fn sts_client(shared: &SdkConfig, configuration: &Configuration, keys_are_settings: bool) -> aws_sdk_sts::Client {
    let retries = retry::RetryPolicy::new(configuration);
    let builder = aws_sdk_sts::config::Builder::from(&service_config(shared, configuration, "sts"))
        .interceptor(signer(shared, keys_are_settings))
        .interceptor(user_agent::UserAgent)
        .interceptor(retries.clone())
        .retry_classifier(retries)
        .retry_partition(RetryPartition::custom("aws-native-sts").token_bucket(token_bucket(configuration)).build());
    aws_sdk_sts::Client::from_conf(builder.build())
}
