//! The stored record of an asynchronous request. `lifecycle` implements its transitions.

use serde::{Deserialize, Serialize};

use super::{TableKey, Token};
use crate::api::handler_error::HandlerErrorCode;
use crate::api::scope::Scope;
use crate::clock::millis;
use crate::engine::lifecycle::plan::{Effect, Outcome, Plan};

/// The operation of a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) enum Operation {
    Create,
    Update,
    Delete,
}

impl Operation {
    /// The name in events.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Operation::Create => "CREATE",
            Operation::Update => "UPDATE",
            Operation::Delete => "DELETE",
        }
    }

    /// The name of the API operation.
    pub(crate) fn call(self) -> &'static str {
        match self {
            Operation::Create => "CreateResource",
            Operation::Update => "UpdateResource",
            Operation::Delete => "DeleteResource",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) enum Status {
    Pending,
    InProgress,
    Success,
    Failed,
    CancelInProgress,
    CancelComplete,
}

impl Status {
    pub(crate) const ALL: [Status; 6] = [
        Status::Pending,
        Status::InProgress,
        Status::Success,
        Status::Failed,
        Status::CancelInProgress,
        Status::CancelComplete,
    ];

    /// The name in events.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Status::Pending => "PENDING",
            Status::InProgress => "IN_PROGRESS",
            Status::Success => "SUCCESS",
            Status::Failed => "FAILED",
            Status::CancelInProgress => "CANCEL_IN_PROGRESS",
            Status::CancelComplete => "CANCEL_COMPLETE",
        }
    }

    pub(crate) fn is_final(self) -> bool {
        match self {
            Status::Success | Status::Failed | Status::CancelComplete => true,
            Status::Pending | Status::InProgress | Status::CancelInProgress => false,
        }
    }
}

/// An accepted request. All times are milliseconds of the emulator's clock.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Request {
    pub(crate) token: Token,
    pub(crate) scope: Scope,
    #[serde(rename = "shelf")]
    pub(crate) table: TableKey,
    pub(crate) operation: Operation,
    pub(crate) identifier: Box<str>,
    /// Whether the caller chose the identifier, so that the first event can include it. A failure that reports an
    /// identifier also sets it.
    pub(crate) is_named_by_caller: bool,
    /// The pending change, taken when the request finishes.
    pub(crate) effect: Option<Effect>,
    pub(crate) plan: Plan,
    pub(crate) status: Status,
    pub(crate) accepted: u64,
    pub(crate) started: Option<u64>,
    /// The time of the last transition.
    pub(crate) event_time: u64,
    /// The earliest time at which a cancellation completes.
    pub(crate) cancel_at: Option<u64>,
    /// The number of polls so far. Not persisted, so it starts at zero after a restart.
    #[serde(skip)]
    pub(crate) polls: u32,
    pub(crate) error: Option<(HandlerErrorCode, Box<str>)>,
    /// The JSON model for the SUCCESS event.
    #[serde(rename = "shown")]
    pub(crate) event_model: Option<Box<str>>,
    pub(crate) hooks_token: Option<Token>,
    /// The position in acceptance order.
    pub(crate) sequence: u64,
    /// The state version of the last change.
    pub(crate) version: u64,
}

/// The time after its work is done at which a request finishes even without its required polls.
const POLL_GRACE_MS: u64 = 2_000;

impl Request {
    /// Returns the time at which the work or its cancellation is done, if it has started.
    pub(crate) fn ready_at(&self) -> Option<u64> {
        let fraction = match &self.plan.outcome {
            Outcome::Failed { at, .. } => at.clamp(0.0, 1.0),
            Outcome::Success | Outcome::Dropped { .. } => 1.0,
        };
        let work = millis(self.plan.duration) as f64 * fraction;
        match self.status {
            Status::CancelInProgress => self.cancel_at,
            _ => self.started.map(|started| started.saturating_add(work as u64)),
        }
    }

    /// Returns the time of the next transition that needs no poll, if any.
    pub(crate) fn due(&self) -> Option<u64> {
        let grace = if self.plan.polls > 0 { POLL_GRACE_MS } else { 0 };
        match self.status {
            Status::Success | Status::Failed | Status::CancelComplete => None,
            Status::CancelInProgress => Some(self.cancel_at?.saturating_add(grace)),
            Status::Pending | Status::InProgress if self.plan.stuck => None,
            Status::Pending => Some(self.accepted.saturating_add(millis(self.plan.interval))),
            Status::InProgress => Some(self.ready_at()?.saturating_add(grace)),
        }
    }

    /// Returns the time until which a running request occupies a worker.
    pub(crate) fn works_until(&self) -> Option<u64> {
        match self.status {
            Status::InProgress if self.plan.stuck => Some(u64::MAX),
            Status::InProgress | Status::CancelInProgress => self.ready_at(),
            Status::Pending | Status::Success | Status::Failed | Status::CancelComplete => None,
        }
    }

    /// Whether a poll at `now` finishes the request.
    pub(crate) fn may_end(&self, now: u64) -> bool {
        let is_over = self.ready_at().is_some_and(|ready_at| now >= ready_at) && self.polls >= self.plan.polls;
        match self.status {
            Status::InProgress => is_over && !self.plan.stuck,
            Status::CancelInProgress => is_over,
            Status::Pending | Status::Success | Status::Failed | Status::CancelComplete => false,
        }
    }

    /// Whether the request locks its resource. A create with a generated name does not.
    pub(crate) fn locks_resource(&self) -> bool {
        !self.status.is_final() && (self.is_named_by_caller || self.operation != Operation::Create)
    }
}

/// A client token in use.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct ClientToken {
    /// A digest of the request's parameters.
    pub(crate) digest: crate::entropy::Digest,
    pub(crate) request: Token,
    /// Unix milliseconds on the emulator's clock.
    pub(crate) first_used: u64,
}
