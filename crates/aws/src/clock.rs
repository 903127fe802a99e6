//! The wall clock, for timestamps and expiry times. Waits use tokio's clock.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// Returns the time since the Unix epoch. Tests substitute their own.
pub type Clock = fn() -> Duration;

/// Returns the system time, or zero if it is before the Unix epoch.
#[allow(clippy::disallowed_methods)] // the edge
pub fn now() -> Duration {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default()
}
