//! The immutable result of Configure.

use std::collections::HashMap;
use std::sync::{Arc, LazyLock, Mutex, PoisonError, RwLock};

use aws::Clients;
use aws::config::{Configuration, Frontend};
use aws::identity::Session;
use aws::records::RunRecords;
use lifecycle::diagnostics::redact::Secrets;
use lifecycle::model::requests::Settings;
use lifecycle::records::Records;
use tokio::sync::OnceCell;

use super::run::Run;
use crate::process::parent::Command;
use crate::stack::{RegionalClients, Stack};

/// A configured provider.
pub(super) struct Configured {
    pub(super) configuration: Configuration,
    pub(super) frontend: Frontend,
    pub(super) command: LazyLock<Command>,
    pub(super) is_plan_check_requested: bool,
    /// The account, once it has been looked up. The value is `None` if that has failed, or a setting forbids it.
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

impl Configured {
    pub(super) fn records(&self) -> &dyn Records {
        &*self.records
    }

    /// Looks up the account if Configure has skipped that, as it does by default for an explicit provider of an SDK.
    /// Without the account, other credentials would reach a resource of the same name in their own.
    pub(super) async fn identify(&self, run: &Run) {
        let look_up = async || {
            let is_wanted = self.records.claims.is_engine()
                && !self.configuration.skip_requesting_account_id
                && !self.home.services.bypasses_custom_endpoint("sts");
            if !is_wanted {
                return None;
            }
            let account = run.operations.run_until_cancelled(Box::pin(self.session.try_account())).await??;
            self.records.claims.set_account(account);
            Some(account.to_owned())
        };
        self.account.get_or_init(look_up).await;
    }

    pub(super) fn stack<'a>(&'a self, run: &'a Run, clients: RegionalClients<'a>) -> Stack<'a> {
        Stack {
            settings: &self.configuration.stack,
            region: &self.session.region,
            frontend: self.frontend,
            command: &self.command,
            is_plan_check_requested: self.is_plan_check_requested,
            account: self.account.get().and_then(Option::as_deref),
            former_regions: &run.former_regions,
            records: &self.records,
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
