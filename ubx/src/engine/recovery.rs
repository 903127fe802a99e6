//! Removes the lock and the partly written files that a killed engine leaves in the backend.
//!
//! This runs under the workspace's engine lock, so on Unix no engine that this store started can still be
//! deploying the stack.

use std::fs::{self, File};
use std::io::Write as _;
use std::path::PathBuf;

use serde::de::IgnoredAny;

use super::lock::{self, Process};
use super::{Engine, EventSink, process};
use crate::artifact::PROJECT;
use crate::environment;
use crate::error::{Error, Result};
use crate::report::engine_event::EngineEvent;

/// One line of JSON for each locking command that was started since the last one succeeded.
const STARTED_FILE: &str = "engines.jsonl";

impl Engine<'_> {
    /// Runs a command that locks the stack. Locks are removed only if all of their holders are provably dead.
    pub(super) async fn locking(&self, arguments: &[&str], sink: EventSink<'_>) -> Result<()> {
        let mut result = self.events(arguments, true, sink).await;
        if let Err(Error::BackendLocked { locks, .. }) = &result
            && let Some(files) = self.stale_locks(locks).await
        {
            self.remove_locks(&files).await?;
            sink(EngineEvent::warning(format!("removed the lock of an engine that was killed: {locks}")));
            result = self.events(arguments, true, sink).await;
        }
        if result.is_ok() {
            // Old records match no lock, so they may stay.
            let _ = fs::remove_file(self.started_file());
        }
        result
    }

    pub(super) fn record_start(&self, pid: u32) {
        // One second earlier, because the engine is already running.
        let record = Process { host: environment::host_name(), pid, time: environment::unix_time() - 1 };
        // Without the record a lock is only kept for longer, and the engine must not be abandoned now.
        let file = File::options().create(true).append(true).open(self.started_file());
        let _ = file.and_then(|mut file| file.write_all(format!("{}\n", serde_json::json!(record)).as_bytes()));
    }

    /// The engine writes `.attrs` files in place, and then cannot open a stack whose optional attributes are cut off.
    /// It also mistakes its temporary files for locks. Neither kind of file holds state or excludes another process.
    pub(super) fn remove_partial_files(&self) {
        let Some(root) = self.local_backend().filter(|_| self.started_file().exists()) else { return };
        let folders = [root.join("stacks").join(PROJECT), root];
        for file in folders.into_iter().chain(self.lock_folder()).flat_map(fs::read_dir).flatten().flatten() {
            let path = file.path();
            let is_temporary_lock = path.parent() == self.lock_folder().as_deref()
                && path.extension().is_some_and(|extension| extension != "json");
            if (is_temporary_lock || path.extension().is_some_and(|extension| extension == "attrs"))
                && fs::read(&path).is_ok_and(|json| serde_json::from_slice::<IgnoredAny>(&json).is_err())
            {
                // If the file stays, the engine reports it.
                let _ = fs::remove_file(path);
            }
        }
    }

    /// Returns the file names of `locks`, unless one of their holders may be alive.
    async fn stale_locks<'a>(&self, locks: &'a str) -> Option<Vec<&'a str>> {
        // On Windows, the engine lock ends with the server and so proves nothing.
        if cfg!(not(unix)) {
            return None;
        }
        let records = fs::read_to_string(self.started_file()).unwrap_or_default();
        let started: Vec<Process> = records.lines().filter_map(|line| serde_json::from_str(line).ok()).collect();
        let mut files = Vec::new();
        for line in locks.lines() {
            let (file, holder) = lock::parse(line)?;
            // Machines and containers that share a backend can have the same host name, but not each other's processes.
            let is_local = self.workspace.has_own_backend && holder.host == environment::host_name();
            let is_dead = started.iter().any(|engine| engine.is_holder(&holder))
                || is_local && process::has_exited(holder.pid).await;
            files.push(is_dead.then_some(file)?);
        }
        Some(files)
    }

    async fn remove_locks(&self, files: &[&str]) -> Result<()> {
        // `cancel` removes every lock, but no process can take one while a stale lock exists.
        let Some(folder) = self.lock_folder() else { return self.output(&["cancel", "--yes"], &[]).await.map(drop) };
        // Unlike `cancel`, this also works for a stack whose creation was killed.
        for file in files {
            fs::remove_file(folder.join(file)).map_err(Error::io(&folder))?;
            let _ = fs::remove_file(folder.join(format!("{file}.attrs")));
        }
        Ok(())
    }

    fn lock_folder(&self) -> Option<PathBuf> {
        Some(self.local_backend()?.join("locks/organization").join(PROJECT).join(&self.artifact.manifest.stack))
    }

    fn started_file(&self) -> PathBuf {
        self.workspace.folder.join(STARTED_FILE)
    }
}
