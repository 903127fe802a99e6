//! Finds the entries of shared lists to report after a read, an import or an update.
//!
//! An entry is *listed* if the inputs have it, *live* if a read has it, and *foreign* if it is live and matches no listed
//! one. Entries are passed around as indexes, into either `Compared::listed` or `Compared::live`.

use std::collections::BTreeSet;

use value::{Map, Value};

use super::{Compared, Ownership, is_first_set};
use crate::model::resource_type::ResourceType;
use crate::model::shared_lists::{self, Key, SharedList};
use crate::state::stored::Write;

/// Some entries of one list, described without secrets.
pub(crate) struct Finding {
    pub(crate) list: String,
    pub(crate) entries: Vec<String>,
}

/// An entry that grants access, and that someone else has added. It has no `Debug`, because its id may be secret.
pub(crate) struct NewEntry {
    pub(crate) list: &'static SharedList,
    /// The list's top-level property.
    pub(crate) name: String,
    /// The position in the live read.
    pub(crate) index: usize,
    pub(crate) id: String,
}

/// A kind of foreign entry.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Foreign {
    /// It appeared when a listed entry vanished.
    Suspect,
    /// The earlier read lacked it.
    New,
    /// The earlier read had it too.
    Known,
}

/// Two consecutive reads of a resource.
#[derive(Clone, Copy)]
pub(crate) struct Reads<'a> {
    pub(crate) earlier: &'a Map,
    pub(crate) live: &'a Map,
}

impl Ownership {
    /// The foreign entries of one kind in the live read.
    pub(crate) fn foreign(
        &self,
        resource_type: ResourceType,
        inputs: &Map,
        reads: Reads<'_>,
        kind: Foreign,
    ) -> Vec<Finding> {
        let mut findings = Vec::new();
        let may_have_any = |list: &SharedList| kind != Foreign::Suspect || self.has_suspects(list);
        for compared in self.compare_if(resource_type, inputs, reads.live, may_have_any) {
            let mut foreign = compared.pairing.foreign();
            if foreign.is_empty() {
                continue;
            }

            let earlier_keys = keys_in(compared.list, reads.earlier);
            let earlier_ids = ids_of(&earlier_keys);
            foreign.retain(|&at| compared.foreign_kind(at, &earlier_ids) == Some(kind));
            findings.extend(Finding::of(compared.list, reads.live, &foreign));
        }
        findings
    }

    /// The foreign entries that the earlier read lacked, in the lists that grant access and that the inputs set.
    pub(crate) fn new_access(&self, resource_type: ResourceType, inputs: &Map, reads: Reads<'_>) -> Vec<NewEntry> {
        let is_watched = |list: &SharedList| {
            list.grants_access() && list.is_set(inputs) && list.entries(reads.earlier) != list.entries(reads.live)
        };
        let mut entries = Vec::new();
        for Compared { list, live, pairing, .. } in self.compare_if(resource_type, inputs, reads.live, is_watched) {
            // An ambiguous match may have taken the new entry for the program's.
            let own = pairing.certain();
            let Some(name) = inputs.keys().find(|name| name.eq_ignore_ascii_case(list.path)) else { continue };
            if own.len() == live.len() {
                continue;
            }
            let earlier_keys = keys_in(list, reads.earlier);
            let earlier_ids = ids_of(&earlier_keys);
            for (index, key) in pairing.live.iter().enumerate() {
                if !own.contains(&index) && !earlier_ids.contains(key.id()) && has_data(&live[index]) {
                    entries.push(NewEntry { list, name: name.clone(), index, id: key.id().to_owned() });
                }
            }
        }
        entries
    }

    /// The imported entries that the program omits and that stay.
    pub(crate) fn omitted(&self, resource_type: ResourceType, imported: &Map, news: &Map) -> Vec<Finding> {
        // The imported inputs serve as the read, so the omitted entries are the foreign ones.
        let claimed = self.listed(resource_type, news, imported);

        let mut findings = Vec::new();
        for Compared { list, listed, live, pairing, .. } in self.compare_all(resource_type, news, imported) {
            let mut omitted = pairing.foreign();
            // AWS's default entries are expected while the program lists none, and removed when it first sets the list.
            if listed.is_empty() || is_first_set(list, &claimed, news) {
                omitted.retain(|&at| !list.is_default(&live[at]));
            }
            findings.extend(Finding::of(list, imported, &omitted));
        }
        findings
    }

    /// The entries that an update removes although they may have come from a refresh and not from the program.
    pub(crate) fn unverified(&self, resource_type: ResourceType, write: Write<'_>) -> Vec<Finding> {
        let lists = shared_lists::of(resource_type.cfn_type()).filter(|list| !self.is_verified(list));
        lists.filter_map(|list| Finding::of(list, write.old, &self.removed(list, write))).collect()
    }

    /// The indexes of the old entries that an update removes from AWS.
    pub(crate) fn removed(&self, list: &'static SharedList, write: Write<'_>) -> Vec<usize> {
        let [old, new] = [write.old, write.new].map(|inputs| self.compare(list, inputs, write.live));
        let Some((old, new)) = old.zip(new) else { return Vec::new() };

        // Dropping an entry removes nothing if AWS lacks it, or if the new inputs match it under another key.
        let still_listed = new.pairing.certain();
        let mut removed = old.dropped(write.new);
        removed.retain(|&at| old.pairing.partners[at].is_some_and(|live_at| !still_listed.contains(&live_at)));
        removed
    }

    /// AWS's own entries that an update removes by first setting their list. A separate resource can look the same.
    pub(crate) fn replaced_defaults(&self, resource_type: ResourceType, write: Write<'_>) -> Vec<Finding> {
        let mut findings = Vec::new();
        let is_new = |list: &SharedList| is_first_set(list, write.old, write.new);
        for new in self.compare_if(resource_type, write.new, write.live, is_new) {
            let mut defaults = new.pairing.foreign();
            defaults.retain(|&at| new.list.is_default(&new.live[at]));
            findings.extend(Finding::of(new.list, write.live, &defaults));
        }
        findings
    }

    /// The entries that the program dropped but that may stay in AWS, because they match no single live entry.
    pub(crate) fn unidentified(&self, resource_type: ResourceType, write: Write<'_>) -> Vec<Finding> {
        let mut findings = Vec::new();
        for old in self.compare_all(resource_type, write.old, write.live) {
            let Some(split) = self.split_compared(&old, write) else { continue };
            // A dropped entry can stay only as one of the live entries that the patch carries along.
            if split.carried.is_empty() {
                continue;
            }

            let mut unidentified = old.dropped(write.new);
            unidentified.retain(|&at| old.pairing.partners[at].is_none() || old.pairing.ambiguous.contains(&at));
            findings.extend(Finding::of(old.list, write.old, &unidentified));
        }
        findings
    }
}

impl Finding {
    /// Describes the entries at `indexes` of the list in `properties`. Returns `None` if none of them has data.
    fn of(list: &SharedList, properties: &Map, indexes: &[usize]) -> Option<Self> {
        let all = list.entries(properties)?;
        let is_secret = list.is_secret(properties);

        let mut entries = Vec::new();
        for &at in indexes {
            let entry = &all[at];
            if has_data(entry) {
                entries.push(if is_secret { "[secret]".to_owned() } else { list.label(entry) });
            }
        }

        if entries.is_empty() {
            return None;
        }
        Some(Self { list: list.name(), entries })
    }
}

impl Compared<'_> {
    /// Classifies a foreign entry. Returns `None` for a default entry of AWS while the program lists none.
    fn foreign_kind(&self, live_at: usize, earlier_ids: &BTreeSet<&str>) -> Option<Foreign> {
        let id = self.pairing.live[live_at].id();
        if self.notes.suspects.contains(id) {
            Some(Foreign::Suspect)
        } else if self.listed.is_empty() && self.list.is_default(&self.live[live_at]) {
            None
        } else if earlier_ids.contains(id) {
            Some(Foreign::Known)
        } else {
            Some(Foreign::New)
        }
    }

    /// The indexes of the listed entries that `news` lacks.
    fn dropped(&self, news: &Map) -> Vec<usize> {
        let new_keys = keys_in(self.list, news);
        let new_ids = ids_of(&new_keys);
        (0..self.listed.len()).filter(|&at| !new_ids.contains(self.pairing.listed[at].id())).collect()
    }
}

/// The keys of the list's entries in `properties`. A value that is not a list has none.
fn keys_in(list: &SharedList, properties: &Map) -> Vec<Key> {
    list.keys(list.entries(properties).unwrap_or_default())
}

fn ids_of(keys: &[Key]) -> BTreeSet<&str> {
    keys.iter().map(Key::id).collect()
}

/// AWS returns nulls and empty objects in place of nothing.
fn has_data(entry: &Value) -> bool {
    entry.any(&|part| part.as_str().is_some())
}
