//! The lock by which a running process owns a journal file.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

/// The extension of a separate lock file.
pub(super) const EXTENSION: &str = "lock";

/// The file that carries the lock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Target {
    /// The journal itself, where locks are advisory. Other versions of the provider look for the lock there.
    Journal,
    /// A file beside it: on Windows, a lock on the journal would block its readers.
    Separate,
}

impl Target {
    pub(super) const NATIVE: Self = if cfg!(windows) { Self::Separate } else { Self::Journal };

    /// Opens the file that carries the lock of `journal`, for writing: Windows cannot lock an append-only handle.
    pub(super) fn open(self, journal: &Path) -> io::Result<File> {
        match self {
            Self::Journal => File::options().write(true).open(journal),
            Self::Separate => {
                File::options().write(true).create(true).truncate(false).open(journal.with_extension(EXTENSION))
            }
        }
    }
}

/// A journal file that this process has locked. Dropping it releases the lock.
#[derive(Debug)]
pub(super) struct Locked {
    pub(super) path: PathBuf,
    pub(super) lock: File,
}

impl Locked {
    /// Locks a journal file, unless a running process holds it.
    pub(super) fn acquire(path: &Path, target: Target) -> Option<Self> {
        let lock = target.open(path).ok()?;
        lock.try_lock().ok()?;
        Some(Self { path: path.to_owned(), lock })
    }

    /// Removes the journal file, then its lock.
    pub(super) fn remove(self) -> io::Result<()> {
        let removed = fs::remove_file(&self.path);
        let lock_path = self.path.with_extension(EXTENSION);
        drop(self);
        let _ = fs::remove_file(lock_path);
        removed
    }
}

impl Drop for Locked {
    /// Closing is not enough: a process that another thread is starting has a copy of the handle until its `exec`.
    fn drop(&mut self) {
        let _ = self.lock.unlock();
    }
}

#[cfg(test)]
mod tests {
    use super::{Locked, Target};

    #[test]
    fn drop_releases_the_lock_although_its_handle_has_a_copy() {
        let journal = tempfile::NamedTempFile::new().unwrap();
        let acquire = || Locked::acquire(journal.path(), Target::NATIVE);
        let locked = acquire().unwrap();
        let _copy = locked.lock.try_clone().unwrap();
        assert!(acquire().is_none());
        drop(locked);
        assert!(acquire().is_some());
    }
}
