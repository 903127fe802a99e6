//! The locked folder in which the engine runs a stack.
//!
//! It is the same for every artifact of the stack: the engine writes the stack's settings there, and the provider finds
//! interrupted creates by the folder's path.

use std::collections::HashMap;
use std::fs::{File, TryLockError};
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use tokio_util::sync::CancellationToken;

use super::binding::Binding;
use super::{Store, write_files};
use crate::artifact::{Artifact, digest};
use crate::error::{Error, Result};

const LOCK_POLL_INTERVAL: Duration = Duration::from_millis(50);
/// The wait for an engine whose server was killed. It has been interrupted, but may still be finishing a create.
const ENGINE_EXIT_TIMEOUT: Duration = Duration::from_secs(60);

/// The cancellation token of each operation in this process, by the folder that it has locked.
#[derive(Default)]
pub(super) struct Holders(Mutex<HashMap<PathBuf, CancellationToken>>);

pub(crate) struct Workspace<'a> {
    pub folder: PathBuf,
    pub backend: Binding,
    /// A second lock, which the engine inherits. It is never unlocked, only closed, so it outlasts a killed server.
    pub engine_lock: File,
    lock: File,
    holders: &'a Holders,
}

impl Store {
    /// Locks the stack and copies the artifact into its folder.
    ///
    /// Fails if another operation has the lock, unless this process canceled it: then it waits for the engine to stop.
    /// `backend` is the one that the request or the artifact names.
    pub(crate) async fn workspace(
        &self,
        artifact: &Artifact,
        backend: Option<String>,
        cancel: &CancellationToken,
    ) -> Result<Workspace<'_>> {
        let (stack, backend) = (&artifact.manifest.stack, self.bind(&artifact.manifest, backend)?);
        let folder =
            self.folder(&format!("stacks/{stack}-{:.16}", digest([stack.as_str(), &backend.connection.url])))?;
        let lock = File::create(folder.join("lock")).map_err(Error::io(&folder))?;
        let engine_lock = File::create(folder.join("engine.lock")).map_err(Error::io(&folder))?;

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
            pause(cancel).await?;
        }
        let workspace = Workspace { folder, backend, engine_lock, lock, holders: &self.holders };

        let start = Instant::now();
        loop {
            match workspace.engine_lock.try_lock() {
                Ok(()) => break,
                Err(TryLockError::WouldBlock) if start.elapsed() < ENGINE_EXIT_TIMEOUT => pause(cancel).await?,
                Err(TryLockError::WouldBlock) => return Err(Error::EngineRunning(stack.clone())),
                Err(TryLockError::Error(error)) => return Err(Error::io(&workspace.folder)(error)),
            }
        }

        write_files(&workspace.folder, &artifact.files)?;
        Ok(workspace)
    }
}

pub(crate) async fn pause(cancel: &CancellationToken) -> Result<()> {
    cancel.run_until_cancelled(tokio::time::sleep(LOCK_POLL_INTERVAL)).await.ok_or(Error::Canceled)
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
