//! Limits concurrent requests per account and region. Excess requests stay PENDING.
//!
//! A request that has finished its work and only awaits a poll does not occupy a worker.

use crate::api::scope::Scope;
use crate::engine::store::{Token, Txn};

/// Whether a worker is free at time `at`.
pub(crate) fn has_worker(txn: &Txn<'_>, scope: &Scope, at: u64) -> bool {
    let workers = txn.core().options.switches.concurrency.max(1);
    txn.working(scope, at).take(workers).count() < workers
}

/// Starts pending requests that are due, in queue order, while workers are free.
pub(super) fn fill(txn: &mut Txn<'_>, scope: &Scope, at: u64) {
    while has_worker(txn, scope, at) {
        let is_ready = |token: &Token| {
            txn.request_at(*token).and_then(crate::engine::store::Request::due).is_some_and(|begins_at| begins_at <= at)
        };
        let Some(token) = txn.waiting(scope).find(is_ready) else { return };
        super::start(txn, token, at);
    }
}
