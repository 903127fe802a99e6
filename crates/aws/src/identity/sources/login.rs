//! Credentials from the session that `aws login` caches. The SDK reads and renews its token.

use std::path::PathBuf;

use aws_config::login::LoginCredentialsProvider;
use aws_config::provider_config::ProviderConfig;
use aws_credential_types::provider::{self, ProvideCredentials as _};
use aws_sdk_signin::operation::create_o_auth2_token::CreateOAuth2TokenError;
use aws_types::SdkConfig;
use lifecycle::diagnostics::{CHECK_NETWORK, aws_for_profile};

use super::cache_lock;
use crate::causes::causes;
use crate::http::guard::describe_transport_error;
use crate::identity::MissingCredentials;
use crate::identity::transient::{failure, is_outage};

/// The `login_session` of a profile.
#[derive(Debug)]
pub(crate) struct Login {
    pub(crate) profile: String,
    /// The profile as messages name it.
    pub(crate) origin: String,
    pub(crate) session: String,
    pub(crate) cache_directory: PathBuf,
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
        // The SDK rewrites the file in place, so reading it needs the lock too.
        let _lock = cache_lock::lock(&self.cache_directory).await;
        provider.provide_credentials().await.map_err(|error| {
            let service = causes(&error).find_map(|cause| cause.downcast_ref::<CreateOAuth2TokenError>());
            let transient = is_outage(&error)
                || service
                    .is_some_and(|error| error.is_internal_server_exception() || error.is_too_many_requests_error());
            let what =
                format!("the login session of {} cannot be used: {}", self.origin, describe_transport_error(&error));
            let next = format!("run `{}`, then retry", aws_for_profile("login", &self.profile));
            failure(MissingCredentials::new(what, if transient { CHECK_NETWORK } else { &next }), transient)
        })
    }
}
