//! Check.

use lifecycle::model::existence;
use lifecycle::state::{InputMarks, count_listed};
use lifecycle::{CheckFailure, CheckRequest, Failure};
use value::{Map, Urn};

use crate::claims::Fact;
use crate::resources::Kind;
use crate::stack::Stack;
use crate::stack::steps::{Planned, Seen};

impl Stack<'_> {
    /// Records a Check. Returns the plan of a replacement that may take an original back.
    pub(crate) async fn before_check(self, kind: Kind, request: &CheckRequest) -> Result<Option<Planned>, Failure> {
        let urn = &request.urn;
        self.note_deployment(urn);
        if self.records.claims.is_engine() && kind.declared_type(&request.news).is_some_and(existence::is_stateful) {
            self.records.claims.announce(Fact::declares(urn.as_str()));
        }

        self.records.client.steps.with(urn.as_str(), |step| step.checked(&request.news));
        let (plan, seen) = self.step(urn, |step| {
            step.checked();
            if request.olds.is_empty() { (step.plan(), step.seen.take()) } else { (None, None) }
        });
        if let Some(Planned { refusal: Some(message), .. }) = plan {
            return Err(Failure::refused(message));
        }
        if let Some(seen) = seen {
            Box::pin(self.judge_second_check(kind, urn, seen)).await?;
        }
        Ok(plan.filter(|plan| plan.may_revert && !plan.predecessors.is_empty()))
    }

    /// Whether this is the second Check of a replacement. The first has judged its changes, and a dependent may already be
    /// deleted, so a finding must not stop it.
    pub(crate) fn has_judged(self, request: &CheckRequest) -> bool {
        request.olds.is_empty() && self.step(&request.urn, |step| step.plan().is_some())
    }

    /// Keeps what the next call of the step may need. Other callers than the engine repeat Check freely.
    pub(crate) fn after_check(self, urn: &Urn, olds: Map, findings: Vec<CheckFailure>) {
        if self.records.claims.is_engine() {
            self.step(urn, |step| (step.seen, step.findings) = (Some(Seen::Inputs(olds)), findings));
        }
    }

    /// The marks that show that a program has supplied these inputs for an existing resource.
    pub(crate) fn program_marks(self, kind: Kind, inputs: &Map) -> InputMarks {
        let listed = match kind {
            Kind::Standard(it) if self.is_deployment() => count_listed(it.cfn_type(), inputs),
            _ => None,
        };
        InputMarks { import: None, listed }
    }
}
