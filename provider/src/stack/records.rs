//! What one configured provider records during a run, and passes from one call to the next.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use aws::config::IgnoredRules;
use aws::journal::Place;
use aws::journal::shared::Caller;
use aws::journal::uploads::Uploads;
use aws::records::ClientRecords;
use lifecycle::diagnostics::ProviderFlags;
use lifecycle::model::shared_lists::SharedList;
use lifecycle::{Namesake, Records};
use metadata::view::Resource;
use value::{Map, Urn};

use super::steps::Steps;
use crate::claims::{Claims, Fact};

/// The default ones persist nothing.
#[derive(Default)]
pub(crate) struct RunRecords {
    /// The part that the clients of the provider's region share.
    pub(crate) client: Arc<ClientRecords>,
    pub(crate) claims: Claims,
    pub(super) uploads: Uploads,
    pub(super) steps: Steps,
    ignored_rules: IgnoredRules,
}

impl RunRecords {
    /// See [`ClientRecords::open`].
    pub(crate) fn open(
        folder: Option<PathBuf>,
        [place, former]: [&Place; 2],
        flags: ProviderFlags,
        ignored_rules: IgnoredRules,
    ) -> Self {
        Self {
            uploads: Uploads::new(folder.as_deref(), place),
            claims: Claims::new(folder.as_deref()),
            client: Arc::new(ClientRecords { flags, ..ClientRecords::open(folder, place, former, aws::clock::now) }),
            steps: Steps::default(),
            ignored_rules,
        }
    }

    /// See [`Claims::begin_run`].
    pub(crate) fn begin(&self, provider_id: Option<&str>, engine: Option<&str>, caller: Caller) {
        self.claims.begin_run(provider_id, engine, caller);
        self.client.is_deployment.store(self.claims.is_deployment(), Ordering::Relaxed);
    }

    /// Ends the run. Returns warnings about resources that the state may lack, each once.
    pub(super) fn finish(&self) -> Vec<String> {
        self.claims.end_run();
        self.client.journal.finish()
    }
}

impl Records for RunRecords {
    fn steps(&self) -> &lifecycle::Steps {
        &self.client.steps
    }

    fn planned_id(&self, urn: &Urn) -> Option<String> {
        self.steps.with(urn.as_str(), |step| Some(step.plan()?.id))
    }

    fn is_replaced(&self, urn: &Urn, id: &str) -> bool {
        self.steps.with(urn.as_str(), |step| step.is_replaced(id))
    }

    fn namesake(&self, resource: Resource, inputs: &Map) -> Option<Namesake> {
        self.steps.namesake(resource, inputs)
    }

    fn flags(&self) -> ProviderFlags {
        self.client.flags.clone()
    }

    fn ignores_rule(&self, rule: &str, urn: &Urn) -> bool {
        self.ignored_rules.ignores(rule, urn)
    }

    fn is_deployment(&self) -> bool {
        self.claims.is_deployment()
    }

    fn id(&self) -> Option<String> {
        self.claims.run_id()
    }

    fn interrupted_name(&self, urn: &str, property: &str) -> Option<String> {
        self.client.journal.name(urn, property)
    }

    fn announce_item(&self, list: &SharedList, owner: &str, item: &str) {
        self.claims.announce(Fact::refreshed_item(list, owner, item));
    }

    fn has_item(&self, list: &SharedList, owner: &str, item: &str) -> bool {
        self.claims.holds(&Fact::refreshed_item(list, owner, item))
    }
}
