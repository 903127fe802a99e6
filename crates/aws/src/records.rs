//! What one configured provider records during a run, and passes from one call to the next.

use std::path::PathBuf;

use super::journal::claims::Claims;
use super::journal::uploads::Uploads;
use super::journal::{Journal, Place};
use crate::diagnostics::commands::ProviderFlags;
use crate::inputs::autoname::origin::CheckedName;
use crate::process::clock::Clock;
use crate::step::Steps;

/// The records of one run. The default ones persist nothing.
#[derive(Debug, Default)]
pub struct RunRecords {
    /// The running creates and events, for the next process.
    pub journal: Journal,
    pub(crate) steps: Steps,
    pub(crate) uploads: Uploads,
    pub(crate) claims: Claims,
    /// The flags that address this provider in the commands that messages print.
    pub(crate) flags: ProviderFlags,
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

    /// Records the name that Check has found for a resource.
    pub fn set_name(&self, urn: &str, name: Option<CheckedName>) {
        self.steps.with(urn, |step| step.name = name);
    }

    /// Ends the run. Returns warnings about resources that the state may lack, each once.
    pub(crate) fn finish(&self) -> Vec<String> {
        self.claims.end_run();
        self.journal.finish()
    }
}
