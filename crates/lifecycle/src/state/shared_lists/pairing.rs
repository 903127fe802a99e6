//! Finds the live entries that a program listed.
//!
//! Most entries match by key. One that omits a part which AWS fills in matches loosely: a rule that names its source group
//! reads back with the group's id instead. If another resource opens the same ports to another group, two live rules fit,
//! and only the record of the write that added one of them can decide.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use foldhash::{HashMap, HashMapExt};
use sha2::{Digest as _, Sha256};
use value::Value;

use crate::compare::pairing::unmatched;
use crate::model::shared_lists::{Key, SharedList};

/// Digests of keys, which stay short however long the keys are.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Digests(pub(super) BTreeSet<String>);

impl Digests {
    pub(super) fn of<'a>(ids: impl IntoIterator<Item = &'a str>) -> Self {
        Self(ids.into_iter().map(digest).collect())
    }

    pub(super) fn add(&mut self, mut other: Self) {
        self.0.append(&mut other.0);
    }

    pub(super) fn contains(&self, id: &str) -> bool {
        !self.0.is_empty() && self.0.contains(&digest(id))
    }
}

fn digest(id: &str) -> String {
    hex::encode(&Sha256::digest(id)[..8])
}

/// The match of listed entries with live ones.
pub(super) struct Pairing {
    pub(super) listed: Vec<Key>,
    pub(super) live: Vec<Key>,
    /// The index in `live` of each listed entry.
    pub(super) partners: Vec<Option<usize>>,
    /// The listed entries whose partner is only one of several that fit.
    pub(super) ambiguous: BTreeSet<usize>,
    /// The live entries that matched loosely.
    pub(super) loose: Vec<usize>,
}

impl Pairing {
    /// `resolved` has the ids and bases of the live entries that are known to be loose matches.
    pub(super) fn new(list: &SharedList, listed: &[Value], live: &[Value], resolved: &Digests) -> Self {
        let own_keys = list.keys(listed);
        // Most reads repeat the entries in their order, and a comparison is cheaper than a key.
        let key_of = |(at, entry): (usize, &Value)| {
            if listed.get(at) == Some(entry) { own_keys[at].clone() } else { list.key(entry) }
        };
        let live: Vec<Key> = live.iter().enumerate().map(key_of).collect();
        let listed = own_keys;
        let mut is_taken = vec![false; live.len()];
        let mut by_id: HashMap<&str, VecDeque<usize>> = HashMap::with_capacity(live.len());
        for (index, key) in live.iter().enumerate() {
            for id in [Some(key.id()), key.alias.as_deref()].into_iter().flatten() {
                by_id.entry(id).or_default().push_back(index);
            }
        }
        let mut take = |key: &Key| {
            let indexes = by_id.get_mut(key.id())?;
            std::iter::from_fn(|| indexes.pop_front()).find(|index| !std::mem::replace(&mut is_taken[*index], true))
        };
        let mut partners: Vec<_> = listed.iter().map(&mut take).collect();

        // By base: the listed entries without a match, and the live ones that fit them.
        let mut groups: BTreeMap<&str, (Vec<usize>, Vec<usize>)> = BTreeMap::new();
        for (index, key) in
            listed.iter().enumerate().filter(|(at, key)| partners[*at].is_none() && key.filled.is_none())
        {
            groups.entry(&key.base).or_default().0.push(index);
        }
        // A live entry with an alias has had its chance to match.
        for (index, key) in live.iter().enumerate().filter(|(at, key)| !is_taken[*at] && key.alias.is_none()) {
            if let Some((_, candidates)) = groups.get_mut(key.base.as_str())
                && (!resolved.contains(&key.base) || resolved.contains(key.id()))
            {
                candidates.push(index);
            }
        }
        let (mut ambiguous, mut loose) = (BTreeSet::new(), Vec::new());
        for (wanted, candidates) in groups.into_values() {
            wanted.iter().zip(&candidates).for_each(|(own, candidate)| partners[*own] = Some(*candidate));
            match candidates.len() > wanted.len() {
                true => ambiguous.extend(wanted),
                false => loose.extend(candidates),
            }
        }
        Self { listed, live, partners, ambiguous, loose }
    }

    /// The live entries that are certainly the program's.
    pub(super) fn certain(&self) -> BTreeSet<usize> {
        let partners = self.partners.iter().enumerate().filter(|(own, _)| !self.ambiguous.contains(own));
        partners.filter_map(|(_, partner)| *partner).collect()
    }

    /// The live entries without a partner.
    pub(super) fn foreign(&self) -> Vec<usize> {
        unmatched(&self.partners, self.live.len())
    }

    pub(super) fn live_ids(&self) -> BTreeSet<&str> {
        self.live.iter().map(Key::id).collect()
    }

    pub(super) fn live_ids_except(&self, indexes: &BTreeSet<usize>) -> BTreeSet<&str> {
        self.live.iter().enumerate().filter(|(at, _)| !indexes.contains(at)).map(|(_, key)| key.id()).collect()
    }

    /// The keys of the live entries that matched loosely.
    pub(super) fn loose_keys(&self) -> impl Iterator<Item = &Key> {
        self.loose.iter().map(|at| &self.live[*at])
    }
}
