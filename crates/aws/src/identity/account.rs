//! Looks up the caller's account with STS.

use std::sync::Arc;
use std::time::Duration;

use aws_sdk_sts::config::http::HttpResponse;
use aws_sdk_sts::config::retry::RetryConfig;
use aws_sdk_sts::config::timeout::TimeoutConfig;
use aws_sdk_sts::error::ProvideErrorMetadata;
use aws_smithy_runtime_api::box_error::BoxError;
use aws_smithy_runtime_api::client::interceptors::Intercept;
use aws_smithy_runtime_api::client::interceptors::context::BeforeTransmitInterceptorContextRef;
use aws_smithy_runtime_api::client::runtime_components::RuntimeComponents;
use aws_smithy_types::config_bag::ConfigBag;
use lifecycle::cloud::CommonCode;
use lifecycle::diagnostics::CHECK_NETWORK;
use tokio::sync::Notify;

use super::diagnosis::MissingCredentials;
use super::{Session, rejection};
use crate::config::ConfigError;
use crate::http::guard::{describe_transport_error, never_connected};

/// The time limit for one response, which excludes fetching credentials and connecting. STS runs no resource handler.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(20);

/// The time limit of an optional lookup, as on a network without STS. It includes connecting, but not fetching
/// credentials: a slow `credential_process` or chain of roles would otherwise turn the account guard off.
const OPTIONAL_TIMEOUT: Duration = Duration::from_secs(3);

/// A failure to establish the AWS identity.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum IdentityError {
    /// The configuration is invalid.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The profile or CA bundle cannot be loaded.
    #[error("could not load AWS config: {0}")]
    Profile(MissingCredentials),
    /// GetCallerIdentity failed.
    #[error("could not get AWS account ID: {message}")]
    Account {
        /// The cause and the next step.
        message: String,
        /// Whether the cause is the credentials rather than the connection or the service.
        credentials: bool,
    },
}

#[derive(Debug, Clone)]
pub(super) struct Caller {
    account: String,
    arn: Option<String>,
}

/// The reason for a lookup. No setting can skip one whose result an operation needs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Validation,
    Operation,
}

/// Signals that a request has its credentials and is about to be sent.
#[derive(Debug)]
struct Signed(Arc<Notify>);

impl Intercept for Signed {
    fn name(&self) -> &'static str {
        "AwsNativeSigned"
    }

    fn read_before_transmit(
        &self,
        _context: &BeforeTransmitInterceptorContextRef<'_>,
        _components: &RuntimeComponents,
        _config: &mut ConfigBag,
    ) -> Result<(), BoxError> {
        self.0.notify_one();
        Ok(())
    }
}

impl Session {
    /// Returns the account ID, fetching it once. Concurrent callers share the request.
    ///
    /// # Errors
    ///
    /// [`IdentityError::Account`], which is not cached.
    pub async fn account(&self) -> Result<&str, IdentityError> {
        self.account_for(Purpose::Operation).await
    }

    /// [`Self::account`] for the check in Configure, which settings can turn off.
    pub async fn validate_account(&self) -> Result<&str, IdentityError> {
        self.account_for(Purpose::Validation).await
    }

    /// [`Self::account`] with one short attempt, for a provider that skips the validation.
    pub async fn try_account(&self) -> Option<&str> {
        let signed = Arc::new(Notify::new());
        let config =
            aws_sdk_sts::Config::builder().retry_config(RetryConfig::disabled()).interceptor(Signed(signed.clone()));
        let deadline = async {
            signed.notified().await;
            tokio::time::sleep(OPTIONAL_TIMEOUT).await;
        };
        tokio::select! {
            biased;
            caller = self.caller.get_or_try_init(|| self.fetch_caller(Purpose::Operation, config)) => {
                caller.ok().map(|caller| caller.account.as_str())
            }
            () = deadline => None,
        }
    }

    async fn account_for(&self, purpose: Purpose) -> Result<&str, IdentityError> {
        let fetch = || self.fetch_caller(purpose, aws_sdk_sts::Config::builder());
        self.caller.get_or_try_init(fetch).await.map(|caller| caller.account.as_str())
    }

    /// Returns the account ID, if already fetched.
    pub fn known_account(&self) -> Option<&str> {
        self.caller.get().map(|caller| caller.account.as_str())
    }

    /// Returns the caller's ARN, if already fetched.
    pub fn known_caller(&self) -> Option<&str> {
        self.caller.get().and_then(|caller| caller.arn.as_deref())
    }

    async fn fetch_caller(
        &self,
        purpose: Purpose,
        config: aws_sdk_sts::config::Builder,
    ) -> Result<Caller, IdentityError> {
        let timeouts = self.sts.config().timeout_config().map(TimeoutConfig::to_builder).unwrap_or_default();
        let config = config.timeout_config(timeouts.read_timeout(RESPONSE_TIMEOUT).build());
        match self.sts.get_caller_identity().customize().config_override(config).send().await {
            Ok(identity) => identity
                .account
                .filter(|account| !account.is_empty())
                .map(|account| Caller { account, arn: identity.arn.filter(|arn| !arn.is_empty()) })
                .ok_or(IdentityError::Account { message: "nil account".to_owned(), credentials: false }),
            Err(error) => Err(explain(&error, purpose)),
        }
    }
}

/// Returns the next step for an STS error, and whether the credentials are its cause.
fn next_step(code: &str, response: Option<&HttpResponse>, purpose: Purpose) -> (String, bool) {
    let (next, credentials) = match CommonCode::of(code) {
        CommonCode::Throttled => (TRY_AGAIN, false),
        _ if response.is_some_and(|response| response.status().is_server_error()) => (TRY_AGAIN, false),
        CommonCode::Credentials | CommonCode::Signature => return (rejection::next_step(code, response), true),
        CommonCode::Denied if purpose == Purpose::Operation => {
            ("a policy denies sts:GetCallerIdentity; allow it", true)
        }
        CommonCode::Denied => (
            "a policy denies sts:GetCallerIdentity; allow it, or set skipCredentialsValidation and remove the \
             account lists",
            true,
        ),
        CommonCode::RegionDisabled => (USE_ANOTHER_REGION, false),
        CommonCode::Other => ("check the credentials and the STS endpoint", true),
    };
    (next.to_owned(), credentials)
}

pub(super) const TRY_AGAIN: &str = "retry later";
pub(super) const USE_ANOTHER_REGION: &str =
    "activate STS for this region in the account's settings, or use another region";

fn explain<E>(error: &aws_sdk_sts::error::SdkError<E, HttpResponse>, purpose: Purpose) -> IdentityError
where
    E: ProvideErrorMetadata + std::error::Error + Send + Sync + 'static,
{
    if let Some(service) = error.as_service_error() {
        let code = service.code().unwrap_or("Unknown");
        let message = service.message().unwrap_or("no reason given");
        let (next, credentials) = next_step(code, error.raw_response(), purpose);
        return IdentityError::Account { message: format!("STS returned {code}: {message}; {next}"), credentials };
    }
    if let Some(diagnosis) = super::credentials::explain(error) {
        return IdentityError::Account { message: diagnosis.to_string(), credentials: true };
    }
    // If the endpoint is unreachable, skipping validation would only move the failure to every resource.
    let may_skip = purpose == Purpose::Validation && !never_connected(error);
    let alternative = if may_skip { ", or set skipCredentialsValidation" } else { "" };
    IdentityError::Account {
        message: format!(
            "no usable response from STS: {}; {CHECK_NETWORK}{alternative}",
            describe_transport_error(error)
        ),
        credentials: false,
    }
}

#[cfg(test)]
mod tests {
    use aws_smithy_types::body::SdkBody;
    use lifecycle::diagnostics::{CHECK_SIGNATURE, RENEW_CREDENTIALS};

    use super::*;

    #[test]
    fn only_credential_errors_suggest_renewal() {
        for (code, is_server_error, next, credentials) in [
            ("ExpiredToken", false, RENEW_CREDENTIALS, true),
            ("SignatureDoesNotMatch", false, CHECK_SIGNATURE, true),
            ("Throttling", false, TRY_AGAIN, false),
            ("InternalFailure", true, TRY_AGAIN, false),
            ("RegionDisabledException", false, USE_ANOTHER_REGION, false),
            ("Unknown", false, "check the credentials and the STS endpoint", true),
        ] {
            let status: u16 = if is_server_error { 500 } else { 400 };
            let response = HttpResponse::new(status.try_into().unwrap(), SdkBody::empty());
            assert_eq!(next_step(code, Some(&response), Purpose::Validation), (next.to_owned(), credentials), "{code}");
        }
        assert!(next_step("AccessDenied", None, Purpose::Validation).0.contains("sts:GetCallerIdentity"));
    }
}
