//! Stops a replacement that loses data without consent, or that deletes first although its create is likely to fail.
//!
//! The engine announces a replacement before it deletes anything, and also in a preview:
//!
//! | cause | last call before the replacement | the record is known by |
//! |---|---|---|
//! | a changed input | the program's Diff | its id |
//! | a resource that is deleted first | a probe | its id |
//! | `replaceOnChanges` | a second Check, after a Diff | its id |
//! | `replaceWith`, `deletedWith`, `replacementTrigger` | a second Check, without a Diff | its old inputs |
//!
//! `--replace` looks like a create, so only its Delete can be refused.

use std::collections::BTreeSet;

use aws::config::consent;
use lifecycle::diagnostics::{Pulumi, Topic};
use lifecycle::model::existence;
use lifecycle::model::writes::missing_snapshot;
use lifecycle::state::StateEntry;
use lifecycle::{DiffKind, DiffRequest, DiffResult, Failure, advice};
use value::{Map, Urn, Value};

use super::data_loss::{Refusal, unreviewed};
use super::plan_check::Verdict;
use super::steps::{Planned, Replacement, Seen};
use super::tables::Loss;
use super::{Entry, Stack};
use crate::claims::Fact;
use crate::resources::Kind;

impl Stack<'_> {
    /// Judges the replacement that a Diff with changes has planned, or records the update for a second Check.
    pub(super) async fn judge_diff(
        self,
        entry: &Entry,
        request: &DiffRequest,
        kind: DiffKind,
        plan: &Planned,
        result: &mut DiffResult,
    ) -> Result<(), Failure> {
        let urn = &entry.urn;
        let Some(record) = entry.record(&request.state) else { return Ok(()) };
        let is_unknown = |name: &String| request.news.get(name).is_some_and(Value::contains_unknown);
        let is_program = kind == DiffKind::Program;
        let findings = if is_program && result.delete_before_replace { self.findings(urn) } else { Vec::new() };

        if result.replaces.is_empty() {
            if is_program && self.records.claims.is_engine() {
                let names =
                    BTreeSet::from_iter(result.detailed.keys().filter_map(|path| path.split(['.', '[']).next()));
                let causes = Vec::from_iter(names.into_iter().map(str::to_owned));
                // No call shows which of the changes the option lists.
                let is_uncertain = causes.iter().any(is_unknown);
                let update = Replacement { record, causes, is_uncertain, findings };
                self.step(urn, |step| step.seen = Some(Seen::Update(Box::new(update))));
            }
            return Ok(());
        }

        let causes = result.replaces.join(", ");
        let is_uncertain = match kind {
            DiffKind::Program => result.replaces.iter().all(is_unknown),
            DiffKind::Probe => self.records.claims.holds(&Fact::Speculates),
            DiffKind::Refresh => false,
        };
        let (action, keep) = match &plan.take_back {
            Some(original) => (format!("the revert to {} would delete", original.id), "deploy the newer program again"),
            None if is_program => (
                format!("a change of {causes} would replace"),
                "undo the change. If AWS already has the new value, deploy with `--refresh`",
            ),
            None => (
                format!("a change of {causes} would replace"),
                "undo the change that replaces the resource it refers to. If only unknown values cause that, deploy \
                 with `--skip-preview`",
            ),
        };
        let replacement = Replacement { record, causes: result.replaces.clone(), is_uncertain, findings };
        if kind != DiffKind::Refresh {
            self.judge(urn, &replacement, &action, keep).await?;
        }

        let Replacement { record, .. } = replacement;
        let has_consent = self.has_consent(&consent::of_record(urn, &record.id, record.created_at));
        if record.class.is_none() || record.is_unfinished || has_consent {
            return Ok(());
        }
        result.warnings.extend(entry.emptying_warning(&request.state));
        let is_guarded = record.class.is_some_and(|class| self.needs_consent(urn, class, Loss::Replacement));
        if is_uncertain && is_guarded {
            result.warnings.push(format!(
                "this resource is replaced only if {causes} changes, which the preview cannot know.\n  \
                 Without your consent, the deployment then stops before that replacement."
            ));
        } else if plan.take_back.is_some() {
            result.warnings.push(format!(
                "this revert deletes {} with whatever was written to it.\n  \
                 The program returns to the old resource that it had replaced.\n  \
                 next step: first copy any data that you still need.",
                entry.id
            ));
        } else {
            result
                .warnings
                .extend(advice::data_cost(&record.type_name).map(|cost| format!("{action} this resource.{cost}")));
        }
        Ok(())
    }

    /// Judges the replacement that a resource option causes.
    pub(super) async fn judge_second_check(self, kind: Kind, urn: &Urn, seen: Seen) -> Result<(), Failure> {
        match seen {
            Seen::Inputs(olds) => self.judge_without_diff(kind, urn, &olds).await,
            Seen::Update(update) => {
                let causes = update.causes.join(", ");
                let action = format!("after a change of {causes}, the option `replaceOnChanges` would replace");
                let keep = match update.causes.iter().any(|name| name == "tags") {
                    true => "remove that option. If the SDK sets it, list `tags` in `ignoreChanges`",
                    false => "remove that option. If the SDK sets it, undo the change",
                };
                self.judge(urn, &update, &action, keep).await
            }
        }
    }

    async fn judge(self, urn: &Urn, replacement: &Replacement, action: &str, keep: &str) -> Result<(), Failure> {
        let Replacement { record, findings, .. } = replacement;
        let digest = consent::of_record(urn, &record.id, record.created_at);
        // The deployment has the values, and repeats this call before it deletes anything.
        if replacement.is_uncertain {
            self.records.claims.announce(Fact::Speculates);
            self.report(urn, Verdict::Uncertain(digest)).await;
            return Ok(());
        }

        let guarded = record
            .class
            .filter(|class| self.needs_consent(urn, *class, Loss::Replacement) && !self.has_consent(&digest));
        if (guarded.is_none() && findings.is_empty()) || record.is_unfinished {
            return Ok(());
        }
        if self.is_gone(urn, record).await? {
            self.report(urn, Verdict::Gone(digest)).await;
            return Ok(());
        }

        let action = format!("{action} {} {}", record.type_name, record.id);
        let Some(class) = guarded.filter(|_| findings.is_empty()) else {
            return Err(invalid_successor(urn, &action, findings));
        };
        let is_imported = self.step(urn, |step| step.is_imported);
        if !is_imported && self.report(urn, Verdict::Refused(digest.clone())).await {
            return Ok(());
        }
        Err(self.refuse_loss(&Refusal {
            urn,
            class,
            unreviewed: unreviewed(&record.type_name),
            is_planned: true,
            action,
            context: String::new(),
            since: record.since,
            missing_snapshot: record.missing_snapshot,
            keep: if is_imported { "import it with the values that it has in AWS" } else { keep }.to_owned(),
            consent: (!is_imported).then(|| consent::format(&record.id, &[&digest])),
            stack: self.records.claims.deployed_stack(),
        }))
    }

    async fn judge_without_diff(self, kind: Kind, urn: &Urn, olds: &Map) -> Result<(), Failure> {
        let Some(type_name) = kind.declared_type(olds) else { return Ok(()) };
        let class = existence::class(type_name, olds);
        let Some(class) = class.filter(|class| self.needs_consent(urn, *class, Loss::Replacement)) else {
            return Ok(());
        };
        let digest = consent::of_inputs(urn, olds);
        if self.has_consent(&digest) {
            return Ok(());
        }
        if self.records.claims.holds(&Fact::Speculates) {
            self.report(urn, Verdict::Uncertain(digest)).await;
            return Ok(());
        }
        if self.report(urn, Verdict::Refused(digest.clone())).await {
            return Ok(());
        }
        Err(self.refuse_loss(&Refusal {
            urn,
            class,
            unreviewed: unreviewed(type_name),
            is_planned: true,
            action: format!("a resource option would replace {type_name} `{}`", urn.name()),
            context: "\n  That is `replaceWith`, `deletedWith` or `replacementTrigger`.".to_owned(),
            since: None,
            missing_snapshot: missing_snapshot(type_name, olds),
            keep: "undo the change to which that option reacts. If only unknown values cause it, deploy with \
                   `--skip-preview`"
                .to_owned(),
            consent: Some(consent::format("inputs", &[&digest])),
            stack: self.records.claims.deployed_stack(),
        }))
    }

    /// The findings of the step's Check that also apply to a replacement, which gets a new generated name.
    fn findings(self, urn: &Urn) -> Vec<String> {
        let (generated, findings) =
            (self.generated_name(urn), self.step(urn, |step| std::mem::take(&mut step.findings)));
        findings.into_iter().filter(|it| generated.as_ref() != Some(&it.property)).map(|it| it.reason).collect()
    }
}

fn invalid_successor(urn: &Urn, action: &str, findings: &[String]) -> Failure {
    // A forced replacement has no Diff.
    let force = Pulumi::for_step(urn).replace(urn).map_or_else(
        |wildcard| format!(".\n  {wildcard}"),
        |command| format!(", or else set the resource option `deleteBeforeReplace` and run:\n    {command}"),
    );
    Failure::refused(format!(
        "{action} by deleting it first, but AWS is likely to reject the new resource:\n    {}\n  \
         next step: correct the input. If AWS does accept it, list its rule in `ignoreRules`{force}{}",
        findings.join("\n    "),
        Topic::INVALID_SUCCESSOR
    ))
}

impl Entry {
    /// Announces that AWS rejects the delete at the end of a replacement that creates first.
    ///
    /// This needs a replacement that a changed input causes, not `--replace` or a resource option. It relies on the
    /// state, which has neither the resource's contents nor a protection that was turned on since the last read.
    pub(super) fn late_rejection(&self, state: &StateEntry) -> Option<String> {
        let (condition, step) = match existence::deletion_protection(&state.outputs) {
            Some(name) => (format!("because of the deletion protection in `{name}`"), "turn that off directly in AWS"),
            None if existence::must_be_empty(self.type_name.as_deref()?) && !self.is_to_be_emptied(state) => {
                ("unless it is empty".to_owned(), "empty it")
            }
            None => return None,
        };
        Some(format!(
            "AWS will refuse to delete {} {condition}.\n  \
             This run replaces it, and would fail only after its dependents have moved to the new resource.\n  \
             next step: if you no longer need the old resource or its data, first {step}.",
            self.id
        ))
    }
}
