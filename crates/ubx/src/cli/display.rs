//! Prints results to stdout, and a status line to stderr if that is a terminal.

use std::collections::BTreeSet;
use std::io::{self, Write as _};
use std::time::Duration;

use indicatif::ProgressBar;
use serde_json::json;

use crate::report::progress::{Event, Operation, ResourceEvent, Severity, Status};

pub(super) struct Display {
    json: bool,
    spinner: ProgressBar,
    pending: BTreeSet<String>,
    /// Includes failed operations.
    changed: usize,
    unchanged: usize,
}

impl Display {
    pub(super) fn new(json: bool) -> Self {
        let spinner = ProgressBar::new_spinner().with_message("waiting for the server");
        spinner.enable_steady_tick(Duration::from_millis(100));
        Self { json, spinner, pending: BTreeSet::new(), changed: 0, unchanged: 0 }
    }

    pub(super) fn result(&self, field: &str, value: &str) {
        self.print(&if self.json { json!({field: value}).to_string() } else { value.to_owned() });
    }

    pub(super) fn event(&mut self, event: &Event) {
        match event {
            _ if self.json => self.print(&json!(event).to_string()),
            Event::Phase { name, detail } => self.spinner.set_message(format!("{name}: {detail}")),
            Event::Resource(resource) => self.resource(resource),
            Event::Diagnostic { severity: Severity::Info, message } => self.print(message),
            Event::Diagnostic { severity: Severity::Warning, message } => self.print(&format!("warning: {message}")),
            // The summary repeats the first errors, and the command prints it to stderr.
            Event::Diagnostic { severity: Severity::Error, .. } | Event::Summary { success: false, .. } => {}
            Event::Summary { duration_ms, .. } => {
                self.print(&format!(
                    "Done in {duration_ms} ms: {} changed, {} unchanged.",
                    self.changed, self.unchanged
                ));
            }
        }
    }

    fn resource(&mut self, ResourceEvent { token, name, operation, status, elapsed_ms }: &ResourceEvent) {
        self.pending.remove(name);
        match (status, operation) {
            (Status::Pending, _) => self.pending.extend([name.clone()]),
            (Status::Complete, Operation::Same) => self.unchanged += 1,
            (Status::Complete | Status::Failed, _) => {
                self.changed += 1;
                let outcome = format!("{operation:?} {status:?}").to_lowercase();
                self.print(&format!("{outcome}: {name} ({token}, {elapsed_ms} ms)"));
            }
        }
        let names = self.pending.iter().take(3).map(String::as_str).collect::<Vec<_>>().join(", ");
        let done = self.changed + self.unchanged;
        self.spinner.set_message(format!("{done} done, {} in progress: {names}", self.pending.len()));
    }

    fn print(&self, line: &str) {
        // A closed pipe must not interrupt a deployment.
        let _ = self.spinner.suspend(|| writeln!(io::stdout(), "{line}"));
    }
}
