//! Opens, locks and migrates a state directory.
//!
//! The directory contains a `lock` file and `state.redb`, which has one table per [`Table`].

use std::fs::{File, OpenOptions, TryLockError};
use std::path::{Path, PathBuf};

use redb::backends::FileBackend;
use redb::{
    Builder, Database, ReadableDatabase, ReadableTable, StorageBackend, TableDefinition, TableError, WriteTransaction,
};

use super::nosync::Unsynced;
use super::{PersistError, Table, catch_corruption, storage_error};
use crate::config::Durability;

/// The format that this version writes.
const FORMAT: u32 = 1;

/// The key of the format version in [`Table::Meta`].
const FORMAT_KEY: &[u8] = b"format";

/// The database cache is small because the state is already in memory.
const CACHE_BYTES: usize = 32 << 20;

/// Migrates records to the next format.
type Migration = fn(&WriteTransaction) -> Result<(), PersistError>;

/// Entry `n` migrates from format `FORMAT - MIGRATIONS.len() + n`.
const MIGRATIONS: &[Migration] = &[];

pub(super) fn definition(table: Table) -> TableDefinition<'static, &'static [u8], &'static [u8]> {
    TableDefinition::new(table.name())
}

/// An open state directory. Dropping it releases the lock.
#[derive(Debug)]
pub(super) struct StateDirectory {
    pub(super) database: Database,
    #[cfg_attr(not(test), expect(dead_code, reason = "it is held until the directory is dropped"))]
    lock: Lock,
}

/// The lock on a directory.
#[derive(Debug)]
struct Lock(File);

impl Drop for Lock {
    fn drop(&mut self) {
        // Closing the file is not enough: a child process that another thread is starting has a copy of the descriptor.
        let _ = self.0.unlock();
    }
}

impl StateDirectory {
    /// Opens or creates a directory. Fails if it is in use, corrupt or from a newer version.
    pub(super) fn open(path: &Path, durability: Durability) -> Result<StateDirectory, PersistError> {
        catch_corruption(|| StateDirectory::open_with(path, durability, FORMAT, MIGRATIONS))?
    }

    fn open_with(
        path: &Path,
        durability: Durability,
        format: u32,
        migrations: &[Migration],
    ) -> Result<StateDirectory, PersistError> {
        let (lock, backend) = StateDirectory::lock(path)?;
        let directory = match durability {
            Durability::Os => StateDirectory::with_backend(path, lock, Unsynced(backend))?,
            Durability::Fsync | Durability::None => StateDirectory::with_backend(path, lock, backend)?,
        };
        directory.migrate(path, format, migrations)?;
        Ok(directory)
    }

    /// Opens a directory through a custom storage backend.
    #[cfg(test)]
    pub(super) fn open_on<B: StorageBackend>(
        path: &Path,
        backend: impl FnOnce(FileBackend) -> B,
    ) -> Result<StateDirectory, PersistError> {
        let (lock, file) = StateDirectory::lock(path)?;
        let directory = StateDirectory::with_backend(path, lock, backend(file))?;
        directory.migrate(path, FORMAT, MIGRATIONS)?;
        Ok(directory)
    }

    /// Creates the directory if needed and locks it.
    fn lock(path: &Path) -> Result<(Lock, FileBackend), PersistError> {
        let failed = |file: &Path, reason: String| PersistError::StateDirectory { path: file.to_owned(), reason };
        std::fs::create_dir_all(path).map_err(|error| failed(path, error.to_string()))?;
        let lock_file = path.join("lock");
        let lock = open_file(&lock_file)?;
        match lock.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => {
                return Err(failed(path, "is in use by another process".to_owned()));
            }
            Err(TryLockError::Error(error)) => return Err(failed(&lock_file, error.to_string())),
        }
        let lock = Lock(lock);
        Ok((lock, FileBackend::new(open_file(&path.join("state.redb"))?)))
    }

    fn with_backend(path: &Path, lock: Lock, backend: impl StorageBackend) -> Result<StateDirectory, PersistError> {
        let mut builder = Builder::new();
        builder.set_cache_size(CACHE_BYTES);
        let database = builder.create_with_backend(backend);
        let reason = |error: redb::DatabaseError| PersistError::StateDirectory {
            path: path.join("state.redb"),
            reason: error.to_string(),
        };
        Ok(StateDirectory { database: database.map_err(reason)?, lock })
    }

    /// Migrates the records to the current format.
    fn migrate(&self, path: &Path, format: u32, migrations: &[Migration]) -> Result<(), PersistError> {
        let failed = |reason: String| PersistError::StateDirectory { path: path.to_owned(), reason };
        let found = self.format()?;
        let todo = match found {
            Some(found) if found == format => return Ok(()),
            Some(found) if found > format => {
                return Err(failed(format!(
                    "was written by a newer emulator (format {found}, this version reads up to {format})"
                )));
            }
            Some(found) => {
                let missing = (format - found) as usize;
                let first = migrations.len().checked_sub(missing);
                let first = first.ok_or_else(|| failed(format!("has format {found}, which is too old to be read")))?;
                migrations.get(first..).unwrap_or_default()
            }
            None => &[],
        };

        let mut transaction = self.database.begin_write().map_err(storage_error)?;
        transaction.set_quick_repair(true);
        for migration in todo {
            migration(&transaction)?;
        }
        {
            let mut table = transaction.open_table(definition(Table::Meta)).map_err(storage_error)?;
            table.insert(FORMAT_KEY, format.to_string().as_bytes()).map_err(storage_error)?;
        }
        transaction.commit().map_err(storage_error)
    }

    /// Returns the stored format version, or `None` for a new database.
    fn format(&self) -> Result<Option<u32>, PersistError> {
        let transaction = self.database.begin_read().map_err(storage_error)?;
        let table = match transaction.open_table(definition(Table::Meta)) {
            Ok(table) => table,
            Err(TableError::TableDoesNotExist(_)) => return Ok(None),
            Err(error) => return Err(storage_error(error)),
        };
        let Some(value) = table.get(FORMAT_KEY).map_err(storage_error)? else { return Ok(None) };
        let number = std::str::from_utf8(value.value()).ok().and_then(|text| text.parse().ok());
        number.map(Some).ok_or_else(|| PersistError::Record {
            table: Table::Meta.name(),
            key: "format".to_owned(),
            reason: "not a number".to_owned(),
        })
    }
}

fn open_file(path: &PathBuf) -> Result<File, PersistError> {
    let mut options = OpenOptions::new();
    options.read(true).write(true).create(true).truncate(false);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, OWNER_ONLY);
    let failed = |error: std::io::Error| PersistError::StateDirectory { path: path.clone(), reason: error.to_string() };
    let file = options.open(path).map_err(failed)?;
    #[cfg(unix)]
    restrict_to_owner(path, &file);
    Ok(file)
}

/// Models contain plaintext secrets, so only the owner may read them.
#[cfg(unix)]
const OWNER_ONLY: u32 = 0o600;

/// Restricts the permissions of an existing file to its owner.
#[cfg(unix)]
fn restrict_to_owner(path: &Path, file: &File) {
    use std::os::unix::fs::PermissionsExt;
    let is_open_to_others = file.metadata().is_ok_and(|found| found.permissions().mode() & 0o077 != 0);
    if is_open_to_others && let Err(error) = file.set_permissions(std::fs::Permissions::from_mode(OWNER_ONLY)) {
        tracing::warn!(path = %path.display(), %error, "failed to restrict the permissions of the state file");
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[test]
    fn state_directory_is_locked_exclusively() {
        let directory = tempfile::tempdir().unwrap();
        let first = StateDirectory::open(directory.path(), Durability::Os).unwrap();
        let error = StateDirectory::open(directory.path(), Durability::Os).unwrap_err().to_string();
        assert_eq!(error, format!("{} is in use by another process", directory.path().display()));
        drop(first);
        StateDirectory::open(directory.path(), Durability::Fsync).unwrap();
    }

    #[test]
    fn a_copy_of_the_descriptor_does_not_keep_the_lock() {
        let directory = tempfile::tempdir().unwrap();
        let first = StateDirectory::open(directory.path(), Durability::Os).unwrap();
        let _inherited = first.lock.0.try_clone().unwrap();
        drop(first);
        StateDirectory::open(directory.path(), Durability::Os).unwrap();
    }

    #[cfg(unix)]
    #[test]
    fn only_the_owner_may_read_the_state() {
        use std::os::unix::fs::PermissionsExt;
        let directory = tempfile::tempdir().unwrap();
        let file = directory.path().join("state.redb");
        let mode = || std::fs::metadata(&file).unwrap().permissions().mode() & 0o777;
        drop(StateDirectory::open(directory.path(), Durability::Os).unwrap());
        assert_eq!(mode(), 0o600);
        std::fs::set_permissions(&file, std::fs::Permissions::from_mode(0o644)).unwrap();
        drop(StateDirectory::open(directory.path(), Durability::Os).unwrap());
        assert_eq!(mode(), 0o600, "older folders too");
    }

    #[test]
    fn older_formats_are_migrated_and_newer_ones_rejected() {
        fn mark(transaction: &WriteTransaction) -> Result<(), PersistError> {
            let mut table = transaction.open_table(definition(Table::Rules)).unwrap();
            table.insert(b"step".as_slice(), b"done".as_slice()).unwrap();
            Ok(())
        }
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path();
        drop(StateDirectory::open_with(path, Durability::Os, 4, &[]).unwrap());
        let migrated = StateDirectory::open_with(path, Durability::Os, 5, &[mark]).unwrap();
        assert_eq!(migrated.format().unwrap(), Some(5));
        let transaction = migrated.database.begin_read().unwrap();
        let table = transaction.open_table(definition(Table::Rules)).unwrap();
        assert_eq!(table.get(b"step".as_slice()).unwrap().unwrap().value(), b"done");
        drop((table, transaction, migrated));
        let text = |format, migrations| {
            StateDirectory::open_with(path, Durability::Os, format, migrations).unwrap_err().to_string()
        };
        let path = path.display();
        assert_eq!(text(7, &[mark]), format!("{path} has format 5, which is too old to be read"));
        assert_eq!(
            text(4, &[]),
            format!("{path} was written by a newer emulator (format 5, this version reads up to 4)")
        );
    }

    #[test]
    fn invalid_state_directory_is_reported() {
        let directory = tempfile::tempdir().unwrap();
        std::fs::write(directory.path().join("state.redb"), "no database").unwrap();
        let error = StateDirectory::open(directory.path(), Durability::Os).unwrap_err().to_string();
        assert!(error.contains("state.redb"), "{error}");
        let file = directory.path().join("file");
        std::fs::write(&file, "").unwrap();
        let error = StateDirectory::open(&file, Durability::Os).unwrap_err().to_string();
        assert!(error.starts_with(&file.display().to_string()), "{error}");
    }
}
