//! Check.

use aws::config::COMPOSITE_ID_RULE;
use lifecycle::change::KEPT_VALUE_RULE;
use lifecycle::model::existence;
use lifecycle::state::{ImportMark, InputMarks, count_listed};
use lifecycle::{Absence, CheckFailure, CheckRequest, CheckResult, Failure, Settings};

use crate::claims::Fact;
use crate::registry::Unanswered;
use crate::resources::{Implementation, Kind};
use crate::stack::steps::{Planned, Seen};
use crate::stack::{ForceDestroy, Inputs, Memory, Stack, composite_ids};

/// What a Check carries, and what is found before the resource's own Check.
pub(crate) struct Check {
    pub(crate) request: CheckRequest,
    /// Set if `pulumi import` checks the inputs that Read has returned.
    import: Option<ImportMark>,
    force_destroy: Option<ForceDestroy>,
    /// The assets that cannot be read. With any, the resource's own Check does not run.
    pub(crate) failures: Vec<CheckFailure>,
    pub(crate) unanswered: Option<Unanswered>,
    /// The plan of a replacement that may take an original back.
    replaced: Option<Planned>,
}

impl Check {
    /// Takes the marks off both sides. The Delete of a caller that `is_stateless` cannot see `forceDestroy`, so for it that
    /// input stays unknown.
    pub(crate) fn decode(kind: Kind, mut request: CheckRequest, is_stateless: bool) -> Self {
        let import = InputMarks::take(&mut request.news).import;
        let force_destroy = (!is_stateless).then(|| ForceDestroy::take(kind, &mut request.news));
        // An imported resource may have no input, and then only its mark shows that it exists.
        let olds = request.olds.map(|olds| Inputs::decode(kind, olds));
        request.olds = olds.filter(|it| !it.values.is_empty() || it.marks.import.is_some()).map(|it| it.values);
        Self { request, import, force_destroy, failures: Vec::new(), unanswered: None, replaced: None }
    }
}

impl Memory {
    /// Follows [`Stack::begin_check`], unless the provider is not configured and so has no `stack`.
    pub(crate) async fn check(
        &self,
        stack: Option<Stack<'_>>,
        implementation: Implementation<'_>,
        Check { mut request, import, force_destroy, failures, unanswered, replaced }: Check,
        absent: Option<Absence<'_>>,
    ) -> Result<CheckResult, Failure> {
        let (kind, is_new) = (implementation.kind, request.olds.is_none());
        let settings = stack.map_or(Settings::unset(), |stack| &stack.configuration.settings);
        let lenient = (settings.strict && stack.is_some_and(|stack| stack.has_judged(&request)))
            .then(|| Settings { strict: false, ..settings.clone() });
        let settings = lenient.as_ref().unwrap_or(settings);

        if let (Kind::Standard(it), Some(stack), Some(plan), []) = (kind, stack, replaced, &failures[..]) {
            let checked = implementation.lifecycle(it).check(&mut request.clone(), settings, absent)?;
            let original = Box::pin(stack.check_replacement(it, &request.urn, plan, &checked)).await?;
            request.olds = original.filter(|inputs| !inputs.is_empty());
        }
        let mut checked = match failures.is_empty() {
            true => implementation.check(&mut request, settings, absent, import.is_some()).await?,
            false => CheckResult { failures, ..request.news.into() },
        };
        // The converter has checked the whole inputs, and the first program supplies their secrets again.
        if import == Some(ImportMark::WithoutSecrets) {
            checked = checked.inputs.into();
        }

        // A new resource may have gained old inputs above, but only for its name.
        let (urn, olds) = (&request.urn, request.olds.filter(|_| !is_new));
        let is_ignored = |rule: &str| stack.is_some_and(|stack| stack.settings.ignored_rules.ignores(rule, urn));
        // AWS has returned the inputs of an import, so it accepts them.
        if import.is_none() {
            implementation.check_rules(olds.as_ref(), settings.strict, &is_ignored, &mut checked);
            if let (Kind::Standard(it), false) = (kind, is_ignored(COMPOSITE_ID_RULE)) {
                checked.warnings.extend(composite_ids::warnings(*it, &checked.inputs, &self.known_ids));
            }
        }
        force_destroy.into_iter().for_each(|force_destroy| force_destroy.check(kind, &mut checked));
        if let (Kind::Standard(it), Some(unanswered)) = (kind, unanswered) {
            unanswered.explain(*it, urn, olds.as_ref().filter(|_| !is_ignored(KEPT_VALUE_RULE)), &mut checked);
        }

        // Other callers than the engine repeat Check freely.
        if let Some(stack) = stack.filter(|stack| stack.records.claims.is_engine()) {
            let (seen, findings) = (Seen::Inputs(olds.unwrap_or_default()), std::mem::take(&mut checked.findings));
            stack.step(urn, |step| (step.seen, step.findings) = (Some(seen), findings));
            // The mark shows that a program has supplied these inputs for an existing resource.
            if let (Kind::Standard(it), None, false, true) = (kind, import, is_new, stack.is_deployment()) {
                InputMarks { import, listed: count_listed(it.cfn_type(), &checked.inputs) }.put(&mut checked.inputs);
            }
        }
        Ok(checked)
    }
}

impl Stack<'_> {
    /// Records a Check, and judges the replacement that a second one announces.
    pub(crate) async fn begin_check(self, kind: Kind, check: &mut Check) -> Result<(), Failure> {
        let CheckRequest { urn, olds, news, .. } = &check.request;
        self.note_deployment(urn);
        if self.records.claims.is_engine() && kind.declared_type(news).is_some_and(existence::is_stateful) {
            self.records.claims.announce(Fact::declares(urn.as_str()));
        }

        self.records.client.steps.with(urn.as_str(), |step| step.checked(news));
        let (plan, seen) = self.step(urn, |step| {
            step.checked();
            if olds.is_none() { (step.plan(), step.seen.take()) } else { (None, None) }
        });
        if let Some(Planned { refusal: Some(message), .. }) = plan {
            return Err(Failure::refused(message));
        }
        if let Some(seen) = seen {
            Box::pin(self.judge_second_check(kind, urn, seen)).await?;
        }
        check.replaced = plan.filter(|plan| plan.may_revert && !plan.predecessors.is_empty());
        Ok(())
    }

    /// Whether this is the second Check of a replacement. The first has judged its changes, and a dependent may already be
    /// deleted, so a finding must not stop it.
    fn has_judged(self, request: &CheckRequest) -> bool {
        request.olds.is_none() && self.step(&request.urn, |step| step.plan().is_some())
    }
}
