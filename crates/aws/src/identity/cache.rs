//! Caches the credentials of each source, until they expire or AWS reports that they have.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use aws_config::identity::IdentityCache;
use aws_credential_types::Credentials;
use aws_smithy_runtime_api::client::identity::{
    IdentityCachePartition, IdentityFuture, ResolveCachedIdentity, SharedIdentityCache, SharedIdentityResolver,
};
use aws_smithy_runtime_api::client::runtime_components::RuntimeComponents;
use aws_smithy_types::config_bag::{ConfigBag, Storable, StoreReplace};

use super::ATTEMPT_TIMEOUT;
use super::shared_failure::{LastFailure, WaitingResolver};

/// How long credentials without an expiry are cached, so that a `credential_process` does not keep prompting.
const PERMANENT_CREDENTIALS_TTL: Duration = Duration::from_hours(24 * 365);

/// The identity cache of all clients.
#[derive(Debug, Default)]
pub(super) struct Cache(Mutex<HashMap<IdentityCachePartition, Arc<Mutex<Source>>>>);

#[derive(Debug)]
struct Source {
    /// The SDK's cache cannot forget credentials, so each source has its own, which is replaced.
    cache: SharedIdentityCache,
    failure: LastFailure,
    /// The access key that was dropped last.
    dropped: Option<String>,
}

/// The source and the access key that sign one attempt. If the attempt's configuration has this, the cache fills it in,
/// unless the credentials have no expiry: a fetch would return those again.
#[derive(Debug, Default)]
pub(super) struct SignedWith(OnceLock<(Arc<Mutex<Source>>, String)>);

impl Storable for SignedWith {
    type Storer = StoreReplace<Self>;
}

impl SignedWith {
    /// Makes the next attempt fetch credentials. Returns whether these are of a kind that can be renewed.
    ///
    /// A key is dropped only once, even if many requests were signed with it or its source returns it again.
    pub(super) fn drop_from_cache(&self) -> bool {
        let Some((source, access_key)) = self.0.get() else { return false };
        let mut source = lock(source);
        if source.dropped.as_ref() != Some(access_key) {
            source.cache = sdk_cache();
            source.dropped = Some(access_key.clone());
        }
        true
    }
}

impl Default for Source {
    fn default() -> Self {
        Self { cache: sdk_cache(), failure: LastFailure::default(), dropped: None }
    }
}

impl ResolveCachedIdentity for Cache {
    fn resolve_cached_identity<'a>(
        &'a self,
        resolver: SharedIdentityResolver,
        components: &'a RuntimeComponents,
        config: &'a ConfigBag,
    ) -> IdentityFuture<'a> {
        let source = Arc::clone(lock(&self.0).entry(resolver.cache_partition()).or_default());
        let (cache, waiter) = {
            let source = lock(&source);
            (source.cache.clone(), source.failure.waiter())
        };
        let resolver = SharedIdentityResolver::new(WaitingResolver { source: resolver, waiter });

        IdentityFuture::new(async move {
            let identity = cache.resolve_cached_identity(resolver, components, config).await?;
            if let Some(signed_with) = config.load::<SignedWith>()
                && let Some(credentials) = identity.data::<Credentials>()
                && credentials.expiry().is_some()
            {
                signed_with.0.get_or_init(|| (source, credentials.access_key_id().to_owned()));
            }
            Ok(identity)
        })
    }
}

fn sdk_cache() -> SharedIdentityCache {
    // Sources enforce their own, shorter timeout.
    IdentityCache::lazy().load_timeout(ATTEMPT_TIMEOUT).default_expiration(PERMANENT_CREDENTIALS_TTL).build()
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
