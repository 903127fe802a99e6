//! Plans and accepts create, update and delete requests.

use serde_json::{Value, json};

use super::Call;
use super::idempotency::IdempotencyKey;
use crate::api::error::{ApiError, Code};
use crate::api::scope::Scope;
use crate::codec::json;
use crate::engine::injection;
use crate::engine::lifecycle::event::submission_event;
use crate::engine::lifecycle::plan::{Submission, apply_timeout, plan};
use crate::engine::lifecycle::{latency, queue};
use crate::engine::persist::MAX_BACKLOG;
use crate::engine::store::{Operation, Request, Status, Token, Txn};
use crate::entropy::{Digest, Entropy, digest};
use crate::model::read;
use crate::schema::ResourceType;

/// Of this many types without service data, one has only its identifier in the final event.
const SPARSE_ONE_IN: u32 = 3;

/// Returns the digest that identifies identical requests and seeds their random values.
pub(crate) fn content_digest(
    scope: &Scope,
    operation: Operation,
    type_name: &str,
    identifier: &str,
    body: &str,
) -> Digest {
    digest(&[&scope.account, &scope.region, operation.name(), type_name, identifier, body])
}

/// Returns the model for the final event of a create or update.
pub(super) fn event_model(call: &Call<'_>, resource: &ResourceType, model: &Value) -> Box<str> {
    let visible = call.core.handler_rules(&resource.name).read(resource, model);
    let known = call.core.service_data.for_type(&resource.name).event;
    let is_full = call.core.options.switches.event_model.is_full(&resource.name, known, SPARSE_ONE_IN);
    let event_model = if is_full { visible } else { read::identifier_only(resource, &visible) };
    event_model.to_string().into()
}

/// Reduces an event's model to its identifier.
fn sparse(resource: &ResourceType, event_model: &str) -> Box<str> {
    read::identifier_only(resource, &json::stored(event_model)).to_string().into()
}

/// Accepts a request and returns its first event. `txn` must be the transaction that checked the occurrence count and
/// the client token.
///
/// # Errors
///
/// ConcurrentOperationException if the resource is busy; ThrottlingException if the commit backlog is too long.
pub(super) fn submit(
    call: &Call<'_>,
    mut txn: Txn<'_>,
    submission: Submission<'_>,
    idempotency_key: IdempotencyKey,
) -> Result<Value, ApiError> {
    let core = call.core;
    if core.backend.backlog() > MAX_BACKLOG {
        return Err(ApiError::new(Code::Throttling, "Rate exceeded"));
    }

    let mut plan = plan(core, &submission);
    let subject = injection::Subject {
        operation: submission.operation.call(),
        type_name: &submission.resource.name,
        scope: call.scope,
        identifier: Some(&submission.identifier),
        digest: submission.digest,
        now: txn.now(),
    };
    injection::modify_plan(&mut txn, &subject, &mut plan);
    apply_timeout(&mut plan, submission.operation, latency::limit(core, submission.resource, submission.operation));

    let token = submission.token(core.options.seed);
    let now = txn.now_ms();
    if !queue::has_worker(&txn, submission.scope, now) {
        plan.first = Status::Pending;
    }
    let started = (plan.first != Status::Pending).then_some(now);
    let hooks_token =
        (!plan.hooks.is_empty()).then(|| Token::random(&mut Entropy::new(&["hooks", &token.to_string()])));
    let event_model = match (plan.is_sparse, submission.event_model) {
        (true, Some(event_model)) => Some(sparse(submission.resource, &event_model)),
        (_, event_model) => event_model,
    };

    let request = Request {
        token,
        scope: submission.scope.clone(),
        table: submission.table,
        operation: submission.operation,
        identifier: submission.identifier,
        is_named_by_caller: submission.is_named_by_caller,
        effect: Some(submission.effect),
        status: plan.first,
        plan,
        accepted: now,
        started,
        event_time: now,
        cancel_at: None,
        polls: 0,
        error: None,
        event_model,
        hooks_token,
        sequence: 0,
        version: 0,
    };

    let first = submission_event(&request, txn.now(), &core.options.switches);
    txn.accept(request)?;
    txn.count_occurrence(submission.digest);
    idempotency_key.store(call, &mut txn, token);
    Ok(json!({"ProgressEvent": first}))
}
