//! Adjusts the SDK's retries of a single API call.
//!
//! | failure | retried |
//! |---|---|
//! | no response, if the client has had one before or `maxRetries` is set | up to `maxRetries` attempts |
//! | no response otherwise: the endpoint is probably wrong | for [`FIRST_CONTACT_WINDOW`] |
//! | a temporary failure to renew credentials | up to `maxRetries` attempts |
//! | HTTP status 429 | up to `maxRetries` attempts |
//! | an expired token, if the credentials can be renewed | once |
//! | an untrusted certificate | never |
//! | a resource handler crashed | up to [`MAX_HANDLER_CRASHES`] attempts |

use std::error::Error;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use aws_smithy_runtime_api::box_error::BoxError;
use aws_smithy_runtime_api::client::interceptors::Intercept;
use aws_smithy_runtime_api::client::interceptors::context::{
    BeforeTransmitInterceptorContextRef, FinalizerInterceptorContextMut, FinalizerInterceptorContextRef,
    InterceptorContext,
};
use aws_smithy_runtime_api::client::orchestrator::HttpResponse;
use aws_smithy_runtime_api::client::retries::classifiers::{ClassifyRetry, RetryAction, RetryClassifierPriority};
use aws_smithy_runtime_api::client::runtime_components::RuntimeComponents;
use aws_smithy_types::config_bag::{ConfigBag, Storable, StoreReplace};
use aws_smithy_types::retry::{ErrorKind, RetryConfig};
use tokio::time::Instant;

use crate::causes::causes;
use crate::config::Configuration;
use crate::identity::expired_token;
use crate::identity::transient::{is_outage, is_transient};

/// Consecutive attempts that may end with a handler's InternalFailure, which is usually deterministic.
pub(crate) const MAX_HANDLER_CRASHES: u32 = 4;
/// How long a client that has never had a response retries a call, unless `maxRetries` is set.
const FIRST_CONTACT_WINDOW: Duration = Duration::from_secs(5);
/// The longest pause within that window.
const FIRST_CONTACT_BACKOFF: Duration = Duration::from_secs(1);
const TOO_MANY_REQUESTS: u16 = 429;

/// The retry policy of one SDK client. Register it both as interceptor and as retry classifier; clones share their state.
#[derive(Debug, Clone)]
pub(crate) struct RetryPolicy {
    attempts_configured: bool,
    responded: Arc<AtomicBool>,
    deadline: Option<Instant>,
}

/// The failed attempts of one call.
#[derive(Debug, Clone)]
struct Failures {
    first: Instant,
    crashes: u32,
    /// The call's retry settings before any adjustment.
    settings: RetryConfig,
}

impl Storable for Failures {
    type Storer = StoreReplace<Self>;
}

impl RetryPolicy {
    pub(crate) fn new(configuration: &Configuration) -> Self {
        Self { attempts_configured: configuration.max_attempts.is_some(), responded: Arc::default(), deadline: None }
    }

    /// Makes every failure after `deadline` final.
    pub(crate) fn until(self, deadline: Instant) -> Self {
        Self { deadline: Some(deadline), ..self }
    }

    fn has_responded(&self) -> bool {
        self.responded.load(Ordering::Relaxed)
    }
}

#[aws_smithy_runtime_api::client::interceptors::dyn_dispatch_hint]
impl Intercept for RetryPolicy {
    fn name(&self) -> &'static str {
        "RetryPolicy"
    }

    fn read_before_attempt(
        &self,
        _context: &BeforeTransmitInterceptorContextRef<'_>,
        _components: &RuntimeComponents,
        config: &mut ConfigBag,
    ) -> Result<(), BoxError> {
        expired_token::before_attempt(config);
        Ok(())
    }

    fn modify_before_attempt_completion(
        &self,
        context: &mut FinalizerInterceptorContextMut<'_>,
        _components: &RuntimeComponents,
        config: &mut ConfigBag,
    ) -> Result<(), BoxError> {
        if let Some(response) = context.response_mut() {
            expired_token::after_attempt(response, config);
        }
        Ok(())
    }

    /// Adjusts the retry limits for the next attempt. The classifier cannot do that, because it has no per-call state.
    fn read_after_attempt(
        &self,
        context: &FinalizerInterceptorContextRef<'_>,
        _components: &RuntimeComponents,
        config: &mut ConfigBag,
    ) -> Result<(), BoxError> {
        if context.response().is_some() {
            self.responded.store(true, Ordering::Relaxed);
        }
        let (Some(Err(_)), Some(settings)) = (context.output_or_error(), config.load::<RetryConfig>()) else {
            return Ok(());
        };
        let first = || Failures { first: Instant::now(), crashes: 0, settings: settings.clone() };
        let mut failures = config.load::<Failures>().cloned().unwrap_or_else(first);
        failures.crashes = if context.response().is_some_and(is_handler_crash) { failures.crashes + 1 } else { 0 };
        let first_contact = !self.attempts_configured && !self.has_responded();
        let mut settings = failures.settings.clone();
        if failures.crashes >= MAX_HANDLER_CRASHES
            || self.deadline.is_some_and(|deadline| Instant::now() >= deadline)
            || (first_contact && failures.first.elapsed() >= FIRST_CONTACT_WINDOW)
        {
            settings = settings.with_max_attempts(1);
        } else if first_contact {
            settings = settings.with_max_backoff(FIRST_CONTACT_BACKOFF);
        }
        config.interceptor_state().store_put(settings).store_put(failures);
        Ok(())
    }
}

impl ClassifyRetry for RetryPolicy {
    fn classify_retry(&self, context: &InterceptorContext) -> RetryAction {
        let Some(Err(error)) = context.output_or_error() else { return RetryAction::NoActionIndicated };
        match (context.response(), error.as_connector_error()) {
            (Some(response), _) if response.status().as_u16() == TOO_MANY_REQUESTS => RetryAction::throttling_error(),
            (Some(response), _) if expired_token::is_repeated(response) => {
                RetryAction::retryable_error(ErrorKind::ServerError)
            }
            (None, Some(error)) if is_untrusted(error) => RetryAction::RetryForbidden,
            (None, Some(error)) if is_outage(error) => RetryAction::transient_error(),
            // Credentials worked before, so their source exists.
            (None, None) if self.has_responded() && is_transient(error) => RetryAction::transient_error(),
            _ => RetryAction::NoActionIndicated,
        }
    }

    fn name(&self) -> &'static str {
        "RetryPolicy"
    }

    fn priority(&self) -> RetryClassifierPriority {
        RetryClassifierPriority::run_after(RetryClassifierPriority::transient_error_classifier())
    }
}

fn is_untrusted(error: &(dyn Error + 'static)) -> bool {
    causes(error).any(|cause| cause.to_string().contains("invalid peer certificate"))
}

/// Whether Cloud Control reports a fault inside a resource handler, as opposed to one of its own.
fn is_handler_crash(response: &HttpResponse) -> bool {
    let body = String::from_utf8_lossy(response.body().bytes().unwrap_or_default());
    let code = response.headers().get("x-amzn-errortype").unwrap_or_default();
    [code, &body]
        .iter()
        .any(|text| text.contains("HandlerInternalFailure") || text.contains("HandlerErrorCode: InternalFailure"))
}
