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
use lifecycle::Failure;
use lifecycle::diagnostics::Pulumi;
use tokio::sync::OnceCell;
use value::{Map, Urn};

use super::Stack;
use crate::classic_settings::{InEffect, files};

#[derive(Default)]
pub(crate) struct NewResources {
    /// The arguments of a default provider. An explicit one has none here.
    arguments: OnceLock<Map>,
    /// By the hash of each URN: whether its only call was a Check without old inputs.
    calls: Mutex<HashMap<u64, bool>>,
    error: OnceCell<Option<String>>,
}

impl NewResources {
    pub(crate) fn configure(&self, provider: Option<&Urn>, args: &Map) {
        if provider.and_then(default_provider_package).is_some() {
            self.arguments.get_or_init(|| args.clone());
        }
    }

    /// Records a call that may precede a Create. A replacement must not stop, because it may have deleted already.
    pub(crate) fn note_call(&self, urn: &str, is_check_without_olds: bool) {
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

impl Stack<'_> {
    /// Reads the files only for the first new resource of a run.
    pub(super) async fn admit_create(self, urn: &Urn) -> Result<(), Failure> {
        let new = &self.memory.new_resources;
        // The other frontends have no file that the user could correct.
        let has_files = matches!(self.frontend, Frontend::Cli | Frontend::AutomationApi);
        let Some(arguments) = new.arguments.get().filter(|_| has_files && new.is_new(urn)) else { return Ok(()) };
        let compare = || Box::pin(self.compare_with_classic(urn, arguments));
        match self.cancellation.run_until_cancelled(new.error.get_or_init(compare)).await {
            Some(Some(error)) if !(self.is_forced_replacement)(urn) => Err(Failure::refused(error.clone())),
            Some(_) => Ok(()),
            None => Err(Failure::canceled()),
        }
    }

    async fn compare_with_classic(self, urn: &Urn, arguments: &Map) -> Option<String> {
        let Self { configuration, session, variables, .. } = self;
        // The engine starts a plugin in the folder of `main`. If that is outside the project, the shell's may be inside.
        let folders = [std::env::current_dir().ok(), variables("PWD").map(PathBuf::from)];
        let mut settings = files::read(&Vec::from_iter(folders.into_iter().flatten()), urn);
        settings.set_own(arguments);
        if settings.needs_account() {
            self.identify().await;
        }
        let in_effect = InEffect { configuration, session, account: self.account(), variables };
        Some(settings.compare(in_effect).await?.message(Pulumi::for_step(urn)))
    }
}
