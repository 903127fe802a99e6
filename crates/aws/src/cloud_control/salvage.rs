//! Leniently parses responses that the SDK rejects.
//!
//! One mistyped field makes the SDK discard a whole response, including the request token and identifier of a running
//! operation.

use std::time::SystemTime;

use aws_smithy_types::DateTime;
use aws_smithy_types::date_time::Format;
use lifecycle::cloud::{Event, Hook, Status};
use serde_json::{Map, Value as Json};

/// Extracts the event, skipping mistyped fields. The response to a submission needs only a request token.
pub(super) fn event(body: &[u8], is_submission: bool) -> Option<Event> {
    let body: Json = serde_json::from_slice(body).ok()?;
    let fields = body.get("ProgressEvent")?.as_object()?;
    let request_token = text(fields, "RequestToken");
    let status = match text(fields, "OperationStatus") {
        Some(status) => Status::parse(&status),
        None if is_submission && request_token.is_some() => Status::InProgress,
        None => return None,
    };
    let hooks = body.get("HooksProgressEvent").and_then(Json::as_array).into_iter().flatten();
    Some(Event {
        request_token,
        identifier: text(fields, "Identifier"),
        code: text(fields, "ErrorCode"),
        message: text(fields, "StatusMessage"),
        retry_after: fields
            .get("RetryAfter")
            .and_then(time)
            .and_then(|at| SystemTime::try_from(at).ok())
            .map(super::sdk::event::until),
        hooks: hooks.filter_map(Json::as_object).map(hook).collect(),
        type_name: text(fields, "TypeName"),
        operation: text(fields, "Operation"),
        ..Event::new(status)
    })
}

/// Returns a non-empty string field.
fn text(fields: &Map<String, Json>, name: &str) -> Option<String> {
    fields.get(name)?.as_str().filter(|text| !text.is_empty()).map(str::to_owned)
}

/// Parses epoch seconds or an RFC 3339 string.
fn time(value: &Json) -> Option<DateTime> {
    match value {
        Json::Number(seconds) => seconds.as_f64().map(DateTime::from_secs_f64),
        Json::String(text) => DateTime::from_str(text, Format::DateTimeWithOffset).ok(),
        _ => None,
    }
}

fn hook(fields: &Map<String, Json>) -> Hook {
    let text = |name| text(fields, name).unwrap_or_default();
    Hook {
        name: text("HookTypeName"),
        arn: text("HookTypeArn"),
        version: text("HookTypeVersionId"),
        invocation_point: text("InvocationPoint"),
        status: text("HookStatus"),
        time: fields.get("HookEventTime").and_then(time).and_then(|time| time.fmt(Format::DateTime).ok()),
        message: text("HookStatusMessage"),
        failure_mode: text("FailureMode"),
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn mistyped_fields_are_skipped() {
        let describe = |event: Event| {
            let or = |text: Option<String>| text.unwrap_or_else(|| "-".to_owned());
            format!("{} {} {} {}", event.status.name(), or(event.request_token), or(event.identifier), or(event.code))
        };
        for (members, is_submission, expected) in [
            (r#""RequestToken":"t","OperationStatus":"SUCCESS","Identifier":7"#, false, Some("SUCCESS t - -")),
            (r#""RequestToken":"t","OperationStatus":"FAILED","ErrorCode":7"#, false, Some("FAILED t - -")),
            (
                r#""RequestToken":"t","OperationStatus":"FAILED","ErrorCode":"X","StatusMessage":[]"#,
                false,
                Some("FAILED t - X"),
            ),
            // A submission needs a token; a poll needs a status.
            (r#""RequestToken":"t","Identifier":"q","OperationStatus":7"#, true, Some("IN_PROGRESS t q -")),
            (r#""RequestToken":"t","Identifier":"q""#, false, None),
            (r#""Identifier":"q""#, true, None),
            (r#""RequestToken":"","Identifier":"q""#, true, None),
        ] {
            let body = format!(r#"{{"ProgressEvent":{{{members}}}}}"#);
            assert_eq!(event(body.as_bytes(), is_submission).map(describe).as_deref(), expected, "{members}");
        }
        for body in ["", "null", "[]", "<html>", r#"{"ProgressEvent":[]}"#, r#"{"ProgressEvent":{"RequestToken":"t""#] {
            assert!(event(body.as_bytes(), true).is_none(), "{body}");
        }
    }

    #[test]
    fn timestamps_may_be_strings() {
        let pause = |time: &str| {
            let body = format!(r#"{{"ProgressEvent":{{"OperationStatus":"PENDING","RetryAfter":{time}}}}}"#);
            event(body.as_bytes(), false).map(|event| event.retry_after.map(|pause| pause > Duration::from_secs(60)))
        };
        for (time, expected) in [
            (r#""2999-01-01T00:00:00Z""#, Some(true)),
            (r#""2999-01-01T00:00:00+02:00""#, Some(true)),
            (r#""2020-01-01T00:00:00Z""#, Some(false)),
            ("99999999999", Some(true)),
            (r#""soon""#, None),
            ("true", None),
        ] {
            assert_eq!(pause(time), Some(expected), "{time}");
        }
    }
}
