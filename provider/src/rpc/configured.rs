//! The immutable result of Configure.

use std::sync::{Arc, PoisonError, RwLock};

use super::Cloud;
use crate::aws::identity::Session;
use crate::aws::journal::Journal;
use crate::aws::services::Services;
use crate::config::{Configuration, Connection};
use crate::model::tags::TagRules;

/// A configured provider.
pub(super) struct Configured {
    pub(super) configuration: Configuration,
    pub(super) connection: Connection,
    pub(super) cloud: Cloud,
    /// The region, account and credentials.
    pub(super) session: Session,
    pub(super) services: Services,
    /// The rules for ignored and default tags.
    pub(super) tags: &'static TagRules,
    pub(super) journal: Arc<Journal>,
}

/// Holds the configuration once it is set.
#[derive(Default)]
pub(super) struct Slot {
    current: RwLock<Option<Arc<Configured>>>,
    /// Serializes concurrent Configure calls.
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
