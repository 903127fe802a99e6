//! The emulator's clock and conversions to and from milliseconds.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant, SystemTime};

use serde::{Deserialize, Serialize};

/// The time source for request durations and expiry.
///
/// Clones share their state. The clock is monotonic even if the system clock is not.
#[derive(Debug, Clone)]
pub struct Clock(Arc<Mutex<Inner>>);

#[derive(Debug)]
struct Inner {
    source: Source,
    /// The total added by [`Clock::advance`] and [`Clock::resume`].
    offset: Duration,
    latest: SystemTime,
}

#[derive(Debug)]
enum Source {
    System,
    From { start: SystemTime, since: Instant },
    Manual(SystemTime),
}

/// The persisted state of a clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ClockState {
    /// The total added by [`Clock::advance`] and [`Clock::resume`].
    pub(crate) offset: Duration,
    /// Unix time in milliseconds when the state was saved.
    pub(crate) now: u64,
}

impl Clock {
    fn new(source: Source) -> Clock {
        Clock(Arc::new(Mutex::new(Inner { source, offset: Duration::ZERO, latest: SystemTime::UNIX_EPOCH })))
    }

    /// Creates a clock that follows the system time.
    pub fn system() -> Clock {
        Clock::new(Source::System)
    }

    /// Creates a clock that stays at `start` until it is advanced.
    pub fn manual(start: SystemTime) -> Clock {
        Clock::new(Source::Manual(start))
    }

    /// Creates a clock that begins at `start` and runs at real speed.
    pub fn from(start: SystemTime) -> Clock {
        Clock::new(Source::From { start, since: Instant::now() })
    }

    /// Returns the current time.
    #[allow(clippy::disallowed_methods, reason = "this is the one place where the clock is read")]
    pub fn now(&self) -> SystemTime {
        let mut inner = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let source = match &inner.source {
            Source::System => SystemTime::now(),
            Source::From { start, since } => *start + since.elapsed(),
            Source::Manual(time) => *time,
        };
        inner.latest = inner.latest.max(source.checked_add(inner.offset).unwrap_or(source));
        inner.latest
    }

    /// Advances the clock.
    pub fn advance(&self, by: Duration) {
        let mut inner = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        inner.offset = inner.offset.saturating_add(by);
    }

    /// Whether time passes without calls to [`Clock::advance`].
    pub(crate) fn runs(&self) -> bool {
        !matches!(self.0.lock().unwrap_or_else(PoisonError::into_inner).source, Source::Manual(_))
    }

    pub(crate) fn state(&self) -> ClockState {
        let now = unix_millis(self.now());
        let inner = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        ClockState { offset: inner.offset, now }
    }

    /// Restores a persisted offset and ensures that time does not go backwards.
    pub(crate) fn resume(&self, state: ClockState) {
        let mut inner = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let reached = from_unix_millis(state.now);
        inner.offset = inner.offset.max(state.offset);
        inner.latest = inner.latest.max(reached);
        // Without a larger offset, a clock with a custom start would stall until it caught up.
        let source = match &inner.source {
            Source::System => return,
            Source::From { start, since } => *start + since.elapsed(),
            Source::Manual(time) => *time,
        };
        if let Ok(ahead) = reached.duration_since(source) {
            inner.offset = inner.offset.max(ahead);
        }
    }
}

impl Default for Clock {
    fn default() -> Clock {
        Clock::system()
    }
}

/// Converts a duration to milliseconds, saturating.
pub(crate) fn millis(duration: Duration) -> u64 {
    u64::try_from(duration.as_millis()).unwrap_or(u64::MAX)
}

/// Converts a time to Unix milliseconds.
pub(crate) fn unix_millis(time: SystemTime) -> u64 {
    time.duration_since(SystemTime::UNIX_EPOCH).map_or(0, millis)
}

/// Converts Unix milliseconds to a time.
pub(crate) fn from_unix_millis(unix_millis: u64) -> SystemTime {
    SystemTime::UNIX_EPOCH.checked_add(Duration::from_millis(unix_millis)).unwrap_or(SystemTime::UNIX_EPOCH)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clocks_can_be_advanced() {
        let start = SystemTime::UNIX_EPOCH + Duration::from_secs(1_000);
        for clock in [Clock::system(), Clock::from(start), Clock::manual(start)] {
            let before = clock.now();
            clock.clone().advance(Duration::from_secs(60));
            assert!(clock.now() >= before + Duration::from_secs(60), "{clock:?}");
        }
        assert!(Clock::from(start).now() < start + Duration::from_secs(3_600));
    }

    #[test]
    fn clock_resumes_from_persisted_state() {
        let start = SystemTime::UNIX_EPOCH + Duration::from_secs(1_000);
        let first = Clock::manual(start);
        first.advance(Duration::from_secs(5));
        let second = Clock::manual(start);
        second.resume(first.state());
        assert_eq!(second.now(), first.now());
    }
}
