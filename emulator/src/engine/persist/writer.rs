//! The writer thread, which commits queued versions in batches.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

use tokio::sync::watch;

use super::folder::{StateDirectory, definition};
use super::{Durable, Table, Write, catch_corruption};
use crate::config::Durability;

/// A batch ends once it reaches either limit.
const MAX_BATCH_VERSIONS: usize = 512;
const MAX_BATCH_BYTES: usize = 4 << 20;

/// The maximum time that records stay unflushed with durability `none`.
const FLUSH_INTERVAL: Duration = Duration::from_secs(1);

/// A version number and its writes.
pub(super) type Version = (u64, Vec<Write>);

/// The number and total duration of commits.
#[derive(Debug, Default)]
pub(super) struct Commits {
    pub(super) count: AtomicU64,
    pub(super) micros: AtomicU64,
}

pub(super) struct Writer {
    pub(super) directory: Arc<StateDirectory>,
    pub(super) durability: Durability,
    pub(super) durable: watch::Sender<Durable>,
    pub(super) waiting: Arc<AtomicU64>,
    pub(super) commits: Arc<Commits>,
    /// Whether some commits exist only in memory.
    pub(super) has_unflushed: bool,
}

impl Writer {
    /// Commits until the channel closes or a commit fails.
    pub(super) fn run(mut self, receiver: &Receiver<Version>) {
        let mut flushed = Instant::now();
        loop {
            let first = match self.next(receiver, flushed) {
                Ok(first) => Some(first),
                Err(RecvTimeoutError::Timeout) => None,
                Err(RecvTimeoutError::Disconnected) => break,
            };

            let is_flush = flushed.elapsed() >= FLUSH_INTERVAL;
            let (version, count, writes) = collect_batch(first, receiver);
            let began = Instant::now();
            let outcome =
                catch_corruption(|| self.commit(writes, is_flush)).unwrap_or_else(|error| Err(error.to_string()));

            self.commits.count.fetch_add(1, Ordering::Relaxed);
            let micros = u64::try_from(began.elapsed().as_micros()).unwrap_or(u64::MAX);
            self.commits.micros.fetch_add(micros, Ordering::Relaxed);
            self.waiting.fetch_sub(count, Ordering::Relaxed);

            if let Err(reason) = outcome {
                tracing::error!(reason, "failed to write to the state directory");
                fail(&self.durable, reason.into());
                return;
            }
            if is_flush {
                flushed = Instant::now();
            }
            if let Some(version) = version {
                self.durable.send_modify(|durable| durable.version = version);
            }
        }

        if self.has_unflushed
            && let Err(reason) =
                catch_corruption(|| self.commit(BTreeMap::new(), true)).unwrap_or_else(|error| Err(error.to_string()))
        {
            fail(&self.durable, reason.into());
        }
    }

    /// Waits for the next version, timing out when a flush is due.
    fn next(&self, receiver: &Receiver<Version>, flushed: Instant) -> Result<Version, RecvTimeoutError> {
        if self.has_unflushed {
            receiver.recv_timeout(FLUSH_INTERVAL.saturating_sub(flushed.elapsed()))
        } else {
            receiver.recv().map_err(|_| RecvTimeoutError::Disconnected)
        }
    }

    fn commit(&mut self, writes: Records, is_flush: bool) -> Result<(), String> {
        let describe = |error: &dyn std::fmt::Display| error.to_string();
        let mut transaction = self.directory.database.begin_write().map_err(|error| describe(&error))?;
        self.has_unflushed = self.durability == Durability::None && !is_flush;
        if self.has_unflushed {
            transaction.set_durability(redb::Durability::None).map_err(|error| describe(&error))?;
        } else {
            // Avoids a full scan when the database is opened after a crash.
            transaction.set_quick_repair(true);
        }
        for (kind, records) in writes {
            let mut table = transaction.open_table(definition(kind)).map_err(|error| describe(&error))?;
            for (key, value) in records {
                match value {
                    Some(value) => drop(table.insert(&*key, &*value).map_err(|error| describe(&error))?),
                    None => drop(table.remove(&*key).map_err(|error| describe(&error))?),
                }
            }
        }
        transaction.commit().map_err(|error| describe(&error))
    }
}

/// Records a permanent failure. The first reason wins.
pub(super) fn fail(durable: &watch::Sender<Durable>, reason: Arc<str>) {
    durable.send_modify(|durable| {
        durable.failed.get_or_insert(reason);
    });
}

/// The last value of every record that a commit changes.
type Records = BTreeMap<Table, BTreeMap<Box<[u8]>, Option<Box<[u8]>>>>;

/// Merges queued versions into one batch. Returns the last version, the number of versions and their records.
fn collect_batch(first: Option<Version>, receiver: &Receiver<Version>) -> (Option<u64>, u64, Records) {
    let mut records = Records::new();
    let (mut last, mut count, mut bytes) = (None, 0, 0);
    let mut next = first;
    while let Some((version, writes)) = next.take() {
        last = Some(version);
        count += 1;
        for Write { table, key, value } in writes {
            bytes += key.len() + value.as_ref().map_or(0, |value| value.len());
            records.entry(table).or_default().insert(key, value);
        }
        if count < MAX_BATCH_VERSIONS as u64 && bytes < MAX_BATCH_BYTES {
            next = receiver.try_recv().ok();
        }
    }
    (last, count, records)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use std::sync::mpsc::channel;

    use super::*;

    fn write(version: u64) -> Write {
        Write {
            table: Table::Objects,
            key: b"a".as_slice().into(),
            value: Some(version.to_string().into_bytes().into()),
        }
    }

    #[test]
    fn batches_are_limited_in_size() {
        let (sender, receiver) = channel();
        for version in 1..=MAX_BATCH_VERSIONS as u64 + 1 {
            sender.send((version, vec![write(version)])).unwrap();
        }
        let first = receiver.recv().ok();
        let (last, count, records) = collect_batch(first, &receiver);
        assert_eq!((last, count, records.len()), (Some(512), 512, 1));
        let (last, count, _) = collect_batch(receiver.recv().ok(), &receiver);
        assert_eq!((last, count), (Some(513), 1));
    }
}
