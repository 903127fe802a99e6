//! Pairs the elements of an input list with those of a live list.
//!
//! Services reorder lists and add properties to elements, so pairing relies on content rather than position.
//! An element that has drifted matches nothing by content, and a wrong partner could receive its write-only values or
//! secret marks. The passes therefore go from certain to speculative, and the caller's [`Guess`] decides where to stop.
//!
//! For example, take the inputs `[{key: a, value: 1}, {key: b, value: 2}]` and the live list `[{key: b, value: 2},
//! {key: a, value: 9}]`. Content pairs only `b`, which gives `[None, Some(0)]`. [`Guess::ByKey`] also pairs `a`, which
//! gives `[Some(1), Some(0)]`.

pub(crate) mod clues;

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap, HashSet};

use metadata::view::{Property, Type};
use value::Value;
use value::equality::equal_ignoring_secrets;

use crate::compare::input_context::{At, InputPath};
use crate::compare::{Comparison, Hidden, Item, Tolerance, matching};
use crate::model::marks::Mark;
use crate::model::place::{Place, Shape, present};

/// Properties that identify an element, in order of preference.
const KEYS: [&str; 7] = ["pathPattern", "key", "Key", "id", "name", "arn", "type"];

/// [`KEYS`] without `type`, which may only be a setting.
const SURE_KEYS: &[&str] = KEYS.as_slice().split_at(KEYS.len() - 1).0;

/// Suffixes of properties that may identify an element, such as `indexName`.
const KEY_SUFFIXES: [&str; 6] = ["name", "identifier", "id", "arn", "key", "region"];

/// Suffixes of optional properties that tell elements apart. An optional key may be a credential, so it is not listed.
const OPTIONAL_KEY_SUFFIXES: [&str; 6] = ["name", "identifier", "id", "arn", "region", "cidr"];

/// Pairing by similarity or by create-only values is skipped if it would compare more pairs than this.
const MAX_PAIRS: usize = 65_536;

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
}

/// Returns the index in `live` for each element of `inputs`, which is at `at` in the inputs.
pub fn partners(
    inputs: &[Value],
    live: &[Value],
    element: Place,
    guess: Guess,
    at: InputPath<'_>,
) -> Vec<Option<usize>> {
    let comparison = identity();
    let mut found: Vec<Option<usize>> = inputs
        .iter()
        .enumerate()
        .map(|(index, own)| {
            let at = at.index(index);
            live.get(index).filter(|other| comparison.matches_at(own, other, element, At::live(at))).map(|_| index)
        })
        .collect();

    let in_place = found.iter().flatten().count();
    if in_place < inputs.len().min(live.len()) {
        // Keep matches at the same index, unless rematching everything pairs more.
        let mut rest = found.clone();
        let (own, other) = unpaired(&found, live.len());
        pair_rest(&comparison, (inputs, &own), (live, &other), (element, at), &mut rest);
        if rest.iter().flatten().count() < inputs.len().min(live.len()) {
            let mut all = vec![None; inputs.len()];
            let (own, other) = unpaired(&all, live.len());
            pair_rest(&comparison, (inputs, &own), (live, &other), (element, at), &mut all);
            if all.iter().flatten().count() > rest.iter().flatten().count() {
                rest = all;
            }
        }
        found = rest;
    }

    if guess != Guess::Never {
        for name in KEYS {
            pair_by_key(inputs, live, name, &mut found);
        }
        pair_by_create_only(inputs, live, element, &mut found);
    }
    if matches!(guess, Guess::ByName | Guess::ByIndex) {
        for name in identifier_properties(inputs, element) {
            pair_by_key(inputs, live, name, &mut found);
        }
    }
    if guess == Guess::ByIndex {
        pair_by_index(live.len(), &mut found);
    }
    found
}

/// The comparison that recognizes an element. A guess hides nothing here, because callers then compare the partners.
fn identity() -> Comparison {
    Comparison::live(Hidden::Assumed).tolerating(Tolerance::GUESSES)
}

/// [`partners`] for two versions of one list. Similarity and positions count only if the lengths are equal.
pub(crate) fn align(first: &[Value], second: &[Value], element: Place) -> Vec<Option<usize>> {
    align_at(first, second, element, InputPath::NOWHERE)
}

/// The partner in the list `other` of each of `items`, by [`align`].
pub(crate) fn aligned<'v>(items: &[Value], other: &'v Value, element: Place) -> Vec<Option<&'v Value>> {
    let other = other.unsecret().as_array().unwrap_or_default();
    align(items, other, element).into_iter().map(|at| other.get(at?)).collect()
}

/// Like [`align`], applying the property transforms of `first`, which is at `at` in the inputs.
pub(super) fn align_at(first: &[Value], second: &[Value], element: Place, at: InputPath<'_>) -> Vec<Option<usize>> {
    let mut found = partners(first, second, element, Guess::ByName, at);
    if first.len() == second.len() {
        pair_by_similarity(first, second, &mut found, |_, _| true);
        pair_by_index(second.len(), &mut found);
    }
    found
}

/// [`partners`] for a list before and after an edit, as a patch pairs them.
///
/// An edited element of a set may have no key, as a stage's method setting has none. If the length stays, it is the
/// similar element that has no partner, unless a key or a create-only value shows it to be another one.
pub(crate) fn across_edit(first: &[Value], second: &[Value], place: Place, element: Place) -> Vec<Option<usize>> {
    let mut found = partners(first, second, element, Guess::for_patch(place), InputPath::NOWHERE);
    if place.is_set() && first.len() == second.len() && found.contains(&None) {
        let keys = [&KEYS[..], &identifier_properties(first, element)].concat();
        let may_be_same = |one: &Value, other: &Value| {
            keys.iter().all(|key| one.unsecret().get(key) == other.unsecret().get(key))
                && create_only_matches(one, other, element) != Some(false)
        };
        pair_by_similarity(first, second, &mut found, may_be_same);
    }
    found
}

/// [`partners`] by name, and then by any string that is unique in both lists, such as an optional `targetGroupArn`.
pub(super) fn by_identity(first: &[Value], second: &[Value], element: Place, at: InputPath<'_>) -> Vec<Option<usize>> {
    let mut found = partners(first, second, element, Guess::ByName, at);
    let (own, other) = unpaired(&found, second.len());
    if other.is_empty() {
        return found;
    }
    let names: BTreeSet<&str> = own.iter().flat_map(|index| string_properties(&first[*index], element)).collect();
    let mut free: HashSet<usize> = other.into_iter().collect();
    for name in names {
        // Elements often share an optional value, so those that are already paired count too.
        let [own, other] = [first, second].map(|items| by_key(items, &Vec::from_iter(0..items.len()), name));
        for (key, indexes) in own {
            if let ([own], Some([other])) = (indexes.as_slice(), other.get(key).map(Vec::as_slice))
                && found[*own].is_none()
                && !are_distinct(&first[*own], &second[*other], element)
                && free.remove(other)
            {
                found[*own] = Some(*other);
            }
        }
    }
    found
}

/// [`by_identity`], and then by position.
pub(super) fn by_identity_or_index(
    first: &[Value],
    second: &[Value],
    element: Place,
    at: InputPath<'_>,
) -> Vec<Option<usize>> {
    let mut found = by_identity(first, second, element, at);
    pair_by_index(second.len(), &mut found);
    found
}

/// [`by_identity`], and then by similarity, for lists of any length. Positions do not count.
pub(crate) fn by_likeness(first: &[Value], second: &[Value], element: Place) -> Vec<Option<usize>> {
    let mut found = by_identity(first, second, element, InputPath::NOWHERE);
    pair_by_similarity(first, second, &mut found, |one, other| !are_distinct(one, other, element));
    found
}

/// Pairs equal elements, at the same index if possible.
pub(crate) fn by_equality(first: &[Value], second: &[Value]) -> Vec<Option<usize>> {
    let is_equal =
        |own: usize, other: usize| second.get(other).is_some_and(|it| equal_ignoring_secrets(&first[own], it));
    let mut found: Vec<_> = (0..first.len()).map(|index| is_equal(index, index).then_some(index)).collect();

    let (own, other) = unpaired(&found, second.len());
    let mut free: HashMap<u64, Vec<usize>> = HashMap::new();
    for index in other.into_iter().rev() {
        free.entry(matching::hash(&second[index])).or_default().push(index);
    }
    for index in own {
        let alike = free.get_mut(&matching::hash(&first[index]));
        found[index] = alike.and_then(|alike| alike.pop_if(|other| is_equal(index, *other)));
    }
    found
}

/// [`partners`] by name, without the pairs that differ in a key. This is safe enough for write-only values.
pub(crate) fn by_content_or_key(
    first: &[Value],
    second: &[Value],
    element: Place,
    at: InputPath<'_>,
) -> Vec<Option<usize>> {
    let mut found = partners(first, second, element, Guess::Never, at);
    pair_by_sure_keys(first, second, &mut found);
    pair_by_create_only(first, second, element, &mut found);

    let mut guessed = found.clone();
    let names: BTreeSet<&str> = first.iter().flat_map(|item| key_properties(item, element)).collect();
    for name in names {
        pair_by_key(first, second, name, &mut guessed);
        for (index, guess) in guessed.iter_mut().enumerate().filter(|(index, _)| found[*index].is_none()) {
            guess.take_if(|other| are_distinct(&first[index], &second[*other], element));
        }
    }
    guessed
}

/// The most generous pairing, for callers that only compare the partners: [`by_equality`], [`by_likeness`], and then the
/// remaining objects in order, if as many remain on both sides.
pub(crate) fn by_resemblance(first: &[Value], second: &[Value], element: Place) -> Vec<Option<usize>> {
    let mut found = by_equality(first, second);
    pair_by_sure_keys(first, second, &mut found);

    let (own, other) = unpaired(&found, second.len());
    let [own_items, other_items] =
        [(first, &own), (second, &other)].map(|(items, rest)| Vec::from_iter(rest.iter().map(|at| items[*at].clone())));
    for (index, partner) in own.iter().zip(by_likeness(&own_items, &other_items, element)) {
        found[*index] = partner.map(|at| other[at]);
    }

    let (own, other) = unpaired(&found, second.len());
    if own.len() == other.len() {
        for (own, other) in own.into_iter().zip(other) {
            let is_object = first[own].unsecret().as_object().is_some();
            found[own] = Some(other).filter(|_| is_object && !has_another_key(&first[own], &second[other]));
        }
    }
    found
}

/// Whether the first key that both elements have differs in more than its case.
pub(crate) fn has_another_key(one: &Value, other: &Value) -> bool {
    let keys = SURE_KEYS.iter().find_map(|name| string_at(one, name).zip(string_at(other, name)));
    keys.is_some_and(|(one, other)| !one.eq_ignore_ascii_case(other))
}

fn string_at<'v>(item: &'v Value, name: &str) -> Option<&'v str> {
    item.unsecret().get(name)?.unsecret().as_str()
}

/// Pairs by [`SURE_KEYS`], and then by those in lower case, as Glue returns the names of columns.
fn pair_by_sure_keys(first: &[Value], second: &[Value], found: &mut [Option<usize>]) {
    for name in SURE_KEYS {
        if !found.contains(&None) {
            return;
        }
        pair_by_key(first, second, name, found);

        let folded =
            |item| Value::from_iter(string_at(item, name).map(|key| (String::new(), Value::from(key.to_lowercase()))));
        let [first, second] = [first, second].map(|items| Vec::from_iter(items.iter().map(folded)));
        pair_by_key(&first, &second, "", found);
    }
}

/// Whether an identifier or a create-only value shows two elements to be different ones.
fn are_distinct(one: &Value, other: &Value, element: Place) -> bool {
    let differs = |name: &str| {
        let values = one.unsecret().get(name).zip(other.unsecret().get(name));
        values.is_some_and(|(one, other)| !equal_ignoring_secrets(one, other))
    };
    key_properties(one, element).any(differs) || create_only_matches(one, other, element) == Some(false)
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

/// The indexes without a partner among the `length` elements of the second list.
pub(crate) fn unmatched(pairs: &[Option<usize>], length: usize) -> Vec<usize> {
    unpaired(pairs, length).1
}

/// Pairs the elements at the given indexes by their readable values.
fn pair_rest(
    comparison: &Comparison,
    (inputs, own): (&[Value], &[usize]),
    (live, other): (&[Value], &[usize]),
    (element, at): (Place, InputPath<'_>),
    found: &mut [Option<usize>],
) {
    let own_items: Vec<Item<'_>> = own.iter().map(|index| (*index, &inputs[*index])).collect();
    let other_items: Vec<Item<'_>> = other.iter().map(|index| (*index, &live[*index])).collect();
    for (position, partner) in comparison.pair(&own_items, &other_items, element, At::live(at)).into_iter().enumerate()
    {
        found[own[position]] = partner.map(|partner| other[partner]);
    }
}

/// The value that tells an element from the others, if it has one. A `type` may only be a setting.
pub(crate) fn identifier_of(item: &Value, element: Place) -> Option<&Value> {
    let mut names = key_properties(item, element).filter(|name| *name != "type");
    names.find_map(|name| item.unsecret().get(name).filter(|key| key.unsecret().as_str().is_some()))
}

/// The properties that are named like identifiers, in order of preference. The element may lack some.
fn key_properties(item: &Value, element: Place) -> impl Iterator<Item = &str> {
    let mut names: Vec<&str> = KEYS.to_vec();
    names.extend(identifier_properties(std::slice::from_ref(item), element));
    let is_key = |name: &&str| OPTIONAL_KEY_SUFFIXES.iter().any(|end| name.to_ascii_lowercase().ends_with(end));
    names.into_iter().chain(string_properties(item, element).filter(is_key))
}

/// The properties of an element that have a string, other than an enum member.
fn string_properties(item: &Value, element: Place) -> impl Iterator<Item = &str> {
    let shape = element.shape(item.unsecret());
    let is_free_text = move |name: &str| shape.part(name).is_some_and(|place| !matches!(place.ty, Type::Enum(_)));
    let members = item.unsecret().as_object().into_iter().flatten();
    let strings = members.filter(move |(name, value)| value.unsecret().as_str().is_some() && is_free_text(name));
    strings.map(|(name, _)| name.as_str())
}

/// Returns the required string properties that are named like identifiers.
fn identifier_properties(inputs: &[Value], element: Place) -> Vec<&'static str> {
    let declared = inputs.iter().find_map(|item| match element.shape(item.unsecret()) {
        Shape::Declared(object) => Some(object.properties),
        Shape::Entries(_) | Shape::Items(_) | Shape::Leaf => None,
    });
    let is_identifier = |property: &Property| {
        let name = property.name().to_ascii_lowercase();
        let is_string = matches!(property.ty(), Type::String | Type::Enum(_));
        // Optional properties, such as a role or a KMS key, are often shared.
        property.required() && is_string && KEY_SUFFIXES.iter().any(|end| name.ends_with(end))
    };
    let properties = declared.into_iter().flat_map(|all| all.iter());
    properties.filter(is_identifier).map(|property| property.name()).collect()
}

/// Pairs elements whose value of `name` is equal and unique on both sides.
fn pair_by_key(inputs: &[Value], live: &[Value], name: &str, found: &mut [Option<usize>]) {
    let (own, other) = unpaired(found, live.len());
    let (own_by_key, other_by_key) = (by_key(inputs, &own, name), by_key(live, &other, name));
    for (key, indexes) in own_by_key {
        if let ([own], Some([other])) = (indexes.as_slice(), other_by_key.get(key).map(Vec::as_slice)) {
            found[*own] = Some(*other);
        }
    }
}

/// Pairs objects that agree in at least half of their properties, best matches first and at the same index in a tie.
/// This follows elements that have no key through a service that both rewrites and reorders them.
fn pair_by_similarity(
    inputs: &[Value],
    live: &[Value],
    found: &mut [Option<usize>],
    may_be_same: impl Fn(&Value, &Value) -> bool,
) {
    let (own, other) = unpaired(found, live.len());
    if own.len().saturating_mul(other.len()) > MAX_PAIRS {
        return;
    }

    let rank = |(own, other): (usize, usize)| {
        let (fields, actual) = (inputs[own].unsecret().as_object()?, live[other].unsecret());
        let is_equal = |(name, field): &(&String, &Value)| {
            actual.get(name).is_some_and(|actual| equal_ignoring_secrets(field, actual))
        };
        let equal = fields.iter().filter(is_equal).count();
        (equal > 0 && equal * 2 >= fields.len() && may_be_same(&inputs[own], actual)).then_some((
            Reverse(equal),
            own != other,
            own,
            other,
        ))
    };
    let mut ranked: Vec<_> =
        own.iter().flat_map(|own| other.iter().map(|other| (*own, *other))).filter_map(rank).collect();
    ranked.sort_unstable();

    let mut taken = HashSet::new();
    for (_, _, own, other) in ranked {
        if found[own].is_none() && taken.insert(other) {
            found[own] = Some(other);
        }
    }
}

fn pair_by_index(live_length: usize, found: &mut [Option<usize>]) {
    let (own, other) = unpaired(found, live_length);
    for index in own.into_iter().filter(|index| other.binary_search(index).is_ok()) {
        found[index] = Some(index);
    }
}

/// Pairs each input, in order, with the only unpaired live element that has its create-only values.
fn pair_by_create_only(inputs: &[Value], live: &[Value], element: Place, found: &mut [Option<usize>]) {
    if !element.marks.below(Mark::CreateOnly) {
        return;
    }
    let (own, mut other) = unpaired(found, live.len());
    if own.len().saturating_mul(other.len()) > MAX_PAIRS {
        return;
    }
    for index in own {
        let mut alike =
            other.iter().filter(|at| create_only_matches(&inputs[index], &live[**at], element) == Some(true)).copied();
        if let (Some(only), None) = (alike.next(), alike.next()) {
            found[index] = Some(only);
            other.retain(|at| *at != only);
        }
    }
}

/// Whether all create-only values of the input match. Returns `None` if none is readable.
fn create_only_matches(own: &Value, live: &Value, place: Place) -> Option<bool> {
    if place.is_write_only() {
        return None;
    }
    if place.marks.covered(Mark::CreateOnly) {
        return Some(identity().matches(own, live, place));
    }
    let (Value::Object(members), Value::Object(actual), Shape::Declared(object)) =
        (own.unsecret(), live.unsecret(), place.shape(own.unsecret()))
    else {
        return None;
    };
    let mut found = None;
    for (name, member) in members.iter().filter(|(_, member)| !member.is_null()) {
        let (_, place) = object.member(name);
        let alike = match present(actual.get(name)) {
            Some(actual) => create_only_matches(member, actual, place),
            None => (place.marks.covered(Mark::CreateOnly) && !place.is_write_only()).then_some(false),
        };
        match alike {
            Some(false) => return Some(false),
            Some(true) => found = Some(true),
            None => {}
        }
    }
    found
}

/// Groups `indexes` by the string value of `name`.
fn by_key<'v>(items: &'v [Value], indexes: &[usize], name: &str) -> HashMap<&'v str, Vec<usize>> {
    let mut found: HashMap<&str, Vec<usize>> = HashMap::new();
    for index in indexes {
        if let Some(key) = string_at(&items[*index], name) {
            found.entry(key).or_default().push(*index);
        }
    }
    found
}

/// The indexes without a partner, on both sides, in ascending order.
fn unpaired(found: &[Option<usize>], live_length: usize) -> (Vec<usize>, Vec<usize>) {
    let own = (0..found.len()).filter(|index| found[*index].is_none()).collect();
    let mut taken = vec![false; live_length];
    found.iter().flatten().for_each(|index| taken[*index] = true);
    (own, (0..live_length).filter(|index| !taken[*index]).collect())
}

/// Returns the elements of a live list, except ignored tags.
pub fn owned(live: &[Value], place: Place) -> Vec<Value> {
    live.iter().filter(|item| place.shows_item(item)).cloned().collect()
}
