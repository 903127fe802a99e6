//! Limits on the work and the memory of a whole run. Those in `size` apply to one value.
//!
//! A run has a thread of its own, and its values cannot leave that. So the counters belong to the thread, which lets
//! a value count itself when it is created, visited and dropped.

use std::cell::Cell;

use super::effects::{Failure, Outcome};
use crate::diagnostic::{Span, error};

/// A step creates, visits or copies one element or [`BYTES_PER_STEP`] bytes.
const MAX_MILLION_STEPS: usize = 200;
const BYTES_PER_STEP: usize = 64;
const MAX_MEBIBYTES: usize = 1024;

thread_local! {
    static STEPS: Cell<usize> = const { Cell::new(0) };
    static BYTES: Cell<usize> = const { Cell::new(0) };
    static HAS_FAILED: Cell<bool> = const { Cell::new(false) };
}

pub(super) fn start_run() {
    STEPS.set(0);
    BYTES.set(0);
    HAS_FAILED.set(false);
}

pub(super) fn spend(elements: usize, bytes: usize) {
    STEPS.set(STEPS.get().saturating_add(elements + bytes / BYTES_PER_STEP));
}

pub(super) fn allocate(bytes: usize) {
    spend(1, bytes);
    BYTES.set(BYTES.get().saturating_add(bytes));
}

pub(super) fn release(bytes: usize) {
    BYTES.set(BYTES.get().saturating_sub(bytes));
}

/// Fails once a limit is exceeded. Only the first such expression is reported.
pub(super) fn check(span: Span) -> Outcome<()> {
    let exceeded = if HAS_FAILED.get() {
        return Err(Failure::Reported);
    } else if STEPS.get() > MAX_MILLION_STEPS * 1_000_000 {
        format!("{MAX_MILLION_STEPS} million steps")
    } else if BYTES.get() > MAX_MEBIBYTES << 20 {
        format!("{MAX_MEBIBYTES} MiB of values")
    } else {
        return Ok(());
    };
    HAS_FAILED.set(true);
    let help = "compute a large value once, in a variable outside the loops, or split the program over several stacks";
    Err(Failure::Fatal(error(span, format!("the program exceeds {exceeded} at this expression")).help(help)))
}
