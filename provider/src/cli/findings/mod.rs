//! Finds the resources of a stack that need a step from the user around a switch or after a failed run, in the
//! exported state alone.
//!
//! A finding has names and ids, and never the value of a property. Secrets are not read.

mod consents;
mod message;
mod old_resources;
mod records;
mod secrets;
#[cfg(test)]
mod tests;

use std::time::Duration;

use metadata::view::Resource;
use value::Value;

pub(super) use self::message::{messages, summary};
use self::records::Record;
pub(super) use self::records::{Records, sealed};
use aws::config::consent::Consents;
use lifecycle::diagnostics::Pulumi;
use lifecycle::inputs::has_generated_name;
use lifecycle::model::Container;

/// In the order of the report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    FailedRun,
    OldResource,
    UnusedConsent,
    PendingCreate,
    EmptyOnDelete,
    ReplaceWith,
    ExportedCredential,
    ClearSecret,
}

/// A resource or a stack output, as a line of the report.
struct Finding {
    kind: Kind,
    line: String,
}

/// The result of the checks.
#[derive(Default)]
pub(super) struct Findings {
    steps: Vec<Finding>,
    /// What could not be checked, and why.
    gaps: Vec<String>,
}

/// What is known about a stack besides its resources.
#[derive(Clone, Copy)]
pub(super) struct Context<'a> {
    pub(super) resource_by_token: fn(&str) -> Option<Resource>,
    /// The providers in the state have settings or versions that the Go provider rejects.
    pub(super) has_own_providers: bool,
    /// `protectData` is on, without an exception.
    pub(super) is_protected: bool,
    pub(super) consents: Option<&'a Consents>,
    pub(super) has_unknown_types: bool,
    pub(super) pulumi: Pulumi<'a>,
    /// Since the Unix epoch.
    pub(super) now: Duration,
}

pub(super) fn find(records: &Records, context: Context<'_>) -> Findings {
    let Findings { mut steps, mut gaps } = Findings::default();
    if context.has_unknown_types {
        gaps.push("those of the types that this provider lacks".to_owned());
    }
    if !records.is_whole {
        gaps.push("those whose record in the state has an unexpected format".to_owned());
    }

    steps.extend(records.managed().filter_map(secrets::in_clear));
    steps.extend(secrets::exported_credentials(records));
    steps.extend(old_resources::find(records, context));
    steps.extend(context.consents.into_iter().flat_map(|consents| consents::find(records, consents)));
    steps.extend(records.pending_creates().map(|record| Finding::about(Kind::PendingCreate, record, "")));

    // The other findings announce a difference from the Go provider, which is no news after the first deployment.
    if context.has_own_providers || records.managed().any(Record::was_written_by_this_provider) {
        return Findings { steps, gaps };
    }

    steps.extend(records.unfinished().map(|(record, sign)| Finding::about(Kind::FailedRun, record, sign)));
    let typed = records.managed().filter_map(|record| Some((record, (context.resource_by_token)(record.token())?)));
    for (record, resource) in typed {
        if !context.is_protected && empties_on_delete(record, resource) {
            steps.push(Finding::about(Kind::EmptyOnDelete, record, ""));
        }
        if record.has_replace_with && has_explicit_name(record, resource) {
            steps.push(Finding::about(Kind::ReplaceWith, record, ""));
        }
    }
    Findings { steps, gaps }
}

impl Findings {
    /// Whether every check ran on every resource.
    pub(super) fn is_complete(&self) -> bool {
        self.gaps.is_empty()
    }
}

impl Finding {
    fn about(kind: Kind, record: &Record, detail: &str) -> Self {
        Self { kind, line: record.line(detail) }
    }
}

fn empties_on_delete(record: &Record, resource: Resource) -> bool {
    Container::of(resource) == Some(Container::Repository)
        && record.inputs.get(Container::Repository.input()).and_then(Value::as_bool) == Some(true)
}

/// A type without generated names counts if its id is a single input.
fn has_explicit_name(record: &Record, resource: Resource) -> bool {
    let is_set = |name: &str| record.inputs.get(name).is_some_and(|value| !value.is_null());
    match resource.auto_name() {
        Some(spec) => is_set(spec.property) && !has_generated_name(spec, &record.urn, &record.inputs),
        None => resource.primary_identifier().len() == 1 && resource.primary_identifier().iter().all(is_set),
    }
}
