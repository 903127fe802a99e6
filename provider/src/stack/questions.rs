//! Lets one preview print the questions about all resources, although the engine ends it at the first error.
//!
//! The latest Update that has a question waits. If another one takes its place, it only warns. It fails once the engine
//! has sent no Check for a while, so the preview always fails, and at worst the next one has further questions.

use std::time::Duration;

use tokio::sync::watch;
use tokio::time::timeout;

const QUIET_PERIOD: Duration = Duration::from_secs(2);

/// Counts the questions of a run.
#[derive(Default)]
pub(crate) struct Questions(watch::Sender<u64>);

impl Questions {
    pub(crate) fn note_activity(&self) {
        self.0.send_modify(|_| {});
    }

    /// Adds a question, and returns whether no other follows it.
    pub(super) async fn is_last(&self) -> bool {
        let (mut changes, mut own) = (self.0.subscribe(), 0);
        self.0.send_modify(|count| {
            *count += 1;
            own = *count;
        });
        while let Ok(Ok(())) = timeout(QUIET_PERIOD, changes.changed()).await {
            if *changes.borrow_and_update() != own {
                return false;
            }
        }
        true
    }
}
