//! Diff.

use lifecycle::model::default_tags_warning;
use lifecycle::{DiffKind, DiffRequest, DiffResult, Failure};

use super::{Call, Change};
use crate::resources::{Kind, object};
use crate::stack::steps::Planned;
use crate::stack::{Entry, Memory, Recorded, Stack};

impl Memory {
    /// A provider has no `stack` until it is configured. Also returns the request that the result is for.
    pub(crate) async fn diff(
        &self,
        stack: Option<Stack<'_>>,
        Call { implementation, urn, id, .. }: Call<'_>,
        Change { recorded: Recorded { state, placement, inputs }, news, ignore_changes }: Change,
    ) -> Result<(DiffRequest, DiffResult), Failure> {
        let (kind, old_inputs) = (implementation.kind, inputs.map(|inputs| inputs.values));
        let mut request = DiffRequest { id, urn, state, news: news.values, old_inputs, ignore_changes };
        self.note_id(kind, &request.urn, &request.id);
        self.unimported.note(&request);

        let stack = stack.map(|stack| (stack, stack.classify(&request)));
        let has_answers = stack.filter(|(_, diff_kind)| *diff_kind == DiffKind::Program).is_some_and(|(stack, _)| {
            let DiffRequest { urn, state, news, ignore_changes, .. } = &mut request;
            stack.apply_answers(kind, urn, state, news, ignore_changes, None).is_changed
        });
        let mut result = implementation.diff(&request).await?;
        news.force_destroy.plan(&placement, &mut result);
        result.record_only |= has_answers;

        if let Some((stack, diff_kind)) = stack {
            let DiffRequest { id, urn, state, .. } = &request;
            stack.records.client.journal.settle_unless_older(urn.as_str(), id, state.created_at);
            if let Kind::Standard(it) = kind
                && !it.settings.default_tags.is_empty()
            {
                result.warnings.extend(default_tags_warning(*it, &result.replaces));
            }
            let entry = stack.entry(kind, urn, id, state, placement, diff_kind.pulumi(urn)).await?;
            stack.plan(entry, &request, diff_kind, &mut result).await?;
        }
        Ok((request, result))
    }
}

impl Stack<'_> {
    /// The kind of a Diff that [`Self::plan`] has not recorded yet.
    fn classify(self, request: &DiffRequest) -> DiffKind {
        self.records.client.steps.with(request.urn.as_str(), |step| step.classify(&request.news))
    }

    /// Completes the result of a Diff, and records the plan for the run's later calls.
    async fn plan(
        self,
        mut entry: Entry,
        request: &DiffRequest,
        kind: DiffKind,
        result: &mut DiffResult,
    ) -> Result<(), Failure> {
        self.records.client.steps.with(entry.urn.as_str(), |step| step.diffed());
        self.step(&entry.urn, |step| step.diffed(kind));
        if kind == DiffKind::Probe {
            self.note_deployment(&entry.urn);
        }
        let has_changes = |result: &DiffResult| !(result.detailed.is_empty() && result.replaces.is_empty());
        self.records.claims.expect_create(entry.urn.as_str(), &entry.id);
        self.claim(&entry, &request.state, kind == DiffKind::Program);
        if let Kind::Object = entry.kind {
            object::record_owned_write(&self.records.uploads, &entry.urn, &entry.id, &request.state, &request.news);
        }

        let mut plan = Planned {
            id: entry.id.clone(),
            predecessors: std::mem::take(&mut entry.placement.predecessors),
            ignore_changes: request.ignore_changes.clone(),
            ..Planned::default()
        };
        if let Kind::Standard(resource_type) = entry.kind
            && kind == DiffKind::Program
            && !plan.predecessors.is_empty()
        {
            self.cancelable(self.plan_revert(resource_type, &entry, request, &mut plan, result)).await?;
        }

        if self.is_elsewhere(&entry) && plan.take_back.is_none() && kind != DiffKind::Refresh {
            let (warning, error) = self.region_messages(&entry, kind.pulumi(&entry.urn));
            if !result.replaces.is_empty() {
                return Err(Failure::refused(error));
            }
            result.warnings_once.push(warning);
            // Record the region now: it was found through the old provider's settings, which this run removes.
            result.record_only |= entry.has_new_region;
            if kind == DiffKind::Program && has_changes(result) {
                plan.refusal = Some(error);
            }
            plan.is_elsewhere = true;
        }

        if has_changes(result) {
            Box::pin(self.judge_diff(&entry, request, kind, &plan, result)).await?;
        }
        let creates_first = !result.replaces.is_empty() && !result.delete_before_replace;
        if creates_first && kind == DiffKind::Program {
            result.warnings.extend(entry.late_rejection(&request.state));
        }

        if kind == DiffKind::Program && result.replaces.is_empty() && self.is_deployment() {
            self.claim_items(&entry, request);
        }
        if kind != DiffKind::Refresh && self.is_deployment() {
            plan.may_replace = has_changes(result);
            plan.may_revert = !result.replaces.is_empty();
            self.remember(&entry, creates_first.then_some(&request.state), plan);
        }
        Ok(())
    }
}
