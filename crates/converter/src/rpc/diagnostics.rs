//! Passes diagnostics to the Pulumi CLI.

use tonic::Status;

use super::wire;
use crate::conversion::output::{self, printable};
use crate::diagnostic::{Diagnostic, Location, Severity};

/// Returns the diagnostics for a response.
///
/// The CLI prints `RANGE: SUMMARY; DETAIL`, with `<nil>` for a missing range. So a diagnostic without a location goes to
/// stderr instead, which the CLI forwards, and the call fails if the response would otherwise have no error.
pub(super) fn deliver(diagnostics: Vec<Diagnostic>) -> Result<Vec<wire::Diagnostic>, Status> {
    let mut errors = diagnostics.iter().filter(|it| it.severity == Severity::Error).peekable();
    if errors.peek().is_some() && errors.all(|it| it.location.is_none()) {
        diagnostics.iter().for_each(output::print);
        return Err(Status::failed_precondition("conversion failed"));
    }
    let mut located = Vec::new();
    for diagnostic in &diagnostics {
        match &diagnostic.location {
            Some(location) => located.push(to_wire(diagnostic, location)),
            None => output::print(diagnostic),
        }
    }
    Ok(located)
}

fn to_wire(diagnostic: &Diagnostic, location: &Location) -> wire::Diagnostic {
    let severity = match diagnostic.severity {
        Severity::Error => wire::DiagnosticSeverity::DiagError,
        Severity::Warning => wire::DiagnosticSeverity::DiagWarning,
    };
    let position = Some(wire::Pos {
        line: location.line.try_into().unwrap_or_default(),
        column: location.column.try_into().unwrap_or_default(),
    });
    wire::Diagnostic {
        severity: severity.into(),
        summary: printable(&diagnostic.message),
        detail: format!("next step: {}", printable(&diagnostic.help)),
        subject: Some(wire::Range { filename: printable(&location.file), start: position, end: position }),
    }
}
