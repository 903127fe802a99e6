//! The request lifecycle.
//!
//! Requests do not run as background tasks. Each transaction first processes, in order, the transitions that are due.

pub(crate) mod event;
pub(crate) mod latency;
mod outcome;
pub(crate) mod plan;
mod protection;
pub(crate) mod queue;
mod references;
#[cfg(test)]
mod tests;
mod uniqueness;

use std::time::SystemTime;

use self::plan::{Effect, EventIdentifier, Outcome, PartialEffect};
use crate::api::error;
use crate::api::handler_error::{HandlerErrorCode, MessageContext};
use crate::clock::{millis, unix_millis};
use crate::engine::core::Core;
use crate::engine::shared_lists;
use crate::engine::store::{Cause, NewResource, Request, Status, TableKey, Token, Txn};
use crate::entropy::Entropy;

/// Processes all transitions due by `now` and expires old records.
pub(crate) fn advance(txn: &mut Txn<'_>, now: SystemTime) {
    let now = unix_millis(now);
    while let Some((at, token)) = txn.pop_due(now) {
        let Some((status, scope)) = txn.request_at(token).map(|request| (request.status, request.scope.clone())) else {
            continue;
        };
        match status {
            // Started by the queue once a worker is free.
            Status::Pending => {}
            Status::InProgress | Status::CancelInProgress => end(txn, token, at),
            Status::Success | Status::Failed | Status::CancelComplete => continue,
        }
        queue::fill(txn, &scope, at);
    }
    // A request that has finished its work but awaits a poll frees its worker before it is due.
    for scope in txn.scopes_with_pending() {
        queue::fill(txn, &scope, now);
    }
    let switches = &txn.core().options.switches;
    txn.expire(switches.request_ttl, switches.client_token_ttl);
}

/// Records a poll, which may finish the request.
pub(crate) fn poll<'t>(txn: &'t mut Txn<'_>, token: &str) -> Option<&'t Request> {
    let token = Token::parse(token)?;
    let now = txn.now_ms();
    txn.poll(token);
    if txn.request_at(token)?.may_end(now) {
        end(txn, token, now);
    }
    txn.request_at(token)
}

/// Moves a pending request to IN_PROGRESS.
fn start(txn: &mut Txn<'_>, token: Token, at: u64) {
    txn.change_at(token, |request| {
        request.status = Status::InProgress;
        request.started = Some(at);
        request.event_time = at;
    });
}

/// Lets a stuck request continue.
pub(crate) fn release(txn: &mut Txn<'_>, token: Token) {
    txn.change_at(token, |request| request.plan.stuck = false);
}

/// Finishes a request now, with the given failure or else by applying its effect, which can still fail. A pending
/// cancellation completes instead.
pub(crate) fn complete(txn: &mut Txn<'_>, token: Token, failure: Option<(HandlerErrorCode, Option<String>)>) {
    let now = txn.now_ms();
    txn.change_at(token, |request| {
        request.plan.stuck = false;
        if request.status == Status::CancelInProgress {
            return;
        }
        request.status = Status::InProgress;
        request.started.get_or_insert(now);
        request.plan.outcome = match failure {
            None => Outcome::Success,
            Some((code, message)) => Outcome::Failed {
                code,
                message,
                at: 0.0,
                left: PartialEffect::Nothing,
                identifier: EventIdentifier::AsReal,
            },
        };
    });
    end(txn, token, now);
}

/// The time that cancelling a running handler takes, before scaling.
const CANCEL_SECONDS: f64 = 1.0;

/// Starts cancelling a running request, or cancels a pending one at once.
pub(crate) fn cancel(txn: &mut Txn<'_>, token: Token) {
    let now = txn.now_ms();
    let delay_ms = millis(latency::seconds(CANCEL_SECONDS * txn.core().options.time_scale()));
    txn.change_at(token, |request| match request.status {
        Status::Pending => {
            request.status = Status::CancelComplete;
            request.effect = None;
            request.event_time = now;
        }
        Status::InProgress => {
            let work_done_at = request.ready_at().filter(|_| !request.plan.stuck).unwrap_or(u64::MAX);
            request.cancel_at = Some(work_done_at.min(now.saturating_add(delay_ms)).max(now));
            request.status = Status::CancelInProgress;
            request.event_time = now;
        }
        Status::CancelInProgress | Status::Success | Status::Failed | Status::CancelComplete => {}
    });
}

enum End {
    Succeeded,
    Cancelled,
    Failed(Failure),
}

struct Failure {
    code: HandlerErrorCode,
    /// `None` selects the code's default message.
    message: Option<String>,
    identifier: Option<Box<str>>,
    visibility: EventIdentifier,
}

impl Failure {
    fn new(code: HandlerErrorCode, message: Option<String>) -> Failure {
        Failure { code, message, identifier: None, visibility: EventIdentifier::AsReal }
    }
}

/// Applies a request's planned outcome, or its cancellation, and sets its final status.
fn end(txn: &mut Txn<'_>, token: Token, at: u64) {
    let Some((effect, request)) = txn.change_at(token, |request| (request.effect.take(), request.clone())) else {
        return;
    };
    let end = if request.status == Status::CancelInProgress {
        apply_cancelled_effect(txn, &request, effect);
        End::Cancelled
    } else {
        take_effect(txn, &request, effect, at)
    };

    txn.change_at(token, |request| {
        request.event_time = at;
        match end {
            End::Succeeded => request.status = Status::Success,
            End::Cancelled => request.status = Status::CancelComplete,
            End::Failed(failure) => {
                request.status = Status::Failed;
                request.event_model = None;
                match (failure.identifier, failure.visibility) {
                    (Some(identifier), _) => {
                        request.identifier = identifier;
                        request.is_named_by_caller = true;
                    }
                    (None, EventIdentifier::Ghost) => request.is_named_by_caller = true,
                    (None, EventIdentifier::Nobody) => request.identifier = "".into(),
                    (None, EventIdentifier::AsReal) => {}
                }

                let action = request.operation.name();
                let message_context =
                    MessageContext { type_name: &request.table.type_name, identifier: &request.identifier, action };
                let message = failure.message.unwrap_or_else(|| failure.code.text(&message_context, ""));
                request.error = Some((failure.code, error::truncate_message(message).into()));
            }
        }
    });
}

/// A cancelled create may leave a partial resource.
fn apply_cancelled_effect(txn: &mut Txn<'_>, request: &Request, effect: Option<Effect>) {
    let probability = txn.core().options.switches.cancel_leaves;
    let is_left = Entropy::new(&["cancel", &request.token.to_string()]).chance(probability);
    if let Some(effect @ Effect::Create { .. }) = effect.filter(|_| is_left) {
        let part = outcome::part(txn.core(), &request.table, effect, 0.5, None, request.token);
        // On a conflict, the existing resource wins.
        let _ = part.map(|part| apply(txn, request, part));
    }
}

fn take_effect(txn: &mut Txn<'_>, request: &Request, effect: Option<Effect>, at: u64) -> End {
    // The effect is applied at most once.
    let Some(mut effect) = effect else { return End::Succeeded };
    if let Some(read_lag) = request.plan.read_lag.clone()
        && let Effect::Create { resource, .. } | Effect::Update { resource, .. } = &mut effect
    {
        resource.read_lag = Some(Box::new(read_lag.from(at)));
    }
    if let Effect::Update { resource, before } = &mut effect
        && let Some(read_lag) = resource.read_lag.as_deref_mut().filter(|read_lag| read_lag.stale_until > 0)
    {
        read_lag.stale.get_or_insert_with(|| before.clone());
    }

    match &request.plan.outcome {
        Outcome::Success => apply(txn, request, effect).map_or_else(End::Failed, |()| End::Succeeded),
        Outcome::Dropped { paths } => {
            let effect = outcome::without(txn.core(), &request.table, effect, paths);
            apply(txn, request, effect).map_or_else(End::Failed, |()| End::Succeeded)
        }
        Outcome::Failed { code, message, left, identifier, .. } => {
            let left = match left {
                PartialEffect::Nothing => None,
                PartialEffect::Everything => Some(effect),
                PartialEffect::Part { fraction, status } => {
                    outcome::part(txn.core(), &request.table, effect, *fraction, status.as_deref(), request.token)
                }
            };
            // On a conflict, the existing resource wins.
            let _ = left.map(|effect| apply(txn, request, effect));
            End::Failed(Failure { visibility: *identifier, ..Failure::new(*code, message.clone()) })
        }
    }
}

fn apply(txn: &mut Txn<'_>, request: &Request, effect: Effect) -> Result<(), Failure> {
    let (table, identifier) = (&request.table, &request.identifier);
    let cause = Cause::Request(request.token);
    if let Effect::Create { resource, .. } | Effect::Update { resource, .. } = &effect
        && let Err(message) = uniqueness::check(txn, table, resource)
    {
        // A rejected create never received an identifier.
        let visibility =
            if matches!(effect, Effect::Create { .. }) { EventIdentifier::Nobody } else { EventIdentifier::AsReal };
        return Err(Failure { visibility, ..Failure::new(HandlerErrorCode::AlreadyExists, Some(message)) });
    }

    match effect {
        Effect::Create { resource, everywhere } => create(txn, table, resource, everywhere, cause),
        Effect::Update { resource, before } => {
            txn.resource(table, identifier).ok_or_else(|| Failure::new(HandlerErrorCode::NotFound, None))?;
            shared_lists::update(txn, table, resource, &before, cause);
            Ok(())
        }
        Effect::Delete => {
            let core: &Core = txn.core();
            let stored =
                txn.resource(table, identifier).ok_or_else(|| Failure::new(HandlerErrorCode::NotFound, None))?;
            if let Some(protection) = protection::active(core, &table.type_name, &stored.model) {
                let (name, value) = (&protection.property, &protection.is);
                let message =
                    format!("Invalid request provided: {identifier} cannot be deleted while {name} is {value}");
                return Err(Failure::new(HandlerErrorCode::InvalidRequest, Some(message)));
            }

            let model = stored.model.clone();
            references::check(txn, request, &model)
                .map_err(|message| Failure::new(HandlerErrorCode::ResourceConflict, Some(message)))?;
            shared_lists::remove(txn, table, identifier, cause);
            Ok(())
        }
    }
}

fn create(
    txn: &mut Txn<'_>,
    table: &TableKey,
    resource: NewResource,
    everywhere: bool,
    cause: Cause,
) -> Result<(), Failure> {
    match txn.find_conflict(table, &resource, everywhere) {
        Some(identifier) => {
            Err(Failure { identifier: Some(identifier), ..Failure::new(HandlerErrorCode::AlreadyExists, None) })
        }
        None => {
            shared_lists::put(txn, table, resource, cause);
            Ok(())
        }
    }
}

/// Whether the request has run long enough to reveal a generated identifier.
pub(crate) fn is_identifier_known(request: &Request, now: u64) -> bool {
    let Some(started) = request.started else { return false };
    let until = if request.status.is_final() { request.event_time } else { now };
    until >= started.saturating_add(millis(request.plan.identifier_at))
}
