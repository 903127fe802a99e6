//! The locked folder in which the engine runs a stack.
//!
//! It is the same for every artifact of the stack: the engine writes the stack's settings there, and the provider finds
//! interrupted creates by the folder's path.

use std::collections::HashMap;
use std::fs::{File, TryLockError};
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio_util::sync::CancellationToken;

use super::{Store, write_files};
use crate::artifact::{Artifact, digest};
use crate::error::{Error, Result};

const LOCK_POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The cancellation token of each operation in this process, by the folder that it has locked.
#[derive(Default)]
pub(super) struct Holders(Mutex<HashMap<PathBuf, CancellationToken>>);

pub(crate) struct Workspace<'a> {
    pub folder: PathBuf,
    pub backend: String,
    lock: File,
    holders: &'a Holders,
}

impl Store {
    /// Locks the stack and copies the artifact into its folder.
    ///
    /// Fails if another operation has the lock, unless that was canceled: then it waits for the engine to stop.
    pub(crate) async fn workspace(
        &self,
        artifact: &Artifact,
        backend: String,
        cancel: &CancellationToken,
    ) -> Result<Workspace<'_>> {
        let stack = &artifact.manifest.stack;
        let folder = self.folder(&format!("stacks/{stack}-{:.16}", digest([stack.as_str(), &backend])))?;
        let lock = File::create(folder.join("lock")).map_err(Error::io(&folder))?;
        let try_lock = || {
            let mut holders = self.holders.lock();
            match lock.try_lock() {
                Ok(()) => {
                    holders.insert(folder.clone(), cancel.clone());
                    Ok(true)
                }
                Err(TryLockError::WouldBlock) => match holders.get(&folder) {
                    Some(holder) if holder.is_cancelled() => Ok(false),
                    _ => Err(Error::Locked(stack.clone())),
                },
                Err(TryLockError::Error(error)) => Err(Error::io(&folder)(error)),
            }
        };
        while !try_lock()? {
            cancel.run_until_cancelled(tokio::time::sleep(LOCK_POLL_INTERVAL)).await.ok_or(Error::Canceled)?;
        }
        let workspace = Workspace { folder, backend, lock, holders: &self.holders };
        write_files(&workspace.folder, &artifact.files)?;
        Ok(workspace)
    }
}

impl Holders {
    fn lock(&self) -> MutexGuard<'_, HashMap<PathBuf, CancellationToken>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Workspace<'_> {
    fn drop(&mut self) {
        let mut holders = self.holders.lock();
        holders.remove(&self.folder);
        // If this fails, closing the file releases the lock.
        let _ = self.lock.unlock();
    }
}
