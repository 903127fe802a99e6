//! Pairs the elements of two unordered lists.
//!
//! Equal elements are paired by hash in linear time, and similar ones through an index of their scalars. The rest get a
//! maximum bipartite matching, because a sparse element can match several others. If the greedy passes have prevented a
//! better result, all elements are matched again. Those two steps compare only the pairs that a sieve leaves, within a budget.
//!
//! For example, a live element may have extra properties, so the input `{port: 80}` matches both `{port: 80, cidr: a}`
//! and `{port: 80, cidr: b}`. If it takes the first, the input `{cidr: a}` is left without a partner, although a
//! pairing of both exists.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, Hash, Hasher};

use foldhash::quality::FixedState;
use foldhash::{HashMap, HashMapExt, HashSet, HashSetExt};
use value::Value;

use super::bipartite::maximum_matching;

/// The number of element comparisons for bipartite matching in one [`super::Comparison`].
pub(crate) const BUDGET: usize = 65_536;

/// The comparisons that each element adds to the budget of its own list, so that a longer list gets the same pairs.
pub(super) const BUDGET_PER_ELEMENT: usize = 16;

/// The means of the bipartite matching.
pub(super) struct Search<'a> {
    pub(super) eq: &'a dyn Fn(usize, usize) -> bool,
    /// The only indexes in `second` that an element may match, in ascending order, if there are fewer than the limit.
    pub(super) sieve: &'a dyn Fn(usize, usize) -> Option<Vec<usize>>,
    /// The comparisons that are left for all lists, once the `allowance` of this one is spent.
    pub(super) budget: &'a Cell<usize>,
    pub(super) allowance: Cell<usize>,
    /// Set if the budget was too small.
    pub(super) is_cut_short: &'a Cell<bool>,
}

/// Returns the matching index in `second` for each element of `first`. Elements that contain unknowns are never paired.
pub(super) fn pair_within(first: &[&Value], second: &[&Value], search: &Search<'_>) -> Vec<Option<usize>> {
    pair_rest(first, second, pair_equal(first, second, search.eq), search)
}

/// Whether [`pair_within`] finds a partner for every element of `first`.
pub(super) fn pairs_all(first: &[&Value], second: &[&Value], search: &Search<'_>) -> bool {
    let equal = pair_equal(first, second, search.eq);
    // One element without any match settles it for a long list.
    let probed = equal.partners.iter().position(Option::is_none).filter(|_| first.len() > BUDGET_PER_ELEMENT);
    let has_no_match = probed.is_some_and(|own| {
        let candidates = (search.sieve)(own, BUDGET_PER_ELEMENT);
        candidates.is_some_and(|candidates| !candidates.into_iter().any(|other| (search.eq)(own, other)))
    });
    !has_no_match && pair_rest(first, second, equal, search).iter().all(Option::is_some)
}

/// The result of the first pass.
struct Equal {
    partners: Vec<Option<usize>>,
    /// The elements of `second` that another pass may take.
    is_free: Vec<bool>,
}

fn known(item: &&Value) -> bool {
    !item.contains_unknown()
}

fn pair_equal(first: &[&Value], second: &[&Value], eq: &dyn Fn(usize, usize) -> bool) -> Equal {
    if let ([one], [other]) = (first, second) {
        return Equal { partners: vec![(known(one) && known(other) && eq(0, 0)).then_some(0)], is_free: Vec::new() };
    }

    let mut partners = vec![None; first.len()];
    // The first free element of each hash, and for each element the next one. A vector per hash would double the cache
    // misses, which dominate the cost of a long list in another order.
    let mut free: HashMap<u64, Option<usize>> = HashMap::with_capacity(second.len());
    let mut next = vec![None; second.len()];
    let mut is_free = Vec::from_iter(second.iter().map(known));
    for (index, item) in second.iter().enumerate().rev().filter(|(index, _)| is_free[*index]) {
        next[index] = free.insert(hash(item), Some(index)).flatten();
    }
    for (own, (partner, item)) in partners.iter_mut().zip(first).enumerate() {
        if let Some(candidate) = free.get_mut(&hash(item))
            && let Some(index) = candidate.filter(|index| eq(own, *index))
        {
            (*partner, *candidate, is_free[index]) = (Some(index), next[index], false);
        }
    }
    Equal { partners, is_free }
}

fn pair_rest(first: &[&Value], second: &[&Value], equal: Equal, search: &Search<'_>) -> Vec<Option<usize>> {
    let (Equal { mut partners, is_free }, eq) = (equal, search.eq);
    let mut left: Vec<usize> =
        (0..first.len()).filter(|index| partners[*index].is_none() && known(&first[*index])).collect();
    let mut right: Vec<usize> = (0..is_free.len()).filter(|index| is_free[*index]).collect();
    if left.is_empty() || right.is_empty() {
        return partners;
    }

    // Where no two elements compete, the greedy pass could only find the same pairs at a higher cost.
    let unrivaled = search.candidates(&left, &right, left.len()).filter(|candidates| are_unrivaled(candidates));
    let fits = unrivaled.map(|candidates| search.confirmed(&left, candidates)).or_else(|| {
        super::candidates::pair((first, &mut left), (second, &mut right), &mut partners, eq);
        search.fits(&left, &right)
    });
    let Some(fits) = fits else { return partners };
    assign(&mut partners, &left, &fits, second.len());

    // A greedy pass may have taken the wrong partner, even an equal one where absence equals a default.
    let Some(mut fits) = search.room_for_more(first, second, &partners) else { return partners };
    let [left, right] = [first, second].map(known_indexes);
    let rest: Vec<usize> = left.iter().copied().filter(|own| !fits.contains_key(own)).collect();
    let Some(of_rest) = search.fits(&rest, &right) else { return partners };
    fits.extend(rest.into_iter().zip(of_rest));

    let mut rematched = vec![None; first.len()];
    assign(&mut rematched, &left, &Vec::from_iter(fits.into_values()), second.len());
    rematched
}

impl Search<'_> {
    /// Whether a matching has more pairs than `partners`. If so, returns the matches of the elements that it has compared.
    ///
    /// That needs an element without a partner which can take one whose owner can take another, and so on until one is
    /// free. The search usually ends at its first step, so the other elements need no comparison.
    pub(super) fn room_for_more(
        &self,
        first: &[&Value],
        second: &[&Value],
        partners: &[Option<usize>],
    ) -> Option<BTreeMap<usize, Vec<usize>>> {
        // The callers have tried the free elements, so without any pair there is none to undo.
        let count = partners.iter().flatten().count();
        if count == 0 || count == first.len().min(second.len()) {
            return None;
        }

        let mut owners = vec![None; second.len()];
        for (own, other) in partners.iter().enumerate().filter_map(|(own, other)| Some((own, (*other)?))) {
            owners[other] = Some(own);
        }
        let [mut pending, right] = [first, second].map(known_indexes);
        pending.retain(|own| partners[*own].is_none());

        let mut fits = BTreeMap::new();
        while !pending.is_empty() {
            let found = self.fits(&pending, &right)?;
            let displaced: Option<BTreeSet<usize>> = found.iter().flatten().map(|other| owners[*other]).collect();
            fits.extend(pending.into_iter().zip(found));
            let Some(displaced) = displaced else { return Some(fits) };
            pending = displaced.into_iter().filter(|own| !fits.contains_key(own)).collect();
        }
        None
    }

    /// For each of `left`, the elements of `right` that it matches. Compares nothing if the budget is too small.
    fn fits(&self, left: &[usize], right: &[usize]) -> Option<Vec<Vec<usize>>> {
        let available = self.allowance.get().saturating_add(self.budget.get());
        let Some(candidates) = self.candidates(left, right, available) else {
            self.is_cut_short.set(true);
            return None;
        };

        let cost = candidates.iter().map(Vec::len).sum::<usize>();
        self.budget.set(self.budget.get().min(available - cost));
        self.allowance.set(self.allowance.get().saturating_sub(cost));
        Some(self.confirmed(left, candidates))
    }

    /// For each of `left`, the elements of `right` that the sieve leaves, unless those are more than `limit` in all.
    fn candidates(&self, left: &[usize], right: &[usize], mut limit: usize) -> Option<Vec<Vec<usize>>> {
        let of_one = |own: &usize| {
            let mut candidates = (self.sieve)(*own, right.len()).unwrap_or_else(|| right.to_vec());
            limit = limit.checked_sub(candidates.len())?;
            // Often all elements are left, and each is at its own index.
            candidates.retain(|other| right.get(*other) == Some(other) || right.binary_search(other).is_ok());
            Some(candidates)
        };
        left.iter().map(of_one).collect()
    }

    fn confirmed(&self, left: &[usize], mut candidates: Vec<Vec<usize>>) -> Vec<Vec<usize>> {
        for (own, candidates) in left.iter().zip(&mut candidates) {
            candidates.retain(|other| (self.eq)(*own, *other));
        }
        candidates
    }
}

/// Whether no element has two candidates, and no two have the same.
fn are_unrivaled(candidates: &[Vec<usize>]) -> bool {
    let mut seen = HashSet::with_capacity(candidates.len());
    candidates.iter().all(|of_one| of_one.len() <= 1 && of_one.iter().all(|other| seen.insert(*other)))
}

fn known_indexes(items: &[&Value]) -> Vec<usize> {
    (0..items.len()).filter(|index| known(&items[*index])).collect()
}

/// Adds a maximum matching of the elements `left`, each of which has a list in `fits`.
fn assign(partners: &mut [Option<usize>], left: &[usize], fits: &[Vec<usize>], right_length: usize) {
    for (other, one) in maximum_matching(fits, right_length).into_iter().enumerate() {
        if let Some(one) = one {
            partners[left[one]] = Some(other);
        }
    }
}

pub(super) fn hash_of(value: impl Hash) -> u64 {
    FixedState::default().hash_one(value)
}

/// Hashes a value, ignoring secretness, list order and null properties.
pub(crate) fn hash(value: &Value) -> u64 {
    let mut hasher = FixedState::default().build_hasher();
    match value.unsecret() {
        Value::Null => {}
        Value::Bool(boolean) => (1, boolean).hash(&mut hasher),
        Value::Number(number) => (2, (number + 0.0).to_bits()).hash(&mut hasher),
        Value::String(text) => (3, text).hash(&mut hasher),
        // A sum is order-independent. Nested lists may be unordered too.
        Value::Array(items) => (4, items.iter().map(hash).fold(0, u64::wrapping_add)).hash(&mut hasher),
        Value::Object(members) => {
            5.hash(&mut hasher);
            for (key, member) in members.iter().filter(|(_, member)| !member.is_null()) {
                (key, hash(member)).hash(&mut hasher);
            }
        }
        Value::Unknown(_) | Value::Output(_) => 6.hash(&mut hasher),
        Value::Asset(_) | Value::Archive(_) | Value::Reference(_) | Value::Secret(_) => 7.hash(&mut hasher),
    }
    hasher.finish()
}

#[cfg(test)]
pub(super) mod tests {
    use serde_json::{Value as Json, json};
    use value::{Map, Unknown};

    use super::*;

    /// [`pair_within`] without a sieve. `eq` compares elements by index.
    pub(in crate::compare) fn pair(
        first: &[&Value],
        second: &[&Value],
        budget: &Cell<usize>,
        eq: impl Fn(usize, usize) -> bool,
    ) -> Vec<Option<usize>> {
        let search =
            Search { eq: &eq, sieve: &|_, _| None, budget, allowance: Cell::new(0), is_cut_short: &Cell::new(false) };
        pair_within(first, second, &search)
    }

    /// A string matches itself; a list matches any of its elements.
    fn eq(one: &Value, other: &Value) -> bool {
        one == other || one.as_array().is_some_and(|allowed| allowed.contains(other))
    }

    #[test]
    fn elements_are_paired_wherever_they_are() {
        check(json!([]), json!([]), &[]);
        check(json!(["a"]), json!([]), &[None]);
        check(json!(["a", "b"]), json!(["b", "a"]), &[Some(1), Some(0)]);
        check(json!(["a", "b", "c"]), json!(["c", "x", "a"]), &[Some(2), None, Some(0)]);
        // Each partner once, first come first served.
        check(json!(["a", "a", "a"]), json!(["a", "a"]), &[Some(0), Some(1), None]);
        // An element with many candidates yields to one with a single candidate.
        check(json!([["x", "y"], ["x"]]), json!(["x", "y"]), &[Some(1), Some(0)]);
        check(json!([["x", "y"], ["y", "z"], ["x"]]), json!(["x", "y", "z"]), &[Some(1), Some(2), Some(0)]);
        // Equal elements stay paired if yielding would not pair more.
        check(json!([["x", "y"], "x"]), json!([["x", "y"], "x"]), &[Some(0), Some(1)]);
        check(json!(["x", ["x"]]), json!(["x", "y"]), &[Some(0), None]);

        #[track_caller]
        fn check(first: Json, second: Json, expected: &[Option<usize>]) {
            let list = |json: &Json| value::json::from_json(json).as_array().map(<[Value]>::to_vec).unwrap_or_default();
            assert_eq!(paired(&list(&first), &list(&second), BUDGET), expected, "{first} {second}");
        }
    }

    #[test]
    fn unknowns_are_never_paired() {
        let unknown: Value = Unknown::String.into();
        let list = [unknown];
        assert_eq!(paired(&list, &list, BUDGET), [None]);
    }

    #[test]
    fn bipartite_matching_is_skipped_beyond_the_budget() {
        let any = Value::from(vec!["x".into(), "y".into()]);
        let (first, second) = ([any, "a".into()], ["a".into(), "y".into(), "z".into()]);
        assert_eq!(paired(&first, &second, 2), [Some(1), Some(0)]);
        assert_eq!(paired(&first, &second, 0), [None, Some(0)]);
    }

    #[test]
    fn equal_values_have_equal_hashes() {
        let same = |one: Value, other: Value| assert_eq!(hash(&one), hash(&other), "{one:?} {other:?}");
        same(Value::secret("x"), "x".into());
        same(0.0.into(), (-0.0).into());
        same(Value::object([("a", Value::Null)]), Map::new().into());
        same(vec![1.into(), 2.into()].into(), vec![2.into(), 1.into()].into());
        let other = |one: Value, other: Value| assert_ne!(hash(&one), hash(&other), "{one:?} {other:?}");
        other("1".into(), 1.into());
        other(Value::object([("a", "b".into())]), Value::object([("b", "a".into())]));
        other(Vec::new().into(), Value::Null);
    }

    fn paired(first: &[Value], second: &[Value], budget: usize) -> Vec<Option<usize>> {
        let (first, second): (Vec<&Value>, Vec<&Value>) = (first.iter().collect(), second.iter().collect());
        pair(&first, &second, &Cell::new(budget), |one, other| eq(first[one], second[other]))
    }
}
