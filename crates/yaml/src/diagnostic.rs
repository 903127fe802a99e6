//! Errors and warnings with source locations.
//!
//! Whatever the host would ignore is an error if that changes the deployment, even where the reference host accepts it.
//!
//! Messages must not show the content of a secret, so most name only the kind of a run-time value.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use annotate_snippets::{AnnotationKind, Group, Level, Renderer, Snippet};

/// The maximum number of errors, and of warnings, that one run reports.
const MAX_REPORTED: usize = 50;

/// The maximum number of alternatives that a hint lists.
const MAX_LISTED: usize = 8;

pub(crate) type Result<T, E = Diagnostic> = std::result::Result<T, E>;

/// A byte range in a [`Source`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Span {
    pub source: usize,
    pub start: usize,
    pub end: usize,
}

/// The content of one file.
pub(crate) struct Source {
    id: usize,
    /// The name in messages, usually the path relative to the program directory.
    pub name: String,
    pub text: String,
    line_starts: Vec<usize>,
}

impl Source {
    pub fn span(&self, start: usize, end: usize) -> Span {
        Span { source: self.id, start, end }
    }

    /// Returns the line and the byte column of `offset`, both counted from 1.
    pub fn position(&self, offset: usize) -> (usize, usize) {
        let line = self.line_starts.partition_point(|start| *start <= offset);
        (line, offset - self.line_starts[line - 1] + 1)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Severity {
    Warning,
    Error,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Diagnostic {
    pub severity: Severity,
    pub span: Option<Span>,
    pub message: String,
    pub help: Option<String>,
    /// [`Self::suggest`] has found a close candidate, so the name is probably misspelled.
    pub is_misspelled: bool,
}

pub(crate) fn error(span: impl Into<Option<Span>>, message: impl Into<String>) -> Diagnostic {
    Diagnostic {
        severity: Severity::Error,
        span: span.into(),
        message: message.into(),
        help: None,
        is_misspelled: false,
    }
}

pub(crate) fn warning(span: impl Into<Option<Span>>, message: impl Into<String>) -> Diagnostic {
    error(span, message).with_severity(Severity::Warning)
}

impl Diagnostic {
    pub fn with_severity(self, severity: Severity) -> Self {
        Self { severity, ..self }
    }

    /// Sets the location, unless there is one.
    pub fn or_at(self, span: Span) -> Self {
        Self { span: self.span.or(Some(span)), ..self }
    }

    pub fn help(self, help: impl Into<String>) -> Self {
        Self { help: Some(help.into()), ..self }
    }

    /// Adds a hint with the candidate closest to `name`. If none is close and there is no hint yet, lists them.
    pub fn suggest<'a>(self, name: &str, candidates: impl IntoIterator<Item = &'a str>) -> Self {
        let candidates: Vec<_> = candidates.into_iter().collect();
        if let Some(closest) = package_schema::closest(name, candidates.iter().copied()) {
            return Self { is_misspelled: true, ..self.help(format!("did you mean `{closest}`?")) };
        }
        if self.help.is_some() || candidates.is_empty() {
            return self;
        }
        let (listed, rest) = candidates.split_at(candidates.len().min(MAX_LISTED));
        let more = if rest.is_empty() { String::new() } else { format!(" and {} more", rest.len()) };
        self.help(format!("expected one of `{}`{more}", listed.join("`, `")))
    }

    /// Makes this an error if it has a suggestion, and otherwise gives it the severity `otherwise`.
    pub fn error_if_misspelled(self, otherwise: Severity) -> Self {
        let severity = if self.is_misspelled { Severity::Error } else { otherwise };
        self.with_severity(severity)
    }
}

/// The source files and diagnostics of one run.
#[derive(Default)]
pub(crate) struct Diagnostics {
    sources: RefCell<Vec<Rc<Source>>>,
    reported: RefCell<Vec<Diagnostic>>,
    unshown: RefCell<Vec<Diagnostic>>,
    /// The uses of features that the reference host lacks.
    extensions: RefCell<BTreeSet<(Span, String)>>,
}

impl Diagnostics {
    /// Registers a file, dropping its byte order mark.
    pub fn add_source(&self, name: &str, text: &str) -> Rc<Source> {
        let text = text.trim_start_matches('\u{feff}').to_owned();
        let line_starts = [0].into_iter().chain(text.match_indices('\n').map(|(offset, _)| offset + 1)).collect();
        let mut sources = self.sources.borrow_mut();
        let source = Rc::new(Source { id: sources.len(), name: name.to_owned(), text, line_starts });
        sources.push(Rc::clone(&source));
        source
    }

    pub fn source(&self, span: Span) -> Rc<Source> {
        Rc::clone(&self.sources.borrow()[span.source])
    }

    /// Records a diagnostic, unless it is a duplicate or the limit is reached.
    pub fn report(&self, diagnostic: Diagnostic) {
        let count = self.count(diagnostic.severity);
        if count > MAX_REPORTED || self.reported.borrow().contains(&diagnostic) {
            return;
        }
        let diagnostic = match count {
            MAX_REPORTED => {
                error(None, format!("only the first {MAX_REPORTED} are shown")).with_severity(diagnostic.severity)
            }
            _ => diagnostic,
        };
        self.reported.borrow_mut().push(diagnostic.clone());
        self.unshown.borrow_mut().push(diagnostic);
    }

    /// Records the use of a feature that the reference host lacks. `check --portable` and code generation show it.
    pub fn extension(&self, span: Span, feature: &str) {
        self.extensions.borrow_mut().insert((span, feature.to_owned()));
    }

    pub fn has_extensions(&self) -> bool {
        !self.extensions.borrow().is_empty()
    }

    /// Returns the feature of each use of an extension.
    pub fn extension_features(&self) -> Vec<String> {
        self.extensions.borrow().iter().map(|(_, feature)| feature.clone()).collect()
    }

    /// Returns an error for each use of an extension, in source order and without a limit.
    pub fn extensions(&self) -> Vec<Diagnostic> {
        let mut errors = Vec::new();
        for (span, feature) in self.extensions.borrow().iter() {
            let extension = error(*span, format!("{feature} is an extension"));
            errors.push(extension.help("remove it if the program must run on Pulumi's own YAML host"));
        }
        errors
    }

    /// Records a diagnostic that the user must see, even if the limit is reached.
    pub fn report_always(&self, diagnostic: Diagnostic) {
        if !self.reported.borrow().contains(&diagnostic) {
            self.reported.borrow_mut().push(diagnostic.clone());
            self.unshown.borrow_mut().push(diagnostic);
        }
    }

    /// Reports the error of `result`, if any, so that the caller can go on to find more.
    pub fn recover<T>(&self, result: Result<T>) -> Option<T> {
        result.map_err(|diagnostic| self.report(diagnostic)).ok()
    }

    pub fn has_errors(&self) -> bool {
        self.count(Severity::Error) > 0
    }

    /// Whether further errors are dropped. Callers then stop checking or skip suggestions, which would be quadratic.
    pub fn is_full(&self) -> bool {
        self.count(Severity::Error) > MAX_REPORTED
    }

    /// Returns the diagnostics reported since the last call, in source order.
    pub fn take_unshown(&self) -> Vec<Diagnostic> {
        let mut unshown = self.unshown.take();
        unshown.sort_by_key(|diagnostic| (diagnostic.span.is_none(), diagnostic.span));
        unshown
    }

    /// Renders a diagnostic with the first source line of its span.
    pub fn render(&self, diagnostic: &Diagnostic, renderer: &Renderer) -> String {
        let level = match diagnostic.severity {
            Severity::Warning => Level::WARNING,
            Severity::Error => Level::ERROR,
        };
        let source = diagnostic.span.map(|span| self.source(span));
        let snippet = source.as_ref().zip(diagnostic.span).map(|(source, span)| {
            let (line, _) = source.position(span.start);
            let line_start = source.line_starts[line - 1];
            let text = source.text[line_start..].lines().next().unwrap_or_default();
            let column = |offset: usize| text.floor_char_boundary(offset - line_start);
            let annotation = AnnotationKind::Primary.span(column(span.start)..column(span.end.max(span.start)));
            Snippet::source(text).line_start(line).path(source.name.as_str()).annotation(annotation)
        });
        let help = diagnostic.help.as_ref().map(|help| Level::HELP.message(help));
        renderer.render(&[Group::with_title(level.primary_title(&diagnostic.message)).elements(snippet).elements(help)])
    }

    /// Renders a diagnostic for the engine, which prints the severity itself.
    pub fn render_for_engine(&self, diagnostic: &Diagnostic) -> String {
        let rendered = self.render(diagnostic, &Renderer::plain());
        rendered.split_once(": ").map_or(rendered.as_str(), |(_, rest)| rest).to_owned()
    }

    /// Renders all errors as one message.
    pub fn render_errors(&self) -> String {
        let reported = self.reported.borrow();
        let errors = reported.iter().filter(|diagnostic| diagnostic.severity == Severity::Error);
        errors.map(|diagnostic| self.render_for_engine(diagnostic)).collect::<Vec<_>>().join("\n")
    }

    fn count(&self, severity: Severity) -> usize {
        self.reported.borrow().iter().filter(|diagnostic| diagnostic.severity == severity).count()
    }
}
