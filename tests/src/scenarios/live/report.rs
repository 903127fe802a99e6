//! The results of a run, as Markdown.

use std::collections::BTreeMap;
use std::fmt;

use super::cases::Case;
use super::features::Finding;
use super::probes::Verdict;
use super::redact::Redactor;
use super::rows::Row;
use crate::scenarios::matrix::report::{Outcome, Step};

#[derive(Default)]
pub struct Results {
    /// The outcomes of the steps that each case reached, by its name.
    pub outcomes: BTreeMap<String, Vec<Outcome>>,
    /// The reason why a case did not start, by its name.
    pub skipped: BTreeMap<String, String>,
    /// By the index of the row.
    pub verdicts: BTreeMap<usize, Verdict>,
    /// The claim of each feature check, with its finding or its error.
    pub features: Vec<(&'static str, Result<Finding, String>)>,
    pub panicked: bool,
}

pub struct Report<'a> {
    pub region: &'a str,
    pub has_custom_endpoint: bool,
    pub is_interrupted: bool,
    pub cases: Vec<&'a Case>,
    pub rows: &'a [Row],
    pub results: &'a Results,
    pub leftovers: &'a [String],
    /// Every message passes through it. The region and the names of types and rows do not.
    pub redactor: &'a Redactor,
}

impl Report<'_> {
    pub fn summary(&self) -> String {
        let verdicts = || self.results.verdicts.values();
        let confirmed = verdicts().filter(|verdict| matches!(verdict, Verdict::Confirmed(_))).count();
        let contradicted = verdicts().filter(|verdict| matches!(verdict, Verdict::Contradicted(_))).count();
        let is_passed = |case: &&&Case| self.outcomes(case).len() == Step::ALL.len() && self.failures(case).is_empty();
        format!(
            "{} of {} resources passed their lifecycle. Inferred rows: {confirmed} confirmed, {contradicted} \
             contradicted, {} not tested. Features: {} of {} passed. Leftovers: {}.",
            self.cases.iter().filter(is_passed).count(),
            self.cases.len(),
            self.rows.len() - confirmed - contradicted,
            self.results
                .features
                .iter()
                .filter(|(_, outcome)| matches!(outcome, Ok(Finding::Passed | Finding::Observed(_))))
                .count(),
            self.results.features.len(),
            self.leftovers.len()
        )
    }

    pub fn has_failures(&self) -> bool {
        self.results.panicked
            || self.results.features.iter().any(|(_, outcome)| outcome.is_err())
            || self.cases.iter().any(|case| !self.failures(case).is_empty())
    }

    fn outcomes(&self, case: &Case) -> &[Outcome] {
        self.results.outcomes.get(&case.name).map_or(&[], Vec::as_slice)
    }

    fn failures(&self, case: &Case) -> Vec<String> {
        let mut failures = Vec::new();
        for (step, outcome) in Step::ALL.into_iter().zip(self.outcomes(case)) {
            if let Outcome::Failed(message) = outcome {
                failures.push(format!("{}, {step:?}: {}", case.type_name, self.message(message)));
            }
        }
        failures
    }

    fn message(&self, message: &str) -> String {
        self.redactor.redact(message).replace('\n', " ")
    }

    fn write_steps(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let steps = Step::ALL.map(|step| format!("{step:?}"));
        writeln!(f, "\n## Lifecycle\n\n| Type | {} |\n|---|{}", steps.join(" | "), "---|".repeat(steps.len()))?;
        for case in &self.cases {
            let cells = Step::ALL.map(|step| match self.outcomes(case).get(step as usize) {
                Some(Outcome::Passed) => "ok",
                Some(Outcome::NotApplicable(_)) => "n/a",
                Some(Outcome::Failed(_)) => "FAILED",
                None => "not run",
            });
            writeln!(f, "| {} | {} |", case.type_name, cells.join(" | "))?;
        }
        write_list(f, "Failed steps", self.cases.iter().flat_map(|case| self.failures(case)))?;
        let skipped = self.cases.iter().filter_map(|case| Some((case, self.results.skipped.get(&case.name)?)));
        write_list(f, "Skipped", skipped.map(|(case, reason)| format!("{}: {}", case.type_name, self.message(reason))))
    }

    fn write_rows(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (mut contradicted, mut confirmed, mut untested) = (Vec::new(), Vec::new(), Vec::new());
        let mut other_types = Vec::new();
        for (index, row) in self.rows.iter().enumerate() {
            let (list, reason) = match self.results.verdicts.get(&index) {
                Some(Verdict::Contradicted(reason)) => (&mut contradicted, reason.as_str()),
                Some(Verdict::Confirmed(reason)) => (&mut confirmed, reason.as_str()),
                Some(Verdict::Untested(reason)) => (&mut untested, reason.as_str()),
                None if self.cases.iter().any(|case| case.type_name == row.type_name) => (&mut untested, "not reached"),
                None => {
                    other_types.push(row.to_string());
                    continue;
                }
            };
            list.push(format!("{row}: {}", self.message(reason)));
        }
        write_list(f, "Contradicted rows", contradicted)?;
        write_list(f, "Confirmed rows", confirmed)?;
        write_list(f, "Rows that could not be tested", untested)?;
        write_list(f, "Rows of types that this run does not create", other_types)
    }
}

impl fmt::Display for Report<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "# Live report\n\nProvider {} in {}.", env!("CARGO_PKG_VERSION"), self.region)?;
        if self.has_custom_endpoint {
            writeln!(f, "An AWS_ENDPOINT_URL variable was set, so these results may not come from AWS.")?;
        }
        if self.is_interrupted {
            writeln!(f, "The run was interrupted.")?;
        }
        writeln!(f, "{}", self.summary())?;
        write_list(f, "Leftovers", self.leftovers.iter().map(|leftover| self.message(leftover)))?;
        self.write_steps(f)?;
        let describe = |(claim, outcome): &(&str, Result<Finding, String>)| match outcome {
            Ok(Finding::Passed) => format!("ok: {claim}"),
            Ok(Finding::Observed(behavior)) => format!("ok: {claim}: {}", self.message(behavior)),
            Ok(Finding::Untested(obstacle)) => format!("not tested: {claim}: {}", self.message(obstacle)),
            Err(error) => format!("FAILED: {claim}: {}", self.message(error)),
        };
        write_list(f, "Features", self.results.features.iter().map(describe))?;
        self.write_rows(f)
    }
}

fn write_list(f: &mut fmt::Formatter<'_>, heading: &str, items: impl IntoIterator<Item = String>) -> fmt::Result {
    for (index, item) in items.into_iter().enumerate() {
        if index == 0 {
            writeln!(f, "\n## {heading}\n")?;
        }
        writeln!(f, "- {item}")?;
    }
    Ok(())
}
