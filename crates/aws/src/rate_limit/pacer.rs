//! Estimates the rate at which AWS accepts one API call, and spaces requests accordingly.
//!
//! Throttling lowers the rate to nine tenths of the one in use. Each accepted request raises it, by more the longer
//! none has been throttled. The two balance when about one request in fifty is throttled. Rates are in requests per
//! second.

use std::time::Duration;

use tokio::time::Instant;

/// Spreads out a first wave of requests, so that throttling is noticed before all of them are sent.
const INITIAL_RATE: f64 = 200.0;
/// Cloud Control's usual limit. One throttled request never lowers the rate far below it, however little was sent.
const TYPICAL_RATE: f64 = 30.0;
/// Throttling at this rate has a cause that slowing down cannot fix, such as other clients. Retries handle it.
const MIN_RATE: f64 = 10.0;
const MAX_RATE: f64 = 100_000.0;
const DECREASE_FACTOR: f64 = 0.9;
/// The relative increase for an accepted request, multiplied by the number of those since the last decrease.
const INCREASE_STEP: f64 = 1e-4;
/// The relative increase for an accepted request until one is throttled. A larger one would save at most 0.2 s, and
/// overshoot a large burst allowance further.
const INITIAL_INCREASE: f64 = 0.02;
/// How far requests may run ahead of their schedule.
const BURST: Duration = Duration::from_millis(100);
/// The pause after a decrease. Requests that are throttled during it were sent at the old rate.
const COOLDOWN: Duration = Duration::from_millis(150);
/// The time constant of the throughput average, in seconds.
const AVERAGE_SECONDS: f64 = 2.0;

#[derive(Debug)]
pub(super) struct Pacer {
    rate: f64,
    /// When the next request is due if requests are evenly spaced.
    due: Instant,
    paused_until: Instant,
    /// `None` before the first decrease.
    accepted_since_decrease: Option<u32>,
    /// The moving average of accepted requests per second, as of `measured_at`.
    throughput: f64,
    measured_at: Instant,
}

impl Pacer {
    pub(super) fn new(now: Instant) -> Self {
        Self {
            rate: INITIAL_RATE,
            due: now,
            paused_until: now,
            accepted_since_decrease: None,
            throughput: 0.0,
            measured_at: now,
        }
    }

    /// Admits a request, or returns when to try again.
    pub(super) fn try_acquire(&mut self, now: Instant) -> Result<(), Instant> {
        if self.due > now + BURST {
            return Err(self.due - BURST);
        }
        self.reserve(now);
        Ok(())
    }

    pub(super) fn accepted(&mut self, now: Instant) {
        self.throughput = self.throughput_at(now) + 1.0 / AVERAGE_SECONDS;
        self.measured_at = now;
        self.accepted_since_decrease = self.accepted_since_decrease.map(|count| count.saturating_add(1));
        let increase = self.accepted_since_decrease.map_or(INITIAL_INCREASE, |count| INCREASE_STEP * f64::from(count));
        self.rate = MAX_RATE.min(self.rate * (1.0 + increase));
    }

    pub(super) fn throttled(&mut self, now: Instant) {
        if now >= self.paused_until {
            // While demand is low, the allowed rate rises far above the one in use.
            let in_use = self.rate.min(self.throughput_at(now).max(TYPICAL_RATE));
            self.rate = MIN_RATE.max(in_use * DECREASE_FACTOR);
            self.accepted_since_decrease = Some(0);
            self.paused_until = now + COOLDOWN;
            self.due = self.due.max(self.paused_until + BURST);
        }
        // Leave room for the SDK's retry.
        self.reserve(now);
    }

    fn reserve(&mut self, now: Instant) {
        self.due = self.due.max(now) + Duration::from_secs_f64(1.0 / self.rate);
    }

    fn throughput_at(&self, now: Instant) -> f64 {
        self.throughput * (-(now - self.measured_at).as_secs_f64() / AVERAGE_SECONDS).exp()
    }
}
