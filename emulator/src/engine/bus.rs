//! Publishes state changes to subscribers, in order and without blocking.

use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Condvar, Mutex, PoisonError, Weak};
use std::time::{Duration, SystemTime};

use tokio::sync::Notify;

use crate::engine::store::{Cause, Token};
use crate::faults::RuleId;

/// Changes buffered per subscriber before the oldest are dropped.
const MAX_QUEUED_CHANGES: usize = 10_000;

/// The kind of change to a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ResourceChange {
    /// The resource was created.
    Created,
    /// The resource was stored again, possibly with the same model.
    Updated,
    /// The resource was deleted.
    Deleted,
}

/// An event delivered to subscribers.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub enum Change {
    /// A resource was created, updated or deleted. Not published for the resources that a snapshot adds.
    Resource {
        /// The time on the emulator's clock.
        at: SystemTime,
        /// The position in creation order.
        sequence: u64,
        /// The source of the change.
        cause: Cause,
        /// The kind of change.
        what: ResourceChange,
        /// The account.
        account: String,
        /// The region; empty for global types.
        region: String,
        /// The CloudFormation type.
        type_name: String,
        /// The primary identifier.
        identifier: String,
        /// The full model as JSON, including write-only values.
        model: String,
    },
    /// A request was accepted or changed status.
    Request {
        /// The time on the emulator's clock.
        at: SystemTime,
        /// The position in acceptance order.
        sequence: u64,
        /// The request token.
        token: Token,
        /// CREATE, UPDATE or DELETE.
        operation: &'static str,
        /// The operation status, such as `IN_PROGRESS`.
        status: &'static str,
        /// The account.
        account: String,
        /// The region of the call.
        region: String,
        /// The CloudFormation type.
        type_name: String,
        /// The primary identifier.
        identifier: String,
    },
    /// A fault rule fired.
    Rule {
        /// The rule.
        id: RuleId,
        /// A description of the affected call.
        subject: String,
    },
    /// A Cloud Control call was handled.
    Call {
        /// The id of its log entry.
        id: u64,
        /// The API name of the operation.
        operation: String,
        /// The HTTP status.
        status: u16,
    },
    /// Never published: a reset appears as the deletion of each resource.
    Reset {
        /// Account and region, `None` for all.
        scope: Option<(String, String)>,
    },
}

/// A bounded queue of changes. A slow reader loses the oldest; see [`Subscription::lost`].
#[derive(Debug)]
pub struct Subscription {
    queue: Arc<Queue>,
}

impl Subscription {
    /// Returns the next change, blocking for at most `wait` of real time.
    pub fn next(&mut self, wait: Duration) -> Option<Change> {
        let waiting = self.queue.waiting.lock().unwrap_or_else(PoisonError::into_inner);
        let arrived = self.queue.arrived.wait_timeout_while(waiting, wait, |waiting| waiting.changes.is_empty());
        arrived.unwrap_or_else(PoisonError::into_inner).0.changes.pop_front()
    }

    /// Waits for the next change. Returns `None` once the emulator and its admin handles have been dropped and the
    /// queue is empty.
    pub async fn recv(&mut self) -> Option<Change> {
        loop {
            let notified = self.queue.notify.notified();
            {
                let mut waiting = self.queue.waiting.lock().unwrap_or_else(PoisonError::into_inner);
                if let Some(change) = waiting.changes.pop_front() {
                    return Some(change);
                }
                if waiting.is_closed {
                    return None;
                }
            }
            notified.await;
        }
    }

    /// Returns the number of changes dropped because the queue was full.
    pub fn lost(&self) -> u64 {
        self.queue.waiting.lock().unwrap_or_else(PoisonError::into_inner).lost
    }
}

#[derive(Debug, Default)]
struct Queue {
    waiting: Mutex<Waiting>,
    arrived: Condvar,
    notify: Notify,
}

#[derive(Debug, Default)]
struct Waiting {
    changes: VecDeque<Change>,
    lost: u64,
    is_closed: bool,
}

/// The set of subscribers.
#[derive(Debug, Default)]
pub(crate) struct Bus {
    queues: Mutex<Vec<Weak<Queue>>>,
    has_listeners: AtomicBool,
}

impl Bus {
    pub(crate) fn subscribe(&self) -> Subscription {
        let queue = Arc::new(Queue::default());
        self.queues.lock().unwrap_or_else(PoisonError::into_inner).push(Arc::downgrade(&queue));
        self.has_listeners.store(true, Ordering::Release);
        Subscription { queue }
    }

    pub(crate) fn has_listeners(&self) -> bool {
        self.has_listeners.load(Ordering::Acquire)
    }

    pub(crate) fn publish(&self, changes: Vec<Change>) {
        if changes.is_empty() || !self.has_listeners() {
            return;
        }
        let mut queues = self.queues.lock().unwrap_or_else(PoisonError::into_inner);
        queues.retain(|queue| match queue.upgrade() {
            Some(queue) => {
                queue.push(&changes);
                true
            }
            None => false,
        });
        self.has_listeners.store(!queues.is_empty(), Ordering::Release);
    }
}

impl Drop for Bus {
    fn drop(&mut self) {
        let queues = self.queues.get_mut().unwrap_or_else(PoisonError::into_inner);
        for queue in queues.iter().filter_map(Weak::upgrade) {
            queue.waiting.lock().unwrap_or_else(PoisonError::into_inner).is_closed = true;
            queue.notify.notify_waiters();
        }
    }
}

impl Queue {
    fn push(&self, changes: &[Change]) {
        let mut waiting = self.waiting.lock().unwrap_or_else(PoisonError::into_inner);
        waiting.changes.extend(changes.iter().cloned());
        while waiting.changes.len() > MAX_QUEUED_CHANGES {
            waiting.changes.pop_front();
            waiting.lost += 1;
        }
        self.arrived.notify_all();
        self.notify.notify_waiters();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn change(id: u64) -> Change {
        Change::Call { id, operation: "GetResource".to_owned(), status: 200 }
    }

    #[test]
    fn slow_subscriber_loses_oldest_changes_and_sees_the_count() {
        let bus = Bus::default();
        bus.publish(vec![change(0)]);
        let mut subscription = bus.subscribe();
        bus.publish((1..=MAX_QUEUED_CHANGES as u64 + 3).map(change).collect());
        assert_eq!(subscription.lost(), 3);
        assert_eq!(subscription.next(Duration::ZERO), Some(change(4)));
    }

    #[test]
    fn a_subscription_ends_with_the_emulator() {
        let bus = Bus::default();
        let mut subscription = bus.subscribe();
        bus.publish(vec![change(1)]);
        drop(bus);
        let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
        assert_eq!(runtime.block_on(subscription.recv()), Some(change(1)));
        assert_eq!(runtime.block_on(subscription.recv()), None);
        assert_eq!(subscription.next(Duration::ZERO), None);
    }

    #[test]
    fn dropped_subscribers_are_removed() {
        let bus = Bus::default();
        drop(bus.subscribe());
        bus.publish(vec![change(1)]);
        assert!(!bus.has_listeners());
    }
}
