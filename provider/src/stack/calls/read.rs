//! Read: a refresh, an import or a `get`.

use lifecycle::diagnostics::Pulumi;
use lifecycle::state::{ImportMark, InputMarks, StateEntry, count_listed};
use lifecycle::{Failure, ReadFound, ReadRequest, ReadResult};
use value::Map;

use super::Call;
use crate::resources::{Kind, object};
use crate::stack::steps::Step;
use crate::stack::{Entry, Inputs, Outcome, Recorded, Stack};

/// What a Read carries.
pub(crate) struct Read {
    recorded: Recorded,
    pub(crate) inputs: Option<Inputs>,
    /// It has neither a checkpoint nor inputs.
    pub(crate) is_import: bool,
    /// It is for an entry of the state. A `get` sends its arguments as both the state and the inputs.
    has_entry: bool,
}

impl Read {
    pub(crate) fn decode(kind: Kind, outputs: Map, inputs: Option<Map>) -> Self {
        let has_entry = !outputs.is_empty() && inputs.as_ref() != Some(&outputs);
        let recorded = Recorded::decode(outputs);
        let is_import = recorded.state.inputs.is_none() && inputs.as_ref().is_none_or(Map::is_empty);
        Self { recorded, inputs: inputs.map(|inputs| Inputs::decode(kind, inputs)), is_import, has_entry }
    }
}

impl Stack<'_> {
    /// The inputs in the result have their marks.
    pub(crate) async fn read(self, call: Call<'_>, read: Read) -> Result<Outcome<ReadResult>, Failure> {
        let (Call { implementation, urn, id, timeout, .. }, kind) = (&call, call.implementation.kind);
        let is_import_step = read.is_import && !read.has_entry;
        if is_import_step {
            self.step(urn, Step::started);
        }
        let Recorded { state, placement, inputs } = read.recorded.with_engine_inputs(kind, read.inputs);
        let (inputs, marks, force_destroy) =
            inputs.map(|it| (Some(it.values), it.marks, it.force_destroy)).unwrap_or_default();

        self.identify().await;
        let (created_at, mut entry) = (state.created_at, None);
        if read.has_entry {
            let located = self.entry(kind, urn, id, &state, placement, Pulumi::UNKNOWN_STACK).await?;
            self.note_refresh(entry.insert(located), created_at);
        }

        let region = entry.as_ref().map_or(self.region, |entry| &entry.region);
        let _running = self.inflight.enter("Read", urn.as_str());
        let request = ReadRequest { id: id.clone(), urn: urn.clone(), state, inputs, timeout: *timeout };
        let mut result = implementation.read(request, self.target(&self.host.clients(region), region)).await;

        let has_succeeded = result.is_ok();
        let (id, state, inputs) = match &mut result {
            Ok(Some(ReadFound { id, state, inputs })) => (id, state, inputs),
            Err(Failure::InitFailed { id, state, inputs, .. }) => (id, &mut **state, inputs),
            Err(Failure::Refused { .. }) => return Ok(result.into()),
            Ok(None) => return self.not_found(&call, entry, is_import_step).await.map(|()| result.into()),
        };
        if let Some(entry) = &mut entry {
            force_destroy.put(inputs);
            self.refreshed(entry, state, has_succeeded);
        }
        let entry = entry.or_else(|| read.is_import.then(|| self.imported_entry(kind, urn, id, state)));
        if let (Kind::Object, Some(_)) = (kind, &entry) {
            object::record_owned_write(&self.records.uploads, urn, id, state, inputs);
        }

        // A refresh without drift changes no input.
        let listed = match (kind, marks.listed) {
            (Kind::Standard(it), Some(_)) if has_succeeded && state.unverified_lists(it.cfn_type()).is_empty() => {
                count_listed(it.cfn_type(), inputs)
            }
            _ => None,
        };
        let import = entry.as_ref().and_then(|entry| entry.placement.takeover.as_ref()).map(|_| ImportMark::Whole);
        InputMarks { import, listed }.put(inputs);

        self.records.client.journal.settle_unless_older(urn.as_str(), id, created_at);
        self.memory.note_id(kind, urn, id);
        if is_import_step && has_succeeded {
            self.step(urn, Step::succeeded);
        }
        Ok(Outcome { result, placement: entry.map(|entry| self.placement(entry)).unwrap_or_default() })
    }

    fn refreshed(self, entry: &mut Entry, state: &StateEntry, has_succeeded: bool) {
        if has_succeeded {
            self.found(entry, state);
        } else if !entry.placement.predecessors.is_empty() {
            // The error of a broken resource advises `--replace`. If that fails too, a revert must still find the originals.
            self.step(&entry.urn, |step| step.predecessors.clone_from(&entry.placement.predecessors));
        }
    }

    async fn not_found(self, call: &Call<'_>, entry: Option<Entry>, is_import_step: bool) -> Result<(), Failure> {
        if let Some(entry) = entry {
            self.check_absence(&entry)?;
            self.warn(&call.urn, &self.dropped(entry)).await;
        }
        // Creating the resource again orphans nothing. The journal entry of an unanswered create stays, because that may
        // still be running.
        self.records.client.journal.confirm(call.urn.as_str(), &call.id);
        // A caller without a state reads like this also to refresh.
        if is_import_step && !self.is_stateless {
            self.warn(&call.urn, self.nothing_to_import(call.implementation.kind, &call.id).as_slice()).await;
        }
        Ok(())
    }
}
