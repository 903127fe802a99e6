//! Errors and warnings. A run collects them, so that it can report several problems of a template together.

use std::collections::HashSet;
use std::fmt;
use std::sync::Arc;

/// The most errors that one run reports. Warnings have no limit: each may name something that the program lacks.
const MAX_ERRORS: usize = 50;

/// A position in a template. Lines and columns count from 1.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Location {
    pub file: Arc<str>,
    pub line: usize,
    pub column: usize,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Severity {
    /// No project is written.
    Error,
    Warning,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Diagnostic {
    pub severity: Severity,
    pub location: Option<Location>,
    /// The cause.
    pub message: String,
    /// The next step.
    pub help: String,
}

#[derive(Debug, Default)]
pub(crate) struct Diagnostics {
    reported: Vec<Diagnostic>,
    /// `Fn::ForEach` and YAML aliases repeat a node, and with it its problem.
    seen: HashSet<Diagnostic>,
    errors: usize,
    conclusion: Option<Diagnostic>,
}

pub(crate) fn error<'a>(
    location: impl Into<Option<&'a Location>>,
    message: impl Into<String>,
    help: impl Into<String>,
) -> Diagnostic {
    let location = location.into().cloned();
    Diagnostic { severity: Severity::Error, location, message: message.into(), help: help.into() }
}

pub(crate) fn warning<'a>(
    location: impl Into<Option<&'a Location>>,
    message: impl Into<String>,
    help: impl Into<String>,
) -> Diagnostic {
    Diagnostic { severity: Severity::Warning, ..error(location, message, help) }
}

/// Returns "did you mean …?" if a candidate is close to `name`, or else `otherwise`.
pub(crate) fn suggest<'a>(name: &str, candidates: impl IntoIterator<Item = &'a str>, otherwise: &str) -> String {
    const MAX_CANDIDATES: usize = 2000;
    const MAX_NAME_LENGTH: usize = 255;
    let name = name.to_lowercase();
    let candidates = candidates.into_iter().take(MAX_CANDIDATES);
    let similar = candidates.filter(|it| name.len() <= MAX_NAME_LENGTH && it.len().abs_diff(name.len()) <= 3);
    match similar.map(|it| (strsim::osa_distance(&name, &it.to_lowercase()), it)).min() {
        Some((distance, closest)) if distance <= (name.len() / 4).clamp(1, 3) => format!("did you mean `{closest}`?"),
        _ => otherwise.to_owned(),
    }
}

impl Diagnostics {
    pub fn report(&mut self, diagnostic: Diagnostic) {
        let is_error = diagnostic.severity == Severity::Error;
        if (is_error && self.is_full()) || !self.seen.insert(diagnostic.clone()) {
            return;
        }
        self.errors += usize::from(is_error);
        self.reported.push(diagnostic);
        if is_error && self.is_full() {
            self.reported.push(error(None, format!("stopped after {MAX_ERRORS} errors"), "fix these, then run again"));
        }
    }

    /// Sets the one warning that follows all others, because the user must not miss it. An error suppresses it.
    pub fn conclude(&mut self, warning: Diagnostic) {
        self.conclusion = Some(warning);
    }

    /// Reports the error of `result`, if any.
    pub fn check<T>(&mut self, result: Result<T, Diagnostic>) -> Option<T> {
        result.map_err(|diagnostic| self.report(diagnostic)).ok()
    }

    pub fn has_errors(&self) -> bool {
        self.errors > 0
    }

    /// Whether further errors are dropped, so that work on their messages is wasted.
    pub fn is_full(&self) -> bool {
        self.errors >= MAX_ERRORS
    }

    /// Returns warnings and then errors, each in the order of their locations. The conclusion comes last.
    pub fn into_sorted(mut self) -> Vec<Diagnostic> {
        self.reported
            .sort_by_cached_key(|it| (it.severity == Severity::Error, it.location.is_none(), it.location.clone()));
        self.reported.extend(self.conclusion.filter(|_| self.errors == 0));
        self.reported
    }
}

impl fmt::Display for Location {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}:{}", self.file, self.line, self.column)
    }
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(if self.severity == Severity::Error { "error: " } else { "warning: " })?;
        if let Some(location) = &self.location {
            write!(formatter, "{location}: ")?;
        }
        write!(formatter, "{}\n  next step: {}", self.message, self.help)
    }
}
