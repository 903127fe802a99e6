//! Creates of this process that run at the same time.
//!
//! A program can omit a dependency that no property expresses: a route needs its gateway to be attached, but refers only
//! to the gateway. The engine then starts both creates at once, and the route fails if it is the faster one.

use std::sync::{Mutex, MutexGuard, PoisonError};

#[derive(Debug, Default)]
pub(crate) struct Siblings(Mutex<Counts>);

#[derive(Debug, Default)]
struct Counts {
    /// The creates that others may wait for.
    running: usize,
    succeeded: u64,
}

/// One create, across its attempts.
pub(crate) struct Sibling<'a> {
    siblings: &'a Siblings,
    /// Whether it only waits for others. It then does not count as running, or two mistakes would wait for each other.
    is_waiting: bool,
    /// The number of successful creates at the start of the latest attempt.
    succeeded_before: u64,
}

impl Siblings {
    pub(crate) fn join(&self) -> Sibling<'_> {
        let mut counts = self.counts();
        counts.running += 1;
        Sibling { siblings: self, is_waiting: false, succeeded_before: counts.succeeded }
    }

    fn counts(&self) -> MutexGuard<'_, Counts> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Sibling<'_> {
    pub(crate) fn start_attempt(&mut self) {
        self.succeeded_before = self.siblings.counts().succeeded;
    }

    pub(crate) fn succeed(self) {
        self.siblings.counts().succeeded += 1;
    }

    /// Starts to wait for the other creates. Returns whether one is running, or has succeeded too late for the latest
    /// attempt.
    pub(crate) fn wait_for_others(&mut self) -> bool {
        let mut counts = self.siblings.counts();
        if !std::mem::replace(&mut self.is_waiting, true) {
            counts.running -= 1;
        }
        counts.running > 0 || counts.succeeded > self.succeeded_before
    }
}

impl Drop for Sibling<'_> {
    fn drop(&mut self) {
        if !self.is_waiting {
            self.siblings.counts().running -= 1;
        }
    }
}
