//! A pure state machine for polling a request.
//!
//! It takes events and poll failures and returns the next step. An identifier or request token is retained even if
//! later responses omit it.

use std::time::Duration;

use lifecycle::cloud::{CloudErrorKind, CommonCode, Event, Status};

use super::api::RequestError;
use super::backoff;

/// How long polls may keep failing before the wait ends.
const POLL_FAILURE_TIMEOUT: Duration = Duration::from_secs(300);

/// The number of malformed or unknown-token responses since the last successful poll that ends the wait. A proxy may
/// briefly return an error page, and a new token may not have propagated yet.
const MAX_INVALID_POLLS: u32 = 3;

/// The next action of a wait.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Step {
    /// Pause, then poll the token.
    Poll { after: Duration },
    /// Nothing more to wait for; the last event holds the details.
    Done(End),
}

/// The result of a wait.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum End {
    Succeeded,
    Failed,
    Canceled,
    /// The service reported a status that this version does not know.
    UnknownStatus,
    /// The operation started without a request token.
    NoToken,
    /// Polling failed permanently. The operation may still finish.
    Lost(RequestError),
}

impl End {
    /// Returns the result for a terminal status.
    pub(crate) fn of(status: &Status) -> Option<Self> {
        match status {
            Status::Success => Some(Self::Succeeded),
            Status::Failed => Some(Self::Failed),
            Status::CancelComplete => Some(Self::Canceled),
            Status::Other(_) => Some(Self::UnknownStatus),
            Status::Pending | Status::InProgress | Status::CancelInProgress => None,
        }
    }
}

/// The state of one wait.
#[derive(Debug, Default)]
pub(crate) struct Awaiter {
    last: Event,
    /// The number of successful polls.
    polls: u32,
    /// The limit of the delay before the first poll, unless there is a RetryAfter.
    max_first_delay: Duration,
    /// The number of consecutive failed polls.
    failures: u32,
    /// How many of those count toward [`MAX_INVALID_POLLS`].
    invalid_polls: u32,
    /// The time spent in consecutive failed polls and the delays between them.
    failing_for: Duration,
    /// Whether hook results have been requested.
    hooks_known: bool,
    /// See [`Self::named_running`].
    named_running: Option<String>,
    /// Identifiers that a later event replaced with another.
    superseded: Vec<String>,
    /// The poll error that ends the wait.
    lost: Option<RequestError>,
}

impl Awaiter {
    /// Starts from the first known event of the request.
    pub(crate) fn new(first: Event) -> Self {
        Self { named_running: named_running(&first), last: first, max_first_delay: Duration::MAX, ..Self::default() }
    }

    /// Starts from the response to a submission that took `round_trip`.
    pub(super) fn of_submission(first: Event, round_trip: Duration) -> Self {
        Self { max_first_delay: backoff::max_first_poll_delay(round_trip), ..Self::new(first) }
    }

    /// The latest event, with a missing identifier or request token filled in from earlier ones.
    pub(crate) fn last(&self) -> &Event {
        &self.last
    }

    /// Returns the latest event and any superseded identifiers.
    pub(crate) fn into_last(self) -> (Event, Vec<String>) {
        let Self { last, mut superseded, .. } = self;
        superseded.retain(|name| Some(name) != last.identifier.as_ref());
        (last, superseded)
    }

    /// Returns the next step. `jitter`, in 0..1, scales the delay after a failed poll.
    pub(crate) fn next(&mut self, jitter: f64) -> Step {
        self.next_within(jitter, Duration::MAX)
    }

    /// Like [`Self::next`], with a limit on the delay after a successful poll without RetryAfter.
    pub(super) fn next_within(&mut self, jitter: f64, max_delay: Duration) -> Step {
        let is_running = match End::of(&self.last.status) {
            None => true,
            // Only a status call reports why a hook failed.
            Some(End::Failed) if !self.hooks_known && self.last.request_token.is_some() => false,
            Some(end) => return Step::Done(end),
        };
        if self.last.request_token.is_none() {
            return Step::Done(End::NoToken);
        }
        if let Some(error) = self.lost.take() {
            return Step::Done(End::Lost(error));
        }
        let max_delay = if self.polls == 0 { max_delay.min(self.max_first_delay) } else { max_delay };
        let after = match (self.failures, is_running) {
            (0, false) => Duration::ZERO,
            (0, true) if self.last.retry_after.is_none_or(|delay| delay.is_zero()) => {
                backoff::poll_delay(self.polls, None).min(max_delay)
            }
            (0, true) => backoff::poll_delay(self.polls, self.last.retry_after),
            (failures, _) => backoff::retry_delay(failures, jitter, None),
        };
        if self.failures > 0 {
            self.failing_for = self.failing_for.saturating_add(after);
        }
        Step::Poll { after }
    }

    /// Records a successful poll.
    pub(crate) fn observe(&mut self, mut event: Event) {
        self.hooks_known = true;
        self.polls += 1;
        self.failures = 0;
        self.invalid_polls = 0;
        self.failing_for = Duration::ZERO;
        self.named_running = named_running(&event).or_else(|| self.named_running.take());
        if let (Some(previous), Some(current)) = (&self.last.identifier, &event.identifier)
            && previous != current
            && !self.superseded.contains(previous)
        {
            self.superseded.push(previous.clone());
        }
        event.identifier = event.identifier.or_else(|| self.last.identifier.take());
        if self.last.status == Status::Failed && event.status == Status::Failed {
            // This poll was only for the hooks. Preserve the original error.
            event.code = event.code.or_else(|| self.last.code.take());
            event.message = event.message.or_else(|| self.last.message.take());
        }
        event.request_token = event.request_token.or_else(|| self.last.request_token.take());
        self.last = event;
    }

    /// Records a failed poll and its duration. Transient failures are retried for several minutes.
    pub(crate) fn poll_failed(&mut self, error: RequestError, took: Duration) {
        if self.last.status == Status::Failed {
            // The outcome is known; only the hook results are missing.
            self.hooks_known = true;
            return;
        }
        self.failures += 1;
        self.failing_for = self.failing_for.saturating_add(took);
        if error.transient && error.code().is_some_and(|code| CommonCode::of(code) == CommonCode::Throttled) {
            // Throttling can last long under high parallelism. Only the deadline limits it.
            self.failing_for = Duration::ZERO;
        }
        let is_invalid = error.is_unknown_request() || (error.kind == CloudErrorKind::Malformed && !error.transient);
        self.invalid_polls += u32::from(is_invalid);
        let is_permanent = if is_invalid { self.invalid_polls >= MAX_INVALID_POLLS } else { !error.transient };
        if is_permanent || self.failing_for >= POLL_FAILURE_TIMEOUT {
            self.lost = Some(error);
        }
    }
}

fn named_running(event: &Event) -> Option<String> {
    event.identifier.clone().filter(|_| event.status == Status::InProgress)
}

#[cfg(test)]
mod tests;
