//! Keeps the changes that a drift job reports out of the outputs, until a plain refresh accepts them.
//!
//! No input shows such a change: it is in an [omitted](crate::state::omitted) property, or it is a new entry of a shared list
//! that grants access. Only a comparison with the stored outputs does, so a deployment must not store it.
//!
//! A refresh cannot know whether a deployment follows. It stores its read, with a note of its run and of the former values.
//! An update in the same run puts those back. In any later run the note means nothing.

use std::borrow::Cow;
use std::collections::BTreeSet;

use metadata::view::Resource;
use value::{Map, Value};

use super::{Creation, StoredState};
use crate::model::dynamic_type;
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::place::unsecret_mut;
use crate::model::resource_type::ResourceType;
use crate::state::entry::DriftNote;
use crate::state::omitted::{self, Change};
use crate::state::origins::Cause;
use crate::state::reads::value_at;
use crate::state::shared_lists::{NewEntry, Reads};

#[derive(Default)]
pub(crate) struct Unaccepted {
    pub(crate) values: Vec<Change>,
    pub(crate) entries: Vec<NewEntry>,
}

impl Unaccepted {
    pub(crate) fn is_empty(&self) -> bool {
        self.values.is_empty() && self.entries.is_empty()
    }

    /// The paths of the values, and the names of the lists.
    pub(crate) fn paths(&self) -> BTreeSet<String> {
        let values = self.values.iter().map(|change| change.path().to_string());
        values.chain(self.entries.iter().map(|entry| entry.name.clone())).collect()
    }

    /// A path to one entry, or to a part of each, does not cover a new entry.
    pub(crate) fn outside(mut self, ignored: &IgnoreChanges) -> Self {
        self.values.retain(|change| !ignored.covers_value(&change.path(), None));
        self.entries.retain(|entry| !ignored.covers(&entry.name) && !ignored.lists_entries_of(&entry.name));
        self
    }
}

impl StoredState {
    /// The changes in `live` since the outputs were last accepted. `run` selects the note that still counts.
    /// For `watched`, see [`crate::Lifecycle::watching`].
    pub(crate) fn unaccepted(
        &self,
        watched: Option<Resource>,
        program: &Map,
        live: &Map,
        run: Option<&str>,
    ) -> Unaccepted {
        let mut earlier = Cow::Borrowed(&self.outputs);
        if let Some(former) = run.and_then(|run| self.former_outputs(run)) {
            earlier.to_mut().extend(former.clone());
        }

        let reads = Reads { earlier: &earlier, live };
        let watched = watched.filter(|_| reads.earlier != live).and_then(|it| dynamic_type::with_cfn_names(it).ok());
        let resource = watched.unwrap_or(self.resource_type.resource);
        let mut values = omitted::changes(ResourceType { resource, ..self.resource_type }, program, reads);
        let mut entries = self.ownership.new_access(self.resource_type, program, reads);
        // These differences may be the effects of our own unfinished write.
        values.retain(|change| !self.may_still_change(change.name()));
        entries.retain(|entry| self.creation() == Creation::Complete && !self.ownership.holds(entry));
        Unaccepted { values, entries }
    }

    /// The note for the state that replaces this one.
    pub(crate) fn drift_note(&self, changes: &Unaccepted, run: String) -> Option<DriftNote> {
        let names = changes.values.iter().map(Change::name).chain(changes.entries.iter().map(|it| it.name.as_str()));
        let former = names.map(|name| (name.to_owned(), self.outputs.get(name).cloned().unwrap_or_default()));
        (!changes.is_empty()).then(|| DriftNote { run, former: former.collect() })
    }

    pub(crate) fn with_drift_note(self, drift_note: Option<DriftNote>) -> Self {
        Self { drift_note, ..self }
    }

    /// Takes the changes that the read `before` a write had out of the outputs. The effects of that write stay.
    pub(crate) fn without_changes(self, changes: &Unaccepted, before: &Map) -> Self {
        if changes.is_empty() {
            return self;
        }
        let mut outputs = self.outputs.clone();
        for change in &changes.values {
            let is_untouched = match [before, &self.outputs].map(|read| value_at(read, &change.path())) {
                [Some(before), Some(after)] => change.is_same(before, after),
                [before, after] => before == after,
            };
            if is_untouched {
                change.undo(&mut outputs);
            }
        }
        for entries in changes.entries.chunk_by(|one, other| one.name == other.name) {
            let (list, ids) = (entries[0].list, BTreeSet::from_iter(entries.iter().map(|entry| entry.id.as_str())));
            if let Some(Value::Array(items)) = outputs.get_mut(&entries[0].name).map(unsecret_mut) {
                items.retain(|item| !ids.contains(list.key(item).id()));
            }
        }

        // The origins are those of the true read, at the indexes of the entries that are left.
        let inputs = self.inputs.clone().unwrap_or_default();
        let origins = self.origins.follow(self.object(), (&self.outputs, &outputs), &inputs, Cause::Unknown);
        Self { outputs, origins, ..self }
    }
}
