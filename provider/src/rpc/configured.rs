//! The immutable result of Configure.

use std::collections::HashMap;
use std::sync::{Arc, LazyLock, Mutex, PoisonError, RwLock};

use aws::Clients;
use aws::config::{Configuration, Frontend};
use aws::identity::Session;
use futures_util::future::BoxFuture;
use lifecycle::Settings;
use lifecycle::diagnostics::Secrets;
use tokio::sync::OnceCell;
use tonic::Status;

use super::Provider;
use super::run::Run;
use crate::process::parent::Command;
use crate::stack::{Host, RunRecords, Stack};

/// A configured provider.
pub(super) struct Configured {
    pub(super) configuration: Configuration,
    pub(super) frontend: Frontend,
    pub(super) command: LazyLock<Command>,
    pub(super) is_plan_check_requested: bool,
    /// See [`Stack::account`].
    pub(super) account: OnceCell<Option<String>>,
    /// The region, account and credentials.
    pub(super) session: Arc<Session>,
    /// The clients of the provider's region.
    pub(super) home: Arc<Clients>,
    /// The clients of the other regions in which resources still exist.
    pub(super) other_regions: Mutex<HashMap<String, Arc<Clients>>>,
    /// Those of `configuration`, for each resource type to refer to.
    pub(super) settings: &'static Settings,
    pub(super) records: Arc<RunRecords>,
}

/// A configured provider during one call.
pub(super) struct Connection<'a> {
    pub(super) provider: &'a Provider,
    pub(super) run: Arc<Run>,
    pub(super) configured: Arc<Configured>,
}

impl Provider {
    pub(super) fn connection(&self) -> Result<Connection<'_>, Status> {
        Ok(Connection { provider: self, run: self.run(), configured: self.configured()? })
    }
}

impl Connection<'_> {
    pub(super) fn stack(&self) -> Stack<'_> {
        let Self { provider, run, configured } = self;
        Stack {
            host: self,
            configuration: &configured.configuration,
            settings: &configured.configuration.stack,
            session: &configured.session,
            region: &configured.session.region,
            account: &configured.account,
            variables: provider.variables,
            frontend: configured.frontend,
            is_stateless: provider.is_lumi,
            command: &configured.command,
            is_forced_replacement: provider.parent.replaces,
            is_plan_check_requested: configured.is_plan_check_requested,
            memory: &run.memory,
            records: &configured.records,
            inflight: &provider.inflight,
            cancellation: &run.operations,
            shutdown: &provider.shutdown,
        }
    }
}

impl Host for Connection<'_> {
    fn clients(&self, region: &str) -> Arc<Clients> {
        self.provider.clients(&self.configured, region)
    }

    fn warn<'a>(&'a self, urn: &'a str, warnings: &'a [String]) -> BoxFuture<'a, ()> {
        Box::pin(self.provider.warn(urn, warnings))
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
