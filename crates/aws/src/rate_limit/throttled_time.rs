//! Measures the time that a task loses to throttling, which does not count toward its retry windows.

use std::cell::Cell;
use std::time::Duration;

tokio::task_local! {
    static TOTAL: Cell<Duration>;
}

/// Runs `future`, and returns the time that it reported to [`add`].
pub(crate) async fn measure<T>(future: impl Future<Output = T>) -> (T, Duration) {
    TOTAL.scope(Cell::default(), async { (future.await, TOTAL.with(Cell::get)) }).await
}

/// Reports time spent throttled. Does nothing outside [`measure`].
pub(crate) fn add(time: Duration) {
    let _ = TOTAL.try_with(|total| total.set(total.get().saturating_add(time)));
}
