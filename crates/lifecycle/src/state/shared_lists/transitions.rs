//! The effects of writes and reads on [`Ownership`].
//!
//! An entry that the stored inputs lack is foreign, unless it is *held*. For example, a role lists the policy `logs`, and
//! another resource has attached `data`:
//!
//! | event | stored inputs | read | notes |
//! |---|---|---|---|
//! | an update adds `audit`, and fails | `[logs]` | `[logs, data, audit]` | `audit` is held; `data` was there before |
//! | a refresh | `[logs, audit]` | the same | none; a program without `audit` now plans its removal |
//! | someone renames `logs` to `old`, and a refresh follows | `[audit]` | `[old, data, audit]` | `old` is a suspect |
//! | the program lists `old`, and an update succeeds | `[audit, old]` | the same | none |
//!
//! Every write also notes which [loose matches](super::pairing) it has proven.

use value::{Map, Value};

use super::pairing::{Digests, Pairing};
use super::{Compared, Ownership, Split, is_first_set};
use crate::model::resource_type::ResourceType;
use crate::model::shared_lists::{self, Key, SharedList};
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
        let olds = self.compare_all(resource_type, write.old, write.live);
        let mut record = self.with_proven_matches(&olds, write.new, after);
        for list in shared_lists::of(resource_type.cfn_type()) {
            let old = olds.iter().find(|old| old.list.path == list.path);
            let split = old.and_then(|old| self.split_compared(old, write));
            let (Some(old), Some(split), Some(new)) = (old, split, record.compare(list, write.new, after)) else {
                record.0.remove(list.path);
                continue;
            };

            let verified = new.comes_from_program(old);
            let held = new.surviving_own_entries(old, &split);
            let suspects = new.remaining_suspects();
            let notes = record.notes(list);
            (notes.verified, notes.held, notes.suspects) = (verified, held, suspects);
        }
        record
    }

    /// The record after an update of which any part may be applied, now or later.
    pub(crate) fn update_failed(&self, resource_type: ResourceType, write: Write<'_>, after: &Map) -> Self {
        let olds = self.compare_all(resource_type, write.old, write.live);
        let mut record = self.with_proven_matches(&olds, write.new, after);
        for sent in self.compare_all(resource_type, write.new, write.live) {
            let list = sent.list;
            let added = sent.possibly_added(record.compare(list, write.new, after));
            let notes = record.notes(list);
            notes.held.add(added);

            // The update was to remove AWS's own entries too.
            if is_first_set(list, write.old, write.new) {
                notes.held.add(Digests::of(list.default_keys().iter().map(Key::id)));
                notes.verified = true;
            }
        }
        record
    }

    /// `olds` compares the old inputs with the read before the write.
    fn with_proven_matches(&self, olds: &[Compared<'_>], news: &Map, after: &Map) -> Self {
        let mut record = self.clone();
        for old in olds {
            if let (Some(new), Some(after)) = (old.list.entries(news), old.list.entries(after)) {
                record.notes(old.list).resolved = old.loose_matches_proven_by(new, after);
            }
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
        let has_changed = |list: &SharedList| list.entries(earlier) != list.entries(live);
        for now in self.compare_if(resource_type, inputs, live, has_changed) {
            if let Some(then) = self.compare(now.list, inputs, earlier)
                && now.has_lost_an_entry_since(&then)
            {
                record.notes(now.list).suspects.add(now.foreign_entries_since(&then));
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
        let is_exclusive = resource_type.has_exclusive_lists();
        for list in shared_lists::of(resource_type.cfn_type()) {
            let has_foreign = is_exclusive && list.is_set(inputs) && self.add_foreign(list, inputs, live, |_| true);
            let now = if self.has_suspects(list) { self.compare(list, inputs, live) } else { None };
            let suspects = now.map(|now| now.remaining_suspects());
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
    /// Whether the list of a successful update has only a program's entries. Under `ignoreChanges`, an unchanged list is
    /// the state's and not the program's.
    fn comes_from_program(&self, old: &Compared<'_>) -> bool {
        !self.listed.is_empty() && (old.notes.verified || old.pairing.listed != self.pairing.listed)
    }

    /// The entries that an update has left although the program dropped them: those that it did not carry, or were held.
    fn surviving_own_entries(&self, old: &Compared<'_>, split: &Split) -> Digests {
        let own = old.pairing.live_ids_except(&split.carried);
        self.unlisted(|id| own.contains(id) || old.notes.held.contains(id))
    }

    /// The suspects that are neither gone nor listed.
    fn remaining_suspects(&self) -> Digests {
        self.unlisted(|id| self.notes.suspects.contains(id))
    }

    /// The entries that a failed update of this list has sent, also as the read `after` it spells them. One that was there
    /// before does not count, so that it stays foreign if the program is reverted.
    fn possibly_added(&self, after: Option<Compared<'_>>) -> Digests {
        let existing = self.pairing.live_ids();
        let respelled = after.iter().flat_map(|after| after.pairing.loose_keys());
        Digests::of(self.pairing.listed.iter().chain(respelled).map(Key::id).filter(|id| !existing.contains(id)))
    }

    /// The ids and bases of the loose matches in the read `after` a write that replaces this list with `new`. Only an
    /// entry that was certainly the program's before the write, or that the write has added, can be one.
    fn loose_matches_proven_by(&self, new: &[Value], after: &[Value]) -> Digests {
        let others = self.pairing.live_ids_except(&self.pairing.certain());
        let candidates: Vec<_> = after.iter().filter(|it| !others.contains(self.list.key(it).id())).cloned().collect();

        let mut proven = Digests::default();
        // A failed update leaves the old inputs in the state.
        for listed in [new, self.listed] {
            let pairing = Pairing::new(self.list, listed, &candidates, &Digests::default());
            proven.add(Digests::of(pairing.loose_keys().flat_map(|key| [key.id(), key.base.as_str()])));
        }
        proven
    }

    fn has_lost_an_entry_since(&self, earlier: &Compared<'_>) -> bool {
        let mut partners = earlier.pairing.partners.iter().zip(&self.pairing.partners);
        partners.any(|(then, now)| then.is_some() && now.is_none())
    }

    fn foreign_entries_since(&self, earlier: &Compared<'_>) -> Digests {
        let known = earlier.pairing.live_ids();
        self.unlisted(|id| !known.contains(id))
    }

    /// The chosen live entries among those that the inputs do not list.
    fn unlisted(&self, chooses: impl Fn(&str) -> bool) -> Digests {
        Digests::of(self.pairing.foreign().into_iter().map(|at| self.pairing.live[at].id()).filter(|id| chooses(id)))
    }
}
