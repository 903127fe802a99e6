//! Create.

use aws::config::region::is_same;
use lifecycle::{CreateRequest, CreateResult, Failure};
use value::Urn;

use super::Call;
use crate::resources::Kind;
use crate::stack::steps::Step;
use crate::stack::{Inputs, Outcome, Stack};

impl Stack<'_> {
    /// Records the start of a Create, before anything can fail, and applies the stops that need no inputs.
    pub(crate) async fn begin_create(self, urn: &Urn) -> Result<(), Failure> {
        self.step(urn, Step::started);
        self.memory.unimported.check_create(urn)?;
        self.admit_create(urn).await
    }

    pub(crate) async fn create(self, call: Call<'_>, inputs: Inputs) -> Outcome<CreateResult> {
        let (Call { implementation, urn, timeout, preview, .. }, kind) = (&call, call.implementation.kind);
        let _running = (!preview).then(|| self.inflight.enter("Create", urn.as_str()));
        if !preview {
            self.identify().await;
        }
        self.note_deployment(urn);

        let request =
            CreateRequest { urn: urn.clone(), properties: inputs.values, timeout: *timeout, preview: *preview };
        let mut predecessors = Vec::new();
        let result = match kind {
            Kind::Standard(it) => self.create_or_take_back(it, *implementation, request, &mut predecessors).await,
            _ => {
                Box::pin(implementation.create(request, self.target(&self.host.clients(self.region), self.region)))
                    .await
            }
        };
        let (id, state) = match &result {
            Ok(CreateResult { id, state }) if !preview => (id, state),
            Err(Failure::InitFailed { id, state, .. }) if !preview => (id, &**state),
            _ => return result.into(),
        };

        let mut entry = self.new_entry(kind, urn, id, state);
        predecessors.retain(|old| old.id != *id || !(entry.is_global() || is_same(&old.region, self.region)));
        entry.placement.predecessors = predecessors;
        self.record_location(&mut entry);
        self.record_spent(&mut entry);
        self.record_time(&mut entry, state);
        if let Some(key) = self.written(&entry, state, result.is_err()) {
            self.records.claims.created(urn.as_str(), id, std::iter::once(key).chain(self.other_keys(&entry, state)));
        }
        if result.is_ok() {
            entry.placement.force_destroy = inputs.force_destroy.recorded();
            self.step(urn, Step::succeeded);
            self.memory.note_id(kind, urn, id);
        }
        Outcome { result, placement: self.placement(entry) }
    }
}
