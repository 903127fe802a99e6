//! Delays between polls and retries.
//!
//! RetryAfter is a time of day, which is compared with the local clock. On a machine whose clock is minutes behind,
//! each poll therefore waits for the maximum of one minute.

use std::time::Duration;

const MAX_RETRY_AFTER: Duration = Duration::from_secs(60);

/// Stands for a RetryAfter that passed in transit. It calls for an early poll, but does not shorten a retry's backoff.
pub(super) const JUST_PASSED: Duration = Duration::from_nanos(1);

/// The number of retries whose delay is random and doubles. Later ones have a fixed delay.
pub(super) const JITTERED_RETRIES: u32 = 4;

/// The shortest delay before a retry whose RetryAfter is imminent.
const MIN_RETRY_AFTER: Duration = Duration::from_millis(50);
/// The same for the first poll. It doubles with each poll up to [`MIN_POLL_DELAY`], so that a quick operation is not kept
/// waiting, and a slow one whose RetryAfter is always imminent is not polled busily.
const MIN_FIRST_POLL_DELAY: Duration = Duration::from_millis(10);

const MIN_POLL_DELAY: Duration = Duration::from_millis(500);
/// The share of each concurrent wait in the poll delay. Ten polls per second are a third of AWS's usual limit.
const POLL_DELAY_PER_WAIT: Duration = Duration::from_millis(100);

/// Returns the delay before the zero-based poll `index`: RetryAfter (clamped), or 0.5 s growing by half up to 5 s.
pub fn poll_delay(index: u32, retry_after: Option<Duration>) -> Duration {
    if let Some(requested) = retry_after.filter(|requested| !requested.is_zero()) {
        let shortest = MIN_FIRST_POLL_DELAY.saturating_mul(2_u32.saturating_pow(index)).min(MIN_POLL_DELAY);
        return requested.clamp(shortest, MAX_RETRY_AFTER);
    }
    Duration::from_secs_f64((MIN_POLL_DELAY.as_secs_f64() * 1.5f64.powi(index.min(16).cast_signed())).min(5.0))
}

/// Returns the limit of a [`poll_delay`] without RetryAfter: an eighth of the time `waited`, so that little time is
/// lost after the operation ends. The limit is at least 0.5 s, and higher with many concurrent `waits`, because more
/// polls would be throttled.
pub(super) fn max_poll_delay(waited: Duration, waits: usize) -> Duration {
    let load_floor = POLL_DELAY_PER_WAIT.saturating_mul(waits.try_into().unwrap_or(u32::MAX));
    (waited / 8).max(load_floor).max(MIN_POLL_DELAY)
}

/// Returns the limit of the first [`poll_delay`] without RetryAfter, given the `round_trip` of the submission.
///
/// AWS takes tenths of a second to accept a request, so this changes little there. A local emulator, whose operations
/// end at once, is not kept waiting for half a second.
pub(super) fn max_first_poll_delay(round_trip: Duration) -> Duration {
    if round_trip.is_zero() {
        // The clock has measured nothing.
        return MIN_POLL_DELAY;
    }
    round_trip.saturating_mul(2).clamp(MIN_FIRST_POLL_DELAY, MIN_POLL_DELAY)
}

/// Returns the delay after the one-based failure `attempt`: RetryAfter (clamped), or `jitter` (in 0..1) times 2, 4, 8
/// and 16 s, then 20 s.
pub(crate) fn retry_delay(attempt: u32, jitter: f64, retry_after: Option<Duration>) -> Duration {
    if let Some(requested) = retry_after.filter(|requested| *requested > JUST_PASSED) {
        return requested.clamp(MIN_RETRY_AFTER, MAX_RETRY_AFTER);
    }
    if attempt > JITTERED_RETRIES {
        Duration::from_secs(20)
    } else {
        Duration::from_secs_f64(jitter * f64::from(1 << attempt))
    }
}

/// The delays between reads of a resource that is not yet visible after a write. They cover the Go provider's 12 s.
pub(crate) const READ_WINDOW: [Duration; 4] =
    [Duration::from_millis(500), Duration::from_secs(1), Duration::from_secs(3), Duration::from_secs(8)];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn polls_start_quickly_and_settle_at_five_seconds() {
        let delays: Vec<u128> = (0..8).map(|index| poll_delay(index, None).as_millis()).collect();
        assert_eq!(delays, [500, 750, 1125, 1687, 2531, 3796, 5000, 5000]);
        assert_eq!(poll_delay(u32::MAX, None), Duration::from_secs(5));
        assert_eq!(poll_delay(0, Some(Duration::from_secs(7))), Duration::from_secs(7));
        assert_eq!(poll_delay(0, Some(Duration::ZERO)), Duration::from_millis(500));
        assert_eq!(poll_delay(0, Some(Duration::MAX)), Duration::from_secs(60));
    }

    #[test]
    fn imminent_retry_after_is_followed_less_closely_with_each_poll() {
        let delays =
            [0, 1, 2, 5, 6, u32::MAX].map(|index| poll_delay(index, Some(Duration::from_micros(1))).as_millis());
        assert_eq!(delays, [10, 20, 40, 320, 500, 500]);
    }

    #[test]
    fn poll_limit_grows_with_the_wait_and_the_load() {
        let limit = |seconds, waits| max_poll_delay(Duration::from_secs(seconds), waits).as_millis();
        assert_eq!([limit(0, 1), limit(4, 5), limit(24, 1), limit(0, 50)], [500, 500, 3000, 5000]);
    }

    #[test]
    fn first_poll_is_early_only_after_a_quick_submission() {
        let limits = [0, 1, 30, 250, 9_000].map(|took| max_first_poll_delay(Duration::from_millis(took)).as_millis());
        assert_eq!(limits, [500, 10, 60, 500, 500]);
    }

    #[test]
    fn retries_are_jittered_up_to_twenty_seconds() {
        let delays: Vec<u64> = (1..7).map(|attempt| retry_delay(attempt, 0.5, None).as_secs()).collect();
        assert_eq!(delays, [1, 2, 4, 8, 20, 20]);
        assert_eq!(retry_delay(9, 0.5, Some(Duration::from_secs(3))), Duration::from_secs(3));
        assert_eq!(retry_delay(1, 0.5, Some(Duration::from_micros(1))), Duration::from_millis(50));
        assert_eq!(retry_delay(1, 0.5, Some(JUST_PASSED)), Duration::from_secs(1));
    }
}
