//! Follows the elements of a list through an edit, and says how certain each partner is.
//!
//! An edit can shift positions and change any value. For example, `[{path: a, origin: x}]` becomes
//! `[{path: b, origin: x}, {path: a, origin: y}]`. The origin suggests that the first new element is the old one, and the
//! path suggests the second. Unless one of the two is known to be the key, both partners are only [`Basis::Disputed`].

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet, HashMap};

use metadata::view::Type;
use value::Value;

use super::keys::are_distinct;
use super::passes::unpaired;
use super::{Element, Pairs, has_another_key};
use crate::compare::hints;
use crate::model::place::{Place, Shape};

/// The partner of an element in the second list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Link {
    pub(super) index: usize,
    pub(super) basis: Basis,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Basis {
    /// The content, a key or a create-only value.
    Identity,
    /// A value that only these two elements share, or a position that nothing contradicts.
    Likelihood,
    /// The best of several possible partners, or a partner that may as well be a new element.
    Disputed,
}

pub(super) struct Traced {
    /// One for each element of the first list.
    pub(super) links: Vec<Option<Link>>,
    /// The elements of the second list whose fate is unclear, with or without a link.
    pub(super) disputed: BTreeSet<usize>,
    /// Whether a budget has ended the search for identical elements.
    pub(super) is_cut_short: bool,
}

/// Finds the partner in `second` of each element of `first`.
pub(super) fn by_clues<'p>(first: &[Value], second: &[Value], element: impl Into<Element<'p>>) -> Traced {
    let element = element.into();
    let identical = identical(first, second, element);
    let mut search = Search::after(&identical, element.place);
    search.follow(Clue::Strong);
    search.follow(Clue::Weak);
    search.follow_positions();
    Traced { is_cut_short: identical.is_cut_short, ..search.traced }
}

/// The elements of the first list whose `guessed` partner a strong clue contradicts. `certain` has the pairs of the same
/// lists that are no guess.
pub(super) fn contradicted(certain: &Pairs<'_>, guessed: &Pairs<'_>, element: Place) -> BTreeSet<usize> {
    let suggested = Search::after(certain, element).suggested(Clue::Strong);
    let contrary = suggested.into_iter().filter(|(own, other)| guessed.second_index(*own) != Some(*other));
    contrary.flat_map(|(own, other)| [Some(own), guessed.first_index(other)]).flatten().collect()
}

/// The unpaired elements of the second list that may live on in an unpaired one of the first, judging by a strong clue.
pub(super) fn suspected(pairs: &Pairs<'_>, element: Place) -> impl Iterator<Item = usize> {
    let Pairs { first, second, .. } = *pairs;
    let suggested = Search::after(pairs, element).suggested(Clue::Strong).into_iter();
    suggested.filter(move |(own, other)| !are_distinct(&first[*own], &second[*other], element)).map(|(_, other)| other)
}

/// Equal elements go first, because content also matches an element that has more properties.
fn identical<'a>(first: &'a [Value], second: &'a [Value], element: Element<'_>) -> Pairs<'a> {
    let mut pairs = Pairs::none(first, second).equal_values();
    if pairs.is_complete() {
        return pairs;
    }

    let (own, other) = pairs.unpaired();
    let by_content = Pairs::none(first, second).content(element);
    pairs.is_cut_short = by_content.is_cut_short;
    for index in own {
        pairs.found[index] = by_content.found[index].filter(|partner| other.binary_search(partner).is_ok());
    }
    pairs.sure_keys().create_only(element.place)
}

/// A value that suggests a partner.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Clue {
    /// Free text or a required value that is unique in both lists, such as a `targetGroupArn` or an `errorCode`.
    Strong,
    /// Any value that is unique among the remaining elements, such as a weight. It may be a coincidence.
    Weak,
}

struct Search<'a> {
    first: &'a [Value],
    second: &'a [Value],
    element: Place,
    traced: Traced,
}

impl<'a> Search<'a> {
    fn after(certain: &Pairs<'a>, element: Place) -> Self {
        let Pairs { first, second, .. } = *certain;
        let links =
            certain.found.iter().map(|index| index.map(|index| Link { index, basis: Basis::Identity })).collect();
        Self { first, second, element, traced: Traced { links, disputed: BTreeSet::new(), is_cut_short: false } }
    }

    fn remaining(&self) -> (Vec<usize>, Vec<usize>) {
        let found: Vec<_> = self.traced.links.iter().map(|link| link.map(|link| link.index)).collect();
        unpaired(&found, self.second.len())
    }

    /// Links the remaining elements that share a clue.
    fn follow(&mut self, clue: Clue) {
        let mut suggested = Vec::from_iter(self.suggested(clue));
        let (mut claims_of_own, mut claims_on_other) = (vec![0; self.first.len()], vec![0; self.second.len()]);
        for (own, other) in &suggested {
            claims_of_own[*own] += 1;
            claims_on_other[*other] += 1;
        }

        // Among several suggestions, the best guess is the one that moves nothing.
        suggested.sort_by_key(|(own, other)| own != other);
        let mut taken = vec![false; self.second.len()];
        for (own, other) in suggested {
            let is_contested = claims_of_own[own] > 1 || claims_on_other[other] > 1;
            let may_move = clue == Clue::Strong && !has_another_key(&self.first[own], &self.second[other]);
            if is_contested || (own != other && !may_move) {
                self.traced.disputed.insert(other);
            }
            if self.traced.links[own].is_none() && !std::mem::replace(&mut taken[other], true) {
                self.link(own, other);
            }
        }
    }

    fn suggested(&self, clue: Clue) -> BTreeSet<(usize, usize)> {
        let (own, other) = self.remaining();
        if own.is_empty() || other.is_empty() {
            return BTreeSet::new();
        }

        let [of_first, of_second] = [(self.first, &own), (self.second, &other)].map(|(items, remaining)| {
            let mut holders: HashMap<_, Option<usize>> = HashMap::new();
            for (index, item) in items.iter().enumerate() {
                let holder = Some(index).filter(|index| remaining.binary_search(index).is_ok());
                if holder.is_some() || clue == Clue::Strong {
                    for value in clues(item, self.element, clue) {
                        holders.entry(value).and_modify(|only| *only = None).or_insert(holder);
                    }
                }
            }
            holders
        });
        of_first.iter().filter_map(|(value, own)| own.zip(*of_second.get(value)?)).collect()
    }

    /// Links the elements that nothing else claims to the ones at their index.
    fn follow_positions(&mut self) {
        let (own, other) = self.remaining();
        for index in own.into_iter().filter(|index| other.binary_search(index).is_ok()) {
            self.link(index, index);
        }

        // An index means nothing where a neighbor has moved past it, as when `[a, b, c]` becomes `[c, d]`.
        let mut crossings: BTreeMap<usize, i64> = BTreeMap::new();
        for (own, link) in self.traced.links.iter().enumerate() {
            let Some(link) = link else { continue };
            *crossings.entry(own.min(link.index)).or_default() += 1;
            *crossings.entry(own.max(link.index)).or_default() -= 1;
        }
        let mut open = 0;
        for (index, change) in crossings {
            open += change;
            let Some(Some(link)) = self.traced.links.get(index).copied() else { continue };
            let is_in_place = link == Link { index, basis: Basis::Likelihood };
            if open > 0
                && is_in_place
                && (other.binary_search(&index).is_ok() || has_another_key(&self.first[index], &self.second[index]))
            {
                self.traced.disputed.insert(index);
                self.link(index, index);
            }
        }
    }

    fn link(&mut self, own: usize, index: usize) {
        let basis = if self.traced.disputed.contains(&index) { Basis::Disputed } else { Basis::Likelihood };
        self.traced.links[own] = Some(Link { index, basis });
    }
}

/// The names and values of an element's properties that are clues of this kind.
fn clues(item: &Value, element: Place, clue: Clue) -> impl Iterator<Item = (&str, Cow<'_, str>)> {
    let item = item.unsecret();
    let shape = element.shape(item);
    item.as_object().into_iter().flatten().filter_map(move |(name, value)| {
        let value = value.unsecret();
        let property = if let Shape::Declared(object) = shape { object.properties.get(name) } else { None };
        let is_free_text = value.as_str().is_some() && property.is_none_or(|it| !matches!(it.ty(), Type::Enum(_)));
        let is_strong = is_free_text || property.is_some_and(|property| property.required());

        let counts = value.as_bool().is_none() && (is_strong || clue == Clue::Weak);
        Some((name.as_str(), hints::as_text(value).filter(|_| counts)?))
    })
}
