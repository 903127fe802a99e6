//! A queue of requests that paces each service once it has throttled one. Rates are in requests per second.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use tokio::time::Instant;

const INITIAL_RATE: f64 = 8.0;
const MIN_RATE: f64 = 1.0;
const MAX_RATE: f64 = 1000.0;
const DECREASE_FACTOR: f64 = 0.7;
const INCREASE_FACTOR: f64 = 1.02;
/// The requests that are throttled this soon after a decrease were sent at the earlier rate.
const COOLDOWN: Duration = Duration::from_secs(2);

pub(super) struct Queue<T> {
    /// Each request with its service.
    open: VecDeque<(&'static str, T)>,
    paced: BTreeMap<&'static str, Lane<T>>,
}

struct Lane<T> {
    waiting: VecDeque<T>,
    rate: f64,
    due: Instant,
    decreased_at: Instant,
}

impl<T> Queue<T> {
    pub fn new() -> Self {
        Self { open: VecDeque::new(), paced: BTreeMap::new() }
    }

    pub fn len(&self) -> usize {
        self.open.len() + self.paced.values().map(|lane| lane.waiting.len()).sum::<usize>()
    }

    pub fn push(&mut self, service: &'static str, request: T) {
        self.open.push_back((service, request));
    }

    /// Returns a request that may be sent now.
    pub fn pop(&mut self, now: Instant) -> Option<T> {
        while let Some((service, request)) = self.open.pop_front() {
            match self.paced.get_mut(service) {
                Some(lane) => lane.waiting.push_back(request),
                None => return Some(request),
            }
        }
        let lane = self.paced.values_mut().find(|lane| lane.due <= now && !lane.waiting.is_empty())?;
        lane.due = now + Duration::from_secs_f64(1.0 / lane.rate);
        lane.waiting.pop_front()
    }

    /// Returns when the next paced request may be sent.
    pub fn due(&self) -> Option<Instant> {
        self.paced.values().filter(|lane| !lane.waiting.is_empty()).map(|lane| lane.due).min()
    }

    pub fn accepted(&mut self, service: &str) {
        if let Some(lane) = self.paced.get_mut(service) {
            lane.rate = MAX_RATE.min(lane.rate * INCREASE_FACTOR);
        }
    }

    /// Slows the service down, and queues the request again.
    pub fn throttled(&mut self, service: &'static str, request: T, now: Instant) {
        let new = || Lane { waiting: VecDeque::new(), rate: INITIAL_RATE, due: now, decreased_at: now };
        let lane = self.paced.entry(service).or_insert_with(new);
        if now >= lane.decreased_at + COOLDOWN {
            lane.rate = MIN_RATE.max(lane.rate * DECREASE_FACTOR);
            lane.decreased_at = now;
        }
        lane.waiting.push_back(request);
    }

    /// Removes the requests that wait for a service.
    pub fn abandon(&mut self, service: &str) -> VecDeque<T> {
        self.paced.get_mut(service).map(|lane| std::mem::take(&mut lane.waiting)).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_throttled_service_slows_to_one_request_a_second_and_delays_no_other() {
        let mut queue = Queue::new();
        let mut now = Instant::now();
        for _ in 0..20 {
            now += COOLDOWN;
            queue.throttled("Route53", 1, now);
            assert_eq!(queue.pop(now), Some(1));
        }
        queue.push("Route53", 2);
        queue.push("S3", 3);
        assert_eq!([queue.pop(now), queue.pop(now)], [Some(3), None]);
        assert_eq!(queue.due(), Some(now + Duration::from_secs(1)));
        assert_eq!(queue.pop(now + Duration::from_secs(1)), Some(2));
    }
}
