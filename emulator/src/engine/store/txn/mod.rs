//! Transactions: exclusive access to the state, with tracking of reads and writes.
//!
//! There is one lock, so blocking, validation and value generation must happen outside transactions. There is no
//! rollback: writes are submitted to the backend on drop, under the lock, which keeps versions in order.

mod auxiliary;
pub(crate) mod bulk;
mod requests;
mod resources;

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::sync::MutexGuard;
use std::time::SystemTime;

use super::record::{self, COUNTERS, Key};
use super::{RequiredVersion, State};
use crate::clock::{from_unix_millis, unix_millis};
use crate::engine::bus::Change;
use crate::engine::core::Core;
use crate::engine::injection::rules::Decision;
use crate::faults::RuleId;

/// Data that a call's transactions collect for its response and log entry.
#[derive(Debug, Default)]
pub(crate) struct CallTrace {
    required_version: Cell<u64>,
    fired: RefCell<Vec<RuleId>>,
    decisions: RefCell<Vec<Decision>>,
    is_retry: Cell<bool>,
}

impl CallTrace {
    /// Records that the client token matched an earlier request.
    pub(crate) fn mark_retry(&self) {
        self.is_retry.set(true);
    }

    pub(crate) fn is_retry(&self) -> bool {
        self.is_retry.get()
    }

    pub(crate) fn required_version(&self) -> RequiredVersion {
        RequiredVersion(self.required_version.get())
    }

    /// The rules that affected the call, in order.
    pub(crate) fn fired(&self) -> Vec<RuleId> {
        self.fired.borrow().clone()
    }

    pub(crate) fn decisions(&self) -> Vec<Decision> {
        self.decisions.borrow().clone()
    }
}

/// An open transaction. Reads take `&self`, so several results can be borrowed at once.
pub(crate) struct Txn<'s> {
    core: &'s Core,
    state: MutexGuard<'s, State>,
    trace: Option<&'s CallTrace>,
    now: u64,
    /// The newest version read or written.
    seen: Cell<u64>,
    has_written: bool,
    touched: BTreeSet<Key>,
    changes: Vec<Change>,
    fired: Vec<RuleId>,
    decisions: Vec<Decision>,
}

impl<'s> Txn<'s> {
    /// Use [`Core::txn`] or [`Core::txn_for`].
    pub(crate) fn begin(core: &'s Core, state: MutexGuard<'s, State>, trace: Option<&'s CallTrace>) -> Txn<'s> {
        let mut txn = Txn {
            core,
            state,
            trace,
            now: unix_millis(core.now()),
            seen: Cell::new(0),
            has_written: false,
            touched: BTreeSet::new(),
            changes: Vec::new(),
            fired: Vec::new(),
            decisions: Vec::new(),
        };
        let now = txn.now();
        crate::engine::lifecycle::advance(&mut txn, now);
        // The call depends on those transitions only if it reads their results.
        txn.seen.set(0);
        txn
    }

    pub(crate) fn core(&self) -> &'s Core {
        self.core
    }

    /// The time of this transaction.
    pub(crate) fn now(&self) -> SystemTime {
        from_unix_millis(self.now)
    }

    pub(crate) fn now_ms(&self) -> u64 {
        self.now
    }

    /// Ends the transaction; dropping it does the same.
    pub(crate) fn finish(mut self) -> RequiredVersion {
        self.close();
        RequiredVersion(self.seen.get())
    }

    /// Makes the response wait until all earlier changes are durable.
    pub(crate) fn depend_on_all_writes(&self) {
        self.depend_on(self.state.version);
    }

    fn close(&mut self) {
        let version = self.state.version + 1;
        if self.has_written {
            self.has_written = false;
            self.state.version = version;
            self.state.time = self.now;
            let touched = std::mem::take(&mut self.touched);
            let writes: Vec<_> = touched.iter().map(|key| record::encode(key, &self.state)).collect();
            self.core.backend.submit(version, writes);
        }
        self.core.bus.publish(std::mem::take(&mut self.changes));
        if let Some(trace) = self.trace {
            trace.required_version.set(trace.required_version.get().max(self.seen.get()));
            trace.fired.borrow_mut().append(&mut self.fired);
            trace.decisions.borrow_mut().append(&mut self.decisions);
        }
    }

    fn depend_on(&self, version: u64) {
        if version > self.state.loaded {
            self.seen.set(self.seen.get().max(version));
        }
    }

    /// Marks the transaction as a write and returns its version.
    fn write(&mut self) -> u64 {
        self.has_written = true;
        self.touch(|| Key::Meta(COUNTERS.into()));
        let version = self.state.version + 1;
        self.depend_on(version);
        version
    }

    fn next_sequence(&mut self) -> u64 {
        self.state.sequence += 1;
        self.state.sequence
    }

    fn touch(&mut self, key: impl FnOnce() -> Key) {
        if self.core.backend.wants_writes() {
            self.touched.insert(key());
        }
    }
}

impl Drop for Txn<'_> {
    fn drop(&mut self) {
        self.close();
    }
}
