//! Persists state as key-value records.
//!
//! Calls are served from memory; a [`Backend`] is read only at start-up. A response is held back until the version
//! that its call depends on is committed ([`RequiredVersion`]).

mod disk;
#[cfg(test)]
mod failing;
mod folder;
mod nosync;
mod writer;

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;

pub(crate) use self::disk::DiskBackend;
use crate::engine::store::RequiredVersion;

/// Mutating Cloud Control calls are throttled while more versions than this await a commit.
pub(crate) const MAX_BACKLOG: u64 = 10_000;

/// The kinds of records.
#[repr(u8)]
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) enum Table {
    Meta,
    Resources,
    Requests,
    ClientTokens,
    Occurrences,
    Rules,
    Objects,
    Parameters,
    Functions,
    Sessions,
    TypeConfigurations,
    Exports,
    Stacks,
}

impl Table {
    /// Every table, in the order in which they are loaded.
    pub(crate) const ALL: [Table; 13] = [
        Table::Meta,
        Table::Resources,
        Table::Requests,
        Table::ClientTokens,
        Table::Occurrences,
        Table::Rules,
        Table::Objects,
        Table::Parameters,
        Table::Functions,
        Table::Sessions,
        Table::TypeConfigurations,
        Table::Exports,
        Table::Stacks,
    ];

    /// The name on disk.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Table::Meta => "meta",
            Table::Resources => "resources",
            Table::Requests => "requests",
            Table::ClientTokens => "client-tokens",
            Table::Occurrences => "occurrences",
            Table::Rules => "rules",
            Table::Objects => "objects",
            Table::Parameters => "parameters",
            Table::Functions => "functions",
            Table::Sessions => "sessions",
            Table::TypeConfigurations => "type-configurations",
            Table::Exports => "exports",
            Table::Stacks => "stacks",
        }
    }
}

/// An insert or, without a value, a delete.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Write {
    pub(crate) table: Table,
    pub(crate) key: Box<[u8]>,
    pub(crate) value: Option<Box<[u8]>>,
}

#[derive(Debug, thiserror::Error)]
pub(crate) enum PersistError {
    /// A record cannot be decoded.
    #[error("the record {key} of {table} cannot be read: {reason}")]
    Record {
        table: &'static str,
        /// The key, with NUL bytes and invalid UTF-8 replaced.
        key: String,
        reason: String,
    },
    /// The state directory is unusable.
    #[error("{path} {reason}", path = path.display())]
    StateDirectory {
        path: std::path::PathBuf,
        /// Printed after the path.
        reason: String,
    },
    #[error("{0}")]
    Storage(String),
}

/// Converts a panic into an error, because redb panics on some corrupt pages.
fn catch_corruption<T>(work: impl FnOnce() -> T) -> Result<T, PersistError> {
    std::panic::catch_unwind(std::panic::AssertUnwindSafe(work)).map_err(|payload| {
        let message =
            payload.downcast_ref::<String>().map(String::as_str).or_else(|| payload.downcast_ref::<&str>().copied());
        PersistError::Storage(format!("state.redb is corrupt: {}", message.unwrap_or("unknown cause")))
    })
}

/// The progress of commits.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Durable {
    /// The newest committed version. With durability `none`, it may not be on disk yet.
    pub(crate) version: u64,
    /// The error that permanently stopped commits, if any.
    pub(crate) failed: Option<Arc<str>>,
}

/// A callback for a record's table, key and value.
pub(crate) type RecordVisitor<'e> = dyn FnMut(Table, &[u8], &[u8]) -> Result<(), PersistError> + 'e;

/// A storage backend.
pub(crate) trait Backend: Send + Sync + 'static {
    /// Visits every record, by table and in key order. Called once at start-up.
    fn load(&self, visit: &mut RecordVisitor<'_>) -> Result<(), PersistError>;

    /// Queues the writes of one version without blocking. Versions ascend because the caller holds the state lock.
    fn submit(&self, version: u64, writes: Vec<Write>);

    /// If false, transactions skip encoding their records.
    fn wants_writes(&self) -> bool;

    /// Subscribes to the progress of commits.
    fn durable(&self) -> watch::Receiver<Durable>;

    /// Returns the number of versions awaiting a commit.
    fn backlog(&self) -> u64;

    /// Returns the number and total duration of commits.
    fn commits(&self) -> (u64, Duration) {
        (0, Duration::ZERO)
    }

    /// Commits pending writes and closes the backend.
    fn close(&self) -> Result<(), PersistError>;
}

/// A backend that stores nothing and reports every version as durable.
#[derive(Debug)]
pub(crate) struct MemoryBackend {
    durable: watch::Sender<Durable>,
}

impl Default for MemoryBackend {
    fn default() -> MemoryBackend {
        MemoryBackend { durable: watch::Sender::new(Durable { version: u64::MAX, failed: None }) }
    }
}

impl Backend for MemoryBackend {
    fn load(&self, _: &mut RecordVisitor<'_>) -> Result<(), PersistError> {
        Ok(())
    }

    fn submit(&self, _: u64, _: Vec<Write>) {}

    fn wants_writes(&self) -> bool {
        false
    }

    fn durable(&self) -> watch::Receiver<Durable> {
        self.durable.subscribe()
    }

    fn backlog(&self) -> u64 {
        0
    }

    fn close(&self) -> Result<(), PersistError> {
        Ok(())
    }
}

/// Waits until a version is durable or commits have failed.
pub(crate) async fn committed(backend: &dyn Backend, required_version: RequiredVersion) -> Result<(), Arc<str>> {
    let mut durable = backend.durable();
    let reached = durable.wait_for(|durable| durable.version >= required_version.0 || durable.failed.is_some()).await;
    match reached {
        Ok(durable) if durable.version >= required_version.0 => Ok(()),
        Ok(durable) => Err(durable.failed.clone().unwrap_or_else(|| "the state directory is closed".into())),
        Err(_) => Err("the state directory is closed".into()),
    }
}

fn storage_error(error: impl ToString) -> PersistError {
    PersistError::Storage(error.to_string())
}
