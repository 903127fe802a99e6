//! The passes of a pairing. Each uses one kind of evidence, and pairs only elements that have no partner yet.

use std::collections::BTreeSet;

use foldhash::{HashMap, HashMapExt, HashSet};
use value::Value;
use value::equality::equal_ignoring_secrets;

use super::keys::{
    KEYS, SURE_KEYS, all_strings, are_distinct, create_only_matches, has_another_key, identifier_properties, identity,
    key_properties, string_at, string_properties,
};
use super::similarity::{Search, Veto};
use super::{By, Element, Pairs, unmatched};
use crate::compare::input_context::At;
use crate::compare::{Comparison, Item, matching};
use crate::model::marks::Mark;
use crate::model::place::Place;

/// Pairing by create-only values is cut short if it would compare more pairs than this.
const MAX_PAIRS: usize = 65_536;

impl<'a> Pairs<'a> {
    /// The passes of [`By::Key`]. This must come first.
    pub(super) fn up_to_keys(self, element: Element<'_>) -> Self {
        self.content(element).keys(&KEYS).create_only(element.place)
    }

    /// The passes of [`By::Name`]. This must come first.
    pub(super) fn up_to_names(self, element: Element<'_>) -> Self {
        let names = identifier_properties(self.first, element.place);
        self.up_to_keys(element).keys(&names)
    }

    /// Pairs equal elements, at the same index if possible. This must come first.
    pub(super) fn equal_values(mut self) -> Self {
        let Self { first, second, .. } = self;
        let is_equal =
            |own: usize, other: usize| second.get(other).is_some_and(|it| equal_ignoring_secrets(&first[own], it));
        self.found = (0..first.len()).map(|index| is_equal(index, index).then_some(index)).collect();

        let (own, other) = self.unpaired();
        let mut free: HashMap<u64, Vec<usize>> = HashMap::new();
        for index in other.into_iter().rev() {
            free.entry(matching::hash(&second[index])).or_default().push(index);
        }
        for index in own {
            let alike = free.get_mut(&matching::hash(&first[index]));
            self.found[index] = alike.and_then(|alike| alike.pop_if(|other| is_equal(index, *other)));
        }
        self
    }

    /// Pairs the elements whose readable values match. This must come first.
    ///
    /// Matches at the same index stay, unless pairing everything again pairs more.
    pub(super) fn content(mut self, element: Element<'_>) -> Self {
        let comparison = identity();
        for (index, (own, other)) in self.first.iter().zip(self.second).enumerate() {
            let at = element.list.index(index);
            self.found[index] = comparison.matches_at(own, other, element.place, At::live(at)).then_some(index);
        }
        if self.is_complete() {
            return self;
        }

        let has_any_in_place = self.count() > 0;
        let mut best = self.matching(&comparison, element);
        if has_any_in_place && !best.is_complete() && best.can_pair_more(&comparison, element) {
            let all = Self::none(best.first, best.second).matching(&comparison, element);
            best = if all.count() > best.count() { all } else { best };
        }
        Self { is_cut_short: comparison.was_cut_short(), ..best }
    }

    /// Also true if that is not known, because the greedy passes need no budget.
    fn can_pair_more(&self, comparison: &Comparison, element: Element<'_>) -> bool {
        let [first, second] = [self.first, self.second].map(|items| Vec::from_iter(items.iter().enumerate()));
        comparison.can_pair_more((&first, &second), &self.found, element.place, At::live(element.list))
            || comparison.was_cut_short()
    }

    fn matching(mut self, comparison: &Comparison, element: Element<'_>) -> Self {
        let (own, other) = self.unpaired();
        let own_items: Vec<Item<'_>> = own.iter().map(|index| (*index, &self.first[*index])).collect();
        let other_items: Vec<Item<'_>> = other.iter().map(|index| (*index, &self.second[*index])).collect();

        let partners = comparison.pair(&own_items, &other_items, element.place, At::live(element.list));
        for (index, partner) in own.into_iter().zip(partners) {
            self.found[index] = partner.map(|partner| other[partner]);
        }
        self
    }

    /// For each of the properties in turn, pairs the elements whose value of it is equal and unique on both sides.
    fn keys(self, names: &[&str]) -> Self {
        names.iter().fold(self, |pairs, name| pairs.key(|item| string_at(item, name)))
    }

    /// Pairs by [`SURE_KEYS`], and then by those in lower case, as Glue returns the names of columns.
    pub(super) fn sure_keys(self) -> Self {
        SURE_KEYS.iter().fold(self, |pairs, name| {
            pairs.key(|item| string_at(item, name)).key(|item| string_at(item, name).map(str::to_lowercase))
        })
    }

    fn key<K: Eq + std::hash::Hash>(mut self, key: impl Fn(&'a Value) -> Option<K>) -> Self {
        if self.is_complete() {
            return self;
        }

        let (own, other) = self.unpaired();
        for (own, other) in unique_pairs((self.first, own), (self.second, other), key) {
            self.found[own] = Some(other);
        }
        self
    }

    /// Pairs by each property that is named like an identifier, unless another such property differs.
    pub(super) fn uncontradicted_identifiers(mut self, element: Place) -> Self {
        let Self { first, second, .. } = self;
        let (uncertain, _) = self.unpaired();
        let names: BTreeSet<&str> = first.iter().flat_map(|item| key_properties(item, element)).collect();
        for name in names {
            self = self.keys(&[name]);
            for index in &uncertain {
                self.found[*index].take_if(|other| are_distinct(&first[*index], &second[*other], element));
            }
        }
        self
    }

    /// Pairs by any string that is unique in both lists, such as an optional `targetGroupArn`.
    pub(super) fn unique_strings(mut self, element: Place) -> Self {
        let Self { first, second, .. } = self;
        let (own, other) = self.unpaired();
        if other.is_empty() {
            return self;
        }

        let names: BTreeSet<&str> = own.iter().flat_map(|index| string_properties(&first[*index], element)).collect();
        let mut free: HashSet<usize> = other.into_iter().collect();
        for name in names {
            // Elements often share an optional value, so those that are already paired count too.
            let [all_own, all_other] = [first, second].map(|items| (items, Vec::from_iter(0..items.len())));
            for (own, other) in unique_pairs(all_own, all_other, |item| string_at(item, name)) {
                if self.found[own].is_none()
                    && !are_distinct(&first[own], &second[other], element)
                    && free.remove(&other)
                {
                    self.found[own] = Some(other);
                }
            }
        }
        self
    }

    /// Pairs the objects that have the same strings at any depth, if no other element of either list has those.
    pub(super) fn same_strings(mut self, element: Place) -> Self {
        if self.is_complete() {
            return self;
        }

        let Self { first, second, .. } = self;
        let mut free: HashSet<usize> = self.unpaired().1.into_iter().collect();
        let [all_own, all_other] = [first, second].map(|items| (items, Vec::from_iter(0..items.len())));
        for (own, other) in unique_pairs(all_own, all_other, all_strings) {
            if self.found[own].is_none() && !are_distinct(&first[own], &second[other], element) && free.remove(&other) {
                self.found[own] = Some(other);
            }
        }
        self
    }

    /// Pairs each element, in order, with the only one that has its create-only values.
    pub(super) fn create_only(mut self, element: Place) -> Self {
        if !element.marks.below(Mark::CreateOnly) {
            return self;
        }
        let (own, mut other) = self.unpaired();
        if own.len().saturating_mul(other.len()) > MAX_PAIRS {
            return Self { is_cut_short: true, ..self };
        }

        for index in own {
            let is_alike =
                |at: &usize| create_only_matches(&self.first[index], &self.second[*at], element) == Some(true);
            let mut alike = other.iter().copied().filter(is_alike);
            if let (Some(only), None) = (alike.next(), alike.next()) {
                self.found[index] = Some(only);
                other.retain(|at| *at != only);
            }
        }
        self
    }

    /// Pairs similar objects. This follows elements that have no key through a service that rewrites and reorders them.
    pub(super) fn similarity(mut self, veto: Veto) -> Self {
        if self.is_complete() {
            return self;
        }

        let (own, other) = self.unpaired();
        let mut search = Search::of(self.first, (self.second, &other), veto);
        self.is_cut_short |= search.pair(&own, &mut self.found).is_err();
        self
    }

    /// Pairs the elements at the same index.
    pub(super) fn positions(mut self) -> Self {
        let (own, other) = self.unpaired();
        for index in own.into_iter().filter(|index| other.binary_search(index).is_ok()) {
            self.found[index] = Some(index);
        }
        self
    }

    /// Pairs objects in their order if as many remain on both sides, unless their keys differ.
    pub(super) fn order_of_the_rest(mut self) -> Self {
        let (own, other) = self.unpaired();
        if own.len() != other.len() {
            return self;
        }

        for (own, other) in own.into_iter().zip(other) {
            let is_object = self.first[own].unsecret().as_object().is_some();
            self.found[own] = (is_object && !has_another_key(&self.first[own], &self.second[other])).then_some(other);
        }
        self
    }

    /// Applies another pairing to lists of only the remaining elements, so that the others make no value ambiguous.
    pub(super) fn among_the_rest(mut self, by: By, element: Place) -> Self {
        let (own, other) = self.unpaired();
        let [own_items, other_items] = [(self.first, &own), (self.second, &other)]
            .map(|(items, rest)| Vec::from_iter(rest.iter().map(|at| items[*at].clone())));

        for (index, partner) in own.into_iter().zip(Pairs::of(&own_items, &other_items, element, by).found) {
            self.found[index] = partner.map(|at| other[at]);
        }
        self
    }

    /// The indexes without a partner, on both sides, in ascending order.
    pub(super) fn unpaired(&self) -> (Vec<usize>, Vec<usize>) {
        unpaired(&self.found, self.second.len())
    }

    fn count(&self) -> usize {
        self.found.iter().flatten().count()
    }

    /// Whether one of the lists has no element left to pair.
    pub(super) fn is_complete(&self) -> bool {
        self.count() == self.first.len().min(self.second.len())
    }
}

pub(super) fn unpaired(found: &[Option<usize>], length: usize) -> (Vec<usize>, Vec<usize>) {
    ((0..found.len()).filter(|index| found[*index].is_none()).collect(), unmatched(found, length))
}

/// The pairs among the given indexes whose key is equal, and unique on both sides. No index occurs twice.
fn unique_pairs<'v, K: Eq + std::hash::Hash>(
    first: (&'v [Value], Vec<usize>),
    second: (&'v [Value], Vec<usize>),
    key: impl Fn(&'v Value) -> Option<K>,
) -> Vec<(usize, usize)> {
    let holders = |(items, indexes): (&'v [Value], Vec<usize>)| {
        let mut holders: HashMap<K, Option<usize>> = HashMap::new();
        for (key, index) in indexes.into_iter().filter_map(|index| Some((key(&items[index])?, index))) {
            holders.entry(key).and_modify(|only| *only = None).or_insert(Some(index));
        }
        holders
    };
    let own = holders(first);
    // The passes try many keys, and a list has few of them.
    if own.is_empty() {
        return Vec::new();
    }
    let other = holders(second);
    own.iter().filter_map(|(key, own)| own.zip(*other.get(key)?)).collect()
}
