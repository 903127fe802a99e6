//! What one configured provider records during a run, and passes from one call to the next.

use std::path::PathBuf;

use lifecycle::diagnostics::commands::ProviderFlags;
use lifecycle::model::shared_lists::SharedList;
use lifecycle::records::Records;
use lifecycle::step::Steps;
use value::Urn;

use super::journal::claims::{Claims, Fact};
use super::journal::uploads::Uploads;
use super::journal::{Journal, Place};
use crate::clock::Clock;
use crate::config::IgnoredRules;

/// The records of one run. The default ones persist nothing.
#[derive(Debug, Default)]
pub struct RunRecords {
    /// The running creates and events, for the next process.
    pub journal: Journal,
    pub steps: Steps,
    pub uploads: Uploads,
    pub claims: Claims,
    /// The flags that address this provider in the commands that messages print.
    pub flags: ProviderFlags,
    pub ignored_rules: IgnoredRules,
}

impl RunRecords {
    /// Opens the records in `folder`, which need not exist. With `None`, nothing is persisted. See [`Journal::open`].
    pub fn open(folder: Option<PathBuf>, place: &Place, former: &Place, clock: Clock) -> Self {
        Self {
            uploads: Uploads::new(folder.as_deref(), place),
            claims: Claims::new(folder.as_deref()),
            journal: folder.map_or_else(Journal::default, |folder| Journal::open(folder, place, former, clock)),
            ..Self::default()
        }
    }

    /// Ends the run. Returns warnings about resources that the state may lack, each once.
    pub fn finish(&self) -> Vec<String> {
        self.claims.end_run();
        self.journal.finish()
    }
}

impl Records for RunRecords {
    fn steps(&self) -> &Steps {
        &self.steps
    }

    fn flags(&self) -> ProviderFlags {
        self.flags.clone()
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
        self.journal.name(urn, property)
    }

    fn announce_item(&self, list: &SharedList, owner: &str, item: &str) {
        self.claims.announce(Fact::refreshed_item(list, owner, item));
    }

    fn has_item(&self, list: &SharedList, owner: &str, item: &str) -> bool {
        self.claims.holds(&Fact::refreshed_item(list, owner, item))
    }
}
