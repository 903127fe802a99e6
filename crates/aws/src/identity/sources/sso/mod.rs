//! Credentials of a role in IAM Identity Center, from the session that `aws sso login` caches.

use std::io::ErrorKind;
use std::path::PathBuf;
use std::time::{Duration, SystemTime};

use aws_credential_types::provider::error::CredentialsError;
use aws_credential_types::{Credentials, provider};
use aws_sdk_sso::config::retry::RetryPartition;
use aws_sdk_ssooidc::error::{ProvideErrorMetadata as _, SdkError};
use aws_sdk_ssooidc::operation::create_token::CreateTokenError;
use aws_smithy_types::DateTime;
use aws_types::SdkConfig;
use aws_types::region::Region;
use lifecycle::diagnostics::{CHECK_NETWORK, aws_for_profile};
use tokio::time::Instant;

use super::cache_lock;
use super::sso_token::{self, ReadError, Token};
use crate::config::Configuration;
use crate::http::guard::describe_transport_error;
use crate::http::retry::RetryPolicy;
use crate::identity::account::TRY_AGAIN;
use crate::identity::transient::{failure, is_transient_call};
use crate::identity::{MAX_BACKOFF, MissingCredentials, service_config, token_bucket};

/// Other programs, such as the AWS CLI, renew the token without our lock, and may write it in place. These are the
/// pauses in which they can finish.
const REREAD_DELAYS: [Duration; 3] =
    [Duration::from_millis(50), Duration::from_millis(200), Duration::from_millis(750)];

/// Leaves time for one more pause and attempt before the timeout of the fetch, whose error would hide the cause.
const RETRY_WINDOW: Duration = super::TIMEOUT.saturating_sub(MAX_BACKOFF).saturating_sub(Duration::from_secs(5));

const CHECK_PROFILE: &str =
    "check sso_account_id, sso_role_name and sso_region of the profile, and that the role is assigned to you";

/// A role in IAM Identity Center.
#[derive(Debug)]
pub(crate) struct Sso {
    pub(crate) profile: String,
    /// The profile as messages name it.
    pub(crate) origin: String,
    pub(crate) cache_directory: PathBuf,
    /// The name of the `sso-session`, or the start URL of a legacy profile.
    pub(crate) cache_key: String,
    pub(crate) region: String,
    pub(crate) account_id: String,
    pub(crate) role_name: String,
}

impl Sso {
    pub(super) async fn fetch(&self, shared: &SdkConfig, configuration: &Configuration) -> provider::Result {
        let region = Region::new(self.region.clone());
        let shared = shared.to_builder().region(region).build();
        let deadline = Instant::now() + RETRY_WINDOW;
        let portal = portal_client(&shared, configuration, deadline);

        // As in Go, a token is used until it expires. An early renewal could spend the refresh token where the cache
        // is read-only. If the token expires on the way, or the clock is behind, the portal rejects it.
        let cached = self.read().await?;
        if !cached.is_expired(now())
            && let Some(credentials) = self.role_credentials(&portal, &cached).await?
        {
            return Ok(credentials);
        }

        let oidc = oidc_client(&shared, configuration, deadline);
        let renewed = self.renew(&oidc, &cached).await?;
        self.role_credentials(&portal, &renewed).await?.ok_or_else(|| self.ended("was rejected by AWS"))
    }

    fn path(&self) -> PathBuf {
        sso_token::path(&self.cache_directory, &self.cache_key)
    }

    async fn read(&self) -> Result<Token, CredentialsError> {
        let path = self.path();
        let mut delays = REREAD_DELAYS.into_iter();
        loop {
            match (Token::read(&path), delays.next()) {
                (Ok(token), _) => return Ok(token),
                (Err(ReadError::Syntax), Some(delay)) => tokio::time::sleep(delay).await,
                (Err(ReadError::Io(error)), _) if error.kind() == ErrorKind::NotFound => {
                    return Err(self.ended(&format!("is missing: {} does not exist", path.display())));
                }
                (Err(ReadError::Io(error)), _) => {
                    let problem = format!("cannot be read from {}: {error}", path.display());
                    return Err(self.unusable(&problem, "make the file readable for this user", false));
                }
                (Err(error), _) => return Err(self.ended(&format!("in {} is invalid: {error}", path.display()))),
            }
        }
    }

    /// Returns a successor of `stale`, which this process or another one has obtained.
    async fn renew(&self, oidc: &aws_sdk_ssooidc::Client, stale: &Token) -> Result<Token, CredentialsError> {
        let is_successor = |token: &Token| token.access_token() != stale.access_token() && !token.is_expired(now());
        let lock = cache_lock::lock(&self.cache_directory).await;
        let current = self.read().await?;
        if is_successor(&current) {
            return Ok(current);
        }

        let Some(grant) = current.grant() else {
            return Err(self.ended(if current.is_expired(now()) { "has expired" } else { "was rejected by AWS" }));
        };
        let request = oidc.create_token().grant_type("refresh_token").refresh_token(grant.refresh_token);
        let error = match request.client_id(grant.client_id).client_secret(grant.client_secret).send().await {
            Ok(response) => {
                let Some(access_token) = response.access_token.filter(|token| !token.is_empty()) else {
                    return Err(self.unusable("cannot be renewed: the response has no token", CHECK_NETWORK, false));
                };
                let expires_at = now().saturating_add(response.expires_in.into());
                let renewed = current.renewed(access_token, response.refresh_token, expires_at);
                if let Err(error) = renewed.write(&self.path()) {
                    tracing::warn!("failed to store the renewed SSO token in {}: {error}", self.path().display());
                }
                return Ok(renewed);
            }
            Err(error) => error,
        };
        drop(lock);

        // Another program may just have spent the refresh token.
        for delay in REREAD_DELAYS {
            tokio::time::sleep(delay).await;
            if let Some(token) = Token::read(&self.path()).ok().filter(is_successor) {
                return Ok(token);
            }
        }
        Err(self.renewal_failure(&error))
    }

    fn renewal_failure(&self, error: &SdkError<CreateTokenError>) -> CredentialsError {
        let transient = is_transient_call(error);
        let Some(code) = error.code() else {
            let problem = format!("cannot be renewed: {}", describe_transport_error(error));
            return self.unusable(&problem, CHECK_NETWORK, transient);
        };
        let problem = format!("cannot be renewed: AWS returned {code}");
        if transient || code == "SlowDownException" {
            self.unusable(&problem, TRY_AGAIN, true)
        } else {
            self.ended(&problem)
        }
    }

    /// Returns `None` if the portal rejects the token.
    async fn role_credentials(
        &self,
        portal: &aws_sdk_sso::Client,
        token: &Token,
    ) -> Result<Option<Credentials>, CredentialsError> {
        let failed = |reason: &str, next: &str, transient| {
            let what = format!("the SSO role of {} cannot be used: {reason}", self.origin);
            failure(MissingCredentials::new(what, next), transient)
        };

        let request = portal.get_role_credentials().access_token(token.access_token());
        let response = match request.account_id(&self.account_id).role_name(&self.role_name).send().await {
            Ok(response) => response,
            Err(error) if error.as_service_error().is_some_and(|error| error.is_unauthorized_exception()) => {
                return Ok(None);
            }
            Err(error) => {
                let reason = match error.code() {
                    Some(code) => format!("AWS returned {code}: {}", error.message().unwrap_or("no reason given")),
                    None => describe_transport_error(&error),
                };
                let transient = is_transient_call(&error);
                let next = match (transient, error.code()) {
                    (false, _) => CHECK_PROFILE,
                    (true, Some(_)) => TRY_AGAIN,
                    (true, None) => CHECK_NETWORK,
                };
                return Err(failed(&reason, next, transient));
            }
        };

        let credentials = response.role_credentials.and_then(|role| {
            let expiry = SystemTime::try_from(DateTime::from_millis(role.expiration)).ok();
            Some(Credentials::new(role.access_key_id?, role.secret_access_key?, role.session_token, expiry, "sso"))
        });
        credentials.map(Some).ok_or_else(|| failed("the response has no credentials", CHECK_PROFILE, false))
    }

    /// A problem that only a new sign-in solves.
    fn ended(&self, problem: &str) -> CredentialsError {
        self.unusable(problem, &format!("run `{}`, then retry", aws_for_profile("sso login", &self.profile)), false)
    }

    fn unusable(&self, problem: &str, next: &str, transient: bool) -> CredentialsError {
        failure(MissingCredentials::new(format!("the SSO session of {} {problem}", self.origin), next), transient)
    }
}

fn portal_client(shared: &SdkConfig, configuration: &Configuration, deadline: Instant) -> aws_sdk_sso::Client {
    let retries = RetryPolicy::new(configuration).until(deadline);
    let builder = aws_sdk_sso::config::Builder::from(&service_config(shared, configuration, "sso"))
        .interceptor(retries.clone())
        .retry_classifier(retries)
        .retry_partition(RetryPartition::custom("aws-native-sso").token_bucket(token_bucket(configuration)).build());
    aws_sdk_sso::Client::from_conf(builder.build())
}

fn oidc_client(shared: &SdkConfig, configuration: &Configuration, deadline: Instant) -> aws_sdk_ssooidc::Client {
    let retries = RetryPolicy::new(configuration).until(deadline);
    let builder = aws_sdk_ssooidc::config::Builder::from(&service_config(shared, configuration, "sso oidc"))
        .interceptor(retries.clone())
        .retry_classifier(retries)
        .retry_partition(RetryPartition::custom("aws-native-oidc").token_bucket(token_bucket(configuration)).build());
    aws_sdk_ssooidc::Client::from_conf(builder.build())
}

/// Seconds since the Unix epoch.
fn now() -> i64 {
    i64::try_from(crate::clock::now().as_secs()).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests;
