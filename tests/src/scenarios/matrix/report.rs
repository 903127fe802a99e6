//! The results of the matrix and their presentation.

use std::collections::BTreeMap;
use std::fmt;

use value::{Map, Value};

use super::expected_failures;

/// Longer failure messages are truncated, unless only one type ran.
const MAX_MESSAGE_LENGTH: usize = 400;

/// A step of the lifecycle.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    /// The cloud has exactly this resource, with the program's values, and the outputs equal the cloud's.
    Create,
    /// The inputs stay the same, and a second refresh changes nothing.
    Refresh,
    /// The unchanged program has no diff.
    Diff,
    /// Changing or adding mutable properties plans no replacement, and then the three steps above hold.
    Update,
    /// Changing a create-only value plans a replacement, which succeeds in the order that Diff specifies.
    Replace,
    /// The imported inputs pass Check and have no diff. A required input that is write-only is added first.
    Import,
    /// After an import, the original program replaces and removes nothing, and changes only write-only values.
    Adopt,
    /// The getter function returns the cloud's properties.
    Getter,
    /// A query with the resource's parent keys returns exactly its ID.
    List,
    /// No resource of the type remains.
    Delete,
}

impl Step {
    pub const ALL: [Self; 10] = {
        use Step::*;
        [Create, Refresh, Diff, Update, Replace, Import, Adopt, Getter, List, Delete]
    };

    /// The percentage of models that must pass the step in a run of all types, within two points of the actual one.
    /// Without it, a step that no longer applies to any model would fail nothing.
    fn floor(self) -> usize {
        match self {
            Self::Create | Self::Refresh | Self::Diff | Self::Adopt | Self::Delete => 99,
            Self::Update => 85,
            Self::Replace => 86,
            Self::Import => 97,
            Self::Getter => 95,
            Self::List => 94,
        }
    }
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Passed,
    NotApplicable(&'static str),
    Failed(String),
}

/// The outcome of an update that failed as it must. The report names these types.
pub(super) const UNPATCHABLE: Outcome = Outcome::NotApplicable("Cloud Control accepts no patch");

/// Counts the ways in which created resources differed from their programs.
#[derive(Debug, Default, Clone, Copy)]
pub struct Coverage {
    /// Properties that the emulator added.
    pub filled_in: usize,
    /// Lists that it reordered.
    pub reordered: usize,
    /// Values outside of lists that it rewrote.
    pub rewritten: usize,
}

impl Coverage {
    pub(super) fn add_fields(&mut self, inputs: &Map, live: &Map) {
        for (name, live) in live {
            match (inputs.get(name), live) {
                (None, _) => self.filled_in += 1,
                (Some(Value::Object(inputs)), Value::Object(live)) => self.add_fields(inputs, live),
                (Some(Value::Array(inputs)), Value::Array(live)) => {
                    self.reordered +=
                        usize::from(!live.starts_with(inputs) && inputs.iter().all(|item| live.contains(item)));
                }
                (Some(input), live) => self.rewritten += usize::from(input != live),
            }
        }
    }
}

pub(super) struct TypeReport {
    pub type_name: &'static str,
    /// The name of each model, and the outcomes of the steps that it reached.
    pub runs: Vec<(&'static str, Vec<Outcome>)>,
    pub coverage: Coverage,
}

impl TypeReport {
    fn is_unpatchable(&self) -> bool {
        self.runs.iter().any(|(_, outcomes)| outcomes.contains(&UNPATCHABLE))
    }

    /// The model, step and message of each failure.
    fn failures(&self) -> impl Iterator<Item = (&str, Step, &str)> {
        self.runs.iter().flat_map(|(model, outcomes)| {
            Step::ALL.into_iter().zip(outcomes).filter_map(move |(step, outcome)| match outcome {
                Outcome::Failed(message) => Some((*model, step, message.as_str())),
                Outcome::Passed | Outcome::NotApplicable(_) => None,
            })
        })
    }
}

/// The results by type. It displays the failures, the outcomes of each step and the score.
pub struct Report(pub(super) Vec<TypeReport>);

impl Report {
    /// Describes each type's first unexpected failure, and the expected failures that did not occur. After a run of all
    /// types, it also describes the steps that too few models passed.
    #[must_use]
    pub fn unexpected(&self) -> Vec<String> {
        let mut unexpected = Vec::new();
        for report @ TypeReport { type_name, .. } in &self.0 {
            let expected = expected_failures::find(type_name);
            if expected.is_some() && report.failures().next().is_none() {
                unexpected.push(format!("{type_name} passes; remove it from the expected failures"));
            }
            let mut failures = report.failures();
            let other =
                failures.find(|(_, step, message)| expected.is_none_or(|expected| !expected.matches(*step, message)));
            unexpected.extend(other.map(|(_, step, _)| format!("{type_name} fails at {step:?}")));
        }
        if self.0.len() == generated::resources().count() {
            unexpected.extend(self.steps_below_floor());
        }
        unexpected
    }

    fn steps_below_floor(&self) -> Vec<String> {
        let mut below = Vec::new();
        for step in Step::ALL {
            let (passed, models, floor) = (self.passed(step), self.outcomes(step).count(), step.floor());
            if passed * 100 < models * floor {
                below.push(format!("only {passed} of {models} models pass {step:?}; expected at least {floor}%"));
            }
        }
        below
    }

    fn passed(&self, step: Step) -> usize {
        self.outcomes(step).filter(|outcome| *outcome == Some(&Outcome::Passed)).count()
    }

    /// The fraction of models that passed the step with the fewest passes.
    #[must_use]
    pub fn lowest_pass_rate(&self) -> f64 {
        let passed = Step::ALL.map(|step| self.passed(step));
        passed.into_iter().min().unwrap_or_default() as f64 / self.outcomes(Step::Create).count() as f64
    }

    /// The sum over all types.
    #[must_use]
    pub fn coverage(&self) -> Coverage {
        self.0.iter().fold(Coverage::default(), |sum, TypeReport { coverage, .. }| Coverage {
            filled_in: sum.filled_in + coverage.filled_in,
            reordered: sum.reordered + coverage.reordered,
            rewritten: sum.rewritten + coverage.rewritten,
        })
    }

    /// The outcome of a step for each model; `None` if it was not reached.
    fn outcomes(&self, step: Step) -> impl Iterator<Item = Option<&Outcome>> {
        self.0.iter().flat_map(|report| &report.runs).map(move |(_, outcomes)| outcomes.get(step as usize))
    }

    fn write_failures(&self, f: &mut fmt::Formatter<'_>, report: &TypeReport) -> fmt::Result {
        writeln!(f, "{}", report.type_name)?;
        let limit = if self.0.len() == 1 { usize::MAX } else { MAX_MESSAGE_LENGTH };
        for (model, step, message) in report.failures() {
            let message = match expected_failures::find(report.type_name).filter(|known| known.matches(step, message)) {
                Some(expected) => format!("expected: {}", expected.reason),
                None => message.replace('\n', " ").chars().take(limit).collect(),
            };
            writeln!(f, "  {model} model, {step:?}: {message}")?;
        }
        Ok(())
    }

    fn write_unpatchable(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<_> =
            self.0.iter().filter(|report| report.is_unpatchable()).map(|report| report.type_name).collect();
        if names.is_empty() {
            return Ok(());
        }
        let (count, names) = (names.len(), names.join("\n  "));
        writeln!(
            f,
            "\nIn {count} types, a required input is write-only and create-only, so an update must fail:\n  {names}"
        )
    }

    fn write_step(&self, f: &mut fmt::Formatter<'_>, step: Step) -> fmt::Result {
        let (mut passed, mut failed, mut not_reached, mut reasons) = (0, 0, 0, BTreeMap::<&str, usize>::new());
        for outcome in self.outcomes(step) {
            match outcome {
                Some(Outcome::Passed) => passed += 1,
                Some(Outcome::Failed(_)) => failed += 1,
                Some(Outcome::NotApplicable(reason)) => *reasons.entry(reason).or_default() += 1,
                None => not_reached += 1,
            }
        }
        let not_applicable: usize = reasons.values().sum();
        write!(f, "{:<8}{passed:>8}{failed:>8}{not_reached:>13}{not_applicable:>16}", format!("{step:?}"))?;
        reasons.iter().try_for_each(|(reason, count)| write!(f, "  ({count}: {reason})"))?;
        writeln!(f)
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let failed: Vec<_> = self.0.iter().filter(|report| report.failures().next().is_some()).collect();
        failed.iter().try_for_each(|report| self.write_failures(f, report))?;
        self.write_unpatchable(f)?;
        writeln!(f, "\nStep      passed  failed  not reached  not applicable")?;
        Step::ALL.into_iter().try_for_each(|step| self.write_step(f, step))?;
        let (Coverage { filled_in, reordered, rewritten }, models) =
            (self.coverage(), self.outcomes(Step::Create).count());
        writeln!(
            f,
            "\nIn {models} models, the emulator filled in {filled_in} properties, reordered {reordered} lists and rewrote {rewritten} values."
        )?;
        let others = self.0.iter().filter(|report| report.failures().next().is_none());
        let unpatchable = others.filter(|report| report.is_unpatchable()).count();
        writeln!(f, "{} types fail, and {unpatchable} others cannot be updated", failed.len())?;
        writeln!(f, "{} of {} types pass", self.0.len() - failed.len() - unpatchable, self.0.len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unlisted_failures_and_listed_passes_are_unexpected() {
        let report = |type_name, outcome| TypeReport {
            type_name,
            runs: vec![("minimal", vec![outcome])],
            coverage: Coverage::default(),
        };
        let listed = expected_failures::ALL[0].types[0];
        let failed = || Outcome::Failed("broken".to_owned());
        let report = Report(vec![
            report("A::B::Passing", Outcome::Passed),
            report("A::B::Failing", failed()),
            report(listed, failed()),
            report(listed, Outcome::Passed),
        ]);
        assert_eq!(report.unexpected().len(), 3);
        assert!(report.to_string().starts_with("A::B::Failing\n  minimal model, Create: broken\n"));
        assert!(report.to_string().ends_with("2 of 4 types pass\n"));
    }

    #[test]
    fn step_that_stops_applying_fails_a_run_of_all_types() {
        let report = |resource: metadata::view::Resource| {
            let outcomes = Step::ALL.map(|step| if step == Step::Update { UNPATCHABLE } else { Outcome::Passed });
            let runs = vec![("minimal", outcomes.into())];
            TypeReport { type_name: resource.cfn_type(), runs, coverage: Coverage::default() }
        };
        let report = Report(generated::resources().map(report).collect());
        let below: Vec<_> = report.unexpected().into_iter().filter(|line| line.starts_with("only 0 of ")).collect();
        assert!(below.len() == 1 && below[0].contains("Update"), "{below:?}");
        assert!(report.to_string().lines().last().unwrap().starts_with("0 of "));
    }
}
