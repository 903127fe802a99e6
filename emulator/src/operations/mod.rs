//! The Cloud Control operations, as functions from a request body to a response body.
//!
//! Checks run in this order: request shape, region, authorization, fault rules, type, handler, client
//! token, operation-specific checks, concurrency. Expensive work happens outside transactions, and its preconditions
//! are checked again at acceptance.

mod also_listed;
mod authorization;
mod blocked_delete;
mod create;
mod delete;
mod get;
pub(crate) mod idempotency;
mod list;
mod missing_reference;
mod pagination;
mod requests;
mod roles;
mod stored_model;
mod submit;
pub(crate) mod types;
mod update;

use std::cell::Cell;

use serde_json::Value;

pub(crate) use self::stored_model::{complete, prepare};
pub(crate) use self::submit::content_digest;
use crate::api::error::{ApiError, Code};
use crate::api::members::Members;
use crate::api::scope::Scope;
use crate::engine::core::Core;
use crate::engine::injection;
use crate::engine::injection::{Admission, ConnectionFault};
use crate::engine::store::{CallTrace, Txn};

/// The context of one call.
#[derive(Clone, Copy)]
pub(crate) struct Call<'c> {
    pub(crate) core: &'c Core,
    pub(crate) scope: &'c Scope,
    /// The API name.
    pub(crate) operation: &'c str,
    pub(crate) trace: &'c CallTrace,
    /// The caller's ARN.
    pub(crate) principal: &'c str,
    /// Receives the connection fault to inject, if any.
    pub(crate) fault: &'c Cell<Option<ConnectionFault>>,
}

impl<'c> Call<'c> {
    pub(crate) fn txn(&self) -> Txn<'c> {
        self.core.txn_for(self.trace)
    }
}

/// Validates and executes a call.
pub(crate) fn call(call: &Call<'_>, body: &Value) -> Result<Value, ApiError> {
    let execute = match call.operation {
        "CreateResource" => create::create,
        "GetResource" => get::get,
        "UpdateResource" => update::update,
        "DeleteResource" => delete::delete,
        "ListResources" => list::list,
        "GetResourceRequestStatus" => requests::status,
        "ListResourceRequests" => requests::list,
        "CancelResourceRequest" => requests::cancel_request,
        _ => {
            let text = format!("CloudApiService has no operation {}", call.operation);
            return Err(ApiError::new(Code::UnknownOperation, text));
        }
    };

    let members = Members::check(call.operation, body)?;
    if !call.core.regions.exists(&call.scope.region) {
        // AWS returns this error for a region that is not enabled.
        let text = "The security token included in the request is invalid.";
        return Err(ApiError::new(Code::UnrecognizedClient, text));
    }
    authorization::check_call(call)?;

    let acting = roles::acting_scope(call.scope, &members, call.core.options.switches.role_switches_account);
    let call = &Call { scope: acting.as_ref().unwrap_or(call.scope), ..*call };

    match inject_faults(call, &members) {
        (_, Admission::Error(error, status)) => Err(error.with_status(status)),
        // The connection is reset before execution, so this response is never sent.
        (Some(ConnectionFault::Reset), Admission::Pass) => Ok(Value::Null),
        (Some(ConnectionFault::Twice), Admission::Pass) => {
            // Simulate a duplicate delivery whose first response is lost.
            let _ = execute(call, &members);
            execute(call, &members)
        }
        (_, Admission::Pass) => execute(call, &members),
    }
}

/// Evaluates the fault rules that apply before execution.
fn inject_faults(call: &Call<'_>, members: &Members<'_>) -> (Option<ConnectionFault>, Admission) {
    let body = ["DesiredState", "PatchDocument", "RequestToken", "ResourceModel"].map(|name| members.text(name));
    let mut txn = call.txn();
    // Polls and cancellations have the type and identifier of their request.
    let request = members.optional("RequestToken").and_then(|token| txn.request(token));
    let request = request.map(|request| (request.table.type_name.clone(), request.identifier.clone()));
    let (type_name, identifier) = match &request {
        Some((type_name, identifier)) => (&**type_name, Some(&**identifier)),
        None => (members.text("TypeName"), members.optional("Identifier")),
    };
    let subject = call.subject(type_name, identifier, &body.concat());
    let fault = injection::connection_fault(&mut txn, &subject);
    call.fault.set(fault);
    (fault, injection::admit(&mut txn, &subject))
}
