//! Finds the entries that the user must hear about.

use std::collections::BTreeSet;

use value::{Map, Value};

use super::{Compared, Ownership, is_first_set};
use crate::model::resource_type::ResourceType;
use crate::model::shared_lists::{self, Key, SharedList};

/// Some entries of one list, described without secrets.
pub(crate) struct Finding {
    pub(crate) list: String,
    pub(crate) entries: Vec<String>,
}

impl Finding {
    /// The entries at `indexes` of the list in `properties`, if there are any.
    fn of(list: &SharedList, properties: &Map, indexes: impl IntoIterator<Item = usize>) -> Option<Self> {
        let (all, is_secret) = (list.entries(properties)?, list.is_secret(properties));
        let label = |entry| if is_secret { "[secret]".to_owned() } else { list.label(entry) };
        let entries: Vec<_> =
            indexes.into_iter().map(|at| &all[at]).filter(|entry| has_data(entry)).map(label).collect();
        (!entries.is_empty()).then(|| Self { list: list.name(), entries })
    }
}

/// A kind of foreign entry.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Foreign {
    /// It appeared when a listed entry vanished.
    Suspect,
    /// The read before lacked it.
    New,
    Known,
}

impl Ownership {
    /// The foreign entries of one kind in the read `live`, which follows the read `earlier`.
    pub(crate) fn foreign(
        &self,
        resource_type: ResourceType,
        inputs: &Map,
        (earlier, live): (&Map, &Map),
        kind: Foreign,
    ) -> Vec<Finding> {
        let find = |Compared { list, notes, listed, live: entries, pairing }: Compared<'_>| {
            let earlier = list.keys(list.entries(earlier).unwrap_or_default());
            let known: BTreeSet<&str> = earlier.iter().map(Key::id).collect();
            let kind_of = |at: usize| match pairing.live[at].id() {
                id if notes.suspects.contains(id) => Some(Foreign::Suspect),
                _ if listed.is_empty() && list.is_default(&entries[at]) => None,
                id if known.contains(id) => Some(Foreign::Known),
                _ => Some(Foreign::New),
            };
            Finding::of(list, live, pairing.foreign().into_iter().filter(|at| kind_of(*at) == Some(kind)))
        };
        self.compare_all(resource_type, inputs, live).into_iter().filter_map(find).collect()
    }

    /// The names of the inputs that grant access and have a foreign entry in `live` that the read `earlier` lacked.
    pub(crate) fn extended_access_lists(
        &self,
        resource_type: ResourceType,
        inputs: &Map,
        earlier: &Map,
        live: &Map,
    ) -> Vec<String> {
        let mut names = Vec::new();
        for list in shared_lists::of(resource_type.cfn_type()).filter(|it| it.grants_access() && it.is_set(inputs)) {
            let Some(now) = self.compare(list, inputs, live) else { continue };
            let earlier = list.keys(list.entries(earlier).unwrap_or_default());
            let known: BTreeSet<&str> = earlier.iter().map(Key::id).collect();

            // An ambiguous match may have taken the new entry for the program's.
            let own = now.pairing.certain();
            let is_new = |at: usize| !known.contains(now.pairing.live[at].id()) && has_data(&now.live[at]);
            if (0..now.live.len()).any(|at| !own.contains(&at) && is_new(at)) {
                names.extend(inputs.keys().find(|name| name.eq_ignore_ascii_case(list.path)).cloned());
            }
        }
        names
    }

    /// The imported entries that the program omits and that stay.
    pub(crate) fn omitted(&self, resource_type: ResourceType, imported: &Map, news: &Map) -> Vec<Finding> {
        let claimed = self.listed(resource_type, news, imported);
        let find = |Compared { list, listed, live, pairing, .. }| {
            let hides_default = listed.is_empty() || is_first_set(list, &claimed, news);
            let stays = |at: &usize| !(hides_default && list.is_default(&live[*at]));
            Finding::of(list, imported, pairing.foreign().into_iter().filter(stays))
        };
        self.compare_all(resource_type, news, imported).into_iter().filter_map(find).collect()
    }

    /// The entries that an update removes although they may have come from a refresh and not from the program.
    pub(crate) fn unverified(&self, resource_type: ResourceType, olds: &Map, news: &Map, live: &Map) -> Vec<Finding> {
        let find = |old: Compared<'_>| {
            let kept = self.compare(old.list, news, live).filter(|_| !old.notes.verified)?.pairing.certain();
            let is_removed = |at: &usize| old.pairing.partners[*at].is_some_and(|partner| !kept.contains(&partner));
            Finding::of(old.list, olds, old.dropped(news).into_iter().filter(is_removed))
        };
        self.compare_all(resource_type, olds, live).into_iter().filter_map(find).collect()
    }

    /// AWS's own entries that an update removes by first setting their list. A separate resource can look the same.
    pub(crate) fn replaced_defaults(
        &self,
        resource_type: ResourceType,
        olds: &Map,
        news: &Map,
        live: &Map,
    ) -> Vec<Finding> {
        let find = |new: Compared<'_>| {
            let is_removed = |at: &usize| is_first_set(new.list, olds, news) && new.list.is_default(&new.live[*at]);
            Finding::of(new.list, live, new.pairing.foreign().into_iter().filter(is_removed))
        };
        self.compare_all(resource_type, news, live).into_iter().filter_map(find).collect()
    }

    /// The dropped entries that an update cannot identify, although one of the entries that it carries may be theirs.
    pub(crate) fn unidentified(&self, resource_type: ResourceType, olds: &Map, news: &Map, live: &Map) -> Vec<Finding> {
        let find = |old: Compared<'_>| {
            self.split(old.list, olds, news, live).filter(|split| !split.carried.is_empty())?;
            let is_missing = |at: &usize| old.pairing.partners[*at].is_none() || old.pairing.ambiguous.contains(at);
            Finding::of(old.list, olds, old.dropped(news).into_iter().filter(is_missing))
        };
        self.compare_all(resource_type, olds, live).into_iter().filter_map(find).collect()
    }
}

impl Compared<'_> {
    /// The listed entries that `news` lacks.
    fn dropped(&self, news: &Map) -> Vec<usize> {
        let keys = self.list.keys(self.list.entries(news).unwrap_or_default());
        let kept: BTreeSet<&str> = keys.iter().map(Key::id).collect();
        (0..self.listed.len()).filter(|at| !kept.contains(self.pairing.listed[*at].id())).collect()
    }
}

/// AWS returns nulls and empty objects in place of nothing.
fn has_data(entry: &Value) -> bool {
    entry.any(&|part| part.as_str().is_some())
}
