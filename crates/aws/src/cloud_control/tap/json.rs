//! Formats Cloud Control responses and errors for the RPC log.

use cfn::json::depth;
use lifecycle::cloud::{CloudErrorKind, Event, Hook};
use serde_json::{Map as JsonMap, Value as Json, json};
use value::MAX_DEPTH;

use crate::cloud_control::api::RequestError;

/// Parses a document. Invalid or overly nested JSON stays a string.
pub(super) fn document(text: &str) -> Json {
    if depth(text.as_bytes()) > MAX_DEPTH {
        return json!(text);
    }
    let mut reader = serde_json::Deserializer::from_str(text);
    reader.disable_recursion_limit();
    serde::Deserialize::deserialize(&mut reader).unwrap_or_else(|_| json!(text))
}

/// Formats an event with the API's field names. `RetryAfter` is relative.
pub(super) fn event_json(event: &Event) -> Json {
    let retry_after = event.retry_after.map(|after| format!("{{now+{}s}}", after.as_secs_f64()));
    let progress = string_object([
        ("TypeName", event.type_name.clone()),
        ("Operation", event.operation.clone()),
        ("OperationStatus", Some(event.status.name().to_owned())),
        ("RequestToken", event.request_token.clone()),
        ("Identifier", event.identifier.clone()),
        ("ErrorCode", event.code.clone()),
        ("StatusMessage", event.message.clone()),
        ("RetryAfter", retry_after),
    ]);
    let mut response = json!({ "ProgressEvent": progress });
    if !event.hooks.is_empty() {
        response["HooksProgressEvent"] = event.hooks.iter().map(hook_json).collect();
    }
    response
}

fn hook_json(hook: &Hook) -> Json {
    let non_empty = |text: &String| Some(text.clone()).filter(|text| !text.is_empty());
    string_object([
        ("HookTypeName", non_empty(&hook.name)),
        ("HookTypeArn", non_empty(&hook.arn)),
        ("HookTypeVersionId", non_empty(&hook.version)),
        ("InvocationPoint", non_empty(&hook.invocation_point)),
        ("HookStatus", non_empty(&hook.status)),
        ("HookEventTime", hook.time.clone()),
        ("HookStatusMessage", non_empty(&hook.message)),
        ("FailureMode", non_empty(&hook.failure_mode)),
    ])
}

pub(super) fn error_json(error: &RequestError) -> Json {
    let code = match &error.kind {
        CloudErrorKind::Service { code } => code.as_str(),
        CloudErrorKind::Unreachable => "(unreachable)",
        CloudErrorKind::Credentials { .. } => "(credentials)",
        CloudErrorKind::TimedOut => "(timed out)",
        CloudErrorKind::Canceled | CloudErrorKind::NotStarted => "(canceled)",
        CloudErrorKind::Malformed => "(malformed answer)",
        CloudErrorKind::MadeBefore => "(made before)",
    };
    string_object([
        ("code", Some(code.to_owned())),
        ("message", Some(error.message.clone())),
        ("requestId", error.request_id.clone()),
    ])
}

/// Builds an object of the fields that have a value.
fn string_object<const N: usize>(fields: [(&str, Option<String>); N]) -> Json {
    let present = fields.into_iter().filter_map(|(name, text)| Some((name.to_owned(), Json::String(text?))));
    Json::Object(present.collect::<JsonMap<_, _>>())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_documents_stay_strings() {
        let deep = "[".repeat(100_000);
        for text in ["{", "", deep.as_str()] {
            assert_eq!(document(text), json!(text));
        }
    }
}
