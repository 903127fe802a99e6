//! Separates a program's entries of a shared list from the foreign ones, which other resources or services added.
//!
//! The stored inputs are the record of what the program listed, so reads are narrowed to those entries before they are
//! compared. For example, a role lists the policy `logs` and reads `[logs, data]`. A refresh compares `[logs]`, and the
//! outputs have both. [`Ownership`] holds the little that the inputs cannot show.

mod ignored_keys;
mod pairing;
mod report;
mod transitions;

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use value::{Map, Value};

use super::secrets::{secret_if, wrap};
use super::stored::Write;
use crate::model::place::{items, unsecret_mut};
use crate::model::resource_type::ResourceType;
use crate::model::shared_lists::{self, Key, SharedList};
use pairing::{Digests, Pairing};

pub(crate) use report::{Finding, Foreign, NewEntry, Reads};

/// The notes on each shared list of a resource, by path.
#[derive(Clone, Default)]
pub struct Ownership(BTreeMap<String, Notes>);

#[derive(Clone, Default, PartialEq)]
struct Notes {
    /// Every entry in the stored inputs comes from a program. A refresh by the Go provider adds foreign ones.
    verified: bool,
    /// The list was under `ignoreChanges` while unverified, so the engine's copy of it may not be a program's.
    ignored: bool,
    /// Entries that are the program's although the inputs lack them: a failed update sent them, or AWS ignored their removal.
    held: Digests,
    /// The loose matches that a write has proven.
    resolved: Digests,
    /// Foreign entries that appeared when a listed one vanished.
    suspects: Digests,
}

const VERIFIED: &str = "verified";
const IGNORED: &str = "ignored";
const DIGESTS: [&str; 3] = ["held", "resolved", "suspects"];

/// A list in some inputs and in a read.
struct Compared<'a> {
    list: &'static SharedList,
    notes: Cow<'a, Notes>,
    listed: &'a [Value],
    live: &'a [Value],
    pairing: Pairing,
}

/// The treatment of a live list in a patch.
pub(crate) struct Split {
    /// The live entries that must stay as they are.
    pub(crate) carried: BTreeSet<usize>,
    /// The ids of listed entries that are among the carried ones, and so must not be sent again.
    pub(crate) ambiguous: BTreeSet<String>,
}

impl Ownership {
    /// Reads a stored record. A malformed part counts as absent.
    pub(crate) fn parse(stored: &Value) -> Self {
        let notes = |stored: &Value| {
            let [held, resolved, suspects] = DIGESTS.map(|name| {
                Digests(
                    items(stored.get(name))
                        .iter()
                        .filter_map(|item| Some(item.unsecret().as_str()?.to_owned()))
                        .collect(),
                )
            });
            let verified = stored.get(VERIFIED).unwrap_or(stored).unsecret().as_bool() == Some(true);
            let ignored = stored.get(IGNORED).and_then(|it| it.unsecret().as_bool()) == Some(true);
            Notes { verified, ignored, held, resolved, suspects }
        };
        let lists = stored.unsecret().as_object().into_iter().flatten();
        Self(lists.map(|(path, stored)| (path.clone(), notes(stored.unsecret()))).collect())
    }

    /// A list is `true` if it is only verified. Digests are secret, because a short key can be guessed from one.
    pub(crate) fn serialize(self) -> Option<Value> {
        let mut lists = Map::new();
        for (path, Notes { verified, ignored, held, resolved, suspects }) in self.0 {
            let digests = DIGESTS.into_iter().zip([held, resolved, suspects]).filter(|(_, set)| !set.0.is_empty());
            let mut fields: Map = digests
                .map(|(name, set)| {
                    (name.to_owned(), Value::secret(set.0.into_iter().map(Value::from).collect::<Value>()))
                })
                .collect();
            fields.extend((ignored && !verified).then(|| (IGNORED.to_owned(), true.into())));
            if !fields.is_empty() {
                fields.insert(VERIFIED.to_owned(), verified.into());
                lists.insert(path, fields.into());
            } else if verified {
                lists.insert(path, true.into());
            }
        }
        (!lists.is_empty()).then(|| lists.into())
    }

    /// Whether every entry of the list in the stored inputs is known to come from a program.
    pub(crate) fn is_verified(&self, list: &SharedList) -> bool {
        self.0.get(list.path).is_some_and(|notes| notes.verified)
    }

    /// Whether a write of ours has left the entry, which is then the program's.
    pub(crate) fn holds(&self, entry: &NewEntry) -> bool {
        self.0.get(entry.list.path).is_some_and(|notes| notes.held.contains(&entry.id))
    }

    pub(crate) fn was_ignored(&self, list: &SharedList) -> bool {
        self.0.get(list.path).is_some_and(|notes| notes.ignored)
    }

    pub(crate) fn note_ignored(&mut self, list: &SharedList) {
        self.notes(list).ignored = true;
    }

    pub(crate) fn verify(&mut self, list: &SharedList) {
        self.notes(list).verified = true;
    }

    /// Returns `live` with only the entries that `inputs` lists, in their order. A list that they lack becomes null.
    pub fn listed<'m>(&self, resource_type: ResourceType, inputs: &Map, live: &'m Map) -> Cow<'m, Map> {
        let mut narrowed = Cow::Borrowed(live);
        let differs = |list: &SharedList| list.entries(inputs) != list.entries(live);
        for Compared { list, live: entries, pairing, .. } in self.compare_if(resource_type, inputs, live, differs) {
            let own = pairing.partners.into_iter().flatten();
            if !own.clone().eq(0..entries.len()) {
                let own = if list.is_set(inputs) { own.map(|at| entries[at].clone()).collect() } else { Value::Null };
                list.put(narrowed.to_mut(), live, own);
            }
        }
        narrowed
    }

    /// Marks the properties of foreign entries that their own resources may have as secrets.
    ///
    /// The parent may be read first or alone, so it cannot know which are. Only the row's `secret` properties are marked,
    /// and not in an import.
    pub(crate) fn mark_foreign(&self, resource_type: ResourceType, inputs: &Map, live: &mut Map) {
        for list in shared_lists::of(resource_type.cfn_type()).filter(|list| !list.secret.is_empty()) {
            if list.is_secret(live) || !has_unlisted_value(list, inputs, live) {
                continue;
            }
            let Some(compared) = self.compare(list, inputs, live) else { continue };
            let (foreign, mut entries) = (compared.pairing.foreign(), compared.live.to_vec());
            for at in &foreign {
                let members = unsecret_mut(&mut entries[*at]).as_object_mut().into_iter().flatten();
                members.filter(|(name, value)| list.may_be_secret(name, value)).for_each(|(_, member)| wrap(member));
            }
            if !foreign.is_empty() {
                list.put(live, &live.clone(), entries.into());
            }
        }
    }

    /// Adds the held entries that `live` has to refreshed inputs, so that a plan removes those that the program lacks.
    pub(crate) fn add_held(&self, resource_type: ResourceType, inputs: &mut Map, live: &Map) {
        for list in shared_lists::of(resource_type.cfn_type()) {
            if let Some(notes) = self.0.get(list.path).filter(|notes| !notes.held.0.is_empty()) {
                self.add_foreign(list, inputs, live, |key| notes.held.contains(key.id()));
            }
        }
    }

    /// Adds the chosen foreign entries to the inputs, and returns whether there were any.
    fn add_foreign(
        &self,
        list: &'static SharedList,
        inputs: &mut Map,
        live: &Map,
        chooses: impl Fn(&Key) -> bool,
    ) -> bool {
        let Some(Compared { listed, live: entries, pairing, .. }) = self.compare(list, inputs, live) else {
            return false;
        };
        let mut added: Vec<_> = pairing.foreign().into_iter().filter(|at| chooses(&pairing.live[*at])).collect();
        // AWS's own entries stay while the program has none.
        if listed.is_empty() && added.iter().all(|at| list.is_default(&entries[*at])) {
            added.clear();
        }
        let copies = added.iter().map(|at| secret_if(list.is_secret(live), entries[*at].clone()));
        let all: Value = listed.iter().cloned().chain(copies).collect();
        if !added.is_empty() {
            list.put(inputs, live, all);
        }
        !added.is_empty()
    }

    /// Decides which entries a patch from `olds` to `news` carries along. Returns `None` if a side is not a list.
    pub(crate) fn split(&self, list: &'static SharedList, olds: &Map, news: &Map, live: &Map) -> Option<Split> {
        self.split_compared(&self.compare(list, olds, live)?, Write { old: olds, new: news, live })
    }

    /// The same for a caller that has already compared the old inputs with the read.
    fn split_compared(&self, old: &Compared<'_>, Write { old: olds, new: news, live }: Write<'_>) -> Option<Split> {
        let list = old.list;
        let new = self.compare(list, news, live)?;
        // A loose match proves nothing for a new entry, which no write has added yet.
        let (mut own, mut exact) = (old.pairing.certain(), new.pairing.certain());
        new.pairing.loose.iter().for_each(|at| _ = exact.remove(at));
        own.append(&mut exact);
        let replaces_default = is_first_set(list, olds, news);
        let is_carried = |at: &usize| !(own.contains(at) || (replaces_default && list.is_default(&old.live[*at])));
        Some(Split {
            carried: (0..old.live.len()).filter(is_carried).collect(),
            ambiguous: old.pairing.ambiguous.iter().map(|at| old.pairing.listed[*at].id().to_owned()).collect(),
        })
    }

    fn compare<'a>(&'a self, list: &'static SharedList, inputs: &'a Map, live: &'a Map) -> Option<Compared<'a>> {
        let (listed, live) = (list.entries(inputs)?, list.entries(live)?);
        let notes = self.0.get(list.path).map_or_else(Cow::default, Cow::Borrowed);
        let pairing = Pairing::new(list, listed, live, &notes.resolved);
        Some(Compared { list, notes, listed, live, pairing })
    }

    fn compare_all<'a>(&'a self, resource_type: ResourceType, inputs: &'a Map, live: &'a Map) -> Vec<Compared<'a>> {
        self.compare_if(resource_type, inputs, live, |_| true)
    }

    /// Compares only the lists that a cheap test selects, because a comparison computes the key of every entry.
    fn compare_if<'a>(
        &'a self,
        resource_type: ResourceType,
        inputs: &'a Map,
        live: &'a Map,
        selects: impl Fn(&SharedList) -> bool,
    ) -> Vec<Compared<'a>> {
        let lists = shared_lists::of(resource_type.cfn_type()).filter(|list| selects(list));
        lists.filter_map(|list| self.compare(list, inputs, live)).collect()
    }

    fn has_suspects(&self, list: &SharedList) -> bool {
        self.0.get(list.path).is_some_and(|notes| !notes.suspects.0.is_empty())
    }

    fn notes(&mut self, list: &SharedList) -> &mut Notes {
        self.0.entry(list.path.to_owned()).or_default()
    }
}

/// Whether a live entry may have a secret that the inputs lack. This is much cheaper than pairing the entries.
fn has_unlisted_value(list: &SharedList, inputs: &Map, live: &Map) -> bool {
    let values = |properties| {
        let members = list.entries(properties).into_iter().flatten().filter_map(Value::as_object).flatten();
        members.filter(|(name, value)| list.may_be_secret(name, value)).map(|(_, value)| value)
    };
    list.entries(inputs) != list.entries(live) && {
        let listed: foldhash::HashSet<_> = values(inputs).filter_map(Value::as_str).collect();
        values(live).any(|value| value.as_str().is_none_or(|text| !listed.contains(text)))
    }
}

/// Whether the program starts to set the list, or adds its first entry.
fn is_first_set(list: &SharedList, olds: &Map, news: &Map) -> bool {
    let is_empty = |inputs| list.entries(inputs).is_some_and(<[_]>::is_empty);
    list.is_set(news) && is_empty(olds) && !(list.is_set(olds) && is_empty(news))
}
