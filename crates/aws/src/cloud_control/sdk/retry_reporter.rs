//! Reports the API calls that the SDK retries, to any service.

use aws_smithy_runtime::client::retries::classifiers::run_classifiers_on_ctx;
use aws_smithy_runtime_api::box_error::BoxError;
use aws_smithy_runtime_api::client::interceptors::Intercept;
use aws_smithy_runtime_api::client::interceptors::context::{Error, FinalizerInterceptorContextRef};
use aws_smithy_runtime_api::client::orchestrator::{HttpResponse, Metadata, OrchestratorError};
use aws_smithy_runtime_api::client::retries::RequestAttempts;
use aws_smithy_runtime_api::client::runtime_components::RuntimeComponents;
use aws_smithy_types::config_bag::ConfigBag;
use aws_smithy_types::error::ErrorMetadata;
use aws_smithy_types::retry::RetryConfig;
use serde_json::Value as Json;

use super::{code_name, transport_error};
use crate::cloud_control::retry::{self, is_handler_crash};
use crate::http::retry::MAX_HANDLER_CRASHES;

/// Register it after `RetryPolicy`, which may lower the number of attempts.
#[derive(Debug)]
pub(crate) struct RetryReporter;

#[aws_smithy_runtime_api::client::interceptors::dyn_dispatch_hint]
impl Intercept for RetryReporter {
    fn name(&self) -> &'static str {
        "RetryReporter"
    }

    fn read_after_attempt(
        &self,
        context: &FinalizerInterceptorContextRef<'_>,
        components: &RuntimeComponents,
        config: &mut ConfigBag,
    ) -> Result<(), BoxError> {
        let (Some(Err(error)), Some(call)) = (context.output_or_error(), config.load::<Metadata>()) else {
            return Ok(());
        };

        let attempt = config.load::<RequestAttempts>().map_or(1, RequestAttempts::attempts);
        let max_attempts = config.load::<RetryConfig>().map_or(1, RetryConfig::max_attempts);
        if attempt >= max_attempts
            || !run_classifiers_on_ctx(components.retry_classifiers(), context.inner()).should_retry()
        {
            return Ok(());
        }

        match context.response() {
            Some(response) => {
                let (code, message) = describe(error, response);
                let max = if is_handler_crash(&code) { max_attempts.min(MAX_HANDLER_CRASHES) } else { max_attempts };
                retry::status::report_call(call.name(), &code, &message, Some(max.saturating_sub(attempt).max(1)));
            }
            // The limit depends on whether the endpoint has ever responded.
            None if error.is_timeout_error() => {
                retry::status::report_call(call.name(), "", "the request timed out", None);
            }
            None => retry::status::report_call(call.name(), "", &transport_error(error).1, None),
        }
        Ok(())
    }
}

/// Returns the code and the message of an error response, or else its HTTP status.
fn describe(error: &OrchestratorError<Error>, response: &HttpResponse) -> (String, String) {
    // Each Cloud Control call has an error type of its own, so its body is parsed again.
    let body: Json = serde_json::from_slice(response.body().bytes().unwrap_or_default()).unwrap_or_default();
    let field = |name: &str| body.get(name).and_then(Json::as_str);
    let (code, message) = match error.as_operation_error().and_then(|error| error.downcast_ref::<ErrorMetadata>()) {
        Some(parsed) => (parsed.code(), parsed.message()),
        None => (
            response.headers().get("x-amzn-errortype").or_else(|| field("__type")),
            field("Message").or_else(|| field("message")),
        ),
    };
    let code =
        code.map_or_else(|| format!("HTTP status {}", response.status().as_u16()), |it| code_name(it).to_owned());
    (code, message.unwrap_or_default().to_owned())
}
