//! The effects of writes and reads on [`Ownership`].

use std::collections::BTreeSet;

use value::Map;

use super::pairing::{Digests, Pairing};
use super::{Compared, Ownership, is_first_set};
use crate::model::resource_type::ResourceType;
use crate::model::shared_lists::{self, Key};
use crate::state::stored::Write;

impl Ownership {
    /// The record after a create from `inputs`.
    pub(crate) fn created(resource_type: ResourceType, inputs: &Map, live: &Map) -> Self {
        Self::default().updated(resource_type, Write { old: &Map::new(), new: inputs, live: &Map::new() }, live)
    }

    /// The record after a create that may not have removed AWS's own entries. If an earlier run sent other inputs, every
    /// entry of the lists that it set is the program's.
    pub(crate) fn create_failed(resource_type: ResourceType, inputs: &Map, live: &Map, had_other_inputs: bool) -> Self {
        let mut record = Self::created(resource_type, inputs, live);
        for list in shared_lists::of(resource_type.cfn_type()).filter(|list| list.is_set(inputs)) {
            let mut held = list.keys(list.entries(live).filter(|_| had_other_inputs).unwrap_or_default());
            held.extend(list.default_keys());
            record.notes(list).held = Digests::of(held.iter().map(Key::id));
        }
        record
    }

    /// The record after a successful update.
    pub(crate) fn updated(&self, resource_type: ResourceType, write: Write<'_>, after: &Map) -> Self {
        let mut record = self.with_resolved(resource_type, write, after);
        for list in shared_lists::of(resource_type.cfn_type()) {
            let (Some(split), Some(old), Some(new)) = (
                self.split(list, write.old, write.new, write.live),
                self.compare(list, write.old, write.live),
                record.compare(list, write.new, after),
            ) else {
                record.0.remove(list.path);
                continue;
            };
            let written = old.pairing.live.iter().enumerate().filter(|(at, _)| !split.carried.contains(at));
            let written: BTreeSet<&str> = written.map(|(_, key)| key.id()).collect();
            let held = new.unlisted(|id| written.contains(id) || old.notes.held.contains(id));
            let suspects = new.unlisted(|id| old.notes.suspects.contains(id));
            // Under `ignoreChanges`, an unchanged list is the state's and not the program's.
            let verified = !new.listed.is_empty() && (old.notes.verified || old.pairing.listed != new.pairing.listed);
            let notes = record.notes(list);
            (notes.verified, notes.held, notes.suspects) = (verified, held, suspects);
        }
        record
    }

    /// The record after an update of which any part may be applied, now or later.
    pub(crate) fn update_failed(&self, resource_type: ResourceType, write: Write<'_>, after: &Map) -> Self {
        let mut record = self.with_resolved(resource_type, write, after);
        for Compared { list, pairing, .. } in self.compare_all(resource_type, write.new, write.live) {
            // An entry that was there before stays foreign if the program is reverted.
            let (before, default) = (pairing.live_ids(), list.default_keys());
            let now = record.compare(list, write.new, after).map(|now| now.pairing);
            let loose = now.iter().flat_map(|now| now.loose.iter().map(|at| &now.live[*at]));
            let sent = pairing.listed.iter().chain(loose).map(Key::id).filter(|id| !before.contains(id));
            let default = default.iter().filter(|_| is_first_set(list, write.old, write.new));
            let notes = record.notes(list);
            notes.held.0.append(&mut Digests::of(sent.chain(default.map(Key::id))).0);
            notes.verified |= is_first_set(list, write.old, write.new);
        }
        record
    }

    /// Notes the loose matches after a write: those that were certain before it, and those that it added.
    fn with_resolved(&self, resource_type: ResourceType, write: Write<'_>, after: &Map) -> Self {
        let mut record = self.clone();
        for old in self.compare_all(resource_type, write.old, write.live) {
            let list = old.list;
            let (Some(listed), Some(live)) = (list.entries(write.new), list.entries(after)) else { continue };
            let own = old.pairing.certain();
            let others = old.pairing.live.iter().enumerate().filter(|(at, _)| !own.contains(at));
            let others: BTreeSet<&str> = others.map(|(_, key)| key.id()).collect();
            let candidates: Vec<_> =
                live.iter().filter(|entry| !others.contains(list.key(entry).id())).cloned().collect();
            let mut resolved = Digests::default();
            // A failed update leaves the old inputs in the state.
            for listed in [listed, old.listed] {
                let pairing = Pairing::new(list, listed, &candidates, &Digests::default());
                let keys = pairing.loose.iter().map(|at| &pairing.live[*at]);
                resolved.0.append(&mut Digests::of(keys.flat_map(|key| [key.id(), key.base.as_str()])).0);
            }
            record.notes(list).resolved = resolved;
        }
        record
    }

    /// Notes the foreign entries that appeared between two reads, if a listed entry vanished between them.
    ///
    /// For example, someone widens a rule from `10.0.0.0/8` to `0.0.0.0/0`. If a read falls between the removal and the
    /// addition, the wide rule is only a new entry, which is reported once. Conversely, a separate resource's rule that
    /// appears at the same time is noted too. Removing `suspects` from the output `__shared` dismisses that warning.
    pub(crate) fn observed(&self, resource_type: ResourceType, inputs: &Map, earlier: &Map, live: &Map) -> Self {
        let mut record = self.clone();
        for now in self.compare_all(resource_type, inputs, live) {
            let Some(then) = self.compare(now.list, inputs, earlier).map(|then| then.pairing) else { continue };
            if then.partners.iter().zip(&now.pairing.partners).any(|(then, now)| then.is_some() && now.is_none()) {
                let known = then.live_ids();
                record.notes(now.list).suspects.0.append(&mut now.unlisted(|id| !known.contains(id)).0);
            }
        }
        record
    }

    /// The record after a refresh, whose `inputs` have the held entries. If the type's lists are exclusive, those that the
    /// program sets gain the foreign entries too, so that the plan shows their removal.
    ///
    /// An entry that appears between the refresh and the update therefore stays until the next refresh. The entry of a
    /// separate resource is removed too, and again each time that Pulumi has created it anew.
    pub(crate) fn refreshed(&self, resource_type: ResourceType, inputs: &mut Map, live: &Map) -> Self {
        let mut record = self.clone();
        let is_exclusive = resource_type.tags.has_exclusive_lists(resource_type.cfn_type());
        for list in shared_lists::of(resource_type.cfn_type()) {
            let has_foreign = is_exclusive && list.is_set(inputs) && self.add_foreign(list, inputs, live, |_| true);
            let suspects =
                self.compare(list, inputs, live).map(|now| now.unlisted(|id| now.notes.suspects.contains(id)));
            let notes = record.notes(list);
            notes.verified &= !has_foreign;
            (notes.held, notes.suspects) = (Digests::default(), suspects.unwrap_or_default());
        }
        record
    }

    /// Notes that a program has chosen among the imported entries, and returns whether it omits any.
    pub(crate) fn claim(&mut self, resource_type: ResourceType, imported: &Map, news: &Map) -> bool {
        let compared = self.compare_all(resource_type, news, imported);
        let narrowed: Vec<_> =
            compared.iter().filter(|it| !it.pairing.foreign().is_empty()).map(|it| it.list).collect();
        narrowed.iter().for_each(|list| self.notes(list).verified = true);
        !narrowed.is_empty()
    }

    /// Notes that the inputs come from a program, because their engine has no refresh.
    pub(crate) fn verify_all(&mut self, resource_type: ResourceType) {
        shared_lists::of(resource_type.cfn_type()).for_each(|list| self.notes(list).verified = true);
    }
}

impl Write<'_> {
    /// Whether the update adds an entry to a shared list, which a later read could not tell from a foreign one.
    pub(crate) fn adds_shared_entries(self, resource_type: ResourceType) -> bool {
        let record = Ownership::default();
        record.compare_all(resource_type, self.new, self.live).iter().any(|new| new.pairing.partners.contains(&None))
    }
}

impl Compared<'_> {
    /// The chosen live entries among those that the inputs do not list.
    fn unlisted(&self, chooses: impl Fn(&str) -> bool) -> Digests {
        Digests::of(self.pairing.foreign().into_iter().map(|at| self.pairing.live[at].id()).filter(|id| chooses(id)))
    }
}
