//! Limits the retries of one operation, and chooses the pauses between them.
//!
//! All limits of time use one clock. It starts with the first request, so a handler that has tried for longer than a
//! window is not run again. It stands still while the operation is throttled or waits for another one.

use std::time::Duration;

use lifecycle::cloud::Conflict;
use lifecycle::cloud::message_patterns::{THROTTLED, contains_any};

use super::{Retry, is_handler_crash};
use crate::cloud_control::backoff;
use crate::http::retry::MAX_HANDLER_CRASHES;

/// How long a service's own failures are retried by default. Handlers also report mistakes in the inputs as such.
const SERVICE_FAILURE_WINDOW: Duration = Duration::from_secs(90);
/// The longest pause inside a window, which bounds the time lost after the condition has passed.
const MAX_WINDOW_PAUSE: Duration = Duration::from_secs(5);

/// The kind of a failure that is retried.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Policy {
    /// Throttling or a concurrent operation. Only attempts limit it, and its time does not count.
    Wait,
    /// An outage or an internal error.
    ServiceFailure { is_crash: bool },
    /// A condition that should pass within this time.
    Window(Duration),
}

impl Policy {
    /// Returns `None` for a failure that is final.
    pub(crate) fn of(retry: Retry, code: &str, message: &str) -> Option<Self> {
        let is_wait = code == "Throttling"
            || Conflict::of(code) == Some(Conflict::Concurrent)
            || contains_any(message, THROTTLED);
        match retry {
            Retry::No => None,
            Retry::Attempts | Retry::Within(_) if is_wait => Some(Self::Wait),
            Retry::Attempts => Some(Self::ServiceFailure { is_crash: is_handler_crash(code) }),
            Retry::Within(window) => Some(Self::Window(window)),
        }
    }
}

/// The limit that `maxRetries` sets.
#[derive(Debug, Clone, Copy)]
pub struct Attempts {
    pub(crate) max: u32,
    /// Whether the user chose it. It then limits all attempts together, and replaces [`SERVICE_FAILURE_WINDOW`].
    pub(crate) is_explicit: bool,
}

/// The limits that remain before a retry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Remaining {
    pub(crate) time: Option<Duration>,
    pub(crate) attempts: Option<u32>,
}

/// The failures of one operation so far.
#[derive(Debug)]
pub(crate) struct RetryClock {
    limit: Attempts,
    waits: u32,
    service_failures: u32,
    window_failures: u32,
    /// Consecutive handler crashes.
    crashes: u32,
}

impl RetryClock {
    pub(crate) fn new(limit: Attempts) -> Self {
        Self { limit, waits: 0, service_failures: 0, window_failures: 0, crashes: 0 }
    }

    /// Records a failure at the time `counted` on the clock. Returns what remains, or `None` if the retries have ended.
    pub(crate) fn fail(&mut self, policy: Policy, counted: Duration) -> Option<Remaining> {
        let Attempts { max, is_explicit } = self.limit;
        let is_crash = policy == Policy::ServiceFailure { is_crash: true };
        self.crashes = if is_crash { self.crashes + 1 } else { 0 };
        *self.failures(policy) += 1;
        // By default each kind has its own count, so that the many attempts of a window leave throttling all of its own.
        let (window, attempts) = match policy {
            Policy::Window(window) if is_explicit => (Some(window), Some(self.total())),
            Policy::Wait | Policy::ServiceFailure { .. } if is_explicit => (None, Some(self.total())),
            Policy::Window(window) => (Some(window), None),
            Policy::Wait => (None, Some(self.waits)),
            Policy::ServiceFailure { .. } if self.service_failures >= max => return None,
            Policy::ServiceFailure { .. } => (Some(SERVICE_FAILURE_WINDOW), None),
        };
        let mut attempts = attempts.map(|used| max.saturating_sub(used));
        if is_crash {
            attempts = Some(attempts.unwrap_or(max).min(MAX_HANDLER_CRASHES.saturating_sub(self.crashes)));
        }
        let time = window.map(|window| window.saturating_sub(counted));
        if attempts == Some(0) || time == Some(Duration::ZERO) { None } else { Some(Remaining { time, attempts }) }
    }

    /// Returns the pause after the failure that [`Self::fail`] has just recorded. `jitter` is in 0..1.
    pub(crate) fn pause(
        &mut self,
        policy: Policy,
        remaining: Remaining,
        jitter: f64,
        retry_after: Option<Duration>,
    ) -> Duration {
        let failures = *self.failures(policy);
        let pause = match policy {
            Policy::Wait | Policy::ServiceFailure { .. } => backoff::retry_delay(failures, jitter, retry_after),
            // Attempts do not limit a window, so a RetryAfter that is always imminent must not set its pace.
            Policy::Window(_) if failures > backoff::JITTERED_RETRIES => MAX_WINDOW_PAUSE,
            Policy::Window(_) => backoff::retry_delay(failures, jitter, retry_after).min(MAX_WINDOW_PAUSE),
        };
        pause.min(remaining.time.unwrap_or(Duration::MAX))
    }

    fn failures(&mut self, policy: Policy) -> &mut u32 {
        match policy {
            Policy::Wait => &mut self.waits,
            Policy::ServiceFailure { .. } => &mut self.service_failures,
            Policy::Window(_) => &mut self.window_failures,
        }
    }

    fn total(&self) -> u32 {
        self.waits.saturating_add(self.service_failures).saturating_add(self.window_failures)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OUTAGE: Policy = Policy::ServiceFailure { is_crash: false };
    const CRASH: Policy = Policy::ServiceFailure { is_crash: true };
    const WINDOW: Policy = Policy::Window(Duration::from_secs(300));

    /// Returns the requests and the seconds of an operation whose handler always fails at once.
    fn exhaust(policy: Policy, limit: Attempts, jitter: f64, retry_after: Option<Duration>) -> (u32, u64) {
        let mut clock = RetryClock::new(limit);
        let mut elapsed = Duration::ZERO;
        while let Some(remaining) = clock.fail(policy, elapsed) {
            elapsed += clock.pause(policy, remaining, jitter, retry_after);
        }
        (clock.total(), elapsed.as_secs())
    }

    #[test]
    fn explicit_limit_ends_a_window_and_extends_an_outage() {
        for (policy, by_default, explicit) in [
            (Policy::Wait, (25, 400), (25, 400)),
            (OUTAGE, (10, 90), (25, 400)),
            (CRASH, (4, 0), (4, 0)),
            (WINDOW, (65, 300), (25, 100)),
        ] {
            let found = [false, true].map(|is_explicit| exhaust(policy, Attempts { max: 25, is_explicit }, 0.0, None));
            assert_eq!(found, [by_default, explicit], "{policy:?}");
        }
    }

    #[test]
    fn imminent_retry_after_does_not_cause_a_flood() {
        let limit = Attempts { max: 25, is_explicit: false };
        let requests = [WINDOW, OUTAGE].map(|policy| exhaust(policy, limit, 0.5, Some(Duration::from_millis(1))).0);
        assert_eq!(requests, [65, 25]);
    }
}
