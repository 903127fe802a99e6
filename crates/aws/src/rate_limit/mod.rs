//! Adaptive client-side rate limiting of the calls to Cloud Control and its registry.
//!
//! Callers wait in order before they enter the SDK, so the wait is cancelable and uses up neither attempts nor the
//! request timeout. Calls with a short timeout, such as the read after a failure, do not wait. The SDK still retries
//! throttled calls. Decision 0024 explains why its adaptive mode is not used.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use aws_smithy_runtime::client::retries::classifiers::run_classifiers_on_ctx;
use aws_smithy_runtime_api::box_error::BoxError;
use aws_smithy_runtime_api::client::interceptors::Intercept;
use aws_smithy_runtime_api::client::interceptors::context::FinalizerInterceptorContextRef;
use aws_smithy_runtime_api::client::orchestrator::Metadata;
use aws_smithy_runtime_api::client::retries::RequestAttempts;
use aws_smithy_runtime_api::client::retries::classifiers::{RetryAction, RetryReason};
use aws_smithy_runtime_api::client::runtime_components::RuntimeComponents;
use aws_smithy_types::config_bag::{ConfigBag, Storable, StoreReplace};
use aws_smithy_types::retry::ErrorKind;
use tokio::time::{Instant, sleep_until};

use pacer::Pacer;

mod pacer;
#[cfg(test)]
mod tests;
pub(crate) mod throttled_time;

pub(crate) const READ: &str = "GetResource";
pub(crate) const LIST: &str = "ListResources";
pub(crate) const POLL: &str = "GetResourceRequestStatus";
pub(crate) const DESCRIBE_TYPE: &str = "DescribeType";
/// The API calls that are limited. Each has its own rate, so that throttled polls do not delay new operations.
const CALLS: [&str; 7] = [READ, LIST, POLL, "CreateResource", "UpdateResource", "DeleteResource", DESCRIBE_TYPE];

/// The limiter of one client. Register it as an interceptor to let it see responses; clones share their state.
#[derive(Debug, Clone, Default)]
pub struct RateLimiter(Arc<[Limit; CALLS.len()]>);

#[derive(Debug)]
struct Limit {
    /// Held by the next caller to send. Tokio's mutex is fair.
    queue: tokio::sync::Mutex<()>,
    pacer: Mutex<Pacer>,
}

/// The time at which a call's latest attempt was throttled.
#[derive(Debug)]
struct ThrottledAt(Instant);

impl Storable for ThrottledAt {
    type Storer = StoreReplace<Self>;
}

impl RateLimiter {
    /// Waits until the API call `call` may be sent.
    pub(crate) async fn acquire(&self, call: &str) {
        let Some(limit) = self.limit(call) else {
            return;
        };
        let started = Instant::now();
        let _turn = limit.queue.lock().await;
        loop {
            let Err(ready_at) = limit.pacer().try_acquire(Instant::now()) else {
                break;
            };
            sleep_until(ready_at).await;
        }
        throttled_time::add(started.elapsed());
    }

    /// Records the response to a call's one-based `attempt`.
    fn record(&self, call: &str, attempt: u32, is_throttled: bool) {
        let Some(mut pacer) = self.limit(call).map(Limit::pacer) else { return };
        match is_throttled {
            false => pacer.accepted(Instant::now()),
            true if attempt == 1 => pacer.throttled(Instant::now()),
            // One resource whose service keeps throttling must not slow down the others.
            true => {}
        }
    }

    fn limit(&self, call: &str) -> Option<&Limit> {
        self.0.get(CALLS.iter().position(|name| *name == call)?)
    }
}

impl Limit {
    fn pacer(&self) -> MutexGuard<'_, Pacer> {
        self.pacer.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Default for Limit {
    fn default() -> Self {
        Self { queue: tokio::sync::Mutex::default(), pacer: Mutex::new(Pacer::new(Instant::now())) }
    }
}

#[aws_smithy_runtime_api::client::interceptors::dyn_dispatch_hint]
impl Intercept for RateLimiter {
    fn name(&self) -> &'static str {
        "RateLimiter"
    }

    fn read_after_attempt(
        &self,
        context: &FinalizerInterceptorContextRef<'_>,
        components: &RuntimeComponents,
        config: &mut ConfigBag,
    ) -> Result<(), BoxError> {
        if let Some(ThrottledAt(since)) = config.load::<ThrottledAt>() {
            throttled_time::add(since.elapsed());
            config.interceptor_state().unset::<ThrottledAt>();
        }
        if let (Some(response), Some(call)) = (context.response(), config.load::<Metadata>()) {
            let is_throttled = !response.status().is_success()
                && matches!(
                    run_classifiers_on_ctx(components.retry_classifiers(), context.inner()),
                    RetryAction::RetryIndicated(RetryReason::RetryableError { kind: ErrorKind::ThrottlingError, .. })
                );
            self.record(
                call.name(),
                config.load::<RequestAttempts>().map_or(1, RequestAttempts::attempts),
                is_throttled,
            );
            if is_throttled {
                config.interceptor_state().store_put(ThrottledAt(Instant::now()));
            }
        }
        Ok(())
    }
}
