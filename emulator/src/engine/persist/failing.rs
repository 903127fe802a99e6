//! A storage backend that simulates a full disk in tests.

use std::io::{Error, ErrorKind};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use redb::backends::FileBackend;
use redb::{BackendError, StorageBackend};

/// A file whose writes fail after `room` bytes.
#[derive(Debug)]
pub(super) struct Failing {
    pub(super) file: FileBackend,
    pub(super) room: Arc<AtomicU64>,
}

impl StorageBackend for Failing {
    fn len(&self) -> Result<u64, BackendError> {
        self.file.len()
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
        self.file.read(offset, out)
    }

    fn set_len(&self, len: u64) -> Result<(), BackendError> {
        self.file.set_len(len)
    }

    fn sync_data(&self) -> Result<(), BackendError> {
        Ok(())
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
        let take = |room: u64| room.checked_sub(data.len() as u64);
        match self.room.try_update(Ordering::Relaxed, Ordering::Relaxed, take) {
            Ok(_) => self.file.write(offset, data),
            Err(_) => Err(Error::from(ErrorKind::StorageFull).into()),
        }
    }

    fn close(&self) -> Result<(), BackendError> {
        self.file.close()
    }
}
