//! Runs the Pulumi CLI on a workspace.
//!
//! This file has the order of a run, and the modules have its steps: exclude other servers (`lease`), read the stack
//! (`inspect`), check the request (`prepare`), run the command (`deploy`), and settle interrupted creates (`creates`).

mod command;
mod creates;
mod deploy;
mod inline_host;
mod inspect;
mod lease;
mod locations;
pub(crate) mod lock;
mod prepare;
mod probe;
pub(crate) mod process;
mod provider_client;
mod recovery;
mod tags;
mod unlock;

use tokio_util::sync::CancellationToken;

use crate::artifact::Artifact;
use crate::environment;
use crate::error::Result;
use crate::report::engine_event::EngineEvent;
use crate::stack::Stack;
use crate::store::workspace::Workspace;

const CREATE_STACK: [&str; 3] = ["stack", "init", "--no-select"];

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Action {
    Preview,
    Apply,
    Destroy,
}

pub(crate) type EventSink<'a> = &'a mut (dyn FnMut(EngineEvent) + Send);

pub(crate) struct Engine<'a> {
    pub artifact: &'a Artifact,
    pub workspace: Workspace<'a>,
    /// Stops the engine gracefully.
    pub cancel: &'a CancellationToken,
}

impl Engine<'_> {
    /// Runs `action`, on `targets` if there are any. Preview and Apply create a missing stack.
    pub(crate) async fn run(&self, action: Action, targets: &[String], sink: EventSink<'_>) -> Result<()> {
        environment::passphrase()?;

        // A preview of a stack at rest writes nothing, so it needs neither the lease nor write access.
        if action == Action::Preview
            && let Some(stack) = self.stack_at_rest().await?
        {
            return self.check_and_run(action, Some(stack), targets, sink).await;
        }

        // Dropping the lease does not release it, so nothing below may return early.
        let lease = self.acquire(sink).await?;
        self.remove_partial_files();
        let result = match self.inspect().await {
            Ok(stack) => self.check_and_run(action, stack, targets, sink).await,
            Err(error) => Err(error),
        };
        self.release(lease, sink).await;
        result
    }

    /// Returns the stack if it exists and shows no sign of a run that is in progress or was killed.
    async fn stack_at_rest(&self) -> Result<Option<Stack>> {
        if self.may_need_recovery() {
            return Ok(None);
        }

        // A failure to read the stack is not final: the caller reads it again under the lease.
        let (stack, leases) = tokio::join!(self.inspect(), self.leases());
        if leases?.is_empty()
            && let Ok(Some(stack)) = stack
            && stack.state.pending_creates().next().is_none()
        {
            return Ok(Some(stack));
        }
        Ok(None)
    }

    /// Runs the steps of `action` in order. `stack` is `None` if it does not exist.
    async fn check_and_run(
        &self,
        action: Action,
        stack: Option<Stack>,
        targets: &[String],
        sink: EventSink<'_>,
    ) -> Result<()> {
        let prepared = self.prepare(action, stack, targets, sink).await?;

        let flags = prepared.flags();
        let mut arguments = match action {
            Action::Preview => vec!["preview", "--json"],
            Action::Apply => vec!["up", "--json", "--yes", "--skip-preview"],
            Action::Destroy => return self.destroy(sink).await,
        };
        arguments.extend(flags.iter().map(String::as_str));

        self.write_secrets(&prepared).await?;
        if action == Action::Apply {
            self.begin_apply(&prepared).await?;
        }

        let result = match &prepared.unsafe_refresh {
            Some(cause) => self.run_without_refresh(action, &arguments, cause, sink).await,
            None => self.refresh_and_run(action, &arguments, sink).await,
        };

        if action == Action::Apply && self.settle_creates(&prepared, &result, sink).await {
            self.unmark_deployment();
        }
        result
    }

    async fn destroy(&self, sink: EventSink<'_>) -> Result<()> {
        self.locking(&["destroy", "--json", "--yes", "--skip-preview"], sink).await?;
        self.workspace.backend.forget();
        Ok(())
    }
}
