//! Plans a request's timing and outcome at acceptance. The plan is persisted, so a restart does not change it.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::latency;
use crate::api::handler_error::HandlerErrorCode;
use crate::api::scope::Scope;
use crate::config::FirstStatus;
use crate::engine::core::Core;
use crate::engine::store::{NewResource, Operation, ReadLag, Status, TableKey, Token};
use crate::entropy::{Digest, Entropy};
use crate::faults::RuleId;
use crate::model::update::SideEffect;
use crate::schema::ResourceType;

/// A request that is about to be accepted.
pub(crate) struct Submission<'s> {
    pub(crate) scope: &'s Scope,
    pub(crate) table: TableKey,
    pub(crate) resource: &'s ResourceType,
    pub(crate) operation: Operation,
    pub(crate) identifier: Box<str>,
    pub(crate) is_named_by_caller: bool,
    pub(crate) effect: Effect,
    /// The JSON model for the final event.
    pub(crate) event_model: Option<Box<str>>,
    /// A digest of the scope, operation, type, identifier and document.
    pub(crate) digest: Digest,
    /// The number of earlier requests with the same digest.
    pub(crate) occurrence: u64,
    /// The error that the handler will report, if any.
    pub(crate) rejection: Option<HandlerError>,
    pub(crate) side_effects: Vec<SideEffect>,
}

/// An error that a handler reports after its request was accepted.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct HandlerError {
    pub(crate) code: HandlerErrorCode,
    /// `None` selects the code's default message.
    pub(crate) message: Option<String>,
}

/// Creates the random generator for a request.
fn entropy(seed: u64, scope: &Scope, digest: Digest, occurrence: u64) -> Entropy {
    Entropy::new(&[
        "request",
        &seed.to_string(),
        &scope.account,
        &scope.region,
        &digest.to_string(),
        &occurrence.to_string(),
    ])
}

/// Derives a request token from the request's content and occurrence count.
pub(crate) fn token(seed: u64, scope: &Scope, digest: Digest, occurrence: u64) -> Token {
    Token::random(&mut entropy(seed, scope, digest, occurrence))
}

impl Submission<'_> {
    fn entropy(&self, seed: u64) -> Entropy {
        entropy(seed, self.scope, self.digest, self.occurrence)
    }

    pub(crate) fn token(&self, seed: u64) -> Token {
        token(seed, self.scope, self.digest, self.occurrence)
    }
}

/// The change that a successful request applies.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) enum Effect {
    /// `everywhere` is set if the identifier must be unique across accounts and regions.
    Create {
        resource: NewResource,
        everywhere: bool,
    },
    /// `before` is the model being replaced.
    Update {
        resource: NewResource,
        before: Box<str>,
    },
    Delete,
}

/// The timing and outcome of a request.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Plan {
    /// The initial status: IN_PROGRESS or PENDING.
    pub(crate) first: Status,
    /// The scaled running time.
    pub(crate) duration: Duration,
    /// The number of polls required to finish the request before its grace period ends.
    #[serde(rename = "looks")]
    pub(crate) polls: u32,
    /// The running time after which a generated identifier is revealed.
    pub(crate) identifier_at: Duration,
    /// The scaled maximum `RetryAfter` delay, and the minimum time that a PENDING request waits.
    pub(crate) interval: Duration,
    pub(crate) outcome: Outcome,
    /// Whether the request is held until it is released.
    pub(crate) stuck: bool,
    pub(crate) hooks: Vec<HookRun>,
    /// The read lag of the resource that the request stores.
    #[serde(rename = "haunt")]
    pub(crate) read_lag: Option<ReadLag>,
    /// Whether the model in the SUCCESS event includes only the identifier.
    #[serde(default)]
    pub(crate) is_sparse: bool,
    /// The fault rules that modified this plan.
    pub(crate) rules: Vec<RuleId>,
    /// What a successful update does besides storing its model.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) side_effects: Vec<SideEffect>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) enum Outcome {
    Success,
    /// SUCCESS, but the values at these pointers are ignored.
    Dropped {
        paths: Vec<String>,
    },
    Failed {
        code: HandlerErrorCode,
        /// `None` selects the code's default message.
        message: Option<String>,
        /// The fraction of the duration after which the request fails.
        at: f64,
        left: PartialEffect,
        identifier: EventIdentifier,
    },
}

/// The part of its effect that a failed request applies. This is the persisted form of `Remnant`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) enum PartialEffect {
    Nothing,
    Everything,
    /// A fraction of the top-level properties, and a value for the status property.
    Part {
        fraction: f64,
        status: Option<String>,
    },
}

/// Whether a FAILED event includes the identifier. This is the persisted form of `Named`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum EventIdentifier {
    /// Only if the caller chose it, or the request ran long enough to reveal a generated one.
    AsReal,
    /// Always, even if the resource does not exist.
    Ghost,
    Nobody,
}

/// The data of one HookProgressEvent.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct HookRun {
    pub(crate) type_name: String,
    pub(crate) point: String,
    pub(crate) status: String,
    pub(crate) failure_mode: String,
    pub(crate) message: Option<String>,
}

/// Plans a request to succeed unless the submission has a rejection. Applying its effect can still fail.
pub(crate) fn plan(core: &Core, submission: &Submission<'_>) -> Plan {
    let entropy = submission.entropy(core.options.seed);
    let timing = latency::timing(core, submission, entropy.within("duration"));
    let is_pending = match core.options.switches.first_status {
        FirstStatus::InProgress => false,
        FirstStatus::Pending => true,
        FirstStatus::Mixed => entropy.within("first").chance(0.5),
    };

    let outcome = match &submission.rejection {
        None => Outcome::Success,
        Some(HandlerError { code, message }) => Outcome::Failed {
            code: *code,
            message: message.clone(),
            at: 1.0,
            left: PartialEffect::Nothing,
            // A rejected create never receives a generated identifier.
            identifier: if submission.is_named_by_caller { EventIdentifier::AsReal } else { EventIdentifier::Nobody },
        },
    };

    Plan {
        first: if is_pending { Status::Pending } else { Status::InProgress },
        duration: timing.duration,
        polls: core.options.profile.looks,
        identifier_at: timing.duration.mul_f64(0.3),
        interval: timing.interval,
        outcome,
        stuck: false,
        hooks: Vec::new(),
        read_lag: None,
        is_sparse: false,
        rules: Vec::new(),
        side_effects: submission.side_effects.clone(),
    }
}

/// Fails a plan that exceeds the handler's timeout: NotStabilized for a create, otherwise ServiceTimeout.
pub(crate) fn apply_timeout(plan: &mut Plan, operation: Operation, limit: Duration) {
    let fraction = match &plan.outcome {
        Outcome::Failed { at, .. } => at.clamp(0.0, 1.0),
        Outcome::Success | Outcome::Dropped { .. } => 1.0,
    };
    if plan.duration.mul_f64(fraction) <= limit {
        return;
    }
    let code = match operation {
        Operation::Create => HandlerErrorCode::NotStabilized,
        Operation::Update | Operation::Delete => HandlerErrorCode::ServiceTimeout,
    };
    plan.outcome = Outcome::Failed {
        code,
        message: None,
        at: 1.0,
        left: PartialEffect::Nothing,
        identifier: EventIdentifier::AsReal,
    };
    plan.duration = limit;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_operations_fail_at_the_handler_timeout() {
        let failed = |at| Outcome::Failed {
            code: HandlerErrorCode::InvalidRequest,
            message: None,
            at,
            left: PartialEffect::Nothing,
            identifier: EventIdentifier::AsReal,
        };
        let limit = Duration::from_secs(120);
        for (seconds, operation, outcome, expected) in [
            (120, Operation::Create, Outcome::Success, None),
            (121, Operation::Create, Outcome::Success, Some(HandlerErrorCode::NotStabilized)),
            (121, Operation::Update, Outcome::Success, Some(HandlerErrorCode::ServiceTimeout)),
            (121, Operation::Delete, Outcome::Success, Some(HandlerErrorCode::ServiceTimeout)),
            (200, Operation::Create, failed(0.5), Some(HandlerErrorCode::InvalidRequest)),
            (200, Operation::Delete, failed(1.0), Some(HandlerErrorCode::ServiceTimeout)),
        ] {
            let mut plan = Plan {
                first: Status::InProgress,
                duration: Duration::from_secs(seconds),
                polls: 0,
                identifier_at: Duration::ZERO,
                interval: Duration::ZERO,
                outcome,
                stuck: false,
                hooks: Vec::new(),
                read_lag: None,
                is_sparse: false,
                rules: Vec::new(),
                side_effects: Vec::new(),
            };
            apply_timeout(&mut plan, operation, limit);
            let code = match plan.outcome {
                Outcome::Failed { code, .. } => Some(code),
                Outcome::Success | Outcome::Dropped { .. } => None,
            };
            assert_eq!(code, expected, "{seconds} {operation:?}");
        }
    }
}
