//! Sets up an SDK operation once, instead of for every request.
//!
//! For each request, an SDK client merges a dozen plugins, creates metric instruments and formats a user agent. So the
//! first use of an operation starts a request only to take the result of that setup, and stops it before it is serialized.
//! Real requests pass that result to the SDK's orchestrator, which still resolves credentials and the endpoint, signs,
//! retries and parses. The components are shared with the client, so both have one credential cache and one clock skew.
//!
//! This saves about a sixth of the provider's CPU time in `make scale`: 5.1 s instead of 6.1 s, as medians of five runs
//! with the build of `make dist`. To measure it again, let `read_before_serialization` return at once.

use std::error::Error;
use std::fmt::Debug;
use std::sync::{Arc, OnceLock};

use aws_runtime::invocation_id::SharedInvocationIdGenerator;
use aws_runtime::service_clock_skew::DisableClockSkewCorrection;
use aws_sdk_cloudcontrol::config::StalledStreamProtectionConfig;
use aws_smithy_runtime::client::orchestrator::{self, AuthSchemeAndEndpointOrchestrationV2};
use aws_smithy_runtime::client::retries::RetryPartition;
use aws_smithy_runtime_api::box_error::BoxError;
use aws_smithy_runtime_api::client::auth::AuthSchemePreference;
use aws_smithy_runtime_api::client::interceptors::Intercept;
use aws_smithy_runtime_api::client::interceptors::context::{BeforeSerializationInterceptorContextRef, Input};
use aws_smithy_runtime_api::client::orchestrator::HttpResponse;
use aws_smithy_runtime_api::client::result::{CreateUnhandledError, SdkError};
use aws_smithy_runtime_api::client::runtime_components::RuntimeComponents;
use aws_smithy_runtime_api::client::runtime_plugin::{RuntimePlugin, RuntimePlugins, StaticRuntimePlugin};
use aws_smithy_types::config_bag::{ConfigBag, FrozenLayer, Layer, Storable, StoreReplace};
use aws_smithy_types::error::operation::BuildError;
use aws_smithy_types::retry::RetryConfig;
use aws_smithy_types::timeout::TimeoutConfig;
use aws_types::SigningName;
use aws_types::endpoint_config::{EndpointUrl, UseDualStack, UseFips};
use aws_types::region::{Region, SigningRegion};

use crate::http::user_agent::UserAgent;

/// The SDK's interceptors whose work the provider never uses: nothing collects metrics, [`UserAgent`] replaces the header
/// that lists features, and every mutation brings its own client token.
const UNUSED_INTERCEPTORS: [&str; 7] = [
    "EndpointOverrideFeatureTrackerInterceptor",
    "IdempotencyTokenInterceptor",
    "MetricsInterceptor",
    "ObservabilityFeatureTrackerInterceptor",
    "RetryModeFeatureTrackerInterceptor",
    "TelemetryBytesInterceptor",
    "UserAgentInterceptor",
];
/// The end of another such name, which starts with the operation.
const INPUT_TELEMETRY: &str = "TelemetryInputCaptureInterceptor";

/// One operation of one client. Clones share the setup.
#[derive(Debug, Clone)]
pub(super) struct Prepared {
    /// The operation's serializer, deserializer and signing options.
    operation: Option<FrozenLayer>,
    plugins: Arc<OnceLock<RuntimePlugins>>,
}

impl Prepared {
    pub(super) fn new(operation: &impl RuntimePlugin) -> Self {
        Self { operation: operation.config(), plugins: Arc::default() }
    }

    /// Sends `input`. Until there is a setup, `set_up` must send the same request through the client, with the given
    /// interceptor.
    #[expect(clippy::result_large_err, reason = "the copy costs nothing beside a wait for AWS")]
    pub(super) async fn send<I, O, E, F>(
        &self,
        input: Result<I, BuildError>,
        set_up: impl FnOnce(Self) -> F,
    ) -> Result<O, SdkError<E, HttpResponse>>
    where
        I: Debug + Send + Sync + 'static,
        O: Debug + Send + Sync + 'static,
        E: CreateUnhandledError + Error + Send + Sync + 'static,
        F: Future<Output = Result<O, SdkError<E, HttpResponse>>>,
    {
        let plugins = match self.plugins.get() {
            Some(plugins) => plugins,
            None => {
                let result = Box::pin(set_up(self.clone())).await;
                // Without a setup, the client has sent the request itself, or has rejected its configuration.
                let Some(plugins) = self.plugins.get() else { return result };
                plugins
            }
        };
        let input = Input::erase(input.map_err(SdkError::construction_failure)?);
        // The orchestrator takes the names of the service and the operation from the plugins.
        match Box::pin(orchestrator::invoke("", "", input, plugins)).await {
            Ok(output) => output.downcast().map_err(|_| SdkError::construction_failure("unexpected type of output")),
            Err(error) => Err(error.map_service_error(|error| {
                error.downcast().unwrap_or_else(|other| E::create_unhandled_error(other.into(), None))
            })),
        }
    }
}

impl Intercept for Prepared {
    fn name(&self) -> &'static str {
        "Prepared"
    }

    fn read_before_serialization(
        &self,
        _context: &BeforeSerializationInterceptorContextRef<'_>,
        components: &RuntimeComponents,
        config: &mut ConfigBag,
    ) -> Result<(), BoxError> {
        // Another program's client may need what the provider's does not, so its request goes on unchanged.
        if !components.interceptors().any(|interceptor| interceptor.name() == UserAgent.name()) {
            return Ok(());
        }
        let is_used = |name: &str| {
            name != self.name() && !UNUSED_INTERCEPTORS.contains(&name) && !name.ends_with(INPUT_TELEMETRY)
        };
        let interceptors = components.interceptors().filter(|interceptor| is_used(interceptor.name()));
        let components = components.to_builder().with_interceptors(interceptors);
        let operation = self.operation.clone().ok_or("the operation has no configuration")?;
        let client = StaticRuntimePlugin::new().with_config(client_settings(config).freeze());
        let operation = StaticRuntimePlugin::new().with_config(operation).with_runtime_components(components);
        self.plugins.get_or_init(|| RuntimePlugins::new().with_client_plugin(client).with_client_plugin(operation));
        Err("this request only sets up its operation".into())
    }
}

/// Copies the settings that the remaining components read. A `ConfigBag` cannot be cloned or listed, so a test fails if
/// another version of the SDK has one more.
fn client_settings(config: &ConfigBag) -> Layer {
    fn copy<T: Storable<Storer = StoreReplace<T>> + Clone>(config: &ConfigBag, layer: &mut Layer) {
        if let Some(setting) = config.load::<T>() {
            layer.store_put(setting.clone());
        }
    }
    let mut layer = Layer::new("prepared");
    for copy in [
        copy::<AuthSchemeAndEndpointOrchestrationV2>,
        copy::<AuthSchemePreference>,
        copy::<DisableClockSkewCorrection>,
        copy::<EndpointUrl>,
        copy::<Region>,
        copy::<RetryConfig>,
        copy::<RetryPartition>,
        copy::<SharedInvocationIdGenerator>,
        copy::<SigningName>,
        copy::<SigningRegion>,
        copy::<StalledStreamProtectionConfig>,
        copy::<TimeoutConfig>,
        copy::<UseDualStack>,
        copy::<UseFips>,
    ] {
        copy(config, &mut layer);
    }
    layer
}
