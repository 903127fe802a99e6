//! Pairs the elements of two versions of a list, such as an input list and a live one.
//!
//! Services reorder lists and add properties to elements, so pairing relies on content rather than position. For example,
//! take the inputs `[{key: a, value: 1}, {key: b, value: 2}]` and the live list `[{key: b, value: 2}, {key: a, value: 9}]`.
//! Content pairs only `b`, which gives `[None, Some(0)]`. The key also pairs `a`, which gives `[Some(1), Some(0)]`.
//!
//! An element that has drifted matches nothing by content, and a wrong partner could receive its write-only values. Each
//! function below is therefore a sequence of the passes in [`passes`], from certain to speculative. Use the first one that
//! suffices, and add no other.
//!
//! | function | evidence, in order | may place a write-only value |
//! |---|---|---|
//! | [`by_equality`] | equal values | yes |
//! | [`by_content_or_key`] | content, a key, create-only values, an identifier that no other one contradicts | yes |
//! | [`partners`] | content, then what the [`Guess`] allows | up to [`Guess::ByKey`], and only in stored outputs |
//! | [`by_name_or_similarity`] | [`Guess::for_patch`], then similarity under equal keys in a set that keeps its length | no |
//! | [`by_unique_string`] | [`Guess::ByName`], any string that is unique in both lists, then the [`Fallback`] | no |
//! | [`align`] | [`Guess::ByName`], then similarity and position if the lengths are equal | no |
//! | [`by_similarity_or_order`] | equal values, a key, [`by_unique_string`] with similarity, then the order of the rest | no |
//! | [`clues::by_clues`] | equal values, content, a key, shared values, position; each with its certainty | no |
//!
//! Two callers go further. A refresh falls back on the position, and removes the write-only values of an element whose key
//! has changed. An update fills in a mask through [`align`], because the handler would otherwise store the mask.
//!
//! Indexes keep the passes near linear, and give the same pairs at any size. Where they cannot, a budget ends the search.
//! The elements that it leaves without a partner look removed and added, and an update stops before it drops their values.
//!
//! A value that the program does not set stays with its element only if that element is recognized. A key inside a
//! nested object, such as the name of an agent memory's strategy, does not count, so an edit of that strategy drops
//! what someone has set on it, as with the Go provider. An element without a key, such as a stage's method setting,
//! loses such a value if the edit also changes the list's length, or if one of the program's values has drifted.
//! Conversely, replacing one such element by another in one edit looks like a rename, and the new one keeps the value.

pub(crate) mod clues;
mod keys;
mod passes;
mod similarity;
pub(crate) mod three_way;

use value::Value;

use crate::compare::input_context::InputPath;
use crate::model::place::Place;
use keys::{KEYS, identifier_properties};
use passes::Pairs;
use similarity::Veto;

pub(crate) use keys::{has_another_key, identifier_of};

/// The heuristics to use. Each level includes the previous ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Guess {
    /// Pair only elements whose readable values match.
    Never,
    /// Pair elements with the same key property or the same create-only values.
    ByKey,
    /// Pair by properties that are named like identifiers. This is too weak for tracking secrets.
    ByName,
    /// Pair by position.
    ByIndex,
}

impl Guess {
    /// The heuristics with which a patch carries live values into the list at `place`.
    pub(crate) fn for_patch(place: Place) -> Self {
        if place.is_set() { Self::ByName } else { Self::ByIndex }
    }

    /// [`partners`], for a caller that must know whether the search was cut short.
    pub(crate) fn pair<'a, 'p>(
        self,
        first: &'a [Value],
        second: &'a [Value],
        element: impl Into<Element<'p>>,
    ) -> Pairs<'a> {
        Pairs::of(first, second).up_to(self, element.into())
    }
}

/// The evidence for the elements that [`by_unique_string`] would leave without a partner.
#[derive(Clone, Copy)]
pub(crate) enum Fallback {
    None,
    /// At least half of the properties are equal, and no identifier differs.
    Similarity,
    Position,
}

/// The place of a list's elements. With the position of the first list in the inputs, its property transforms apply too.
#[derive(Clone, Copy)]
pub(crate) struct Element<'p> {
    place: Place,
    list: InputPath<'p>,
}

impl From<Place> for Element<'_> {
    fn from(place: Place) -> Self {
        Self { place, list: InputPath::NOWHERE }
    }
}

impl<'p> From<(Place, InputPath<'p>)> for Element<'p> {
    fn from((place, list): (Place, InputPath<'p>)) -> Self {
        Self { place, list }
    }
}

/// Pairs equal elements, at the same index if possible.
pub(crate) fn by_equality(first: &[Value], second: &[Value]) -> Vec<Option<usize>> {
    Pairs::of(first, second).equal_values().found
}

/// Pairs the elements that are clearly the same.
pub(crate) fn by_content_or_key<'p>(
    first: &[Value],
    second: &[Value],
    element: impl Into<Element<'p>>,
) -> Vec<Option<usize>> {
    let element = element.into();
    let certain = Pairs::of(first, second).content(element).sure_keys().create_only(element.place);
    certain.uncontradicted_identifiers(element.place).found
}

/// Returns the index in `live` for each element of `inputs`, which is at `at` in the inputs.
pub fn partners(
    inputs: &[Value],
    live: &[Value],
    element: Place,
    guess: Guess,
    at: InputPath<'_>,
) -> Vec<Option<usize>> {
    guess.pair(inputs, live, (element, at)).found
}

/// Pairs a list before and after an edit, as a patch does.
///
/// An edited element of a set may have no key, as a stage's method setting has none. If the length stays, it is the
/// similar element that has no partner, unless a key or a create-only value shows it to be another one.
pub(crate) fn by_name_or_similarity<'a>(
    first: &'a [Value],
    second: &'a [Value],
    place: Place,
    element: Place,
) -> Pairs<'a> {
    let pairs = Guess::for_patch(place).pair(first, second, element);
    if !place.is_set() || first.len() != second.len() {
        return pairs;
    }
    pairs.similarity(Veto::Keys([&KEYS[..], &identifier_properties(first, element)].concat(), element))
}

/// Also recognizes an element by a string that is not named like an identifier, or is optional.
pub(crate) fn by_unique_string<'p>(
    first: &[Value],
    second: &[Value],
    element: impl Into<Element<'p>>,
    fallback: Fallback,
) -> Vec<Option<usize>> {
    let element = element.into();
    let pairs = Guess::ByName.pair(first, second, element).unique_strings(element.place);
    match fallback {
        Fallback::None => pairs.found,
        Fallback::Similarity => pairs.similarity(Veto::Distinct(element.place)).found,
        Fallback::Position => pairs.positions().found,
    }
}

/// Pairs two versions of one list. At equal lengths, every element probably has a partner, so weak evidence counts too.
pub(crate) fn align<'p>(first: &[Value], second: &[Value], element: impl Into<Element<'p>>) -> Vec<Option<usize>> {
    let pairs = Guess::ByName.pair(first, second, element);
    if first.len() == second.len() { pairs.similarity(Veto::None).positions() } else { pairs }.found
}

/// The most generous pairing, for callers that only compare the partners.
pub(crate) fn by_similarity_or_order(first: &[Value], second: &[Value], element: Place) -> Vec<Option<usize>> {
    let certain = Pairs::of(first, second).equal_values().sure_keys();
    let likely = certain.among_the_rest(|first, second| by_unique_string(first, second, element, Fallback::Similarity));
    likely.order_of_the_rest().found
}

/// For each of the `length` elements of the second list, its partner in the first.
pub(crate) fn inverse(pairs: &[Option<usize>], length: usize) -> Vec<Option<usize>> {
    let mut inverse = vec![None; length];
    for (first, second) in pairs.iter().enumerate() {
        if let Some(second) = second {
            inverse[*second] = Some(first);
        }
    }
    inverse
}

/// The indexes without a partner among the `length` elements of the second list, in ascending order.
pub(crate) fn unmatched(pairs: &[Option<usize>], length: usize) -> Vec<usize> {
    let mut taken = vec![false; length];
    pairs.iter().flatten().for_each(|index| taken[*index] = true);
    (0..length).filter(|index| !taken[*index]).collect()
}

/// Returns the elements of a live list, except ignored tags.
pub fn owned(live: &[Value], place: Place) -> Vec<Value> {
    live.iter().filter(|item| place.shows_item(item)).cloned().collect()
}
