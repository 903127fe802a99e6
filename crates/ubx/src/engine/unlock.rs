//! Removes the locks that the user names, after their holder has died on another machine.

use std::collections::BTreeSet;

use super::creates::UNLOCK_NAME;
use super::lease::Lease;
use super::{CREATE_STACK, Engine, EventSink, lock};
use crate::error::{Error, Result};
use crate::report::engine_event::EngineEvent;

impl Engine<'_> {
    /// Removes no other lock, unless its holder is provably dead. Reports each removal, and the locks that remain.
    pub(crate) async fn unlock(&self, names: &[String], sink: EventSink<'_>) -> Result<()> {
        let mut pending = BTreeSet::from_iter(names.iter().map(String::as_str));
        for name in self.leases().await? {
            if pending.remove(name.as_str()) {
                self.remove_lease(&name).await?;
                sink(EngineEvent::warning(format!("removed the lock {name}")));
            }
        }

        let result = match self.acquire(sink).await {
            Ok(lease) => {
                let mut result = self.unlock_engines(&lease, &mut pending, sink).await;
                if result.is_ok() {
                    result = self.unlock_creates(&mut pending, sink).await;
                }
                self.release(lease, sink).await;
                result
            }
            Err(error) => Err(error),
        };

        let stack = &self.artifact.manifest.stack;
        let remaining = match result {
            Ok(()) => format!("stack {stack:?} is not locked"),
            Err(Error::BackendLocked { locks, .. }) => format!("stack {stack:?} is still locked by:\n{locks}"),
            Err(error @ Error::ForeignCreates { .. }) => error.to_string(),
            Err(error) => return Err(error),
        };
        if let Some(name) = pending.first() {
            return Err(Error::invalid(name, format!("no such lock, or it is behind another one; {remaining}")));
        }
        sink(EngineEvent::warning(remaining));
        Ok(())
    }

    /// Gives up the interrupted creates if `pending` names them. Otherwise fails if they would stop an Apply.
    async fn unlock_creates(&self, pending: &mut BTreeSet<&str>, sink: EventSink<'_>) -> Result<()> {
        let Some(stack) = self.inspect().await? else { return Ok(()) };
        if !stack.state.has_pending_create() || !pending.remove(UNLOCK_NAME) {
            return self.check_pending_creates(&stack);
        }
        self.clear_pending_creates(&mut drop).await?;
        for urn in stack.state.pending_creates() {
            let (name, token) = (urn.name(), urn.type_token());
            sink(EngineEvent::warning(format!(
                "gave up the create of {name}; if it left a resource of type {token} in AWS, delete that"
            )));
        }
        Ok(())
    }

    /// Takes the names of the removed locks out of `pending`. Fails with the locks that remain.
    async fn unlock_engines(&self, lease: &Lease, pending: &mut BTreeSet<&str>, sink: EventSink<'_>) -> Result<()> {
        self.remove_partial_files();
        let exists = self.inspect().await?.is_some();
        let result = if exists { self.check_access(sink).await } else { self.check_absent_stack(sink).await };
        let Err(Error::BackendLocked { stack, locks }) = result else { return result };

        let named = |line| Some(lock::parse(line)?.0).filter(|name| pending.contains(name));
        let (names, others): (Vec<_>, Vec<_>) =
            (locks.lines().filter_map(named).collect(), locks.lines().filter(|line| named(line).is_none()).collect());
        let is_folder = self.local_backend().is_some();
        if !is_folder && !others.is_empty() {
            let note =
                if names.is_empty() { "" } else { "\nthis backend can only remove them together; name them all" };
            return Err(Error::BackendLocked { stack, locks: format!("{locks}{note}") });
        }

        if !is_folder && !exists {
            // `cancel` needs the stack, and only a rename creates one despite its lock.
            for arguments in [CREATE_STACK.as_slice(), &["stack", "rename", &stack]] {
                let mut command = self.cli(&[arguments, &["--stack", &lease.0]].concat())?;
                self.capture(&mut command, &[]).await?;
            }
        }

        self.remove_locks(&names).await?;
        for name in names {
            pending.remove(name);
            sink(EngineEvent::warning(format!("removed the lock {name}")));
        }
        if others.is_empty() { Ok(()) } else { Err(Error::BackendLocked { stack, locks: others.join("\n") }) }
    }

    /// An engine that was killed while it created the stack leaves a lock that only another creation shows.
    async fn check_absent_stack(&self, sink: EventSink<'_>) -> Result<()> {
        self.locking(&CREATE_STACK, sink).await?;
        // Without `--force`, this cannot remove a stack that has resources.
        self.output(&["stack", "rm", "--yes"], &[]).await.map(drop)
    }
}
