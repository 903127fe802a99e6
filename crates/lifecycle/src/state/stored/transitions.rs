//! The transitions of a [`StoredState`], as pure functions of the state and of what AWS returned.
//!
//! A failed update adds no more to the stored inputs than is known. For example, after an update that adds `kmsKeyId`
//! is interrupted, they lack the key and `sent` names it. If a later read has the key, it joins the inputs, so
//! reverting the program removes it. If not, the program's value is still a difference.

use std::collections::BTreeSet;

use value::{Map, PropertyPath};

use super::{Creation, Pending, Source, StateEntry, StoredState};
use crate::compare::is_equal;
use crate::inputs::validate::{Schema, exclusive};
use crate::model::marks::Mark;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::model::tags;
use crate::model::{nulls, rejected_entries, rejected_values, substitutions, writes};
use crate::state::adoption::{Adoption, Gap};
use crate::state::last_write::LastWrite;
use crate::state::origins::{Cause, Origins};
use crate::state::outline::Outline;
use crate::state::reads::value_at;
use crate::state::refresh::{Refreshed, refresh};
use crate::state::shared_lists::Ownership;
use crate::state::{
    complete_read, credentials, echoes, expected, immutable, import, masks, secrets, unapplied_writes, unlisted,
};

/// An update from the inputs that were applied before it to the program's.
#[derive(Clone, Copy)]
pub(crate) struct Write<'a> {
    pub(crate) old: &'a Map,
    pub(crate) new: &'a Map,
    /// The read before the update.
    pub(crate) live: &'a Map,
}

impl StoredState {
    /// A program's inputs and a read, which gets their secret marks and write-only values.
    fn new(resource_type: ResourceType, inputs: Map, live: Map) -> Self {
        let empty = Self {
            last_write: Some(LastWrite::default()),
            is_written: true,
            default_tags: tags::immutable::default_keys(resource_type, &inputs),
            ownership: Ownership::created(resource_type, &inputs, &live),
            ..StateEntry::<()>::default().with_type(resource_type)
        };
        empty.with_read(inputs, live)
    }

    /// A create succeeded, and `live` was read directly afterward.
    pub(crate) fn created(resource_type: ResourceType, inputs: &Map, live: Map) -> Self {
        let state = Self::new(resource_type, inputs.clone(), live);
        let last_write = Some(LastWrite::capture(resource_type, inputs, &state.outputs));
        Self { last_write, origins: Origins::Filled, ..state }
    }

    /// An earlier run's create succeeded. Its read may be hours late, so every difference may be drift.
    pub(crate) fn resumed(resource_type: ResourceType, inputs: &Map, live: Map) -> Self {
        let state = Self::new(resource_type, inputs.clone(), live);
        let expected = expected::after_create(inputs, &state.outputs, state.object());
        Self { last_write: None, expected, ..state }
    }

    /// A create owns a resource but did not complete. Without a read, the inputs stand in for the outputs.
    pub(crate) fn create_failed(
        resource_type: ResourceType,
        inputs: &Map,
        live: Option<Map>,
        creation: Creation,
        request: Option<String>,
    ) -> Self {
        let live = live.unwrap_or_else(|| inputs.clone());
        let ownership = Ownership::create_failed(resource_type, inputs, &live, false);
        Self {
            pending: Pending { creation, request, ..Pending::default() },
            ownership,
            ..Self::new(resource_type, inputs.clone(), live)
        }
    }

    /// An earlier run created the resource from other inputs, of which only the outline is known.
    pub(crate) fn created_from(resource_type: ResourceType, sent: &Outline, news: &Map, mut live: Map) -> Self {
        let mut inputs = sent.select(news);
        sent.mark(&mut live);
        echoes::mark_sent(resource_type.cfn_type(), sent, &mut live);
        sent.claim(&mut inputs, &live, &Map::new(), resource_type);
        // A create-only value that differs is the earlier program's, not AWS's form of this one. It must cause a replacement.
        let object = Object::of(resource_type);
        secrets::mark(&inputs, &mut live, object);
        for (name, actual) in refresh(resource_type, &inputs, &live, &Map::new()).inputs {
            let place = object.member(&name).1;
            if place.is_immutable() || place.touches(&actual, Mark::CreateOnly) {
                inputs.insert(name, actual);
            }
        }
        let ownership = Ownership::create_failed(resource_type, &inputs, &live, true);
        Self { ownership, ..Self::create_failed(resource_type, &inputs, Some(live), Creation::Failed, None) }
    }

    /// Keeps the outline of an earlier run's create for the first read, which then claims the values that AWS shows.
    pub(crate) fn with_earlier_inputs(mut self, sent: Option<Outline>) -> Self {
        self.pending.sent = sent;
        self
    }

    /// Records a create request that may still be running.
    pub(crate) fn with_open_create(self, request: Option<String>) -> Self {
        match request {
            Some(_) => Self { pending: Pending { creation: Creation::Open, request, ..Pending::default() }, ..self },
            None => self,
        }
    }

    /// Records when a create ran that may have overwritten a resource.
    pub(crate) fn with_creation_time(self, created_at: Option<f64>) -> Self {
        Self { created_at, ..self }
    }

    /// Records that the identifier of an open create is generated, although it has a creation time because it was resumed.
    /// The spelling cannot show that later: a program may choose a name that looks generated.
    pub(crate) fn with_generated_identifier(mut self, is_generated: bool) -> Self {
        self.pending.is_generated = is_generated && self.created_at.is_some() && self.creation() == Creation::Open;
        self
    }

    /// Records the inputs that the read after a write shows to be unapplied.
    pub(crate) fn with_unapplied(mut self, paths: &[String]) -> Self {
        self.unapplied.retain(|path| !paths.contains(path));
        self.unapplied.extend_from_slice(paths);
        self
    }

    /// Passes the mark of an unapplied list to the items at `indexes`, because the update did not write the others.
    pub(crate) fn with_written_items(mut self, list: &PropertyPath, indexes: &[usize]) -> Self {
        if let Some(at) = self.unapplied.iter().position(|mark| *mark == list.to_string()) {
            self.unapplied.remove(at);
            self.unapplied.extend(indexes.iter().map(|index| list.join(*index).to_string()));
        }
        self
    }

    /// The first read of a resource that has no inputs.
    pub fn imported(self, live: Map, schema: Option<&Schema>) -> Self {
        let live = self.marked(live);
        let mut accepted = masks::resolved(&Map::new(), &live, self.object()).into_owned();
        rejected_values::omit_from_import(self.resource_type.resource, &mut accepted);
        let mut inputs = import::project(&accepted, self.object());
        tags::service::remove_unless_set(self.resource_type.resource, &mut inputs, &Map::new());
        nulls::remove_unset(self.resource_type.resource, &mut inputs);
        credentials::omit_generated(self.resource_type.cfn_type(), &mut inputs);
        if let Some(schema) = schema {
            exclusive::keep_one(self.resource_type.resource, schema, &mut inputs);
        }
        Self {
            source: Source::Import,
            default_tags: None,
            ownership: Ownership::default(),
            ..Self::new(self.resource_type, inputs, live)
        }
    }

    /// Drops the entries that an import did not return, unless `program` lists them. Their absence is not a removal.
    pub(crate) fn without_rejected_entries(mut self, program: &Map) -> Self {
        if self.source == Source::Import && self.inputs.is_some() {
            self.inputs = Some(self.engine_inputs(program));
        }
        self
    }

    /// The inputs to return from a read. Those of an import become a program, so they lack the entries that an update
    /// rejects, except for those in the engine's `current` inputs.
    pub fn engine_inputs(&self, current: &Map) -> Map {
        let mut inputs = self.inputs.clone().unwrap_or_default();
        if self.source == Source::Import {
            rejected_entries::omit_from_import(self.resource_type.resource, &mut inputs, current);
        }
        inputs
    }

    /// Narrows imported inputs to those that the program takes over. Returns no [`Adoption`] if there is no unclaimed
    /// import, or if the entries that the program omits count as removals.
    pub(crate) fn claimed_by(mut self, news: &Map) -> (Self, Option<Adoption>) {
        let Some(imported) = self.inputs.as_ref().filter(|_| self.source == Source::Import) else {
            return (self, None);
        };
        let listed = self.listed(news, imported).into_owned();
        let omits_entries = self.ownership.claim(self.resource_type, imported, news);
        let mut adoption = Adoption::of_import(self.resource_type, &listed, &self.listed(news, &self.outputs), news);
        let claimed = std::mem::take(&mut adoption.inputs);
        let source = Source::ClaimedImport;
        // A program that repeats every imported property is the code that `pulumi import` printed. That code had every
        // entry of its lists and maps too, so the user has removed those that are missing, unless AWS adds its own.
        let is_extended = |name: &String| writes::is_extended(self.resource_type.cfn_type(), name);
        if adoption.gap == Gap::Entries && !adoption.unmanaged.iter().any(is_extended) {
            let last_write = LastWrite::default().with_tentative(self.resource_type, &claimed, &self.outputs);
            return (Self { source, inputs: Some(listed), last_write: Some(last_write), ..self }, None);
        }
        if omits_entries {
            adoption.gap = adoption.gap.max(Gap::Entries);
        }
        let last_write = Some(LastWrite::capture(self.resource_type, &claimed, &self.outputs));
        (Self { source, inputs: Some(claimed), last_write, ..self }, Some(adoption))
    }

    /// The open request has ended, or AWS no longer reports it.
    pub(crate) fn request_ended(mut self, succeeded: bool) -> Self {
        self.pending.request = None;
        if self.pending.creation == Creation::Open {
            self.pending.creation = if succeeded { Creation::Unread } else { Creation::Failed };
        }
        self
    }

    /// The handler has reported the failure, so the create was not merely canceled or abandoned.
    pub(crate) fn handler_failed(mut self) -> Self {
        self.pending.is_irreparable =
            self.creation() == Creation::Failed && writes::is_irreparable(self.resource_type.cfn_type());
        self
    }

    /// A refresh did not find a resource whose create is [`Creation::Unread`].
    pub(crate) fn not_found(mut self) -> Self {
        self.pending.is_missing = true;
        self
    }

    /// Makes the next update compare every input with AWS, as is needed after a failed create of the Go provider, which
    /// the state does not show.
    pub fn with_unknown_failure(mut self) -> Self {
        self.expected = self.inputs.clone().unwrap_or_default();
        self.pending.sent = Some(Outline::default());
        self
    }

    /// Derives a missing record of AWS's form once, instead of at each use.
    pub(crate) fn with_last_write(mut self) -> Self {
        if self.last_write.is_none() && self.creation() == Creation::Complete {
            self.last_write = Some(self.last_write(&self.outputs));
        }
        self
    }

    /// Notes that every entry of a shared list in the inputs is the program's.
    pub fn with_verified_entries(mut self) -> Self {
        self.ownership.verify_all(self.resource_type);
        self
    }

    /// A read replaces the outputs and corrects the inputs. An open or failed create and unsent values stay unsettled.
    ///
    /// Also returns the paths of the immutable inputs that AWS has changed. They keep the program's value.
    pub fn refreshed(mut self, live: Map) -> (Self, Refreshed, Vec<String>) {
        self = self.with_new_attributes(&live).unwrap_or(self);
        let masked = self.awaits_restore().then(|| self.masked_inputs(&live)).flatten();
        let mut live = self.marked(live);
        let none = Map::new();
        let inputs = self.inputs.as_ref().unwrap_or(&none);
        echoes::mark(self.resource_type.cfn_type(), inputs, &mut live);
        if let Some(sent) = &self.pending.sent {
            echoes::mark_sent(self.resource_type.cfn_type(), sent, &mut live);
        }

        let last_write = self.last_write(&live).without_resolved(self.resource_type, &self.listed(inputs, &live));
        let mut refreshed = self.compare(&last_write, &live);
        // A value that an earlier run's create has set is another program's, so it must cause a replacement.
        let drifted = refreshed.inputs.clone();
        let kept = match self.creation() != Creation::Complete && self.pending.sent.is_some() {
            true => Vec::new(),
            false => immutable::keep(inputs, &mut refreshed.inputs, self.resource_type),
        };
        // The absence of a kept value is drift in later refreshes too.
        let mut expected = if kept.is_empty() { Map::new() } else { self.returned(&live) };
        expected.extend(self.expected.clone());
        expected.retain(|name, _| drifted.get(name) != refreshed.inputs.get(name));
        let ownership = self.observed(&live).refreshed(self.resource_type, &mut refreshed.inputs, &live);
        let creation = match self.pending.creation {
            Creation::Complete | Creation::Unread => Creation::Complete,
            Creation::Open | Creation::Failed => Creation::Failed,
        };
        let source = if self.source == Source::Engine { Source::Program } else { self.source };
        let pending = Pending { creation, is_irreparable: self.is_irreparable(), sent: masked, ..Pending::default() };
        let (unapplied, program_values) = (Vec::new(), self.program_values_after(&refreshed.inputs));
        let (last_write, guarded) = (Some(last_write), self.guarded_inputs());
        let state =
            Self { source, last_write, expected, unapplied, program_values, guarded, pending, ownership, ..self };
        (state.with_read(std::mem::take(&mut refreshed.inputs), live), refreshed, kept)
    }

    /// An update succeeded, or had nothing to send, and `after` was read afterward.
    pub(crate) fn updated(&self, write: Write<'_>, mut after: Map) -> Self {
        let Write { old, new, .. } = write;
        let live = &*masks::filled(old, write.live, self.object());
        let write = Write { live, ..write };
        masks::fill(new, &mut after, self.object());
        let mut state = Self::new(self.resource_type, new.clone(), after.clone());
        // Under `ignoreChanges`, an unchanged input is the state's and not the program's.
        state.guarded = self.guarded.iter().filter(|name| old.get(*name) == new.get(*name)).cloned().collect();
        let may_have_drifted = |state: &Self, name: &str| {
            (state.is_text(name) || state.guarded.contains(name)) && old.get(name) == new.get(name)
        };
        state = state.with_searched_outputs(&self.outputs, may_have_drifted);
        secrets::mark_former(old, &self.outputs, new, &mut state.outputs);
        secrets::mark(&state.outputs, &mut after, self.object());

        // Changing a value that was removed in AWS adds it, so the read must return it.
        let (mut remaining, returned) = (old.clone(), self.returned(live));
        remaining.retain(|name, input| {
            live.contains_key(name) || !returned.contains_key(name) || new.get(name) == Some(input)
        });

        let ownership = self.observed(live).updated(self.resource_type, write, &after);
        let mut reads = (self.listed(old, live), ownership.listed(self.resource_type, new, &after));
        // An unlisted entry that has stayed is not part of AWS's form, so the next refresh reports it.
        let carried = self.unlisted(old, new, live);
        if !carried.is_empty() {
            unlisted::remove(&carried, live, reads.0.to_mut(), self.object());
            unlisted::remove(&carried, live, reads.1.to_mut(), self.object());
        }

        let invalidated = substitutions::invalidated(self.resource_type.resource, old, new, |_| true);
        let previous = invalidated.as_ref().unwrap_or(old);
        let last_write = self
            .last_write(live)
            .updated(self.resource_type, previous, new, &reads.0, &reads.1, self.is_from_go_provider())
            .with_new_attributes(self.resource_type, new, live, &after)
            .with_survivors(&self.removal(write, &after));
        let mut state = Self {
            last_write: Some(last_write),
            ownership,
            expected: expected::after_write(&remaining, new, &returned, &after, self.object()),
            origins: self.origins(live, old).follow(self.object(), (live, &state.outputs), new, Cause::OurWrite),
            created_at: self.created_at,
            default_tags: self.default_tags.clone(),
            ..state
        };

        if !self.unapplied.is_empty() {
            let confirmed = state.applied(&state.outputs);
            let holds = |path: PropertyPath| {
                let outer = unapplied_writes::outside_lists(&path);
                let input = value_at(new, &outer);
                // An edit of a list sends all of it, and may shift the indexes.
                let is_addressable = outer == path || is_equal(value_at(old, &outer), input);
                is_addressable && !is_equal(input, value_at(&confirmed, &outer))
            };
            state.unapplied = self.still_unapplied(&[live, &after]);
            state.unapplied.retain(|path| PropertyPath::parse(path).is_ok_and(holds));
        }
        state
    }

    /// Records the engine's inputs after an update that sent live values at ignored paths or in untouched items.
    pub(crate) fn with_inputs(mut self, inputs: &Map) -> Self {
        let live = self.outputs.clone();
        if let Some(sent) = &self.inputs {
            let dropped = expected::with_dropped(inputs, sent, self.returned(&live), self.object());
            self.expected.extend(dropped);
        }
        self.with_read(inputs.clone(), live)
    }

    /// An update failed or was interrupted, and any part of it may be applied. `request` is its token if it may still run.
    pub(crate) fn update_failed(&self, write: Write<'_>, mut after: Map, request: Option<String>) -> Self {
        let Write { old, new, .. } = write;
        let object = self.object();
        let unsent = match &self.unsent {
            Some(all) if all.is_empty() => self.unsent.clone(),
            earlier => {
                let mut names = self.hidden_changes(write);
                names.extend(earlier.iter().flatten().cloned());
                Some(names).filter(|names| !names.is_empty())
            }
        };
        let live = &*masks::filled(old, write.live, object);
        let write = Write { live, ..write };
        masks::fill(old, &mut after, object);

        let changed = write.changed();
        let mut sent = Outline::of_edit(old, new, self.resource_type);
        if let (Some(earlier), Creation::Complete) = (&self.pending.sent, self.creation()) {
            sent = sent.union(earlier);
        }

        // The update may have applied values that are secret only in the new inputs.
        secrets::mark(new, &mut after, object);
        echoes::mark(self.resource_type.cfn_type(), new, &mut after);
        secrets::mark_former(old, &self.outputs, old, &mut after);
        self.known(new).mark_new(&mut after, |_| true);

        let mut inputs = old.clone();
        sent.claim(&mut inputs, &self.listed(old, &after), live, self.resource_type);
        let mut rewritten = changed.clone();
        rewritten.retain(|name, _| !is_equal(live.get(name), after.get(name)));

        let creation = if self.creation() == Creation::Unread { Creation::Complete } else { self.creation() };
        let is_generated = self.pending.is_generated;
        let state = Self {
            source: if self.source == Source::Engine { Source::ClaimedImport } else { self.source },
            last_write: Some(self.last_write(live).with_tentative(self.resource_type, &rewritten, &after)),
            expected: expected::after_write(old, old, &self.returned(live), &after, object),
            pending: Pending { creation, is_generated, request, sent: Some(sent), ..Pending::default() },
            unsent,
            unapplied: self.still_unapplied(&[live, &after]),
            ownership: self.observed(live).update_failed(self.resource_type, write, &after),
            ..self.clone()
        };
        state.with_read(inputs, after)
    }

    /// Records whether the stored read may precede the end of the failed update.
    pub(crate) fn with_unknown_end(mut self, is_unknown: bool) -> Self {
        self.pending.is_running = is_unknown && self.pending.request.is_none();
        self
    }

    /// Whether a refresh could not find out by itself what a failed update has applied.
    pub(crate) fn must_remember(&self, write: Write<'_>) -> bool {
        !self.hidden_changes(write).is_empty()
            || write.adds_shared_entries(self.resource_type)
            || Outline::of(&write.changed(), self.object()).exceeds(write.old)
    }

    /// The top-level inputs in which the update changes a write-only or masked value.
    fn hidden_changes(&self, write: Write<'_>) -> BTreeSet<String> {
        let object = self.object();
        let mut changed = write.changed();
        changed.retain(|name, value| object.member(name).1.touches(value, Mark::WriteOnly));
        let [before, after] = [write.old, write.new].map(|inputs| masks::filled(inputs, write.live, object));
        let masked = before.iter().filter(|(name, value)| after.get(*name) != Some(value));
        changed.into_keys().chain(masked.map(|(name, _)| name.clone())).collect()
    }

    fn with_read(self, mut inputs: Map, mut live: Map) -> Self {
        complete_read(&mut inputs, &mut live, self.resource_type);
        self.ownership.mark_foreign(self.resource_type, &inputs, &mut live);
        let state = Self { origins: self.origins(&live, &inputs), inputs: Some(inputs), outputs: live, ..self };
        // An earlier provider may have stored a credential in clear, so the previous read excuses nothing.
        Self { drift_note: None, ..state }.with_searched_outputs(&Map::new(), |state, name| !state.is_text(name))
    }
}

impl Write<'_> {
    /// The top-level inputs that the update adds or changes.
    fn changed(self) -> Map {
        let changed = self.new.iter().filter(|(name, value)| self.old.get(*name) != Some(value));
        changed.map(|(name, value)| (name.clone(), value.clone())).collect()
    }
}
