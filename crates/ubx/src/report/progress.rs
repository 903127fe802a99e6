//! Converts engine steps to one pending and one terminal event per resource operation.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use serde::Serialize;

use super::engine_event::{EngineEvent, STACK_TYPE, State, Step, display};
use super::targets::Targets;

/// An event of Apply or Destroy. The client's `--json` option prints this form.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(tag = "event", rename_all = "lowercase")]
pub(crate) enum Event {
    Phase { name: String, detail: String },
    Resource(ResourceEvent),
    Diagnostic { severity: Severity, message: String },
    Summary { success: bool, error: String, duration_ms: i64 },
}

#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct ResourceEvent {
    #[serde(rename = "type")]
    pub token: String,
    pub name: String,
    pub operation: Operation,
    pub status: Status,
    pub elapsed_ms: i64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Operation {
    Create,
    Update,
    Delete,
    Same,
    Replace,
}

#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Status {
    Pending,
    Complete,
    Failed,
}

#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Severity {
    Info,
    Warning,
    Error,
}

/// The state of one run. Times are milliseconds since its start.
#[derive(Default)]
pub(crate) struct Progress {
    /// By URN and operation.
    pending: BTreeMap<(String, Operation), Pending>,
    stack: Option<State>,
    targets: Targets,
}

struct Pending {
    event: ResourceEvent,
    started_ms: i64,
    /// A replacement has two steps: a create and a delete, in either order.
    remaining_steps: u8,
}

impl Event {
    pub(crate) fn phase(name: &str, detail: impl Into<String>) -> Self {
        Self::Phase { name: name.to_owned(), detail: detail.into() }
    }
}

impl Progress {
    pub(crate) fn new(targets: &[String]) -> Self {
        Self { targets: Targets::new(targets), ..Self::default() }
    }

    pub(crate) fn record(&mut self, event: EngineEvent, now_ms: i64) -> Option<Event> {
        match event {
            EngineEvent { started: Some(step), .. } => self.start(&step.metadata, now_ms),
            EngineEvent { completed: Some(step), .. } if step.metadata.token == STACK_TYPE => {
                self.stack = step.metadata.new;
                None
            }
            EngineEvent { completed: Some(step), .. } => self.end(&step.metadata, Status::Complete, now_ms),
            EngineEvent { failed: Some(step), .. } => self.end(&step.metadata, Status::Failed, now_ms),
            EngineEvent { diagnostic, .. } => {
                let diagnostic = diagnostic.filter(|diagnostic| !diagnostic.text().is_empty())?;
                let severity = match diagnostic.severity.as_str() {
                    "debug" => return None,
                    "warning" => Severity::Warning,
                    "error" => Severity::Error,
                    _ => Severity::Info,
                };
                Some(Event::Diagnostic { severity, message: diagnostic.text() })
            }
        }
    }

    /// Returns the final events: the end of each unfinished operation, skipped resources, outputs and the summary.
    ///
    /// After a successful run, an unfinished operation is a replacement that an earlier run started.
    pub(crate) fn finish(self, error: Option<String>, now_ms: i64) -> Vec<Event> {
        let success = error.is_none();
        let status = if success { Status::Complete } else { Status::Failed };
        let mut events: Vec<_> = self.pending.into_values().map(|pending| pending.end(status, now_ms)).collect();
        events.extend(self.targets.message().map(|message| Event::Diagnostic { severity: Severity::Info, message }));
        let outputs = self.stack.filter(|_| success).map(|stack| stack.outputs()).unwrap_or_default();
        events.extend(outputs.iter().map(|(name, value)| Event::Diagnostic {
            severity: Severity::Info,
            message: format!("output {name} = {}", display(value)),
        }));
        events.push(Event::Summary { success, error: error.unwrap_or_default(), duration_ms: now_ms });
        events
    }

    fn start(&mut self, step: &Step, now_ms: i64) -> Option<Event> {
        let operation = operation(step).filter(|_| !self.targets.skips(step))?;
        let Entry::Vacant(entry) = self.pending.entry((step.urn.clone(), operation)) else { return None };
        let (token, name) = (step.token.clone(), step.name().to_owned());
        let event = ResourceEvent { token, name, operation, status: Status::Pending, elapsed_ms: 0 };
        let remaining_steps = if operation == Operation::Replace { 2 } else { 1 };
        entry.insert(Pending { event: event.clone(), started_ms: now_ms, remaining_steps });
        Some(Event::Resource(event))
    }

    fn end(&mut self, step: &Step, status: Status, now_ms: i64) -> Option<Event> {
        let Entry::Occupied(mut entry) = self.pending.entry((step.urn.clone(), operation(step)?)) else { return None };
        entry.get_mut().remaining_steps -= 1;
        (status == Status::Failed || entry.get().remaining_steps == 0).then(|| entry.remove().end(status, now_ms))
    }
}

impl Pending {
    fn end(self, status: Status, now_ms: i64) -> Event {
        Event::Resource(ResourceEvent { status, elapsed_ms: now_ms - self.started_ms, ..self.event })
    }
}

/// Returns `None` for internal steps and those that the protocol cannot express, such as a refresh. Also for `replace`,
/// which only marks the point between a replacement's two steps.
fn operation(step: &Step) -> Option<Operation> {
    match step.op.as_str() {
        _ if step.is_internal() => None,
        "create" => Some(Operation::Create),
        "update" => Some(Operation::Update),
        "delete" => Some(Operation::Delete),
        "same" => Some(Operation::Same),
        "create-replacement" | "delete-replaced" => Some(Operation::Replace),
        _ => None,
    }
}
