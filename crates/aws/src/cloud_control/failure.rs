//! Formats errors of failed requests and operations.
//!
//! A message is a summary and a context line: type, identifier, request token and ID, region, account and caller.

use std::fmt::Write as _;

use lifecycle::cloud::{CloudError, CloudErrorKind, Event, Hook, Report};

use super::api::RequestError;

pub(super) const NO_REASON: &str = "AWS returned no error message";

/// The region and identity that the provider uses, where known.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Location {
    /// The AWS region.
    pub region: Option<String>,
    /// The AWS account.
    pub account: Option<String>,
    /// The caller's ARN.
    pub caller: Option<String>,
}

/// The context of a failure.
#[derive(Debug, Clone)]
pub struct Context<'a> {
    /// CloudFormation type name.
    pub type_name: &'a str,
    /// `CREATE`, `UPDATE`, `DELETE`, `READ` or `LIST`.
    pub operation: &'static str,
    /// The resource identifier, if known.
    pub identifier: Option<&'a str>,
    /// The operation's token, if known.
    pub request_token: Option<&'a str>,
    /// The region and identity.
    pub location: &'a Location,
}

impl Context<'_> {
    /// Returns the error for a FAILED event.
    pub fn event(&self, event: &Event) -> CloudError {
        let code = event.code.as_deref().unwrap_or("Unknown");
        let message = event.message.as_deref().filter(|message| !message.trim().is_empty()).unwrap_or(NO_REASON);
        let mut text = format!("operation {} failed with {code:?}: {message}", self.operation);
        let failed_hooks = Vec::from_iter(event.hooks.iter().filter(|hook| hook.failed()).cloned());
        if !failed_hooks.is_empty() {
            let _ =
                write!(text, ". Hook failures: {}", Vec::from_iter(failed_hooks.iter().map(hook_clause)).join("; "));
        }
        let report = Some(Box::new(Report { message: message.to_owned(), failed_hooks }));
        CloudError { report, ..self.with_context_line(service_kind(code), text, event.request_id.as_deref()) }
    }

    /// Returns the error for a failed API call.
    pub(crate) fn request(&self, error: &RequestError) -> CloudError {
        let message = if error.message.trim().is_empty() { NO_REASON } else { &error.message };
        let text = match error.code() {
            Some(code) => format!("{} failed with {code:?}: {message}", error.call),
            None => format!("{} failed: {message}", error.call),
        };
        let report = Some(Box::new(Report { message: message.to_owned(), ..Report::default() }));
        CloudError { report, ..self.with_context_line(error.effective_kind(), text, error.request_id.as_deref()) }
    }

    /// Returns the error for an expired deadline.
    pub(crate) fn timed_out(&self, waited: std::time::Duration, status: Option<&str>) -> CloudError {
        let status = status.map_or_else(|| "no response yet".to_owned(), |status| format!("last status {status}"));
        let text = format!(
            "operation {} did not finish within {} ({status}); it may still finish",
            self.operation,
            seconds(waited)
        );
        self.with_context_line(CloudErrorKind::TimedOut, text, None)
    }

    /// Returns the error for a canceled wait.
    pub(crate) fn canceled(&self) -> CloudError {
        let text = format!("operation {} was canceled while it was running; it may still finish", self.operation);
        self.with_context_line(CloudErrorKind::Canceled, text, None)
    }

    /// Returns the error for a cancellation before submission.
    pub(crate) fn not_started(&self) -> CloudError {
        self.with_context_line(
            CloudErrorKind::NotStarted,
            format!("operation {} was canceled before it started", self.operation),
            None,
        )
    }

    /// Returns an error with a custom summary.
    pub(crate) fn other(&self, kind: CloudErrorKind, text: impl Into<String>) -> CloudError {
        self.with_context_line(kind, text.into(), None)
    }

    fn with_context_line(&self, kind: CloudErrorKind, mut text: String, request_id: Option<&str>) -> CloudError {
        let _ = write!(text, "\n  type: {}", self.type_name);
        for (name, value) in [
            ("identifier", self.identifier),
            ("request token", self.request_token),
            ("request id", request_id),
            ("region", self.location.region.as_deref()),
            ("account", self.location.account.as_deref()),
            ("caller", self.location.caller.as_deref()),
        ] {
            if let Some(value) = value {
                let _ = write!(text, ", {name}: {value}");
            }
        }
        CloudError::new(kind, text)
    }
}

fn service_kind(code: &str) -> CloudErrorKind {
    CloudErrorKind::Service { code: code.to_owned() }
}

fn hook_clause(hook: &Hook) -> String {
    format!(
        "HookName: {}, HookArn: {}, HookVersion: {}, Time: {}, HookMessage: {}, InvocationPoint: {}, \
         FailureMode: {}, HookStatus: {}",
        hook.name,
        hook.arn,
        hook.version,
        hook.time.as_deref().unwrap_or("N/A"),
        hook.message,
        hook.invocation_point,
        hook.failure_mode,
        hook.status
    )
}

/// Formats a duration as `90 s` or `0.5 s`.
pub(crate) fn seconds(duration: std::time::Duration) -> String {
    let tenths = (duration.as_secs_f64() * 10.0).round() / 10.0;
    format!("{tenths} s")
}

#[cfg(test)]
mod tests {
    use lifecycle::cloud::Status;

    use super::*;

    fn context<'a>(location: &'a Location, identifier: Option<&'a str>) -> Context<'a> {
        Context { type_name: "AWS::S3::Bucket", operation: "CREATE", identifier, request_token: Some("t-1"), location }
    }

    fn failed(code: &str, message: &str, hooks: Vec<Hook>) -> Event {
        Event {
            request_token: Some("t-1".to_owned()),
            code: Some(code.to_owned()),
            message: Some(message.to_owned()),
            hooks,
            ..Event::new(Status::Failed)
        }
    }

    #[test]
    fn summary_precedes_the_context() {
        let location = Location {
            region: Some("eu-west-1".to_owned()),
            account: Some("111122223333".to_owned()),
            caller: Some("arn:aws:iam::111122223333:user/u".to_owned()),
        };
        let context = context(&location, Some("b-1"));
        let known = "\n  type: AWS::S3::Bucket, identifier: b-1, request token: t-1, region: eu-west-1, account: \
             111122223333, caller: arn:aws:iam::111122223333:user/u";
        let text = context.event(&failed("NotStabilized", "too slow", vec![])).message;
        assert_eq!(text, format!("operation CREATE failed with \"NotStabilized\": too slow{known}"));
    }

    #[test]
    fn empty_message_gets_a_placeholder() {
        let location = Location::default();
        for blank in ["", " \n"] {
            let text = context(&location, None).event(&failed("AccessDenied", blank, vec![])).message;
            let expected = "operation CREATE failed with \"AccessDenied\": AWS returned no error message\n";
            assert!(text.starts_with(expected), "{text}");
            let error = RequestError {
                kind: service_kind("ThrottlingException"),
                call: "GetResource",
                message: blank.to_owned(),
                request_id: None,
                transient: true,
                request_token: None,
            };
            let text = context(&location, None).request(&error).message;
            assert!(
                text.starts_with("GetResource failed with \"ThrottlingException\": AWS returned no error message\n"),
                "{text}"
            );
        }
    }

    #[test]
    fn only_failed_hooks_are_named() {
        let hook = |name: &str, status: &str| Hook {
            name: name.to_owned(),
            arn: "arn:h".to_owned(),
            version: "3".to_owned(),
            status: status.to_owned(),
            message: "public buckets are not allowed".to_owned(),
            failure_mode: "FAIL".to_owned(),
            invocation_point: "CREATE_PRE_PROVISION".to_owned(),
            time: None,
        };
        let hooks = vec![hook("Acme::Fine", "HOOK_COMPLETE_SUCCEEDED"), hook("Acme::Guard", "HOOK_COMPLETE_FAILED")];
        let location = Location::default();
        let text = context(&location, None).event(&failed("GeneralServiceException", "blocked", hooks)).message;
        assert_eq!(
            text,
            "operation CREATE failed with \"GeneralServiceException\": blocked. Hook failures: HookName: Acme::Guard, \
             HookArn: arn:h, HookVersion: 3, Time: N/A, HookMessage: public buckets are not allowed, InvocationPoint: \
             CREATE_PRE_PROVISION, FailureMode: FAIL, HookStatus: HOOK_COMPLETE_FAILED\n  type: AWS::S3::Bucket, request \
             token: t-1"
        );
    }

    #[test]
    fn durations_have_no_exponents() {
        assert_eq!(seconds(std::time::Duration::from_millis(500)), "0.5 s");
        assert_eq!(seconds(std::time::Duration::from_secs(7_200_000_000)), "7200000000 s");
    }
}
