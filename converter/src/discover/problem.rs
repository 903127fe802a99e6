//! A failure that leaves the result partial.

use metadata::view::{Operation, Resource};
use provider::aws::cloud_control::api::RequestError;
use provider::aws::cloud_control::classify::ErrorClass;
use serde::Serialize;

use super::plan;

const MAX_MESSAGE_LENGTH: usize = 400;

#[derive(Debug, Clone, Serialize)]
pub(super) struct Problem {
    /// A type, or what else was looked up.
    pub subject: &'static str,
    pub cause: Cause,
    /// The first error.
    pub message: String,
    /// The number of requests that failed or were not sent.
    pub requests: usize,
    /// The IAM actions that these requests need.
    pub actions: Vec<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Cause {
    Denied,
    Throttled,
    Unsupported,
    Slow,
    Failed,
}

impl Problem {
    pub fn new(subject: &'static str, cause: Cause, message: &str, actions: Vec<String>) -> Self {
        let mut message = message.split_whitespace().collect::<Vec<_>>().join(" ");
        if let Some((end, _)) = message.char_indices().nth(MAX_MESSAGE_LENGTH) {
            message.replace_range(end.., "…");
        }
        Self { subject, cause, message, requests: 1, actions }
    }

    pub fn of_type(resource: Resource, operation: Operation, cause: Cause, message: &str) -> Self {
        Self::new(resource.cfn_type(), cause, message, plan::actions(resource, operation))
    }

    pub fn summary(&self) -> String {
        let cause = match self.cause {
            Cause::Denied => "denied",
            Cause::Throttled => "throttled",
            Cause::Unsupported => "unsupported",
            Cause::Slow => "too slow",
            Cause::Failed => "failed",
        };
        let count = if self.requests > 1 { format!(" ({} requests)", self.requests) } else { String::new() };
        format!("{}: {cause}{count}: {}", self.subject, self.message)
    }

    pub fn help(&self) -> String {
        let actions = self.actions.join(", ");
        let step = match self.cause {
            Cause::Denied => return format!("grant {actions}"),
            Cause::Throttled => "run again with fewer types",
            Cause::Unsupported => "add its resources with `--resource TYPE=ID` if they can be read, or filter it out",
            Cause::Slow => "run again with a longer `--timeout`",
            Cause::Failed => "run again, or add its resources with `--resource TYPE=ID`",
        };
        if actions.is_empty() { step.to_owned() } else { format!("{step}; it needs {actions}") }
    }
}

impl Cause {
    pub fn of(error: &RequestError) -> Self {
        match error.code().map(ErrorClass::of) {
            Some(ErrorClass::AccessDenied) => Self::Denied,
            Some(ErrorClass::Throttling) => Self::Throttled,
            Some(ErrorClass::TypeNotFound | ErrorClass::UnsupportedAction | ErrorClass::RegionDisabled) => {
                Self::Unsupported
            }
            _ => Self::of_message(&error.message),
        }
    }

    /// Many handlers report a denial as a general failure, with the service's message.
    pub fn of_message(message: &str) -> Self {
        let is_denial = ["not authorized", "AccessDenied", "Access Denied", "UnauthorizedOperation"];
        if is_denial.iter().any(|it| message.contains(it)) { Self::Denied } else { Self::Failed }
    }
}
