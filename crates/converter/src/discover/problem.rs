//! A failed request, with its next step.

use std::fmt;

use metadata::view::{Operation, Resource};
use serde::Serialize;

use super::cause::Cause;
use super::plan;

#[derive(Debug, Clone, Serialize)]
pub(super) struct Problem {
    pub subject: Subject,
    pub cause: Cause,
    /// The first error.
    pub message: String,
    /// The number of requests that failed or were not sent.
    pub requests: usize,
    /// The IAM actions that these requests need.
    pub actions: Vec<String>,
}

/// The thing that was looked up.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Subject {
    Type(&'static str),
    /// The stacks of the searched region.
    Stacks,
    OtherStacks,
    Network,
    /// The owners of the resources of a type.
    Owners(&'static str),
}

impl Subject {
    pub fn type_name(self) -> Option<&'static str> {
        if let Self::Type(name) = self { Some(name) } else { None }
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Owners(name) => return write!(formatter, "The owners of each {name}"),
            Self::Type(name) => name,
            Self::Stacks => "CloudFormation stacks",
            Self::OtherStacks => "The stacks of other regions, which may own global resources",
            Self::Network => "The default VPC and main route tables",
        })
    }
}

impl Serialize for Subject {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl Problem {
    pub fn new(subject: Subject, cause: Cause, message: &str, actions: Vec<String>) -> Self {
        let message = message.split_whitespace().collect::<Vec<_>>().join(" ");
        Self { subject, cause, message, requests: 1, actions }
    }

    pub fn of_type(resource: Resource, operation: Operation, cause: Cause, message: &str) -> Self {
        Self::new(Subject::Type(resource.cfn_type()), cause, message, plan::actions(resource, operation))
    }

    pub fn summary(&self) -> String {
        format!("{}: {}", self.subject, self.reason())
    }

    pub fn reason(&self) -> String {
        let cause = match self.cause {
            Cause::Denied => "denied",
            Cause::Throttled => "throttled",
            Cause::Unsupported => "unsupported",
            Cause::Unavailable => "not in use",
            Cause::Refused => "refused",
            Cause::Slow => "too slow",
            Cause::Failed => "failed",
            Cause::Skipped => "skipped",
        };
        let count = if self.requests > 1 { format!(" ({} requests)", self.requests) } else { String::new() };
        format!("{cause}{count}: {}", self.message)
    }

    pub fn help(&self) -> String {
        let actions = self.actions.join(", ");
        let step = match self.cause {
            Cause::Denied => return format!("grant {actions}"),
            Cause::Throttled => "run again when the account is less busy, or with a longer `--timeout`",
            Cause::Slow => "run again with a longer `--timeout`",
            Cause::Skipped => return "set AWS_ENDPOINT_URL, which applies to every service".to_owned(),
            _ if self.subject.type_name().is_none() => "run again",
            _ => "run again, or add its resources with `--resource TYPE=ID`",
        };
        if actions.is_empty() { step.to_owned() } else { format!("{step}; it needs {actions}") }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_message_keeps_the_command_at_its_end() {
        let message = format!("{}run `aws sso login --profile production`", "the session has expired; ".repeat(20));
        let problem = Problem::new(Subject::Stacks, Cause::Failed, &message, Vec::new());
        assert!(problem.summary().ends_with(&message), "{}", problem.summary());
    }
}
