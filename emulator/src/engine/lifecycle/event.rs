//! Formats a request as a ProgressEvent.

use std::time::{Duration, SystemTime};

use serde_json::{Map, Value, json};

use super::is_identifier_known;
use super::plan::{HookRun, Outcome};
use crate::clock::{from_unix_millis, millis, unix_millis};
use crate::config::{RetryAfter, Switches};
use crate::engine::store::{Request, Status};

/// The minimum `RetryAfter` delay.
const MIN_RETRY_DELAY_MS: u64 = 10;

/// Formats the response to a create, update or delete. In recordings of AWS, only a later status has a `RetryAfter`.
pub(crate) fn submission_event(request: &Request, now: SystemTime, switches: &Switches) -> Value {
    let mut event = event(request, now, switches);
    if let Some(fields) = event.as_object_mut() {
        fields.retain(|name, _| name != "RetryAfter");
    }
    event
}

pub(crate) fn event(request: &Request, now: SystemTime, switches: &Switches) -> Value {
    let now = unix_millis(now);
    let mut event = Map::new();
    let mut set = |name: &str, value: Value| event.insert(name.to_owned(), value);

    set("TypeName", json!(&*request.table.type_name));
    set("RequestToken", json!(request.token.to_string()));
    set("Operation", json!(request.operation.name()));
    set("OperationStatus", json!(request.status.name()));
    set("EventTime", timestamp(from_unix_millis(request.event_time)));

    if let Some(token) = request.hooks_token {
        set("HooksRequestToken", json!(token.to_string()));
    }
    if shows_identifier(request, now) {
        set("Identifier", json!(request.identifier));
    }
    if let (Status::Success, Some(model)) = (request.status, &request.event_model) {
        set("ResourceModel", json!(model));
    }
    if let Some((code, message)) = &request.error {
        set("ErrorCode", json!(code.name()));
        set("StatusMessage", json!(message));
    }

    if !request.status.is_final() && switches.retry_after == RetryAfter::Past {
        set("RetryAfter", timestamp(from_unix_millis(now.saturating_sub(1_000))));
    } else if !request.status.is_final() && switches.retry_after == RetryAfter::On {
        let remaining = request.ready_at().map_or(u64::MAX, |ready_at| ready_at.saturating_sub(now));
        let pause = remaining.min(millis(request.plan.interval)).max(MIN_RETRY_DELAY_MS);
        set("RetryAfter", timestamp(from_unix_millis(now.saturating_add(pause))));
    }
    Value::Object(event)
}

/// A caller-chosen identifier appears immediately, a generated one partway through the operation.
fn shows_identifier(request: &Request, now: u64) -> bool {
    if request.identifier.is_empty() {
        return false;
    }
    request.is_named_by_caller
        || request.status == Status::Success
        || ((request.polls > 0 || request.status.is_final()) && is_identifier_known(request, now))
}

/// Builds the `HooksProgressEvent` list.
pub(crate) fn hooks(request: &Request) -> Value {
    let format = |run: &HookRun| {
        // If the request is planned to fail, by a hook or not, its hooks appear to be running until it ends.
        let (has_begun, fails) = (request.started.is_some(), matches!(request.plan.outcome, Outcome::Failed { .. }));
        let status = match (has_begun, fails && !request.status.is_final()) {
            (false, _) => "HOOK_PENDING",
            (true, true) => "HOOK_IN_PROGRESS",
            (true, false) => &run.status,
        };

        let (scope, name) = (&request.scope, run.type_name.replace("::", "-"));
        let mut event = json!({
            "HookTypeName": run.type_name,
            "HookTypeVersionId": "00000001",
            "HookTypeArn": format!(
                "arn:{}:cloudformation:{}:{}:type/hook/{name}", scope.partition(), scope.region, scope.account
            ),
            "InvocationPoint": run.point,
            "HookStatus": status,
            "HookEventTime": timestamp(from_unix_millis(request.event_time)),
            "FailureMode": run.failure_mode,
        });
        if let (Some(message), Some(fields)) = (&run.message, event.as_object_mut()) {
            fields.insert("HookStatusMessage".to_owned(), json!(message));
        }
        event
    };

    request.plan.hooks.iter().map(format).collect()
}

/// Formats a time as Unix seconds with millisecond precision.
pub(crate) fn timestamp(time: SystemTime) -> Value {
    let since = time.duration_since(SystemTime::UNIX_EPOCH).unwrap_or(Duration::ZERO);
    json!(since.as_millis() as f64 / 1000.0)
}
