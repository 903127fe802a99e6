//! The result of a pairing, and the questions that callers ask of it.

use std::cell::OnceCell;

use value::Value;

/// The partners between the elements of two lists. No element has more than one.
pub struct Pairs<'a> {
    pub(super) first: &'a [Value],
    pub(super) second: &'a [Value],
    /// For each element of `first`, its index in `second`.
    pub(super) found: Vec<Option<usize>>,
    /// The reverse of `found`, once a caller needs it. The passes run before any caller, so they need not reset it.
    pub(super) inverse: OnceCell<Vec<Option<usize>>>,
    /// Whether a budget has ended a search, so that an element may lack a partner that it has.
    pub(crate) is_cut_short: bool,
}

impl<'a> Pairs<'a> {
    /// No element has a partner yet.
    pub(crate) fn none(first: &'a [Value], second: &'a [Value]) -> Self {
        Self { first, second, found: vec![None; first.len()], inverse: OnceCell::new(), is_cut_short: false }
    }

    /// Gives each unpaired element of the first list the partner that `route` suggests for its index, if that is free.
    pub(crate) fn fill(mut self, route: impl Fn(usize) -> Option<usize>) -> Self {
        let mut is_taken = taken(&self.found, self.second.len());
        for (index, found) in self.found.iter_mut().enumerate().filter(|(_, found)| found.is_none()) {
            *found = route(index).filter(|at| !std::mem::replace(&mut is_taken[*at], true));
        }
        Self { inverse: OnceCell::new(), ..self }
    }

    /// Takes the partner from an element of the first list, and returns the partner's index.
    pub(super) fn separate(&mut self, first: usize) -> Option<usize> {
        self.inverse.take();
        self.found[first].take()
    }

    /// The partner of an element of the first list.
    pub(crate) fn second_of(&self, first: usize) -> Option<&'a Value> {
        Some(&self.second[self.second_index(first)?])
    }

    /// The partner of an element of the second list.
    pub(crate) fn first_of(&self, second: usize) -> Option<&'a Value> {
        Some(&self.first[self.first_index(second)?])
    }

    pub(crate) fn second_index(&self, first: usize) -> Option<usize> {
        *self.found.get(first)?
    }

    pub(crate) fn first_index(&self, second: usize) -> Option<usize> {
        *self.inverse.get_or_init(|| self.inverted()).get(second)?
    }

    /// Each element of the first list, with its partner.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&'a Value, Option<&'a Value>)> {
        self.first.iter().enumerate().map(|(index, item)| (item, self.second_of(index)))
    }

    /// The indexes without a partner in the second list, in ascending order.
    pub(crate) fn unpaired_seconds(&self) -> Vec<usize> {
        unmatched(&self.found, self.second.len())
    }

    pub(crate) fn pairs_every_first(&self) -> bool {
        !self.found.contains(&None)
    }

    /// Whether the partners are in another order in the second list.
    pub(crate) fn is_reordered(&self) -> bool {
        !self.found.iter().flatten().is_sorted()
    }

    /// The index of each first element's partner, for a caller that edits one of the lists.
    pub fn into_second_indexes(self) -> Vec<Option<usize>> {
        self.found
    }

    /// The same for each element of the second list.
    pub(crate) fn into_first_indexes(self) -> Vec<Option<usize>> {
        self.inverted()
    }

    fn inverted(&self) -> Vec<Option<usize>> {
        let mut inverse = vec![None; self.second.len()];
        for (first, second) in self.found.iter().enumerate() {
            if let Some(second) = second {
                inverse[*second] = Some(first);
            }
        }
        inverse
    }
}

/// The indexes below `length` that are not among the `partners`, in ascending order.
pub(crate) fn unmatched(partners: &[Option<usize>], length: usize) -> Vec<usize> {
    let is_taken = taken(partners, length);
    (0..length).filter(|index| !is_taken[*index]).collect()
}

fn taken(partners: &[Option<usize>], length: usize) -> Vec<bool> {
    let mut is_taken = vec![false; length];
    partners.iter().flatten().for_each(|index| is_taken[*index] = true);
    is_taken
}
