//! The output in which AWS marks a resource as failed, such as `status: CREATE_FAILED`.
//!
//! A read returns such a resource with all its inputs, so a comparison finds nothing wrong with it. No schema says which
//! output is the status. It is therefore recognized by its name, and consulted only after a write that has failed.

use std::fmt;

use metadata::view::Resource;
use value::Map;

use super::writes;

/// FSx calls its status `Lifecycle`.
const SUFFIXES: [&str; 3] = ["Status", "State", "Lifecycle"];
/// These describe an event, as a scheduled query's `lastExecutionStatus` does.
const EVENT_PREFIXES: [&str; 2] = ["last", "latest"];

/// A status that reports a failed write.
pub(crate) struct FailedStatus<'a> {
    output: &'a str,
    value: &'a str,
}

impl<'a> FailedStatus<'a> {
    /// Looks at the top-level outputs of a read that are not inputs.
    pub(crate) fn of(resource: Resource, read: &'a Map) -> Option<Self> {
        read.iter().filter(|(output, _)| is_status(resource, output)).find_map(|(output, value)| {
            let value = value.unsecret().as_str()?;
            is_failed(value).then_some(Self { output, value })
        })
    }
}

impl fmt::Display for FailedStatus<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}", self.output, self.value)
    }
}

/// As in `UPDATE_FAILED`, `FAILED_UPDATE` and `UPDATE_UNSUCCESSFUL`. `ERROR` often describes health, and not a write.
fn is_failed(value: &str) -> bool {
    let value = value.to_ascii_lowercase();
    value.starts_with("failed") || value.ends_with("failed") || value.ends_with("unsuccessful")
}

/// An extension resource has CloudFormation's names, and declares only the properties that its program sets.
fn is_status(resource: Resource, output: &str) -> bool {
    SUFFIXES.iter().any(|suffix| output.ends_with(suffix) || output.eq_ignore_ascii_case(suffix))
        && !EVENT_PREFIXES.iter().any(|prefix| output.to_ascii_lowercase().starts_with(prefix))
        && resource.properties().get(output).is_none_or(|it| !it.input() || resource.read_only().contains(output))
        && !writes::is_unrelated_status(resource.cfn_type(), output)
}
