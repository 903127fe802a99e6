//! What a client records during a run, and needs to know of it.

use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};

use lifecycle::Steps;
use lifecycle::diagnostics::ProviderFlags;

use super::journal::{Journal, Place};
use crate::clock::Clock;

/// The default ones persist nothing.
#[derive(Debug, Default)]
pub struct ClientRecords {
    /// The running creates and events, for the next process.
    pub journal: Journal,
    pub steps: Steps,
    /// The flags that address this provider in the commands that messages print.
    pub flags: ProviderFlags,
    /// Whether the caller is the engine, and the provider resource is in its state.
    pub is_deployment: AtomicBool,
}

impl ClientRecords {
    /// Opens the records in `folder`, which need not exist. With `None`, nothing is persisted. See [`Journal::open`].
    pub fn open(folder: Option<PathBuf>, place: &Place, former: &Place, clock: Clock) -> Self {
        let journal = folder.map_or_else(Journal::default, |folder| Journal::open(folder, place, former, clock));
        Self { journal, ..Self::default() }
    }

    pub(crate) fn is_deployment(&self) -> bool {
        self.is_deployment.load(Ordering::Relaxed)
    }
}
