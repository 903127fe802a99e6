//! Converts the SDK's progress events.

use std::time::{Duration, SystemTime};

use aws_sdk_cloudcontrol::operation::RequestId;
use aws_sdk_cloudcontrol::types::{HookProgressEvent, OperationStatus, ProgressEvent};
use aws_smithy_types::date_time::Format;
use lifecycle::cloud::{Event, Hook, Status};

use super::malformed;
use crate::cloud_control::api::RequestError;
use crate::cloud_control::backoff::JUST_PASSED;

/// A RetryAfter that passed at most this long ago did so while its response was in transit or waiting to be handled.
const MAX_TRANSIT: Duration = Duration::from_millis(250);

pub(super) fn request_id_of(response: &impl RequestId) -> Option<String> {
    response.request_id().map(str::to_owned)
}

/// Treats a submission that has a token but no status as in progress.
pub(super) fn with_default_status(mut event: ProgressEvent) -> ProgressEvent {
    let token = event.request_token.as_deref().filter(|token| !token.is_empty());
    event.operation_status = event.operation_status.or_else(|| token.map(|_| OperationStatus::InProgress));
    event
}

/// Converts an event, which must have a status.
pub(super) fn event_of(
    call: &'static str,
    event: Option<ProgressEvent>,
    hooks: Option<Vec<HookProgressEvent>>,
    request_id: Option<String>,
) -> Result<Event, RequestError> {
    let event = event.ok_or_else(|| malformed(call, "received no ProgressEvent"))?;
    let status =
        event.operation_status.ok_or_else(|| malformed(call, "received a ProgressEvent without OperationStatus"))?;
    Ok(Event {
        status: Status::parse(status.as_str()),
        retry_after: event.retry_after.and_then(|at| SystemTime::try_from(at).ok()).map(until),
        request_token: event.request_token.filter(|token| !token.is_empty()),
        identifier: event.identifier.filter(|identifier| !identifier.is_empty()),
        code: event.error_code.map(|code| code.as_str().to_owned()),
        message: event.status_message,
        hooks: hooks.unwrap_or_default().into_iter().map(hook).collect(),
        type_name: event.type_name,
        operation: event.operation.map(|operation| operation.as_str().to_owned()),
        request_id,
    })
}

/// The time left until `at`. Zero means that it is long past, as with a wrong clock, and says nothing about the operation.
#[allow(clippy::disallowed_methods)] // RetryAfter is a wall-clock time; it is turned into a duration right where it arrives
pub(crate) fn until(at: SystemTime) -> Duration {
    time_left(at, SystemTime::now())
}

fn time_left(at: SystemTime, now: SystemTime) -> Duration {
    match at.duration_since(now) {
        Ok(left) => left.max(JUST_PASSED),
        Err(late) if late.duration() <= MAX_TRANSIT => JUST_PASSED,
        Err(_) => Duration::ZERO,
    }
}

fn hook(hook: HookProgressEvent) -> Hook {
    Hook {
        name: hook.hook_type_name.unwrap_or_default(),
        arn: hook.hook_type_arn.unwrap_or_default(),
        version: hook.hook_type_version_id.unwrap_or_default(),
        invocation_point: hook.invocation_point.unwrap_or_default(),
        status: hook.hook_status.unwrap_or_default(),
        time: hook.hook_event_time.and_then(|time| time.fmt(Format::DateTime).ok()),
        message: hook.hook_status_message.unwrap_or_default(),
        failure_mode: hook.failure_mode.unwrap_or_default(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retry_after_that_passed_in_transit_is_imminent() {
        let time = |milliseconds| SystemTime::UNIX_EPOCH + Duration::from_millis(milliseconds);
        let left = [3000, 1000, 750, 749].map(|at| time_left(time(at), time(1000)));
        assert_eq!(left, [Duration::from_secs(2), JUST_PASSED, JUST_PASSED, Duration::ZERO]);
    }

    #[test]
    fn events_need_a_status() {
        let missing = event_of("CreateResource", None, None, None).map_err(|error| error.message);
        assert_eq!(missing, Err("received no ProgressEvent".to_owned()));
        let bare = event_of("CreateResource", Some(ProgressEvent::builder().build()), None, None)
            .map_err(|error| error.message);
        assert_eq!(bare, Err("received a ProgressEvent without OperationStatus".to_owned()));
    }
}
