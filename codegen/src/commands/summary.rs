//! The messages that `generate` prints when it finishes.

use std::path::Path;

use codegen::compat::changes::{Impact, Review};
use serde::{Deserialize, Serialize};

use super::console::{Console, counted};
use super::pipeline::Run;
use super::timing::Stages;

/// Stored in the stamp, so that a skipped run repeats the messages.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    /// Lines before the totals.
    pub remarks: Vec<String>,
    #[serde(rename = "summary")]
    pub totals: String,
    /// Lines after the totals.
    pub hints: Vec<String>,
}

impl Summary {
    pub fn new(run: &Run, folder: &Path) -> Self {
        let report = &run.output.report;
        let counts = &report.counts;
        let skipped = match run.output.skips.len() {
            0 => "no schema skipped".to_owned(),
            count => format!(
                "{} skipped ({} not managed by Cloud Control, {} defective; see {})",
                counted(count, "schema"),
                counts.not_provisionable,
                counts.defective,
                folder.join("report/skips.json").display()
            ),
        };
        let totals = format!(
            "{}: {}, {}, {}; {skipped}",
            folder.display(),
            counted(counts.resources, "resource"),
            counted(counts.object_types + counts.enum_types, "type"),
            counted(counts.functions, "function")
        );

        let mut hints = Vec::new();
        if !report.warnings.is_empty() {
            hints.push(format!(
                "{} generated with schema warnings; see {}",
                counted(report.warnings.len(), "resource"),
                folder.join("report/warnings.json").display()
            ));
        }
        Self { remarks: run.messages(false), totals, hints }
    }

    pub fn add_accepted(&mut self, review: &Review) {
        self.hints.extend(change_counts(review).map(|counts| format!("accepted {counts}")));
    }

    /// Points to the change report. A run that cannot be accepted mentions only breaking changes.
    pub fn add_pending(&mut self, review: &Review, folder: &Path, can_accept: bool) {
        let report = folder.join("report/changes.md").display().to_string();
        let breaking = review.lines(Impact::Breaking).len();
        self.hints.extend(match can_accept {
            true => change_counts(review).map(|counts| format!("{counts}; review {report}, then run `make accept`")),
            false => (breaking > 0).then(|| format!("{}; see {report}", counted(breaking, "breaking change"))),
        });
    }

    pub fn print(&self, console: &Console, changed_files: usize, stages: &Stages) {
        let changed = if changed_files == 0 { "nothing".to_owned() } else { counted(changed_files, "file") };
        let totals = format!("{}; {changed} changed; {:.1} s", self.totals, stages.seconds());
        self.remarks.iter().chain([&totals]).chain(&self.hints).for_each(|line| console.summary(line));
    }
}

fn change_counts(review: &Review) -> Option<String> {
    let [breaking, compatible] = [Impact::Breaking, Impact::Compatible].map(|impact| review.lines(impact).len());
    let deployment = review.deployment_lines().len();
    let risks = (deployment > 0).then(|| format!(", and {}", counted(deployment, "deployment risk")));
    let counts =
        format!("{breaking} breaking and {}{}", counted(compatible, "compatible change"), risks.unwrap_or_default());
    (breaking + deployment + compatible > 0).then_some(counts)
}
