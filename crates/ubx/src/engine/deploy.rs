//! Runs `pulumi preview` or `pulumi up`, with a refresh if possible.

use super::{Action, Engine, EventSink};
use crate::error::{Error, Result};
use crate::report::engine_event::EngineEvent;
use crate::report::refresh::Refresh;

impl Engine<'_> {
    /// A refresh uses the provider settings in the state. If those no longer work, only a run without it can fix them.
    pub(super) async fn refresh_and_run(&self, action: Action, arguments: &[&str], sink: EventSink<'_>) -> Result<()> {
        // The errors of the refresh are withheld until it is clear that no second run follows.
        let mut refresh = Refresh::default();
        let mut filter = |event| refresh.record(event).into_iter().for_each(&mut *sink);
        let result = self.deploy(action, &[arguments, &["--refresh"]].concat(), &mut filter).await;

        match result {
            Err(Error::Process(cause)) if refresh.has_failed(&cause) => {
                self.run_without_refresh(action, arguments, &cause, sink).await
            }
            result => {
                refresh.finish().into_iter().for_each(sink);
                result
            }
        }
    }

    pub(super) async fn run_without_refresh(
        &self,
        action: Action,
        arguments: &[&str],
        cause: &str,
        sink: EventSink<'_>,
    ) -> Result<()> {
        sink(EngineEvent::warning(format!(
            "the refresh failed, so this run may miss changes that were made outside the stack: {cause}"
        )));
        self.deploy(action, arguments, sink).await
    }

    async fn deploy(&self, action: Action, arguments: &[&str], sink: EventSink<'_>) -> Result<()> {
        if action == Action::Preview {
            self.events(arguments, false, sink).await
        } else {
            self.locking(arguments, sink).await
        }
    }
}
