//! Follows AWS's clock, because AWS rejects a signature whose time is five minutes off.
//!
//! The SDK's own correction cannot serve here: it does not retry EC2's `RequestExpired`, and it keeps its measurement
//! private, although a presigned URL needs it too.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::{Duration, SystemTime};

use aws_smithy_async::time::{SharedTimeSource, TimeSource};
use aws_smithy_runtime_api::box_error::BoxError;
use aws_smithy_runtime_api::client::interceptors::Intercept;
use aws_smithy_runtime_api::client::interceptors::context::{
    BeforeDeserializationInterceptorContextMut, BeforeTransmitInterceptorContextRef, InterceptorContext,
};
use aws_smithy_runtime_api::client::orchestrator::HttpResponse;
use aws_smithy_runtime_api::client::retries::classifiers::{ClassifyRetry, RetryAction};
use aws_smithy_runtime_api::client::runtime_components::RuntimeComponents;
use aws_smithy_types::DateTime;
use aws_smithy_types::config_bag::{ConfigBag, Storable, StoreReplace};
use aws_smithy_types::date_time::Format;
use aws_smithy_types::retry::ErrorKind;
use aws_types::SdkConfig;

/// A smaller difference, in seconds, does no harm and may be the delay of the response.
const SKEW_TOLERANCE_SECS: u64 = 2 * 60;

/// The local clock, corrected by the `Date` header of the latest response.
///
/// Register it as time source, interceptor and retry classifier; clones share their state.
#[derive(Debug, Clone)]
pub(super) struct AwsClock {
    local: SharedTimeSource,
    is_enabled: bool,
    /// The seconds by which AWS is ahead.
    skew: Arc<AtomicI64>,
}

/// The skew with which an attempt was signed.
#[derive(Debug, Clone, Copy)]
struct SignedWith(i64);

impl Storable for SignedWith {
    type Storer = StoreReplace<Self>;
}

/// Marks the response to a request that was signed with the wrong time.
#[derive(Debug, Clone, Copy)]
struct WrongTime;

impl AwsClock {
    pub(super) fn new(config: &SdkConfig) -> Self {
        Self {
            local: config.time_source().unwrap_or_default(),
            is_enabled: config.disable_clock_skew_correction() != Some(true),
            skew: Arc::default(),
        }
    }

    fn measure(&self, response: &HttpResponse) -> Option<i64> {
        // The date of a cached response is old.
        let date = response.headers().get("date").filter(|_| !response.headers().contains_key("age"))?;
        let remote = DateTime::from_str(date, Format::HttpDate).ok()?;
        let skew = remote.secs().saturating_sub(DateTime::from(self.local.now()).secs());
        Some(if skew.unsigned_abs() > SKEW_TOLERANCE_SECS { skew } else { 0 })
    }
}

impl TimeSource for AwsClock {
    fn now(&self) -> SystemTime {
        let (local, skew) = (self.local.now(), self.skew.load(Ordering::Relaxed));
        let shift = Duration::from_secs(skew.unsigned_abs());
        let corrected = if skew < 0 { local.checked_sub(shift) } else { local.checked_add(shift) };
        corrected.filter(|time| *time >= SystemTime::UNIX_EPOCH).unwrap_or(local)
    }
}

#[aws_smithy_runtime_api::client::interceptors::dyn_dispatch_hint]
impl Intercept for AwsClock {
    fn name(&self) -> &'static str {
        "AwsClock"
    }

    fn read_before_signing(
        &self,
        _context: &BeforeTransmitInterceptorContextRef<'_>,
        _components: &RuntimeComponents,
        config: &mut ConfigBag,
    ) -> Result<(), BoxError> {
        config.interceptor_state().store_put(SignedWith(self.skew.load(Ordering::Relaxed)));
        Ok(())
    }

    fn modify_before_deserialization(
        &self,
        context: &mut BeforeDeserializationInterceptorContextMut<'_>,
        _components: &RuntimeComponents,
        config: &mut ConfigBag,
    ) -> Result<(), BoxError> {
        if let Some(skew) = self.measure(context.response()).filter(|_| self.is_enabled) {
            self.skew.store(skew, Ordering::Relaxed);
            if config.load::<SignedWith>().is_some_and(|signed| signed.0.abs_diff(skew) > SKEW_TOLERANCE_SECS) {
                context.response_mut().add_extension(WrongTime);
            }
        }
        Ok(())
    }
}

impl ClassifyRetry for AwsClock {
    /// Each service has its own codes for a wrong time, so the status decides. The next attempt has the right time.
    fn classify_retry(&self, context: &InterceptorContext) -> RetryAction {
        let rejected = context.response().filter(|response| matches!(response.status().as_u16(), 400 | 401 | 403));
        match rejected.and_then(|response| response.extension::<WrongTime>()) {
            Some(_) => RetryAction::retryable_error(ErrorKind::ServerError),
            None => RetryAction::NoActionIndicated,
        }
    }

    fn name(&self) -> &'static str {
        "AwsClock"
    }
}
