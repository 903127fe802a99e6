//! Stops a default provider from creating a new resource in another account or region than the classic provider's.
//!
//! Create raises the error, also in a preview. Check cannot, because an existing resource without inputs has no old inputs
//! either.

use std::collections::HashMap;
use std::hash::BuildHasher as _;
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

use aws::config::Frontend;
use aws::config::inherit::default_provider_package;
use lifecycle::diagnostics::Pulumi;
use tokio::sync::OnceCell;
use tonic::Status;
use value::{Map, Urn};

use super::configured::Connection;
use crate::classic_settings::{InEffect, files};

#[derive(Default)]
pub(super) struct NewResources {
    /// The arguments of a default provider. An explicit one has none here.
    arguments: OnceLock<Map>,
    /// By the hash of each URN: whether its only call was a Check without old inputs.
    calls: Mutex<HashMap<u64, bool>>,
    error: OnceCell<Option<String>>,
}

impl NewResources {
    pub(super) fn configure(&self, provider: Option<&Urn>, args: &Map) {
        if provider.and_then(default_provider_package).is_some() {
            self.arguments.get_or_init(|| args.clone());
        }
    }

    /// Records a call that may precede a Create. A replacement must not stop, because it may have deleted already.
    pub(super) fn note_call(&self, urn: &str, is_check_without_olds: bool) {
        let mut calls = self.calls();
        let hash = calls.hasher().hash_one(urn);
        calls.entry(hash).and_modify(|is_new| *is_new = false).or_insert(is_check_without_olds);
    }

    fn is_new(&self, urn: &Urn) -> bool {
        let calls = self.calls();
        calls.get(&calls.hasher().hash_one(urn.as_str())) == Some(&true)
    }

    fn calls(&self) -> MutexGuard<'_, HashMap<u64, bool>> {
        self.calls.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Connection<'_> {
    /// Reads the files only for the first new resource of a run.
    pub(super) async fn admit_create(&self, urn: &Urn) -> Result<(), Status> {
        let Self { provider, run, configured } = self;
        let new = &run.new_resources;
        // The other frontends have no file that the user could correct.
        let has_files = matches!(configured.frontend, Frontend::Cli | Frontend::AutomationApi);
        let Some(arguments) = new.arguments.get().filter(|_| has_files && new.is_new(urn)) else { return Ok(()) };

        let compare = || Box::pin(self.compare_with_classic(urn, arguments));
        match run.operations.run_until_cancelled(new.error.get_or_init(compare)).await {
            Some(None) => Ok(()),
            Some(Some(_)) if (provider.parent.replaces)(urn) => Ok(()),
            Some(Some(error)) => Err(Status::failed_precondition(error)),
            None => Err(Status::cancelled("the call was canceled")),
        }
    }

    async fn compare_with_classic(&self, urn: &Urn, arguments: &Map) -> Option<String> {
        let Self { provider, configured, .. } = self;
        // The engine starts a plugin in the folder of `main`. If that is outside the project, the shell's may be inside.
        let folders = [std::env::current_dir().ok(), (provider.variables)("PWD").map(PathBuf::from)];
        let mut settings = files::read(&Vec::from_iter(folders.into_iter().flatten()), urn);
        settings.set_own(arguments);
        if settings.needs_account() {
            self.stack().identify().await;
        }
        let in_effect = InEffect {
            configuration: &configured.configuration,
            session: &configured.session,
            account: self.stack().account(),
            variables: provider.variables,
        };
        Some(settings.compare(in_effect).await?.message(Pulumi::for_step(urn)))
    }
}
