//! Selects and executes the rule for a Lambda invocation.

use std::sync::Arc;

use axum::http::Method;
use serde_json::{Value, json};

use super::outbound;
use crate::codec::json;
use crate::config::function_rule::{CfnResponse, FunctionAction, FunctionRule};
use crate::config::loopback_url::{FORWARD_LOOP_MESSAGE, LoopbackUrl};
use crate::engine::core::Core;
use crate::engine::persist::Table;
use crate::engine::store::Txn;
use crate::entropy::Entropy;
use crate::services::Dispatch;

/// The storage key of the admin API's rules, and the key prefix of rule counters.
const RULES: &str = "rules";
const COUNTER: &str = "count";

/// The result of an invocation.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct InvocationResult {
    pub(super) payload: Vec<u8>,
    /// Whether the payload is an error.
    pub(super) is_error: bool,
}

impl InvocationResult {
    fn value(value: &Value) -> InvocationResult {
        InvocationResult { payload: value.to_string().into_bytes(), is_error: false }
    }

    fn error(kind: &str, message: &str) -> InvocationResult {
        let payload = json!({"errorType": kind, "errorMessage": message});
        InvocationResult { payload: payload.to_string().into_bytes(), is_error: true }
    }
}

/// Returns the active rules: from the admin API, then the options, then the profile.
pub(super) fn rules(txn: &Txn<'_>) -> Vec<FunctionRule> {
    let mut rules = admin_rules(txn);
    let options = &txn.core().options;
    rules.extend(options.functions.iter().chain(&options.profile.functions).cloned());
    rules
}

pub(crate) fn admin_rules(txn: &Txn<'_>) -> Vec<FunctionRule> {
    txn.blob(Table::Functions, RULES).and_then(|record| serde_json::from_slice(record).ok()).unwrap_or_default()
}

/// Replaces the admin API's rules and resets all counters.
pub(crate) fn set(txn: &mut Txn<'_>, rules: &[FunctionRule]) {
    let counters: Vec<String> = txn.blobs(Table::Functions, COUNTER).map(|(key, _)| key.to_owned()).collect();
    for key in counters {
        txn.put_blob(Table::Functions, &key, None);
    }
    let record = serde_json::to_vec(rules).unwrap_or_default();
    txn.put_blob(Table::Functions, RULES, (!rules.is_empty()).then_some(record));
}

/// Returns the action of the first matching rule that is not used up and, if it has `times`, counts its use.
pub(super) fn next(txn: &mut Txn<'_>, name: &str) -> Option<FunctionAction> {
    let rules = rules(txn);
    for (number, rule) in rules.into_iter().enumerate().filter(|(_, rule)| rule.applies_to(name)) {
        let Some(times) = rule.times else { return Some(rule.then) };
        let key = format!("{COUNTER}\0{number}");
        let count = txn.blob(Table::Functions, &key).and_then(|count| std::str::from_utf8(count).ok()?.parse().ok());
        let count: u64 = count.unwrap_or_default();
        if count < times {
            txn.put_blob(Table::Functions, &key, Some((count + 1).to_string().into_bytes()));
            return Some(rule.then);
        }
    }
    None
}

pub(super) struct Invocation {
    pub(super) dispatch: Dispatch,
    /// The ARN of the function.
    pub(super) arn: String,
    /// The request ID.
    pub(super) id: String,
    pub(super) payload: Vec<u8>,
}

/// Executes an action. A function without one returns null.
pub(super) async fn execute(
    core: &Arc<Core>,
    action: Option<FunctionAction>,
    invocation: Invocation,
) -> InvocationResult {
    match action {
        None | Some(FunctionAction::NotReady) => InvocationResult::value(&Value::Null),
        Some(FunctionAction::Payload(value)) => InvocationResult::value(&value),
        Some(FunctionAction::Error(error)) => InvocationResult::error(&error.r#type, &error.message),
        Some(FunctionAction::Forward(url)) => forward(core, &url, invocation).await,
        Some(FunctionAction::CfnResponse(response)) => respond(core, &response, &invocation).await,
    }
}

async fn forward(core: &Arc<Core>, url: &str, invocation: Invocation) -> InvocationResult {
    let headers = [
        ("content-type", "application/json"),
        ("lambda-runtime-aws-request-id", invocation.id.as_str()),
        ("lambda-runtime-invoked-function-arn", invocation.arn.as_str()),
    ];
    let target = match LoopbackUrl::parse(url) {
        Ok(target) => target,
        Err(reason) => return InvocationResult::error("Emulator.Forward", &reason),
    };
    if target.is_function_of(core.port()) {
        return InvocationResult::error("Emulator.Forward", FORWARD_LOOP_MESSAGE);
    }

    match outbound::call(&target, Method::POST, &headers, invocation.payload).await {
        Ok(response) if (200..300).contains(&response.status) => {
            let is_error = response.headers.contains_key("x-amz-function-error");
            let payload = if response.body.is_empty() { b"null".to_vec() } else { response.body };
            InvocationResult { payload, is_error }
        }
        Ok(response) => {
            InvocationResult::error("Emulator.Forward", &format!("{target} returned HTTP {}", response.status))
        }
        Err(reason) => InvocationResult::error("Emulator.Forward", &reason),
    }
}

async fn respond(core: &Arc<Core>, response: &CfnResponse, invocation: &Invocation) -> InvocationResult {
    let event = std::str::from_utf8(&invocation.payload).ok().and_then(|text| json::parse(text).ok());
    let event = event.unwrap_or_default();
    let text = |name: &str| event.get(name).and_then(Value::as_str);
    let Some(url) = text("ResponseURL") else {
        return InvocationResult::error("Emulator.CfnResponse", "not a custom resource event: no ResponseURL");
    };
    let body = cfn_body(response, &event).to_string();
    match outbound::put(core, invocation.dispatch, url, body.into_bytes()).await {
        Ok(()) => InvocationResult::value(&Value::Null),
        Err(reason) => InvocationResult::error("Emulator.CfnResponse", &reason),
    }
}

/// Builds a custom resource response from a rule and the request event.
fn cfn_body(response: &CfnResponse, event: &Value) -> Value {
    let text = |name: &str| event.get(name).and_then(Value::as_str).unwrap_or_default();
    let given = response.physical_resource_id.clone();
    let given = given.or_else(|| event.get("PhysicalResourceId").and_then(Value::as_str).map(str::to_owned));
    let generated =
        || format!("{}-{}", text("LogicalResourceId"), Entropy::new(&["physical", text("RequestId")]).lower(12));
    json!({
        "Status": response.status.name(),
        "Reason": response.reason.as_deref().unwrap_or_default(),
        "PhysicalResourceId": given.unwrap_or_else(generated),
        "StackId": text("StackId"),
        "RequestId": text("RequestId"),
        "LogicalResourceId": text("LogicalResourceId"),
        "NoEcho": response.no_echo,
        "Data": response.data,
    })
}

#[cfg(test)]
mod tests {
    use serde_json::Map;

    use super::*;
    use crate::config::function_rule::CfnStatus;

    #[test]
    fn custom_resource_responses_echo_the_request_ids() {
        let response = CfnResponse {
            status: CfnStatus::Failed,
            reason: Some("no".to_owned()),
            physical_resource_id: None,
            no_echo: true,
            data: Map::new(),
        };
        let event = json!({"StackId": "s", "RequestId": "r", "LogicalResourceId": "L", "PhysicalResourceId": "p"});
        let body = cfn_body(&response, &event);
        let expected = json!({
            "Status": "FAILED", "Reason": "no", "PhysicalResourceId": "p", "StackId": "s", "RequestId": "r",
            "LogicalResourceId": "L", "NoEcho": true, "Data": {}
        });
        assert_eq!(body, expected);
        let generated =
            cfn_body(&response, &json!({"LogicalResourceId": "L", "RequestId": "r"}))["PhysicalResourceId"].clone();
        assert!(generated.as_str().is_some_and(|id| id.starts_with("L-") && id.len() == 14), "{generated}");
    }
}
