//! Diffs unordered lists.
//!
//! Matched elements are unchanged, regardless of position. As the engine expects, deletions use their old index and
//! additions their new one; where the two coincide, the elements are diffed. After an import, elements whose readable
//! values match are also diffed with each other.

use std::collections::{BTreeSet, HashMap};

use value::Value;

use super::emit::Change;
use super::evidence::Live;
use super::walk::Walk;
use crate::compare::input_context::{At, Step};
use crate::compare::{Comparison, Hidden, Item, Secrecy, policy};
use crate::model::place::Place;

impl<'a> Walk<'a> {
    pub(super) fn sets(&mut self, old: &'a [Value], new: &'a [Value], place: Place, element: Place) {
        let mut olds = Unpaired::of(old, place);
        let mut news = Unpaired::of(new, place);

        olds.pair_off(&mut news, element, Secrecy::Counts, self.positions());
        if olds.pair_off(&mut news, element, Secrecy::Ignored, self.positions()) {
            self.set_record_only();
        }
        if self.in_policy {
            olds.pair_statements(&mut news);
        }
        if self.imported {
            for (old_at, new_at) in olds.pair_imported(&mut news, element, self.positions()) {
                self.at(Step::Index(new_at), |walk| {
                    walk.value(old.get(old_at), new.get(new_at), Live::Unknown, element, None);
                });
            }
        }

        let indexes: BTreeSet<usize> = olds.indexes.iter().chain(&news.indexes).copied().collect();
        for index in indexes {
            let (removed, added) = (olds.has(index), news.has(index));
            self.at(Step::Index(index), |walk| match (removed, added) {
                (true, true) => walk.value(old.get(index), new.get(index), Live::Unknown, element, None),
                (true, false) => walk.emit(Change::Delete, element, old.get(index), None),
                (false, true) => walk.emit(Change::Add, element, None, new.get(index)),
                (false, false) => {}
            });
        }
    }
}

/// The elements of a list that have no partner yet.
struct Unpaired<'a> {
    items: &'a [Value],
    /// In ascending order.
    indexes: Vec<usize>,
}

impl<'a> Unpaired<'a> {
    fn of(items: &'a [Value], place: Place) -> Self {
        let indexes = (0..items.len()).filter(|index| place.shows_item(&items[*index]));
        Self { items, indexes: indexes.collect() }
    }

    fn has(&self, index: usize) -> bool {
        self.indexes.binary_search(&index).is_ok()
    }

    fn values(&self) -> Vec<Item<'a>> {
        self.indexes.iter().map(|index| (*index, &self.items[*index])).collect()
    }

    /// Removes and returns the pairs whose readable values match.
    fn pair_imported(&mut self, other: &mut Self, element: Place, at: At<'_>) -> Vec<(usize, usize)> {
        // The imported list came from a read, so it takes the side of the live value.
        let at = At { first: at.second, second: at.first };
        let partners = Comparison::live(Hidden::Assumed).pair(&other.values(), &self.values(), element, at);
        let pairs = partners.iter().zip(&other.indexes);
        let pairs: Vec<_> =
            pairs.filter_map(|(partner, new_at)| Some((*self.indexes.get((*partner)?)?, *new_at))).collect();
        self.remove_pairs(other, &pairs);
        pairs
    }

    /// Removes the policy statements that mean the same on both sides.
    fn pair_statements(&mut self, other: &mut Self) {
        let keyed = |(index, item)| Some((policy::statement_key(item)?, index));
        let mut free: HashMap<String, Vec<usize>> = HashMap::new();
        for (key, index) in self.values().into_iter().filter_map(keyed) {
            free.entry(key).or_default().push(index);
        }
        let others = other.values().into_iter().filter_map(keyed);
        let pairs: Vec<_> = others.filter_map(|(key, new_at)| Some((free.get_mut(&key)?.pop()?, new_at))).collect();
        self.remove_pairs(other, &pairs);
    }

    fn remove_pairs(&mut self, other: &mut Self, pairs: &[(usize, usize)]) {
        let (own, others): (BTreeSet<usize>, BTreeSet<usize>) = pairs.iter().copied().unzip();
        self.indexes.retain(|index| !own.contains(index));
        other.indexes.retain(|index| !others.contains(index));
    }

    /// Removes equivalent pairs and returns whether there were any.
    fn pair_off(&mut self, other: &mut Self, element: Place, secrecy: Secrecy, at: At<'_>) -> bool {
        let partners = Comparison::desired(secrecy).pair(&self.values(), &other.values(), element, at);
        let pairs = partners.iter().zip(&self.indexes);
        let pairs: Vec<_> = pairs.filter_map(|(partner, own)| Some((*own, *other.indexes.get((*partner)?)?))).collect();
        self.remove_pairs(other, &pairs);
        !pairs.is_empty()
    }
}
