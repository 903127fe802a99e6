//! Finds the live element from which each element of a sent list takes the properties that the program does not set.

use std::collections::BTreeSet;

use value::{Map, Value};

use super::clues::{Basis, Link, by_clues, contradicted, suspected};
use super::{By, Pairs, has_another_key};
use crate::compare::input_context::InputPath;
use crate::model::place::{Place, present};

/// A list in the old inputs, the new inputs and the live model, under SDK names.
#[derive(Clone, Copy)]
pub(crate) struct ListVersions<'a> {
    /// The place of the list itself.
    pub(crate) place: Place,
    /// The place of each element.
    pub(crate) element: Place,
    pub(crate) old: &'a [Value],
    pub(crate) new: &'a [Value],
    pub(crate) live: &'a [Value],
}

/// The indexes of a new element in the live list and in the old input.
#[derive(Clone, Copy)]
pub(crate) struct Partner {
    pub(crate) live: usize,
    pub(crate) old: Option<usize>,
}

pub(crate) struct Pairing<'a> {
    pub(crate) new_to_live: Pairs<'a>,
    /// One for each new element.
    pub(crate) partners: Vec<Option<Partner>>,
    /// The live elements that have no partner because the edit leaves it unclear.
    pub(crate) disputed: BTreeSet<usize>,
    /// The live elements whose unwritten values may lack a partner only because a budget has ended a search.
    pub(crate) unsearched: Vec<usize>,
}

impl<'a> Pairing<'a> {
    /// `at` is the position of the new list in the inputs.
    pub(crate) fn of(versions: ListVersions<'a>, at: InputPath<'_>) -> Self {
        if versions.place.is_set() { Self::of_set(versions, at) } else { Self::of_ordered(versions, at) }
    }

    fn of_set(versions: ListVersions<'a>, at: InputPath<'_>) -> Self {
        let ListVersions { place, element, old, new, live } = versions;
        let mut new_to_old = Pairs::of(new, old, element, By::Edit(place));
        let old_to_live = Pairs::of(old, live, element, By::Name);
        let direct = Pairs::of(new, live, (element, at), By::Name);
        let is_cut_short = new_to_old.is_cut_short || old_to_live.is_cut_short || direct.is_cut_short;

        // Similarity alone could follow a weight that two elements have swapped.
        let by_name = Pairs::of(new, old, element, By::Name);
        let mut disputed = BTreeSet::new();
        if by_name.found != new_to_old.found && !are_interchangeable(&old_to_live) {
            for index in contradicted(&by_name, &new_to_old, element) {
                disputed.extend(new_to_old.separate(index).and_then(|old| old_to_live.second_index(old)));
            }
        }
        // An edit that keeps the length is the way out of this dispute, so it must have none.
        if new.len() != old.len() && !are_interchangeable(&old_to_live) {
            disputed.extend(suspected(&new_to_old, element).filter_map(|old| old_to_live.second_index(old)));
        }
        disputed.retain(|live| direct.first_index(*live).is_none());

        // An edited element no longer matches the live one, but its old version does.
        let new_to_live = direct.fill(|index| old_to_live.second_index(new_to_old.second_index(index)?));

        let unsearched = if is_cut_short { at_risk(&new_to_live, &old_to_live) } else { Vec::new() };
        Self { partners: with_old(&new_to_live, &old_to_live, &new_to_old), new_to_live, disputed, unsearched }
    }

    /// A new element reaches the live one through its old version, because the edit may have shifted it.
    fn of_ordered(versions: ListVersions<'a>, at: InputPath<'_>) -> Self {
        let ListVersions { element, old, new, live, .. } = versions;
        let edit = by_clues(new, old, element);
        let read = by_clues(old, live, element);
        let direct = by_clues(new, live, (element, at));
        let is_cut_short = edit.is_cut_short || read.is_cut_short || direct.is_cut_short;
        let new_to_old = Pairs::none(new, old).fill(|index| Some(edit.links[index]?.index));
        let old_to_live = Pairs::none(old, live).fill(|index| Some(read.links[index]?.index));

        let is_guess_harmless = !edit.disputed.is_empty() && are_interchangeable(&old_to_live);
        let is_certain = |link: &Link| link.basis == Basis::Identity;
        let is_likely = |link: &Link| link.basis != Basis::Disputed || is_guess_harmless;
        let is_unlisted_version = |index: usize, link: &Link| {
            old_to_live.first_index(link.index).is_none() && !has_another_key(&new[index], &live[link.index])
        };
        let routes: [&dyn Fn(usize) -> Option<Link>; 4] = [
            &|index| read.links[edit.links[index].filter(is_certain)?.index].filter(is_certain),
            // The program repeats a change that was made in AWS.
            &|index| direct.links[index].filter(is_certain),
            &|index| read.links[edit.links[index].filter(is_likely)?.index],
            &|index| direct.links[index].filter(|link| is_likely(link) && is_unlisted_version(index, link)),
        ];
        let mut new_to_live = Pairs::none(new, live);
        for route in routes {
            new_to_live = new_to_live.fill(|index| Some(route(index)?.index));
        }

        let disputed = edit.disputed.iter().filter_map(|old| old_to_live.second_index(*old));
        let disputed = disputed.filter(|live| new_to_live.first_index(*live).is_none()).collect();
        let unsearched = if is_cut_short { at_risk(&new_to_live, &old_to_live) } else { Vec::new() };
        Self { partners: with_old(&new_to_live, &old_to_live, &new_to_old), new_to_live, disputed, unsearched }
    }
}

/// Whether an element could take values from a partner. A scalar cannot, so a list of scalars needs no pairing.
pub(crate) fn has_containers(items: &[Value]) -> bool {
    items.iter().any(|item| matches!(item.unsecret(), Value::Array(_) | Value::Object(_)))
}

/// Prefers the old input that matches the live element, to decide which properties the program owned.
fn with_old(new_to_live: &Pairs<'_>, old_to_live: &Pairs<'_>, new_to_old: &Pairs<'_>) -> Vec<Option<Partner>> {
    let partner = |index: usize| {
        let live = new_to_live.second_index(index)?;
        Some(Partner { live, old: old_to_live.first_index(live).or(new_to_old.second_index(index)) })
    };
    (0..new_to_live.first.len()).map(partner).collect()
}

/// The live objects without a partner that have values beyond the program's, if a new element has no partner either.
fn at_risk(new_to_live: &Pairs<'_>, old_to_live: &Pairs<'_>) -> Vec<usize> {
    let live = new_to_live.second;
    if new_to_live.pairs_every_first() || !has_containers(live) {
        return Vec::new();
    }

    let has_unwritten_value = |at: &usize| unwritten(old_to_live.first_of(*at), &live[*at]).is_some();
    new_to_live.unpaired_seconds().into_iter().filter(has_unwritten_value).collect()
}

/// Whether the list has several live elements, which all have the same values beyond the program's.
fn are_interchangeable(old_to_live: &Pairs<'_>) -> bool {
    let live = old_to_live.second.iter().enumerate();
    let rests: Vec<_> = live.map(|(at, live)| unwritten(old_to_live.first_of(at), live)).collect();
    rests.len() > 1 && rests.iter().all(|rest| *rest == rests[0])
}

/// The part of a live value that its input lacks.
fn unwritten(input: Option<&Value>, live: &Value) -> Option<Value> {
    let Some(input) = present(input).map(Value::unsecret) else { return Some(live.clone()) };
    match (input, live.unsecret()) {
        (_, Value::Object(members)) => {
            let rest = members.iter().filter_map(|(name, it)| Some((name.clone(), unwritten(input.get(name), it)?)));
            Some(rest.collect::<Map>()).filter(|rest| !rest.is_empty()).map(Value::Object)
        }
        (Value::Array(inputs), Value::Array(items)) => {
            let rest = items.iter().enumerate().filter_map(|(at, item)| unwritten(inputs.get(at), item));
            Some(rest.collect::<Vec<_>>()).filter(|rest| !rest.is_empty()).map(Value::Array)
        }
        _ => None,
    }
}
