//! A work queue shared between threads.

use std::sync::atomic::{AtomicUsize, Ordering};

/// Hands each item to exactly one thread.
#[derive(Debug)]
pub(super) struct WorkQueue<T> {
    items: Vec<T>,
    next: AtomicUsize,
}

impl<T> WorkQueue<T> {
    pub(super) fn new(items: Vec<T>) -> Self {
        Self { items, next: AtomicUsize::new(0) }
    }

    /// Processes items until none remain. Stops at the first error, leaving the rest to other threads.
    pub(super) fn map<R, E>(&self, process: impl Fn(&T) -> Result<R, E>) -> Result<Vec<R>, E> {
        let mut results = Vec::new();
        while let Some(item) = self.items.get(self.next.fetch_add(1, Ordering::Relaxed)) {
            results.push(process(item)?);
        }
        Ok(results)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_item_is_taken_once() {
        let work_queue = WorkQueue::new((0..1_000).collect());
        let work = || work_queue.map(|item| Ok::<u32, ()>(*item)).unwrap_or_default();
        let mut results = std::thread::scope(|scope| {
            let other = scope.spawn(work);
            let mut results = work();
            results.extend(other.join().unwrap_or_default());
            results
        });
        results.sort_unstable();
        assert!(results.into_iter().eq(0..1_000));
        assert_eq!(work_queue.map(|item| Ok::<u32, ()>(*item)), Ok(Vec::new()));
    }

    #[test]
    fn error_stops_only_its_thread() {
        let work_queue = WorkQueue::new(vec![1, 2, 3]);
        assert_eq!(work_queue.map(|item| if *item == 2 { Err("two") } else { Ok(*item) }), Err("two"));
        assert_eq!(work_queue.map(|item| Ok::<i32, ()>(*item)), Ok(vec![3]));
    }
}
