//! DeleteResource. By default a missing resource is reported by a FAILED event rather than an API error.

use serde_json::Value;

use super::get::resolve;
use super::idempotency::IdempotencyKey;
use super::submit::{content_digest, submit};
use super::types::resource_type;
use super::{Call, authorization, blocked_delete};
use crate::api::error::ApiError;
use crate::api::members::Members;
use crate::config::ConflictReporting;
use crate::engine::lifecycle::plan::{Effect, Submission};
use crate::engine::store::Operation;
use crate::schema::Handler;

pub(super) fn delete(call: &Call<'_>, members: &Members<'_>) -> Result<Value, ApiError> {
    let resource = resource_type(call, members, Handler::Delete)?;
    let idempotency_key = IdempotencyKey::of(Operation::Delete, members, "");
    let mut txn = call.txn();
    if let Some(previous_response) = idempotency_key.previous_response(call, &txn)? {
        return Ok(previous_response);
    }

    let table = call.core.table_key(call.scope, &resource.name);
    let identifier = resolve(&txn, &resource, &table, members.text("Identifier"))?;
    if call.core.options.switches.delete_missing == ConflictReporting::Sync
        && txn.resource(&table, &identifier).is_none()
    {
        return Err(ApiError::not_found(&resource.name, &identifier, &call.core.next_request_id()));
    }

    let digest = content_digest(call.scope, Operation::Delete, &resource.name, &identifier, "");
    let rejection = authorization::rejection(call, members, &resource, Handler::Delete)
        .or_else(|| blocked_delete::rejection(call, &mut txn, &table, &identifier));
    let submission = Submission {
        scope: call.scope,
        table,
        resource: &resource,
        operation: Operation::Delete,
        identifier,
        is_named_by_caller: true,
        event_model: None,
        effect: Effect::Delete,
        digest,
        occurrence: txn.occurrence(digest),
        rejection,
        side_effects: Vec::new(),
    };
    submit(call, txn, submission, idempotency_key)
}
