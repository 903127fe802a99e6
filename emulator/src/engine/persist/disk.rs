//! The disk backend, which passes writes to the [`writer`](super::writer) thread.

use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{Sender, channel};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::JoinHandle;
use std::time::Duration;

use redb::{ReadableDatabase, ReadableTable, TableError};
use tokio::sync::watch;

use super::folder::{StateDirectory, definition};
use super::writer::{Commits, Version, Writer, fail};
use super::{Backend, Durable, PersistError, RecordVisitor, Table, Write, catch_corruption, storage_error};
use crate::config::Durability;

#[derive(Debug)]
pub(crate) struct DiskBackend {
    open: Mutex<Option<Open>>,
    durable: watch::Sender<Durable>,
    /// The last submitted version.
    submitted: AtomicU64,
    /// The number of versions awaiting a commit.
    waiting: Arc<AtomicU64>,
    commits: Arc<Commits>,
}

#[derive(Debug)]
struct Open {
    directory: Arc<StateDirectory>,
    sender: Sender<Version>,
    writer: JoinHandle<()>,
}

impl DiskBackend {
    /// Opens or creates a state directory.
    pub(crate) fn open(path: &Path, durability: Durability) -> Result<DiskBackend, PersistError> {
        DiskBackend::start(StateDirectory::open(path, durability)?, durability)
    }

    /// Starts the writer thread for an open directory.
    pub(super) fn start(directory: StateDirectory, durability: Durability) -> Result<DiskBackend, PersistError> {
        let directory = Arc::new(directory);
        let (sender, receiver) = channel();
        let durable = watch::Sender::new(Durable { version: 0, failed: None });
        let waiting = Arc::new(AtomicU64::new(0));
        let commits = Arc::new(Commits::default());
        let writer = Writer {
            directory: Arc::clone(&directory),
            durability,
            durable: durable.clone(),
            waiting: Arc::clone(&waiting),
            commits: Arc::clone(&commits),
            has_unflushed: false,
        };
        let writer =
            std::thread::Builder::new().name("emulator-writer".to_owned()).spawn(move || writer.run(&receiver));
        let writer = writer.map_err(storage_error)?;
        let open = Mutex::new(Some(Open { directory, sender, writer }));
        Ok(DiskBackend { open, durable, submitted: AtomicU64::new(0), waiting, commits })
    }
}

/// Visits every stored record.
fn load(directory: &StateDirectory, visit: &mut RecordVisitor<'_>) -> Result<(), PersistError> {
    let transaction = directory.database.begin_read().map_err(storage_error)?;
    for kind in Table::ALL {
        let table = match transaction.open_table(definition(kind)) {
            Ok(table) => table,
            Err(TableError::TableDoesNotExist(_)) => continue,
            Err(error) => return Err(storage_error(error)),
        };
        for record in table.iter().map_err(storage_error)? {
            let (key, value) = record.map_err(storage_error)?;
            visit(kind, key.value(), value.value())?;
        }
    }
    Ok(())
}

impl Backend for DiskBackend {
    fn load(&self, visit: &mut RecordVisitor<'_>) -> Result<(), PersistError> {
        let open = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        let Some(open) = open.as_ref() else { return Ok(()) };
        catch_corruption(|| load(&open.directory, visit))?
    }

    fn submit(&self, version: u64, writes: Vec<Write>) {
        self.submitted.store(version, Ordering::Relaxed);
        let open = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        self.waiting.fetch_add(1, Ordering::Relaxed);
        let is_sent = open.as_ref().is_some_and(|open| open.sender.send((version, writes)).is_ok());
        if !is_sent {
            fail(&self.durable, "the state directory is closed".into());
        }
    }

    fn wants_writes(&self) -> bool {
        true
    }

    fn durable(&self) -> watch::Receiver<Durable> {
        self.durable.subscribe()
    }

    fn backlog(&self) -> u64 {
        self.waiting.load(Ordering::Relaxed)
    }

    fn commits(&self) -> (u64, Duration) {
        let micros = self.commits.micros.load(Ordering::Relaxed);
        (self.commits.count.load(Ordering::Relaxed), Duration::from_micros(micros))
    }

    fn close(&self) -> Result<(), PersistError> {
        let open = self.open.lock().unwrap_or_else(PoisonError::into_inner).take();
        let Some(Open { directory, sender, writer }) = open else { return Ok(()) };
        drop(sender);
        let ended = writer.join();
        // Closing writes to the file and may detect corruption that reading did not.
        catch_corruption(|| drop(directory))?;
        match (ended, self.durable.borrow().failed.clone()) {
            (Err(_), _) => Err(PersistError::Storage("the writer panicked".to_owned())),
            (Ok(()), Some(reason)) => Err(PersistError::Storage(reason.to_string())),
            (Ok(()), None) => Ok(()),
        }
    }
}

impl Drop for DiskBackend {
    fn drop(&mut self) {
        if let Err(error) = self.close() {
            tracing::error!(%error, "failed to close the state directory");
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;
    use crate::engine::persist::committed;
    use crate::engine::persist::failing::Failing;
    use crate::engine::store::RequiredVersion;

    fn write(key: &str, value: Option<&str>) -> Write {
        Write { table: Table::Objects, key: key.as_bytes().into(), value: value.map(|value| value.as_bytes().into()) }
    }

    fn records(backend: &DiskBackend) -> Vec<String> {
        let mut found = Vec::new();
        let mut visit = |table: Table, key: &[u8], value: &[u8]| {
            let [key, value] = [key, value].map(|bytes| String::from_utf8_lossy(bytes).into_owned());
            found.push(format!("{} {key} {value}", table.name()));
            Ok(())
        };
        backend.load(&mut visit).unwrap();
        found
    }

    #[tokio::test]
    async fn committed_writes_survive_reopening() {
        for durability in [Durability::Os, Durability::Fsync, Durability::None] {
            let directory = tempfile::tempdir().unwrap();
            let backend = DiskBackend::open(directory.path(), durability).unwrap();
            backend.submit(1, vec![write("a", Some("1")), write("b", Some("1"))]);
            backend.submit(2, vec![write("a", Some("2"))]);
            backend.submit(3, vec![write("b", None), write("c", None)]);
            committed(&backend, RequiredVersion(3)).await.unwrap();
            assert_eq!(backend.backlog(), 0);
            backend.close().unwrap();
            backend.submit(4, vec![write("d", Some("1"))]);
            assert_eq!(&*committed(&backend, RequiredVersion(4)).await.unwrap_err(), "the state directory is closed");
            let again = DiskBackend::open(directory.path(), durability).unwrap();
            assert_eq!(records(&again), ["meta format 1", "objects a 2"], "{durability:?}");
        }
    }

    #[tokio::test]
    async fn nothing_is_acknowledged_after_the_disk_fills() {
        let directory = tempfile::tempdir().unwrap();
        let room = Arc::new(AtomicU64::new(u64::MAX));
        let open = StateDirectory::open_on(directory.path(), |file| Failing { file, room: Arc::clone(&room) }).unwrap();
        let backend = DiskBackend::start(open, Durability::Os).unwrap();
        backend.submit(1, vec![write("a", Some("1"))]);
        committed(&backend, RequiredVersion(1)).await.unwrap();
        room.store(5_000, Ordering::Relaxed);
        let large = "x".repeat(20_000);
        backend.submit(2, vec![write("b", Some(&large))]);
        let reason = committed(&backend, RequiredVersion(2)).await.unwrap_err();
        assert!(!reason.is_empty());
        committed(&backend, RequiredVersion(1)).await.unwrap();
        // The failure is permanent because intermediate writes were lost.
        room.store(u64::MAX, Ordering::Relaxed);
        backend.submit(3, vec![write("c", Some("1"))]);
        assert_eq!(committed(&backend, RequiredVersion(3)).await, Err(reason));
        assert!(backend.close().is_err());
        let again = DiskBackend::open(directory.path(), Durability::Os).unwrap();
        assert_eq!(records(&again), ["meta format 1", "objects a 1"]);
    }

    #[test]
    fn corrupt_pages_cause_errors_rather_than_panics() {
        const PAGE: usize = 4096;
        let directory = tempfile::tempdir().unwrap();
        let backend = DiskBackend::open(directory.path(), Durability::Os).unwrap();
        let value = "v".repeat(700);
        for version in 1..=400 {
            backend.submit(version, vec![write(&format!("key {version}"), Some(&value))]);
        }
        backend.close().unwrap();
        let file = directory.path().join("state.redb");
        let intact = std::fs::read(&file).unwrap();
        let step = (intact.len() / PAGE / 60).max(1);
        let mut reported = 0;
        for page in (0..intact.len() / PAGE).step_by(step) {
            let mut damaged = intact.clone();
            damaged[page * PAGE..(page + 1) * PAGE].fill(0);
            std::fs::write(&file, damaged).unwrap();
            let opened = DiskBackend::open(directory.path(), Durability::Os);
            let loaded = opened.and_then(|backend| {
                let loaded = backend.load(&mut |_, _, _| Ok(()));
                // A later write must succeed or fail cleanly.
                backend.submit(1_000, vec![write("new", Some(&value))]);
                loaded.and(backend.close())
            });
            reported += usize::from(loaded.is_err());
        }
        assert!(reported > 0, "some of it mattered");
    }
}
