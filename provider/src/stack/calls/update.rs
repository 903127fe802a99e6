//! Update.

use lifecycle::diagnostics::Pulumi;
use lifecycle::state::{Placement, StateEntry, mark_credentials};
use lifecycle::{Failure, UpdateRequest};
use value::{Map, Urn};

use super::{Call, Change};
use crate::resources::Kind;
use crate::stack::steps::Step;
use crate::stack::{Entry, ForceDestroy, Outcome, Recorded, Stack};

impl Stack<'_> {
    /// Records the start of an Update, before anything can fail.
    ///
    /// The retry that an error hook asks for carries the old outputs again, which lack the record of the failure. This
    /// returns those that the failure has left.
    pub(crate) fn begin_update(self, urn: &Urn, id: &str) -> Option<Map> {
        self.step(urn, |step| {
            step.started();
            step.failed_outputs(id)
        })
    }

    /// Locates and claims the entry of an Update. That of a skipped dependent needs this even if its inputs are malformed,
    /// because no Check has inlined their assets.
    pub(crate) async fn claim_for_update(self, call: &Call<'_>, recorded: Recorded) -> Result<(), Failure> {
        self.updated_entry(call, &recorded.state, recorded.placement).await.map(drop)
    }

    /// `hide` redacts the secrets of the request from a message.
    pub(crate) async fn update(
        self,
        call: Call<'_>,
        Change { recorded: Recorded { mut state, placement, inputs }, news, ignore_changes }: Change,
        hide: &(dyn Fn(String) -> String + Sync),
    ) -> Result<Outcome<StateEntry>, Failure> {
        let is_toggled = news.force_destroy.change(&placement).is_some();
        let mut entry = self.updated_entry(&call, &state, placement).await?;
        self.check_owner(&entry, "updated")?;
        let Call { implementation, urn, id, timeout, preview } = call;

        // A preview that goes on after its question must not also warn of a removal.
        let answered = self.apply_answers(entry.kind, &urn, &mut state, &news.values, &ignore_changes, Some(true));
        if let Some(question) = answered.question {
            if !preview || self.memory.questions.is_last().await {
                return Err(Failure::refused(question));
            }
            self.warn(&urn, &[hide(question)]).await;
        }

        let old_inputs = inputs.map(|inputs| inputs.values);
        let mut request =
            UpdateRequest { id, urn, state, news: news.values, old_inputs, ignore_changes, timeout, preview };
        if let Kind::Standard(it) = entry.kind
            && (is_toggled || entry.has_new_region || answered.is_changed)
            && implementation.lifecycle(it).has_nothing_to_apply(&request)
        {
            mark_credentials(it.cfn_type(), &mut request.state.outputs);
            entry.placement.force_destroy = news.force_destroy.recorded();
            if !preview {
                self.step(&entry.urn, Step::succeeded);
            }
            return Ok(Outcome { result: Ok(request.state), placement: self.placement(entry) });
        }

        let clients = self.host.clients(&entry.region);
        let _running = (!preview).then(|| {
            clients.cloud.note_roles(entry.urn.as_str(), &request.news);
            self.inflight.enter("Update", entry.urn.as_str())
        });
        let result = implementation.update(request, self.target(&clients, &entry.region)).await;
        Ok(if preview { result.into() } else { self.after_update(entry, &news.force_destroy, result) })
    }

    async fn updated_entry(
        self,
        Call { implementation, urn, id, .. }: &Call<'_>,
        state: &StateEntry,
        placement: Placement,
    ) -> Result<Entry, Failure> {
        self.records.client.journal.settle(urn.as_str(), id);
        self.identify().await;
        self.note_deployment(urn);
        let entry = self.entry(implementation.kind, urn, id, state, placement, Pulumi::for_step(urn)).await?;
        self.claim(&entry, state, true);
        Ok(entry)
    }

    fn after_update(
        self,
        mut entry: Entry,
        force_destroy: &ForceDestroy,
        mut result: Result<StateEntry, Failure>,
    ) -> Outcome<StateEntry> {
        let urn = entry.urn.clone();
        match &mut result {
            Ok(state) => {
                entry.placement.force_destroy = force_destroy.recorded();
                self.found(&mut entry, state);
                self.written(&entry, state, false);
                self.step(&urn, Step::succeeded);
            }
            Err(Failure::InitFailed { state, inputs, .. }) => {
                let kept = force_destroy.after_failure(&entry.placement);
                entry.placement.force_destroy = kept.recorded();
                // If the inputs are empty, the engine keeps its old ones.
                if !inputs.is_empty() {
                    kept.put(inputs);
                }
                self.written(&entry, state, true);
            }
            Err(Failure::Refused { .. }) => return result.into(),
        }

        entry.placement.takeover = None;
        let placement = self.placement(entry);
        if let (Err(Failure::InitFailed { id, state, .. }), true) = (&result, self.is_deployment()) {
            let outputs = state.clone().encode(placement.clone());
            self.step(&urn, |step| step.failed_update = Some((id.clone(), outputs)));
        }
        Outcome { result, placement }
    }
}
