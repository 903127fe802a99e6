//! Simulations on a paused clock.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout};

use super::{POLL, READ, RateLimiter};

const READS: u32 = 1024;

fn token_bucket(rate: f64, burst: f64) -> impl FnMut() -> bool {
    let (mut tokens, mut updated) = (burst, Instant::now());
    move || {
        tokens = burst.min(tokens + rate * updated.elapsed().as_secs_f64());
        updated = Instant::now();
        let is_accepted = tokens >= 1.0;
        tokens -= f64::from(is_accepted);
        is_accepted
    }
}

/// Reads from a service with the given latency. Returns the seconds taken and the share of throttled requests.
async fn simulate(workers: u32, latency_ms: u64, accepts: impl FnMut() -> bool + Send + 'static) -> (f64, f64) {
    let (limiter, accepts, started) = (RateLimiter::default(), Arc::new(Mutex::new(accepts)), Instant::now());
    let worker = |number: u32| {
        let (limiter, accepts) = (limiter.clone(), accepts.clone());
        async move {
            let mut throttled = 0;
            for _ in 0..READS / workers {
                limiter.acquire(READ).await;
                let mut attempt = 1;
                while !accepts.lock().unwrap()() {
                    // Throttled requests do not reach a handler, so they return sooner.
                    sleep(Duration::from_millis(latency_ms / 5)).await;
                    limiter.record(READ, attempt, true);
                    let jitter = (f64::from(number + throttled) * 0.618).fract();
                    sleep(Duration::from_secs(1 << (attempt - 1).min(4)).mul_f64(jitter)).await;
                    (attempt, throttled) = (attempt + 1, throttled + 1);
                }
                sleep(Duration::from_millis(latency_ms)).await;
                limiter.record(READ, attempt, false);
            }
            throttled
        }
    };
    let throttled: u32 = (0..workers).map(worker).collect::<JoinSet<_>>().join_all().await.into_iter().sum();
    (started.elapsed().as_secs_f64(), f64::from(throttled) / f64::from(READS + throttled))
}

#[tokio::test(start_paused = true)]
async fn converges_on_the_limit_with_little_throttling() {
    for (rate, burst) in [(15.0, 15.0), (30.0, 10.0), (30.0, 60.0), (60.0, 60.0)] {
        for (workers, latency_ms) in [(8, 5), (64, 5), (64, 300), (256, 300)] {
            let (seconds, throttled) = simulate(workers, latency_ms, token_bucket(rate, burst)).await;
            let ratio = seconds / ((f64::from(READS) - burst) / rate);
            assert!(
                ratio <= 1.15 && throttled <= 0.05,
                "{rate}/{burst}, {workers}, {latency_ms}: {ratio}, {throttled}"
            );
        }
    }
}

#[tokio::test(start_paused = true)]
async fn adds_a_quarter_of_a_second_without_throttling() {
    let (seconds, _) = simulate(256, 5, || true).await;
    assert!(seconds < 0.25, "{seconds}");
}

#[tokio::test(start_paused = true)]
async fn throttling_that_does_not_depend_on_the_rate_causes_no_stall() {
    for (every, min_rate) in [(50, 25.0), (10, 7.0)] {
        let mut count = 0;
        let accepts = move || {
            count += 1;
            count % every != 0
        };
        let (seconds, _) = simulate(64, 300, accepts).await;
        assert!(f64::from(READS) / seconds >= min_rate, "every {every}: {seconds}");
    }
}

#[tokio::test(start_paused = true)]
async fn throttled_retries_and_other_calls_cause_no_delay() {
    let (limiter, started) = (RateLimiter::default(), Instant::now());
    limiter.record(POLL, 1, true);
    limiter.record(READ, 2, true);
    limiter.acquire(READ).await;
    assert_eq!(started.elapsed(), Duration::ZERO);
}

#[tokio::test(start_paused = true)]
async fn canceled_waits_use_no_capacity() {
    let (limiter, started) = (RateLimiter::default(), Instant::now());
    limiter.record(READ, 1, true);
    for _ in 0..50 {
        assert!(timeout(Duration::from_millis(1), limiter.acquire(READ)).await.is_err());
    }
    limiter.acquire(READ).await;
    assert!(started.elapsed() < Duration::from_millis(250));
}
