//! Delete.

use lifecycle::diagnostics::{Pulumi, Secrets};
use lifecycle::{DeleteRequest, Failure};
use value::Map;

use super::Call;
use crate::resources::Kind;
use crate::stack::emptying::Emptying;
use crate::stack::{DeleteAction, Recorded, Stack};

impl Stack<'_> {
    /// `inputs` decodes the engine's copy, which most deletes do not need.
    pub(crate) async fn delete(
        self,
        Call { implementation, urn, id, timeout, .. }: Call<'_>,
        Recorded { state, placement, .. }: Recorded,
        inputs: &(dyn Fn() -> Result<Map, Failure> + Sync),
        secrets: Option<Secrets>,
    ) -> Result<(), Failure> {
        let entry = self.entry(implementation.kind, &urn, &id, &state, placement, Pulumi::UNKNOWN_STACK).await?;
        let action = Box::pin(self.decide_delete(&entry, &state, &|| inputs().unwrap_or_default())).await?;
        if let DeleteAction::Skip { warning } = action {
            self.warn(&urn, &[warning]).await;
            self.records.client.journal.settle(urn.as_str(), &id);
            return Ok(());
        }
        self.warn(&urn, self.deletion_elsewhere(&entry).as_slice()).await;

        let _running = self.inflight.enter("Delete", urn.as_str());
        let (request, clients) =
            (DeleteRequest { id, urn, state, timeout, secrets }, &self.host.clients(&entry.region));
        // Malformed inputs cannot request the emptying, and a caller without a state sends none.
        if let (Kind::Standard(it), Some(container), false) = (entry.kind, entry.container(), self.is_stateless)
            && let Ok(inputs) = inputs()
        {
            let Self { session, cancellation, .. } = self;
            let emptying = Emptying { container, entry: &entry, clients, session, cancellation };
            Box::pin(emptying.delete(implementation.lifecycle(it), request, &inputs)).await?;
        } else {
            implementation.delete(request, inputs, self.target(clients, &entry.region)).await?;
        }

        self.deleted(&entry);
        self.records.client.journal.settle(entry.urn.as_str(), &entry.id);
        Ok(())
    }
}
