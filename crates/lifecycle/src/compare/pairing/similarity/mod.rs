//! Pairs objects that agree in at least half of their properties, best matches first and at the same index in a tie.
//!
//! The result is that of ranking all pairs, but an index of the properties finds each object's best partner. For example,
//! a thousand method settings have the same `httpMethod` and their own `resourcePath`, and an edit changes every limit. The
//! one with the same path agrees in two properties. No other can agree in more than one, so none is compared.

use std::cmp::Reverse;
use std::collections::{BTreeSet, BinaryHeap};

use foldhash::{HashMap, HashMapExt};
use value::Value;
use value::equality::equal_ignoring_secrets;

use super::keys::{are_distinct, create_only_matches, key_properties};
use crate::compare::matching;
use crate::model::place::Place;

/// The search ends after this many comparisons. Only lists of over 256 objects with few distinct values need as many.
const BUDGET: usize = 1 << 20;

/// The lowest is the best: the number of equal properties, whether the index differs, and both indexes.
type Rank = (Reverse<usize>, bool, usize, usize);

/// What keeps two similar objects apart.
pub(super) enum Veto {
    None,
    /// An identifier that both have, or a create-only value, differs.
    Distinct(Place),
    /// One of these keys differs or is missing on one side, or a create-only value differs.
    Keys(Vec<&'static str>, Place),
}

impl Veto {
    /// The properties of `item` in which its partner must not have another value.
    fn keys<'v>(&self, item: &'v Value) -> Vec<&'v str> {
        match self {
            Self::None => Vec::new(),
            Self::Distinct(element) => key_properties(item, *element).collect(),
            Self::Keys(keys, _) => keys.clone(),
        }
    }

    fn allows(&self, one: &Value, other: &Value) -> bool {
        match self {
            Self::None => true,
            Self::Distinct(element) => !are_distinct(one, other, *element),
            Self::Keys(keys, element) => {
                keys.iter().all(|key| one.unsecret().get(key) == other.unsecret().get(key))
                    && create_only_matches(one, other, *element) != Some(false)
            }
        }
    }
}

pub(super) struct Search<'a> {
    first: &'a [Value],
    second: &'a [Value],
    veto: Veto,
    /// The free objects of `second`, by the name of a property and the hash of its value.
    holders: HashMap<(&'a str, u64), BTreeSet<usize>>,
    /// The number of those that had each property at the start, and of all of them.
    counts: HashMap<&'a str, usize>,
    total: usize,
    is_free: Vec<bool>,
    budget: usize,
}

/// The budget has ended the search.
pub(super) struct CutShort;

impl<'a> Search<'a> {
    /// `free` has the indexes in `second` that have no partner.
    pub(super) fn of(first: &'a [Value], (second, free): (&'a [Value], &[usize]), veto: Veto) -> Self {
        let (holders, counts, is_free) = (HashMap::new(), HashMap::new(), vec![false; second.len()]);
        let mut search = Self { first, second, veto, holders, counts, total: 0, is_free, budget: BUDGET };
        for index in free.iter().copied().filter(|index| second[*index].unsecret().as_object().is_some()) {
            (search.is_free[index], search.total) = (true, search.total + 1);
            for property in properties(&second[index]) {
                search.holders.entry(property).or_default().insert(index);
                *search.counts.entry(property.0).or_default() += 1;
            }
        }
        search
    }

    /// Adds the partners of the elements `own` to `found`. Those that it adds before it is cut short are the best ones.
    pub(super) fn pair(&mut self, own: &[usize], found: &mut [Option<usize>]) -> Result<(), CutShort> {
        let mut queue = BinaryHeap::new();
        for index in own {
            queue.extend(self.best(*index)?.map(Reverse));
        }

        while let Some(Reverse((_, _, own, other))) = queue.pop() {
            if !std::mem::take(&mut self.is_free[other]) {
                queue.extend(self.best(own)?.map(Reverse));
                continue;
            }
            found[own] = Some(other);
            for property in properties(&self.second[other]) {
                self.holders.entry(property).or_default().remove(&other);
            }
        }
        Ok(())
    }

    /// The best free partner. The holders of the rarest property come first: once they are compared, any other object
    /// agrees in one property less.
    fn best(&mut self, own: usize) -> Result<Option<Rank>, CutShort> {
        static NONE: BTreeSet<usize> = BTreeSet::new();
        let item = &self.first[own];
        let mut keys = self.veto.keys(item);
        keys.retain(|key| self.counts.get(key) == Some(&self.total));
        let groups = properties(item).map(|it| (self.holders.get(&it).unwrap_or(&NONE), keys.contains(&it.0)));
        let mut groups: Vec<_> = groups.collect();
        groups.sort_by_key(|(holders, _)| holders.len());

        let mut best = if self.is_free.get(own) == Some(&true) { self.rank(own, own) } else { None };
        for (compared, (holders, is_key)) in groups.iter().enumerate() {
            let most = groups.len() - compared;
            let may_be_better = |best: Option<Rank>, other| {
                most * 2 >= groups.len() && best.is_none_or(|best| (Reverse(most), true, own, other) < best)
            };
            for other in holders.iter().copied().filter(|other| *other != own) {
                if !may_be_better(best, other) {
                    break;
                }
                self.budget = self.budget.checked_sub(1).ok_or(CutShort)?;
                best = best.into_iter().chain(self.rank(own, other)).min();
            }

            // Every other object has another value of this key.
            if *is_key {
                break;
            }
        }
        Ok(best)
    }

    fn rank(&self, own: usize, other: usize) -> Option<Rank> {
        let (fields, actual) = (self.first[own].unsecret().as_object()?, self.second[other].unsecret());
        let is_equal = |(name, field): &(&String, &Value)| {
            actual.get(name).is_some_and(|actual| equal_ignoring_secrets(field, actual))
        };
        let equal = fields.iter().filter(is_equal).count();
        let is_similar = equal > 0 && equal * 2 >= fields.len() && self.veto.allows(&self.first[own], actual);
        is_similar.then_some((Reverse(equal), own != other, own, other))
    }
}

fn properties(item: &Value) -> impl Iterator<Item = (&str, u64)> {
    item.unsecret().as_object().into_iter().flatten().map(|(name, value)| (name.as_str(), matching::hash(value)))
}

#[cfg(test)]
mod tests;
