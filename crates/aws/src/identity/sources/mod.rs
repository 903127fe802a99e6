//! Fetches credentials from the source that [`super::resolve`] selected. The SDK's identity cache renews them.

use std::sync::OnceLock;
use std::time::Duration;

use aws_credential_types::Credentials;
use aws_credential_types::provider::{self, ProvideCredentials, SharedCredentialsProvider, future};
use aws_types::SdkConfig;

use super::roles::{self, Origin, Role};
use super::transient::failure;
use super::{MissingCredentials, sts_client};
use crate::config::{self, Configuration, NOT_SENDABLE, WebIdentity, sendable};
use crate::http::transport::Transport;

pub(super) use login::Login;
pub(super) use metadata::{Container, Instance};
pub(super) use process::Process;
pub(super) use sso::Sso;

mod cache_lock;
mod document;
mod login;
mod metadata;
mod process;
mod sso;
mod sso_token;

/// The limit for one fetch, including retries. It leaves a `credential_process` its full minute.
const TIMEOUT: Duration = Duration::from_secs(70);

/// A source of base credentials, and the roles to assume with them in order.
#[derive(Debug)]
pub(crate) struct Chain {
    pub(super) source: Source,
    pub(super) roles: Vec<Role>,
}

/// A source of credentials.
#[derive(Debug)]
pub(super) enum Source {
    Keys(Credentials),
    WebIdentity(WebIdentity, Origin),
    Sso(Sso),
    Login(Login),
    Process(Process),
    Container(Container),
    Instance(Instance),
    /// A role that is assumed with the credentials of the previous source.
    Role(Role),
    /// No usable source. Every fetch fails with this explanation.
    Invalid(MissingCredentials),
}

impl Source {
    pub(super) fn keys(access_key: &str, secret_key: &str, token: Option<&str>) -> Self {
        Self::Keys(Credentials::new(access_key, secret_key, token.map(str::to_owned), None, "static"))
    }
}

impl From<Source> for Chain {
    fn from(source: Source) -> Self {
        Self { source, roles: Vec::new() }
    }
}

impl Chain {
    /// Returns `shared` with the credentials of this chain, followed by the roles of `configuration`.
    pub(super) fn install(self, shared: SdkConfig, configuration: &Configuration, transport: &Transport) -> SdkConfig {
        let configured = configuration.assume_roles.iter();
        let configured = configured.map(|settings| Role { settings: settings.clone(), origin: Origin::Settings });
        let roles = self.roles.into_iter().chain(configured).map(Source::Role);
        let has_keys = matches!(configuration.credentials, config::Credentials::Static { .. });
        std::iter::once(self.source).chain(roles).enumerate().fold(shared, |shared, (position, source)| {
            let builder = shared.to_builder();
            let fetcher = Fetcher {
                source,
                shared,
                configuration: configuration.clone(),
                transport: transport.clone(),
                keys_are_settings: has_keys && position == 1,
                sts: OnceLock::new(),
            };
            builder.credentials_provider(SharedCredentialsProvider::new(fetcher)).build()
        })
    }
}

/// A source with the settings of the clients that it calls.
struct Fetcher {
    source: Source,
    shared: SdkConfig,
    configuration: Configuration,
    transport: Transport,
    /// Whether configured keys sign the call to STS, as they do for the first role.
    keys_are_settings: bool,
    /// Reused for renewals, because its retry policy remembers whether STS has responded.
    sts: OnceLock<aws_sdk_sts::Client>,
}

impl Fetcher {
    async fn fetch(&self) -> provider::Result {
        let sts = || self.sts.get_or_init(|| sts_client(&self.shared, &self.configuration, self.keys_are_settings));
        match &self.source {
            Source::Keys(keys) => Ok(keys.clone()),
            Source::WebIdentity(identity, origin) => {
                Box::pin(roles::assume_with_web_identity(sts(), identity, origin)).await
            }
            Source::Sso(sso) => Box::pin(sso.fetch(&self.shared, &self.configuration)).await,
            Source::Login(login) => login.fetch(&self.shared).await,
            Source::Process(process) => process.fetch().await,
            Source::Container(container) => container.fetch(&self.transport).await,
            Source::Instance(instance) => instance.fetch(&self.transport).await,
            Source::Role(role) => Box::pin(roles::assume(sts(), role)).await,
            Source::Invalid(diagnosis) => Err(failure(diagnosis.clone(), false)),
        }
    }

    async fn fetch_and_validate(&self) -> provider::Result {
        let found = tokio::time::timeout(TIMEOUT, self.fetch())
            .await
            .map_err(|_| failure(MissingCredentials::timed_out(), true))??;
        let keys = [Some(found.access_key_id()), Some(found.secret_access_key()), found.session_token()];
        if keys.into_iter().flatten().all(sendable) {
            return Ok(found);
        }
        let what = format!("the AWS credentials cannot be used: a key {NOT_SENDABLE}");
        Err(failure(MissingCredentials::new(what, "remove the extra characters from the key"), false))
    }
}

/// The SDK logs credential providers, and the configuration may contain secrets.
impl std::fmt::Debug for Fetcher {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("Fetcher").finish_non_exhaustive()
    }
}

impl ProvideCredentials for Fetcher {
    fn provide_credentials<'a>(&'a self) -> future::ProvideCredentials<'a>
    where
        Self: 'a,
    {
        future::ProvideCredentials::new(self.fetch_and_validate())
    }
}
