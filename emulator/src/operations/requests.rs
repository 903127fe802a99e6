//! GetResourceRequestStatus, ListResourceRequests and CancelResourceRequest.

use serde_json::{Value, json};

use super::Call;
use super::pagination::Paginator;
use crate::api::error::{ApiError, Code};
use crate::api::members::Members;
use crate::engine::lifecycle::event::{event, hooks};
use crate::engine::lifecycle::{cancel, poll};
use crate::engine::store::{Request, Txn};

const DEFAULT_PAGE_SIZE: usize = 20;

pub(super) fn status(call: &Call<'_>, members: &Members<'_>) -> Result<Value, ApiError> {
    let token = members.text("RequestToken");
    let mut txn = call.txn();
    find_request(call, &txn, token)?;
    let now = txn.now();
    let request = poll(&mut txn, token).ok_or_else(|| not_found(token))?;
    let mut response = json!({"ProgressEvent": event(request, now, &call.core.options.switches)});
    if let (false, Some(members)) = (request.plan.hooks.is_empty(), response.as_object_mut()) {
        members.insert("HooksProgressEvent".to_owned(), hooks(request));
    }
    Ok(response)
}

pub(super) fn list(call: &Call<'_>, members: &Members<'_>) -> Result<Value, ApiError> {
    let (operations, statuses) = (members.filter("Operations"), members.filter("OperationStatuses"));
    let filter = serde_json::json!([operations, statuses]).to_string();
    let paginator = Paginator { operation: call.operation, type_name: "", filter: &filter };
    let txn = call.txn();
    let before = match members.optional("NextToken") {
        Some(token) => paginator.read(call, token, txn.now_ms())?,
        None => u64::MAX,
    };
    let page_size = members.max_results().unwrap_or(DEFAULT_PAGE_SIZE);
    let allows = |filter: &[&str], name: &str| filter.is_empty() || filter.contains(&name);
    let mut wanted = txn
        .newest_before(call.scope, before)
        .filter(|request| allows(&operations, request.operation.name()) && allows(&statuses, request.status.name()));
    let shown: Vec<&Request> = wanted.by_ref().take(page_size).collect();
    let next = wanted.next().and(shown.last()).map(|last| paginator.token(call, last.sequence, txn.now_ms()));
    let switches = &call.core.options.switches;
    let events: Vec<Value> = shown.iter().map(|request| event(request, txn.now(), switches)).collect();
    let mut response = json!({"ResourceRequestStatusSummaries": events});
    if let (Some(next), Some(members)) = (next, response.as_object_mut()) {
        members.insert("NextToken".to_owned(), json!(next));
    }
    Ok(response)
}

pub(super) fn cancel_request(call: &Call<'_>, members: &Members<'_>) -> Result<Value, ApiError> {
    let token = members.text("RequestToken");
    let mut txn = call.txn();
    let request = find_request(call, &txn, token)?;
    if request.status.is_final() {
        return Err(ApiError::new(
            Code::ConcurrentModification,
            format!("Request {token} has already ended with status {}", request.status.name()),
        ));
    }
    let parsed_token = request.token;
    cancel(&mut txn, parsed_token);
    let request = find_request(call, &txn, token)?;
    Ok(json!({"ProgressEvent": event(request, txn.now(), &call.core.options.switches)}))
}

/// Finds a request in the caller's account and region.
fn find_request<'t>(call: &Call<'_>, txn: &'t Txn<'_>, token: &str) -> Result<&'t Request, ApiError> {
    txn.request(token).filter(|request| request.scope == *call.scope).ok_or_else(|| not_found(token))
}

fn not_found(token: &str) -> ApiError {
    ApiError::new(Code::RequestTokenNotFound, format!("Request with token {token} was not found"))
}
