//! Lets the requests that wait for one fetch of credentials share its failure.
//!
//! The SDK's cache shares only a success. After a failure, each waiting request would fetch in turn, and a
//! `credential_process` would prompt for each.

use std::sync::{Arc, Mutex, PoisonError};

use aws_smithy_runtime_api::box_error::BoxError;
use aws_smithy_runtime_api::client::identity::{
    IdentityCachePartition, IdentityFuture, ResolveIdentity, SharedIdentityResolver,
};
use aws_smithy_runtime_api::client::runtime_components::RuntimeComponents;
use aws_smithy_types::config_bag::ConfigBag;

use super::transient::{failure, is_transient};
use super::{MissingCredentials, credentials};

/// The latest failure of one source. Clones share it.
#[derive(Debug, Clone, Default)]
pub(crate) struct LastFailure(Arc<Mutex<Option<Arc<Failure>>>>);

#[derive(Debug)]
struct Failure {
    diagnosis: MissingCredentials,
    transient: bool,
}

/// A request that needs credentials.
#[derive(Debug)]
pub(crate) struct Waiter {
    last: LastFailure,
    /// The failure from before the request, which does not apply to it.
    earlier: Option<Arc<Failure>>,
}

impl LastFailure {
    /// Call this before waiting for the turn to fetch.
    pub(crate) fn waiter(&self) -> Waiter {
        Waiter { last: self.clone(), earlier: self.get() }
    }

    fn get(&self) -> Option<Arc<Failure>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

impl Waiter {
    /// Runs `fetch`, unless another fetch has failed while this request waited.
    pub(crate) async fn fetch<T, E: Into<BoxError>>(
        &self,
        fetch: impl Future<Output = Result<T, E>>,
    ) -> Result<T, BoxError> {
        if let Some(last) = self.last.get()
            && self.earlier.as_ref().is_none_or(|earlier| !Arc::ptr_eq(earlier, &last))
        {
            return Err(failure(last.diagnosis.clone(), last.transient).into());
        }
        let result: Result<T, BoxError> = fetch.await.map_err(Into::into);
        let failed = result.as_ref().err().and_then(|error| {
            Some(Arc::new(Failure { diagnosis: credentials::explain(&**error)?, transient: is_transient(&**error) }))
        });
        *self.last.0.lock().unwrap_or_else(PoisonError::into_inner) = failed;
        result
    }
}

/// The source as one request sees it.
#[derive(Debug)]
pub(super) struct WaitingResolver {
    pub(super) source: SharedIdentityResolver,
    pub(super) waiter: Waiter,
}

impl ResolveIdentity for WaitingResolver {
    fn resolve_identity<'a>(&'a self, components: &'a RuntimeComponents, config: &'a ConfigBag) -> IdentityFuture<'a> {
        IdentityFuture::new(self.waiter.fetch(self.source.resolve_identity(components, config)))
    }

    fn cache_partition(&self) -> Option<IdentityCachePartition> {
        Some(self.source.cache_partition())
    }
}
