//! Finds the live element from which each element of a sent list takes the properties that the program does not set.

use std::collections::BTreeSet;

use value::{Map, Value};

use super::clues::{Basis, Link, by_clues, contradicted};
use super::{Guess, by_name_or_similarity, has_another_key, inverse, partners, unmatched};
use crate::compare::input_context::InputPath;
use crate::model::place::{Place, present};

/// A list in the old inputs, the new inputs and the live model, under SDK names.
#[derive(Clone, Copy)]
pub(crate) struct ListVersions<'a> {
    /// The place of the list itself.
    pub place: Place,
    /// The place of each element.
    pub element: Place,
    pub old: &'a [Value],
    pub new: &'a [Value],
    pub live: &'a [Value],
}

/// The indexes of a new element in the live list and in the old input.
#[derive(Clone, Copy)]
pub(crate) struct Partner {
    pub live: usize,
    pub old: Option<usize>,
}

pub(crate) struct Pairing {
    /// One for each new element.
    pub partners: Vec<Option<Partner>>,
    /// The live elements that have no partner because the edit leaves it unclear.
    pub disputed: BTreeSet<usize>,
    /// The live elements whose unwritten values may lack a partner only because a budget has ended a search.
    pub unsearched: Vec<usize>,
}

impl Pairing {
    /// `at` is the position of the new list in the inputs.
    pub(crate) fn of(versions: ListVersions<'_>, at: InputPath<'_>) -> Self {
        if versions.place.is_set() { Self::of_set(versions, at) } else { Self::of_ordered(versions, at) }
    }

    pub(crate) fn live_of_new(&self) -> Vec<Option<usize>> {
        self.partners.iter().map(|partner| partner.map(|it| it.live)).collect()
    }

    fn of_set(versions: ListVersions<'_>, at: InputPath<'_>) -> Self {
        let ListVersions { place, element, old, new, live } = versions;
        let searches = [
            by_name_or_similarity(new, old, place, element),
            Guess::ByName.pair(old, live, element),
            Guess::ByName.pair(new, live, (element, at)),
        ];
        let is_cut_short = searches.iter().any(|pairs| pairs.is_cut_short);
        let [mut old_of_new, live_of_old, mut live_of_new] = searches.map(|pairs| pairs.found);
        let old_of_live = inverse(&live_of_old, live.len());

        // Similarity alone could follow a weight that two elements have swapped.
        let by_name = partners(new, old, element, Guess::ByName, InputPath::NOWHERE);
        let mut disputed = BTreeSet::new();
        if by_name != old_of_new && !are_interchangeable(versions, &old_of_live) {
            for index in contradicted((new, old), element, &by_name, &old_of_new) {
                disputed.extend(old_of_new[index].take().and_then(|old| live_of_old[old]));
            }
        }

        // An edited element no longer matches the live one, but its old version does.
        let new_of_live = inverse(&live_of_new, live.len());
        for (found, old) in live_of_new.iter_mut().zip(&old_of_new) {
            if found.is_none() {
                *found = old.and_then(|old| live_of_old[old]).filter(|live| new_of_live[*live].is_none());
            }
        }

        disputed.retain(|live| new_of_live[*live].is_none());
        let unsearched = if is_cut_short { at_risk(versions, &live_of_new, &old_of_live) } else { Vec::new() };
        Self { partners: with_old(&live_of_new, &old_of_live, &old_of_new), disputed, unsearched }
    }

    /// A new element reaches the live one through its old version, because the edit may have shifted it.
    fn of_ordered(versions: ListVersions<'_>, at: InputPath<'_>) -> Self {
        let ListVersions { element, old, new, live, .. } = versions;
        let edit = by_clues(new, old, element);
        let reads = [by_clues(old, live, element), by_clues(new, live, (element, at))];
        let is_cut_short = edit.is_cut_short || reads.iter().any(|traced| traced.is_cut_short);
        let [live_of_old, direct] = reads.map(|traced| traced.links);
        let old_of_live = inverse(&indexes(&live_of_old), live.len());

        let is_guess_harmless = !edit.disputed.is_empty() && are_interchangeable(versions, &old_of_live);
        let is_certain = |link: &Link| link.basis == Basis::Identity;
        let is_likely = |link: &Link| link.basis != Basis::Disputed || is_guess_harmless;
        let is_unlisted_version = |index: usize, link: &Link| {
            old_of_live[link.index].is_none() && !has_another_key(&new[index], &live[link.index])
        };
        let routes: [&dyn Fn(usize) -> Option<Link>; 4] = [
            &|index| live_of_old[edit.links[index].filter(is_certain)?.index].filter(is_certain),
            // The program repeats a change that was made in AWS.
            &|index| direct[index].filter(is_certain),
            &|index| live_of_old[edit.links[index].filter(is_likely)?.index],
            &|index| direct[index].filter(|link| is_likely(link) && is_unlisted_version(index, link)),
        ];

        let mut live_of_new = vec![None; new.len()];
        let mut taken = BTreeSet::new();
        for route in routes {
            for (index, found) in live_of_new.iter_mut().enumerate().filter(|(_, found)| found.is_none()) {
                *found = route(index).map(|link| link.index).filter(|live| taken.insert(*live));
            }
        }

        let disputed = edit.disputed.iter().filter_map(|old| Some(live_of_old[*old]?.index));
        Self {
            partners: with_old(&live_of_new, &old_of_live, &indexes(&edit.links)),
            disputed: disputed.filter(|live| !taken.contains(live)).collect(),
            unsearched: if is_cut_short { at_risk(versions, &live_of_new, &old_of_live) } else { Vec::new() },
        }
    }
}

/// Whether an element could take values from a partner. A scalar cannot, so a list of scalars needs no pairing.
pub(crate) fn has_containers(items: &[Value]) -> bool {
    items.iter().any(|item| matches!(item.unsecret(), Value::Array(_) | Value::Object(_)))
}

fn indexes(links: &[Option<Link>]) -> Vec<Option<usize>> {
    links.iter().map(|link| link.map(|link| link.index)).collect()
}

/// Prefers the old input that matches the live element, to decide which properties the program owned.
fn with_old(
    live_of_new: &[Option<usize>],
    old_of_live: &[Option<usize>],
    old_of_new: &[Option<usize>],
) -> Vec<Option<Partner>> {
    let pairs = live_of_new.iter().zip(old_of_new);
    pairs.map(|(live, old)| live.map(|live| Partner { live, old: old_of_live[live].or(*old) })).collect()
}

/// The live objects without a partner that have values beyond the program's, if a new element has no partner either.
fn at_risk(versions: ListVersions<'_>, live_of_new: &[Option<usize>], old_of_live: &[Option<usize>]) -> Vec<usize> {
    let ListVersions { old, live, .. } = versions;
    if !live_of_new.contains(&None) || !has_containers(live) {
        return Vec::new();
    }

    let has_unwritten_value = |at: &usize| unwritten(old_of_live[*at].map(|at| &old[at]), &live[*at]).is_some();
    unmatched(live_of_new, live.len()).into_iter().filter(has_unwritten_value).collect()
}

/// Whether the list has several live elements, which all have the same values beyond the program's.
fn are_interchangeable(versions: ListVersions<'_>, old_of_live: &[Option<usize>]) -> bool {
    let pairs = versions.live.iter().zip(old_of_live);
    let rests: Vec<_> = pairs.map(|(live, old)| unwritten(old.map(|at| &versions.old[at]), live)).collect();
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
