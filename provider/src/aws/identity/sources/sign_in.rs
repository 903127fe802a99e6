//! Credentials from the sessions that `aws sso login` and `aws login` cache. The SDK reads and refreshes the tokens.

use std::time::SystemTime;

use aws_config::login::LoginCredentialsProvider;
use aws_config::provider_config::ProviderConfig;
use aws_config::retry::RetryConfig;
use aws_config::sso::SsoTokenProvider;
use aws_credential_types::Credentials;
use aws_credential_types::provider::token::ProvideToken as _;
use aws_credential_types::provider::{self, ProvideCredentials as _};
use aws_sdk_signin::operation::create_o_auth2_token::CreateOAuth2TokenError;
use aws_smithy_types::DateTime;
use aws_types::SdkConfig;
use aws_types::region::Region;

use crate::aws::identity::causes::causes;
use crate::aws::identity::http::describe_transport_error;
use crate::aws::identity::transient::{failure, is_outage, is_transient_call};
use crate::aws::identity::{MissingCredentials, service_config};
use crate::config::Configuration;
use crate::diagnostics::hints::CHECK_NETWORK;

/// A role in IAM Identity Center.
#[derive(Debug)]
pub(crate) struct Sso {
    pub(crate) profile: String,
    /// The profile as messages name it.
    pub(crate) origin: String,
    /// `None` for a legacy profile, whose token is cached under the start URL.
    pub(crate) session_name: Option<String>,
    pub(crate) start_url: String,
    pub(crate) region: String,
    pub(crate) account_id: String,
    pub(crate) role_name: String,
}

/// The `login_session` of a profile.
#[derive(Debug)]
pub(crate) struct Login {
    pub(crate) profile: String,
    /// The profile as messages name it.
    pub(crate) origin: String,
    pub(crate) session: String,
}

impl Sso {
    pub(super) async fn fetch(&self, shared: &SdkConfig, configuration: &Configuration) -> provider::Result {
        let region = Region::new(self.region.clone());
        let shared = shared.to_builder().region(region.clone()).retry_config(RetryConfig::standard()).build();
        let expired = || {
            let what = format!("the SSO session of {} is missing or has expired", self.origin);
            failure(
                MissingCredentials::new(what, format!("run `aws sso login --profile {}`, then retry", self.profile)),
                false,
            )
        };
        let failed = |reason: &str, transient| {
            let next = "check sso_account_id, sso_role_name and sso_region of the profile, and that the role is assigned \
                        to you";
            let what = format!("the SSO role of {} cannot be used: {reason}", self.origin);
            failure(MissingCredentials::new(what, if transient { CHECK_NETWORK } else { next }), transient)
        };
        let tokens = SsoTokenProvider::builder()
            .configure(&service_config(&shared, configuration, "sso oidc"))
            .region(region)
            .session_name(self.session_name.as_ref().unwrap_or(&self.start_url))
            .start_url(&self.start_url)
            .build()
            .await;
        let token = tokens.provide_token().await.map_err(|_| expired())?;
        let response = aws_sdk_sso::Client::new(&service_config(&shared, configuration, "sso"))
            .get_role_credentials()
            .access_token(token.token())
            .account_id(&self.account_id)
            .role_name(&self.role_name)
            .send()
            .await
            .map_err(|error| match error.as_service_error() {
                Some(service) if service.is_unauthorized_exception() => expired(),
                _ => failed(&describe_transport_error(&error), is_transient_call(&error)),
            })?;
        let credentials = response.role_credentials.and_then(|role| {
            let expiry = SystemTime::try_from(DateTime::from_millis(role.expiration)).ok();
            Some(Credentials::new(role.access_key_id?, role.secret_access_key?, role.session_token, expiry, "sso"))
        });
        credentials.ok_or_else(|| failed("the response has no credentials", false))
    }
}

impl Login {
    pub(super) async fn fetch(&self, shared: &SdkConfig) -> provider::Result {
        let mut config = ProviderConfig::without_region()
            .with_region(shared.region().cloned())
            .with_use_fips(shared.use_fips())
            .with_use_dual_stack(shared.use_dual_stack());
        if let Some(client) = shared.http_client() {
            config = config.with_http_client(client);
        }
        let provider = LoginCredentialsProvider::builder(&self.session).configure(&config).build();
        provider.provide_credentials().await.map_err(|error| {
            let service = causes(&error).find_map(|cause| cause.downcast_ref::<CreateOAuth2TokenError>());
            let transient = is_outage(&error)
                || service
                    .is_some_and(|error| error.is_internal_server_exception() || error.is_too_many_requests_error());
            let what =
                format!("the login session of {} cannot be used: {}", self.origin, describe_transport_error(&error));
            let next = format!("run `aws login --profile {}`, then retry", self.profile);
            failure(MissingCredentials::new(what, if transient { CHECK_NETWORK } else { &next }), transient)
        })
    }
}
