//! What Configure makes, published once and never changed.

use std::sync::{Arc, PoisonError, RwLock};

use super::Cloud;
use crate::aws::identity::Session;
use crate::aws::journal::Journal;
use crate::aws::services::Services;
use crate::config::{Configuration, Connection};
use crate::model::tags::TagRules;

/// A configured provider.
pub(super) struct Configured {
    /// What it was configured with.
    pub(super) configuration: Configuration,
    /// The profile and TLS settings that it was configured with.
    pub(super) connection: Connection,
    /// The way to the cloud.
    pub(super) cloud: Cloud,
    /// The region, account and credentials.
    pub(super) session: Session,
    pub(super) services: Services,
    /// Which tags it hides.
    pub(super) tags: &'static TagRules,
    /// Creations that the state may not have.
    pub(super) journal: Arc<Journal>,
}

/// The place of the one configuration.
#[derive(Default)]
pub(super) struct Slot {
    current: RwLock<Option<Arc<Configured>>>,
    /// Held while a Configure runs, so that two of them cannot both be the first.
    pub(super) configuring: tokio::sync::Mutex<()>,
}

impl Slot {
    pub(super) fn get(&self) -> Option<Arc<Configured>> {
        self.current.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) fn set(&self, configured: Configured) {
        *self.current.write().unwrap_or_else(PoisonError::into_inner) = Some(Arc::new(configured));
    }
}
