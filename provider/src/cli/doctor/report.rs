//! The lines of the report, and what they mean for the exit status.

use std::io::Write;

use anyhow::Result;
use lifecycle::diagnostics::Secrets;

const LABEL_WIDTH: usize = 12;

/// Prints each check as it finishes and remembers whether any failed.
pub(super) struct Report<W> {
    out: W,
    pub(super) has_errors: bool,
    /// A resource needs a step, which fails nothing.
    pub(super) has_steps: bool,
    /// Not every resource was checked for steps, which fails nothing either.
    pub(super) has_gaps: bool,
    /// The findings that fail only under `--strict`.
    pub(super) doubts: Vec<&'static str>,
    pub(super) secrets: Secrets,
}

impl<W: Write> Report<W> {
    pub(super) fn new(out: W) -> Self {
        Self { out, has_errors: false, has_steps: false, has_gaps: false, doubts: Vec::new(), secrets: Secrets::NONE }
    }

    pub(super) fn line(&mut self, label: &str, message: &str) {
        let message = self.secrets.hide(message.to_owned()).replace('\n', &format!("\n{:LABEL_WIDTH$} ", ""));
        // A closed pipe must not change the exit status.
        let _ = writeln!(self.out, "{label:<LABEL_WIDTH$} {message}");
    }

    pub(super) fn check(&mut self, label: &str, result: Result<String>) {
        if let Some(message) = self.require(label, result) {
            self.line(label, &message);
        }
    }

    /// Returns the value, or reports the error.
    pub(super) fn require<T>(&mut self, label: &str, result: Result<T>) -> Option<T> {
        result.map_err(|error| self.fail(label, &error)).ok()
    }

    pub(super) fn fail(&mut self, label: &str, error: &anyhow::Error) {
        self.has_errors = true;
        self.line(label, &format!("FAILED: {error:#}"));
    }

    pub(super) fn skip(&mut self, label: &str, reason: &str) {
        self.doubt("a check was skipped");
        self.omit(&[label], reason);
    }

    /// Reports checks that did not run, without affecting the exit status: their cause does, or they are not needed.
    pub(super) fn omit(&mut self, labels: &[&str], reason: &str) {
        for label in labels {
            self.line(label, &format!("not checked, because {reason}"));
        }
    }

    pub(super) fn doubt(&mut self, finding: &'static str) {
        if !self.doubts.contains(&finding) {
            self.doubts.push(finding);
        }
    }
}
