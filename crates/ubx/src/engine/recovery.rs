//! Removes the lock and the partly written files that a killed engine leaves in the backend.
//!
//! This runs under the lease, so no other server uses the stack, and under the workspace's engine lock, so on Unix no
//! engine that this store started can still be running.

use std::fs;
use std::path::PathBuf;

use serde::de::IgnoredAny;

use super::lease::remove_file;
use super::lock::{self, Acquisition};
use super::{Engine, EventSink, process};
use crate::artifact::PROJECT;
use crate::environment;
use crate::error::{Error, Result};
use crate::report::engine_event::{EngineEvent, STACK_TYPE};

/// The [`Acquisition`] of the last engine that had the lock, unless that engine succeeded.
const ACQUISITION_FILE: &str = "acquisition.json";

impl Engine<'_> {
    /// Runs a command that locks the stack. Locks are removed only if all of their holders are provably dead.
    pub(super) async fn locking(&self, arguments: &[&str], sink: EventSink<'_>) -> Result<()> {
        match self.events(arguments, true, sink).await {
            Err(error) => self.recover(error, sink).await?,
            Ok(()) => return Ok(()),
        }
        self.events(arguments, true, sink).await
    }

    /// Fails if the engine would reject a run: for the passphrase, or for the lock of a process that takes no lease.
    pub(super) async fn check_access(&self, sink: EventSink<'_>) -> Result<()> {
        // The engine takes its lock, and then the preview fails at this target before anything is written.
        let absent = format!("urn:pulumi:{}::{PROJECT}::{STACK_TYPE}::absent", self.artifact.manifest.stack);
        let arguments = ["refresh", "--json", "--yes", "--target", &absent];
        match self.events(&arguments, true, &mut drop).await {
            Ok(()) | Err(Error::Process(_)) => Ok(()),
            Err(error) => self.recover(error, sink).await,
        }
    }

    /// Returns `error`, unless it lists only stale locks. Those are removed.
    async fn recover(&self, error: Error, sink: EventSink<'_>) -> Result<()> {
        let Error::BackendLocked { locks, .. } = &error else { return Err(error) };
        let Some(names) = self.stale_locks(locks).await else { return Err(error) };
        self.remove_locks(&names).await?;
        sink(EngineEvent::warning(format!("removed the lock of an engine that was killed: {locks}")));
        Ok(())
    }

    /// `None` records that the engine has released its lock.
    pub(super) fn record(&self, acquisition: Option<Acquisition>) {
        // Without the record a lock is only kept for longer, and the engine must not be abandoned now.
        let _ = match acquisition {
            Some(acquisition) => fs::write(self.acquisition_file(), serde_json::json!(acquisition).to_string()),
            None => fs::remove_file(self.acquisition_file()),
        };
    }

    pub(super) fn may_need_recovery(&self) -> bool {
        self.acquisition_file().exists()
    }

    /// The engine writes `.attrs` files in place, and then cannot open a stack whose optional attributes are cut off.
    /// It also mistakes its temporary files for locks. Neither kind of file holds state or excludes another process.
    pub(super) fn remove_partial_files(&self) {
        let Some((root, locks)) = self.local_backend().zip(self.lock_folder()) else { return };
        let stack = root.join("stacks").join(PROJECT).join(&self.artifact.manifest.stack);
        let own = ["json", "json.bak", "json.gz", "json.zst", "pulumi-tags"];
        let attributes = own.map(|extension| PathBuf::from(format!("{}.{extension}.attrs", stack.display())));
        let temporary = fs::read_dir(locks).into_iter().flatten().flatten().map(|file| file.path());
        let temporary = temporary.filter(|path| path.extension().is_some_and(|extension| extension != "json"));
        for path in temporary.chain(attributes).chain([root.join("meta.yaml.attrs")]) {
            if fs::read(&path).is_ok_and(|json| serde_json::from_slice::<IgnoredAny>(&json).is_err()) {
                // If the file stays, the engine reports it.
                let _ = fs::remove_file(path);
            }
        }
    }

    /// Outside a folder the CLI can only remove all locks of a stack, so `names` must be all of them. No process can
    /// take another one while they exist.
    pub(super) async fn remove_locks(&self, names: &[&str]) -> Result<()> {
        let Some(folder) = self.lock_folder() else { return self.output(&["cancel", "--yes"], &[]).await.map(drop) };
        let files = names.iter().flat_map(|name| [format!("{name}.json"), format!("{name}.json.attrs")]);
        files.into_iter().try_for_each(|file| remove_file(&folder.join(file)))
    }

    /// Returns the names of `locks`, unless one of their holders may be alive.
    async fn stale_locks<'a>(&self, locks: &'a str) -> Option<Vec<&'a str>> {
        // On Windows, the engine lock ends with the server and so proves nothing.
        if cfg!(not(unix)) {
            return None;
        }
        let own = serde_json::from_slice::<Acquisition>(&fs::read(self.acquisition_file()).unwrap_or_default()).ok();
        let mut names = Vec::new();
        for line in locks.lines() {
            let (name, holder) = lock::parse(line)?;
            // Machines and containers that share a backend can have the same host name, but not each other's processes.
            let is_local = self.workspace.backend.is_own && holder.host == environment::host_name();
            let is_dead =
                own.as_ref().is_some_and(|own| own.is(&holder)) || is_local && process::has_exited(holder.pid).await;
            names.push(is_dead.then_some(name)?);
        }
        Some(names)
    }

    fn lock_folder(&self) -> Option<PathBuf> {
        Some(self.local_backend()?.join("locks/organization").join(PROJECT).join(&self.artifact.manifest.stack))
    }

    fn acquisition_file(&self) -> PathBuf {
        self.workspace.folder.join(ACQUISITION_FILE)
    }
}
