//! Interprets a read by what the state knows: which inputs it shows to be applied, and what is AWS's or someone else's.

use std::borrow::Cow;

use value::{Map, PropertyPath};

use super::{Creation, Source, StoredState};
use crate::model::tags;
use crate::state::confirmable::{add_missing, confirmable};
use crate::state::last_write::LastWrite;
use crate::state::origins::Origins;
use crate::state::outline::Outline;
use crate::state::refresh::{Refreshed, refresh};
use crate::state::shared_lists::Ownership;
use crate::state::unlisted::{self, Unlisted, Versions};
use crate::state::{expected, formats, immutable, masks, secrets, unapplied_writes};

/// The reads so far, with respect to the stored inputs.
pub(crate) struct Evidence {
    /// The values that a read has returned, or should have returned.
    pub(crate) returned: Map,
    /// AWS's confirmed form of the inputs, where it differs.
    pub(crate) form: Map,
    /// The forms that may contain drift.
    pub(crate) tentative_form: Map,
    /// The paths of the values that AWS did not apply in one of our writes, and that have not moved since.
    unapplied: Vec<PropertyPath>,
}

impl Evidence {
    /// Whether AWS did not apply the value at `path`, or one around it.
    pub(crate) fn was_unapplied(&self, path: &PropertyPath) -> bool {
        self.unapplied.iter().any(|unapplied| unapplied.contains(path))
    }

    /// The same, or a value inside it.
    pub(crate) fn has_unapplied_part(&self, path: &PropertyPath) -> bool {
        self.was_unapplied(path) || self.unapplied.iter().any(|unapplied| path.contains(unapplied))
    }
}

impl StoredState {
    /// `live` and the result lack the foreign entries of shared lists.
    pub(crate) fn evidence(&self, live: &Map) -> Evidence {
        let (form, tentative_form) = self.last_write(live).into_forms();
        let unapplied = unapplied_writes::parsed(&self.still_unapplied(&[live]));
        let returned = self.listed(self.inputs.as_ref().unwrap_or(&Map::new()), &self.returned(live)).into_owned();
        Evidence { returned, form, tentative_form, unapplied }
    }

    /// The marks of the unapplied values that have not moved in any of these later reads.
    pub(super) fn still_unapplied(&self, reads: &[&Map]) -> Vec<String> {
        let Some(inputs) = self.inputs.as_ref().filter(|_| !self.unapplied.is_empty()) else { return Vec::new() };
        let earlier = self.listed(inputs, &self.outputs);
        reads.iter().fold(self.unapplied.clone(), |marks, read| {
            let read = masks::filled(inputs, read, self.object());
            unapplied_writes::follow(&marks, inputs, (&earlier, &self.listed(inputs, &read)), self.object())
        })
    }

    /// Whether a failed or unfinished write of ours may have changed a top-level property since the stored read.
    pub(crate) fn may_still_change(&self, name: &str) -> bool {
        self.creation() != Creation::Complete || self.pending.sent.as_ref().is_some_and(|sent| sent.has(name))
    }

    /// Whether the record of a failed update has the keys that it changed in this top-level input.
    pub(crate) fn knows_sent_keys(&self, name: &str) -> bool {
        self.creation() == Creation::Complete && self.pending.sent.as_ref().is_some_and(|sent| sent.has_parts(name))
    }

    /// The entries of `live` that an update from `olds` to `news` has in neither.
    pub(crate) fn unlisted(&self, olds: &Map, news: &Map, live: &Map) -> Vec<Unlisted> {
        if !live.iter().any(|(name, live)| unlisted::may_have_any([olds.get(name), news.get(name)], live)) {
            return Vec::new();
        }
        let (form, tentative) = self.last_write(live).into_forms();
        let versions = Versions {
            old: Some(olds),
            new: Some(news),
            stored: Some(&self.outputs),
            form: Some(&form),
            tentative: Some(&tentative),
            origins: &self.origins,
        };
        unlisted::find(self.resource_type, &versions, &masks::filled(olds, live, self.object()), || self.drifted(live))
    }

    /// The inputs that `live` shows to be applied: what a refresh would store, but after a failed update only at the
    /// paths that it changed. Any other difference is drift, which takes a refresh to show.
    pub(crate) fn applied(&self, live: &Map) -> Map {
        let mut drifted = self.drifted(live);
        let Some(inputs) = &self.inputs else { return drifted };
        immutable::keep(inputs, &mut drifted, self.resource_type);
        match self.pending.sent.as_ref().filter(|sent| **sent != Outline::default()) {
            Some(sent) if self.creation() == Creation::Complete => {
                sent.overlay(inputs.clone(), &drifted, self.resource_type.resource)
            }
            _ => drifted,
        }
    }

    /// The inputs with all the drift in `live`, also that of immutable values.
    pub(crate) fn drifted(&self, live: &Map) -> Map {
        let live = self.marked(live.clone());
        self.compare(&self.last_write(&live), &live).inputs
    }

    /// `applied` with the drift in `live` that cannot be AWS's own answer to a write.
    pub(crate) fn with_certain_drift<'m>(&self, applied: &'m Map, live: &Map) -> Cow<'m, Map> {
        let is_repeated = applied.iter().all(|(name, input)| live.get(name) == Some(input));
        let has_unknown_failure = self.pending.sent == Some(Outline::default());
        if is_repeated || has_unknown_failure || self.creation() != Creation::Complete {
            return Cow::Borrowed(applied);
        }

        let Evidence { tentative_form, unapplied, .. } = self.evidence(live);
        let mut drifted = self.drifted(live);
        for (name, input) in applied {
            let property = PropertyPath::new().join(name.as_str());
            let is_unapplied = unapplied.iter().any(|path| property.contains(path));
            if tentative_form.contains_key(name) || is_unapplied || self.may_still_change(name) {
                drifted.insert(name.clone(), input.clone());
            }
        }
        Cow::Owned(drifted)
    }

    /// Whether someone is known to have set a value in this top-level property.
    pub(crate) fn has_foreign_value(&self, name: &str) -> bool {
        matches!(self.origins.part(name), Origins::Parts(_))
    }

    /// AWS's form of the inputs. `live` matters only while the create is not complete.
    pub(crate) fn last_write(&self, live: &Map) -> LastWrite {
        let Some(inputs) = &self.inputs else { return LastWrite::default() };
        let recorded = self.last_write.clone();
        if self.creation() == Creation::Complete {
            let implied = || LastWrite::implied(self.resource_type, inputs, &self.outputs);
            return recorded.or_else(|| (self.source != Source::Engine).then(implied)).unwrap_or_default();
        }
        let mut live = live.clone();
        secrets::mark(inputs, &mut live, self.object());
        match self.creation() {
            Creation::Unread => LastWrite::implied(self.resource_type, inputs, &live),
            _ => recorded.unwrap_or_default().with_tentative(self.resource_type, inputs, &live),
        }
    }

    pub(super) fn compare(&self, last_write: &LastWrite, live: &Map) -> Refreshed {
        let mut inputs = self.inputs.clone().unwrap_or_default();
        if let Some(sent) = &self.pending.sent {
            let listed = self.listed(&inputs, live);
            sent.claim(&mut inputs, &listed, &self.outputs, self.resource_type);
        }
        let live = masks::resolved(&inputs, live, self.object());
        let live = &*formats::as_written(self.resource_type.resource, &inputs, &live);
        let (translated, returned) = (last_write.translate(self.resource_type, live), self.returned(live));
        let now = self.listed(&inputs, &translated);
        let earlier = (*translated != returned).then(|| self.listed(&inputs, &returned));
        let mut refreshed = refresh(self.resource_type, &inputs, &now, earlier.as_ref().unwrap_or(&now));
        tags::service::remove_unless_set(self.resource_type.resource, &mut refreshed.inputs, &inputs);
        self.ownership.add_held(self.resource_type, &mut refreshed.inputs, live);
        refreshed
    }

    /// Returns a read without the entries of shared lists that `inputs` lacks.
    pub(crate) fn listed<'m>(&self, inputs: &Map, read: &'m Map) -> Cow<'m, Map> {
        self.ownership.listed(self.resource_type, inputs, read)
    }

    /// The ownership of shared lists after a new read. After a failed write, a missing entry may be that write's effect.
    pub(crate) fn observed(&self, live: &Map) -> Ownership {
        match self.inputs.as_ref().filter(|_| !self.has_pending_write()) {
            Some(inputs) => self.ownership.observed(self.resource_type, inputs, &self.outputs, live),
            None => self.ownership.clone(),
        }
    }

    /// The values that AWS is known or expected to return. An input that is absent from `live` is drift only if it is
    /// among them, because AWS never returns some values that it has applied.
    pub(super) fn returned(&self, live: &Map) -> Map {
        let none = Map::new();
        let inputs = self.inputs.as_ref().unwrap_or(&none);
        match self.creation() {
            Creation::Complete => {
                let mut returned = self.expected.clone();
                add_missing(self.outputs.clone(), &mut returned);
                returned
            }
            _ if !self.object().marks().updatable() => none,
            Creation::Unread => expected::after_create(inputs, live, self.object()),
            Creation::Open | Creation::Failed => confirmable(inputs, self.object()),
        }
    }

    /// [`Self::returned`], without the inputs that are expected only because a create may have failed to apply them.
    pub(crate) fn known_to_be_returned(&self) -> Map {
        if self.creation() != Creation::Complete || self.pending.sent == Some(Outline::default()) {
            return self.outputs.clone();
        }
        self.returned(&self.outputs)
    }
}
