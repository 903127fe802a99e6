//! The immutable result of Configure.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError, RwLock};

use super::run::Run;
use crate::aws::Clients;
use crate::aws::identity::Session;
use crate::aws::journal::Journal;
use crate::config::{Configuration, Connection, StackSettings};
use crate::diagnostics::redact::Secrets;
use crate::model::tags::TagRules;
use crate::stack::{RegionalClients, Stack};

/// A configured provider.
pub(super) struct Configured {
    pub(super) configuration: Configuration,
    pub(super) connection: Connection,
    pub(super) stack_settings: StackSettings,
    /// The account, unless Configure has skipped the lookup.
    pub(super) account: Option<String>,
    /// The region, account and credentials.
    pub(super) session: Arc<Session>,
    /// The clients of the provider's region.
    pub(super) home: Arc<Clients>,
    /// The clients of the other regions in which resources still exist.
    pub(super) other_regions: Mutex<HashMap<String, Arc<Clients>>>,
    /// The rules for ignored and default tags.
    pub(super) tags: &'static TagRules,
    pub(super) journal: Arc<Journal>,
}

impl Configured {
    pub(super) fn stack<'a>(&'a self, run: &'a Run, clients: RegionalClients<'a>) -> Stack<'a> {
        Stack {
            settings: &self.stack_settings,
            region: &self.session.region,
            account: self.account.as_deref(),
            former_regions: &run.former_regions,
            journal: &self.journal,
            clients,
            cancellation: &run.operations,
        }
    }
}

/// Holds the configuration once it is set.
#[derive(Default)]
pub(super) struct Slot {
    current: RwLock<Option<Arc<Configured>>>,
    /// The secret settings, which no message of the run may repeat.
    secrets: RwLock<Secrets>,
    /// Serializes concurrent Configure calls.
    pub(super) configuring: tokio::sync::Mutex<()>,
}

impl Slot {
    pub(super) fn get(&self) -> Option<Arc<Configured>> {
        self.current.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) fn secrets(&self) -> Secrets {
        self.secrets.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) fn set_secrets(&self, secrets: Secrets) {
        *self.secrets.write().unwrap_or_else(PoisonError::into_inner) = secrets;
    }

    pub(super) fn set(&self, configured: Configured) {
        *self.current.write().unwrap_or_else(PoisonError::into_inner) = Some(Arc::new(configured));
    }
}
