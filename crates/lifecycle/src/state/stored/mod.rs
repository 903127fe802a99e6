//! The rules that read and change the state of one Cloud Control resource.
//!
//! [`transitions`] holds the effects of operations on that state, and `docs/dev/stored-state.md` has a worked example.

mod adopted;
mod ambiguous;
mod assumed;
pub(crate) mod canonical;
mod evidence;
mod extended;
pub(crate) mod listed;
mod marks;
mod program_values;
mod suppressed_edits;
#[cfg(test)]
pub(crate) mod tests;
mod transitions;
pub(crate) mod unaccepted;
pub(crate) mod undeclared;
mod unsent;

use std::collections::BTreeSet;

use value::{Map, Value};

use super::entry::{Creation, Pending, Source, StateEntry};
use super::last_write::LastWrite;
use super::origins::{Cause, Origins};
use super::shared_lists::{Finding, Foreign, Ownership, Reads};
use super::{credentials, echoes, immutable, inferred_secrets, secrets, unapplied_writes};
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::model::shared_lists;

pub(crate) use ambiguous::{Ambiguous, Earlier};
pub(crate) use assumed::TakenOver;
pub(crate) use evidence::Evidence;
pub(crate) use transitions::Write;

/// An entry in the terms of its resource type. Its inputs are `None` only if neither the state nor the engine has any.
pub type StoredState = StateEntry<ResourceType>;

impl StoredState {
    /// Normalizes an entry, and completes it from the engine's copy of the inputs.
    pub fn of(resource_type: ResourceType, entry: StateEntry, engine_inputs: Option<&Map>) -> Self {
        let mut state = entry.with_type(resource_type);
        let engine_inputs = engine_inputs.map(|inputs| canonical::inputs(inputs, state.object()));
        let engine_inputs = engine_inputs.filter(|inputs| !inputs.is_empty());
        state.normalize();
        state.unapplied.sort_unstable();
        state.unapplied.dedup();

        if state.inputs.is_none() {
            state.source = if state.source == Source::Program { Source::Engine } else { state.source };
            state.inputs = engine_inputs.map(|inputs| inputs.into_owned());
        } else if let Some(engine_inputs) = &engine_inputs {
            state.adopt_suppressed_edits(engine_inputs);
        }
        if let Some(inputs) = &mut state.inputs {
            echoes::mark_stored(resource_type.cfn_type(), inputs, &mut state.outputs);
        }
        state
    }

    /// Returns the entry to store, without the facts that the type implies or does not need.
    pub fn into_entry(mut self) -> StateEntry {
        let (resource_type, object) = (self.resource_type, self.object());
        credentials::mark(resource_type.cfn_type(), &mut self.outputs);
        let (inputs, outputs) = (&*self.inputs.get_or_insert_default(), &self.outputs);

        // A missing record is derived from the outputs, so an empty one is stored if the derived one has entries.
        self.last_write
            .take_if(|record| record.is_empty() && LastWrite::implied(resource_type, inputs, outputs).is_empty());
        let is_imported = matches!(self.source, Source::Import | Source::ClaimedImport);
        self.lacks_write_only = is_imported && !resource_type.write_only().is_empty();
        if self.source != Source::Import && !self.lacks_write_only {
            self.source = Source::Program;
        }
        if !self.origins.has_filled_value(object, outputs, inputs) {
            self.origins = Origins::Foreign;
        }
        // The paths can include the keys of a secret map.
        self.are_origins_secret = self.origins != Origins::Filled && outputs.values().any(Value::contains_secret);
        self.is_unapplied_secret = unapplied_writes::enters_a_secret(&self.unapplied, inputs);
        self.guarded.retain(|name| !inferred_secrets::has_secret(resource_type.resource, inputs, name));
        self.is_written &= immutable::any_can_drift(resource_type.resource);
        self.with_type(())
    }

    /// Adopts secret marks that the engine has but an older checkpoint lacks.
    pub(crate) fn mark_secrets(&mut self, engine_inputs: &Map) {
        let object = self.object();
        if let Some(inputs) = &mut self.inputs {
            secrets::mark(&canonical::inputs(engine_inputs, object), inputs, object);
            echoes::mark_stored(self.resource_type.cfn_type(), inputs, &mut self.outputs);
        }
    }

    pub(crate) fn outputs(&self) -> &Map {
        &self.outputs
    }

    pub(crate) fn inputs(&self) -> Option<&Map> {
        self.inputs.as_ref()
    }

    /// The origins of the values in a new read that `inputs` lacks.
    pub(crate) fn origins(&self, live: &Map, inputs: &Map) -> Origins {
        match &self.origins {
            Origins::Foreign => Origins::Foreign,
            known => known.follow(self.object(), (&self.outputs, live), inputs, Cause::Unknown),
        }
    }

    pub(crate) fn default_tags(&self) -> Option<&BTreeSet<String>> {
        self.default_tags.as_ref()
    }

    pub(crate) fn ownership(&self) -> &Ownership {
        &self.ownership
    }

    /// The foreign entries of one kind in the shared lists. `earlier` is the read before the outputs.
    pub(crate) fn foreign_entries(&self, earlier: &Map, kind: Foreign) -> Vec<Finding> {
        let none = Map::new();
        self.ownership.foreign(
            self.resource_type,
            self.inputs.as_ref().unwrap_or(&none),
            Reads { earlier, live: &self.outputs },
            kind,
        )
    }

    /// A copy of the outputs, if the type has a shared list.
    pub(crate) fn shared_outputs(&self) -> Map {
        shared_lists::of(self.resource_type.cfn_type()).next().map(|_| self.outputs.clone()).unwrap_or_default()
    }

    /// Whether a refresh by the Go provider or an earlier release may have changed an immutable input.
    pub(crate) fn may_hold_immutable_drift(&self) -> bool {
        !self.is_written && self.source != Source::Import
    }

    /// The entries of shared lists that an import recorded and that the first program omits.
    pub(crate) fn omitted_entries(&self, news: &Map) -> Vec<Finding> {
        let imported = self.inputs.as_ref().filter(|_| self.source == Source::Import);
        imported.map(|imported| self.ownership.omitted(self.resource_type, imported, news)).unwrap_or_default()
    }

    /// Whether a write-only value may be set in AWS although the inputs lack it.
    pub(crate) fn is_imported(&self) -> bool {
        self.source != Source::Program
    }

    /// Whether the identifier itself does not prove that this stack created the resource.
    pub(crate) fn is_identifier_chosen(&self) -> bool {
        self.created_at.is_some() && !self.pending.is_generated
    }

    pub(crate) fn open_request(&self) -> Option<&str> {
        self.pending.request.as_deref()
    }

    /// Whether a write of ours may have taken effect after the stored read.
    pub(crate) fn has_unread_write(&self) -> bool {
        self.creation() != Creation::Complete || self.pending.request.is_some() || self.pending.is_running
    }

    /// Whether no refresh has changed an immutable input, and no import has supplied one.
    pub(crate) fn has_written_inputs(&self) -> bool {
        self.is_written && !self.is_imported()
    }

    /// Whether AWS reported the create as successful, but neither the read after it nor a refresh found the resource.
    pub(crate) fn is_missing(&self) -> bool {
        self.pending.is_missing
    }

    /// Whether the handler has failed the create of a type that stays broken afterward.
    pub(crate) fn is_irreparable(&self) -> bool {
        self.pending.is_irreparable
    }

    /// Whether the next update must send the write-only values even if nothing else differs.
    pub(crate) fn has_unsent_values(&self) -> bool {
        self.unsent.is_some() || matches!(self.creation(), Creation::Open | Creation::Failed)
    }

    pub(crate) fn object(&self) -> Object {
        Object::of(self.resource_type)
    }
}
