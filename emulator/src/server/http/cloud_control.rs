//! Handles Cloud Control requests and records them in the call log and metrics.

use std::cell::Cell;
use std::time::Instant;

use serde_json::{Value, json};

use super::aws_json::{self, CONTENT_TYPE};
use crate::api::error::{ApiError, Code};
use crate::clock::unix_millis;
use crate::codec::json;
use crate::engine::bus::Change;
use crate::engine::core::Core;
use crate::engine::log::Entry;
use crate::engine::persist::MAX_BACKLOG;
use crate::engine::store::CallTrace;
use crate::operations::{self, Call};
use crate::schema::validate::violations;
use crate::wire::caller::Caller;
use crate::wire::response::Response;

const MUTATING: &[&str] = &["CreateResource", "UpdateResource", "DeleteResource", "CancelResourceRequest"];

pub(super) fn handle(core: &Core, caller: &Caller, operation: &str, body: &[u8]) -> Response {
    let began = Instant::now();
    let scope = &caller.scope;
    let (trace, fault) = (CallTrace::default(), Cell::new(None));
    let text = std::str::from_utf8(body).map_err(|_| "not UTF-8".to_owned());
    let parsed = text.and_then(|text| Ok((text, json::parse(text).map_err(|error| error.to_string())?)));
    let type_name = parsed.as_ref().ok().and_then(|(_, request)| request.get("TypeName")?.as_str());
    let type_name = type_name.unwrap_or_default().to_owned();

    let (request, outcome) = match parsed {
        Ok((text, _)) if core.backend.backlog() > MAX_BACKLOG && MUTATING.contains(&operation) => {
            (text, Err(ApiError::new(Code::Throttling, "Rate exceeded")))
        }
        Ok((text, request)) => {
            let principal = &caller.principal.arn;
            let call = Call { core, scope, operation, principal, trace: &trace, fault: &fault };
            (text, operations::call(&call, &request))
        }
        Err(reason) => ("", Err(ApiError::new(Code::Serialization, format!("the request body is {reason}")))),
    };

    let status = outcome.as_ref().map_or_else(|error| error.status, |_| 200);
    let entry = Entry {
        id: 0,
        time: unix_millis(core.now()),
        operation: operation.into(),
        account: scope.account.clone(),
        region: scope.region.clone(),
        request: request.into(),
        status,
        result: result(&outcome).into(),
        rules: trace.fired(),
        decisions: trace.decisions(),
        is_retry: trace.is_retry(),
        millis: began.elapsed().as_secs_f64() * 1000.0,
    };
    record(core, entry, &type_name, &outcome, began);

    let response = match outcome {
        Ok(value) => Response::new(200, CONTENT_TYPE, value.to_string()),
        Err(error) => aws_json::failure(&error),
    };
    Response { required_version: trace.required_version(), fault: fault.get(), ..response }
}

/// Extracts the event or error for the call log.
fn result(outcome: &Result<Value, ApiError>) -> String {
    match outcome {
        Ok(response) => response.get("ProgressEvent").map_or_else(String::new, Value::to_string),
        Err(error) => json!({"error": error.code.name(), "message": error.message}).to_string(),
    }
}

/// Records a call in the call log, metrics and trace output.
fn record(core: &Core, entry: Entry, type_name: &str, outcome: &Result<Value, ApiError>, began: Instant) {
    let code = outcome.as_ref().err().map_or("", |error| error.code.name());
    let (operation, account, region) = (&*entry.operation, &*entry.account, &*entry.region);
    tracing::debug!(operation, account, region, status = entry.status, code, "handled call");
    let known = crate::api::NAMES.iter().find(|name| **name == operation);
    let labels = [("service", "cloudcontrol"), ("operation", known.copied().unwrap_or("unknown"))];
    // Only the namespaces of known types become labels, which bounds their cardinality.
    let is_known = !type_name.is_empty() && core.library().get(type_name).is_some();
    let namespace = type_name.rsplit_once("::").filter(|_| is_known).map_or("", |(namespace, _)| namespace);
    core.metrics.count("emulator_calls_total", &[labels[0], labels[1], ("namespace", namespace), ("code", code)]);
    if let Err(error) = outcome {
        for keyword in violations::keywords(&error.message) {
            core.metrics.count("emulator_validation_failures_total", &[("keyword", keyword)]);
        }
    }
    core.metrics.observe("emulator_call_seconds", &labels, began.elapsed());
    if entry.is_retry {
        core.metrics.count("emulator_retries_total", &[]);
    }
    let (operation, status) = (entry.operation.to_string(), entry.status);
    let id = core.log.add(entry);
    core.bus.publish(vec![Change::Call { id, operation, status }]);
}
