//! Makes the providers on one machine take turns at renewing a cached session, whose refresh token may work only once.

use std::fs::{File, TryLockError};
use std::path::Path;
use std::time::Duration;

use tokio::time::{Instant, sleep};

/// A process that is stuck must not stop the others.
const TIMEOUT: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Locks the cache in `directory` until the result is dropped. Returns `None` if that is impossible, as on a read-only
/// file system; the caller then goes on, as other programs do.
///
/// The lock file is outside the directory, in which tools expect only tokens. Locking the token itself would block its
/// readers on Windows.
pub(super) async fn lock(directory: &Path) -> Option<File> {
    let path = directory.with_file_name("aws-native.lock");
    let file = File::options().create(true).truncate(false).write(true).open(path).ok()?;
    let deadline = Instant::now() + TIMEOUT;
    loop {
        match file.try_lock() {
            Ok(()) => return Some(file),
            Err(TryLockError::WouldBlock) if Instant::now() < deadline => sleep(POLL_INTERVAL).await,
            Err(_) => return None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_held_lock_is_awaited_for_a_limited_time() {
        let home = tempfile::tempdir().unwrap();
        let cache = home.path().join("cache");
        let held = lock(&cache).await.unwrap();
        assert!(lock(&cache).await.is_none());
        let release = async {
            sleep(TIMEOUT / 2).await;
            // Closing would not suffice while another test forks, because the child shares the lock.
            held.unlock().unwrap();
        };
        assert!(tokio::join!(lock(&cache), release).0.is_some());
        assert!(lock(&home.path().join("absent/cache")).await.is_none());
    }
}
