//! Checks a generated program as a deployment would, and reports the findings at their location in the PCL.

use std::collections::BTreeSet;

use crate::ast::Program;
use crate::check::{check, portable};
use crate::component_schema::emit_local;
use crate::config::Inputs;
use crate::diagnostic::{Diagnostic, Diagnostics, Severity, warning};
use crate::graph::Graph;
use crate::packages::Packages;
use crate::parse::parse;
use crate::pcl::PROGRAM_FILE;
use crate::project::components;
use crate::settings::Settings;
use crate::syntax::writer::Document;

struct Verifier<'a> {
    document: &'a Document,
    /// The findings, with locations in `document`.
    findings: Diagnostics,
    diagnostics: &'a Diagnostics,
}

/// Returns the text of the program, unless there are errors. Names and types are only checked if `packages` is given,
/// with the severity of type errors.
pub(super) fn verify(
    document: Document,
    packages: Option<(Packages<'_>, Severity)>,
    diagnostics: &Diagnostics,
) -> Option<String> {
    let verifier = Verifier { document: &document, findings: Diagnostics::default(), diagnostics };
    let findings = &verifier.findings;
    if let Some(mut program) = findings.recover(parse(&findings.add_source(PROGRAM_FILE, &document.text), findings)) {
        components::link(&mut program, findings);
        if let Some((packages, severity)) = packages
            && let Some(packages) = findings.recover(packages.with_local(&emit_local(&program.local_components)))
        {
            verifier.check(&program, &packages, severity);
        }
    }
    verifier.forward(Severity::Error);
    verifier.warn_about_extensions();
    (!diagnostics.has_errors()).then_some(document.text)
}

impl Verifier<'_> {
    fn check(&self, program: &Program, packages: &Packages<'_>, severity: Severity) {
        let inputs = Inputs::default();
        let bodies = [&program.body].into_iter().chain(program.local_components.iter().map(|it| &it.body));
        let graphs: Vec<_> = bodies.map(|body| Graph::build(body, &inputs, &self.findings)).collect();
        self.forward(Severity::Error);
        for graph in &graphs {
            check(graph, packages, Settings::default(), &self.findings);
            portable::record_extensions(graph, &self.findings);
        }
        self.forward(severity);
    }

    /// Passes the new findings on, with errors as `error_severity`.
    fn forward(&self, error_severity: Severity) {
        for finding in self.findings.take_unshown() {
            let span = finding.span.and_then(|span| self.document.origin(span.start));
            let severity = if finding.severity == Severity::Error { error_severity } else { finding.severity };
            self.diagnostics.report(Diagnostic { span, severity, ..finding });
        }
    }

    /// The warning has no location, because it is about the whole program.
    fn warn_about_extensions(&self) {
        let features = BTreeSet::from_iter(self.findings.extension_features());
        if !features.is_empty() {
            let features = Vec::from_iter(features).join(", ");
            let message = format!("Pulumi's own YAML host cannot run the generated program, which uses {features}");
            let help = "keep this host selected; `pulumi-language-yaml check --portable` shows each use";
            self.diagnostics.report(warning(None, message).help(help));
        }
    }
}
