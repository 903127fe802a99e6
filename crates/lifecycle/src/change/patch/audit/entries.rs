//! Follows each entry of a list through the versions that an audit compares.
//!
//! A wrong pair here moves no value, but it is not harmless: it can hide a change, or make a value look changed, which
//! stops the update.

use std::cell::LazyCell;

use value::Value;

use super::Versions;
use super::copies::loses_only_encodings;
use crate::compare::encodings::has_encoded_property;
use crate::compare::input_context::InputPath;
use crate::compare::pairing::three_way::Pairing;
use crate::compare::pairing::{By, Pairs, has_another_key};
use crate::compare::satisfies;
use crate::model::place::Place;
use crate::model::tags;

/// The indexes of one entry in the versions that have it.
pub(super) type Indexes = Versions<Option<usize>>;

/// The entries that the patch changes, and those that AWS no longer has. Each has its index in the latest read that had
/// it, or else in the old inputs. `transformed` is the position of the old list, if the type has property transforms.
pub(super) fn entry_versions(
    lists: Versions<&[Value]>,
    element: Place,
    pairing: &Pairing<'_>,
    transformed: Option<InputPath<'_>>,
) -> Vec<(usize, Indexes)> {
    let Versions { old, new, stored, live, patched, drifted } = lists;
    let pair = |first, second| Pairs::of(first, second, element, By::SimilarityOrOrder);
    let (stored_to_live, new_to_patched) = (pair(stored, live), pair(new, patched));
    let old_to_stored =
        transformed.and_then(|at| by_transforms(old, stored, element, at)).unwrap_or_else(|| pair(old, stored));
    let (old_to_new, old_to_drifted) = (pair(old, new), pair(old, drifted));

    let indexes = |live: Option<usize>, stored: Option<usize>, old: Option<usize>| {
        let new = live.and_then(|at| pairing.new_to_live.first_index(at)).or_else(|| old_to_new.second_index(old?));
        let patched = new.and_then(|at| new_to_patched.second_index(at));
        let drifted = old.and_then(|at| old_to_drifted.second_index(at));
        Indexes { old, new, stored, live, patched, drifted }
    };
    let read = |live, stored: Option<usize>| indexes(live, stored, stored.and_then(|at| old_to_stored.first_index(at)));

    let old_to_live = LazyCell::new(|| pair(old, live));
    let kept = Pairs::of(live, patched, element, By::Equality);
    let stays = |at: usize| {
        live[at].any(&has_encoded_property) && patched.get(at).is_some_and(|sent| loses_only_encodings(&live[at], sent))
    };
    // Someone else's entry may stay without a value that AWS rejects, such as `values: []`. Only that value is judged.
    let is_trimmed = |at: usize| {
        patched.get(at).is_some_and(|sent| {
            new_to_patched.first_of(at).or(kept.first_of(at)).is_none() && loses_only_members(&live[at], sent)
        })
    };
    let changed = (0..live.len()).filter(|at| kept.second_of(*at).is_none() && !stays(*at)).map(|at| {
        let mut found = read(Some(at), stored_to_live.first_index(at));
        if found.stored.is_none() {
            // The stored read may have been too early for our own write. Any other new entry is someone's, even if it
            // resembles one that the program adds. The plan does show the key of a tag.
            let is_in = |inputs: &[Value], index: usize| satisfies(&inputs[index], &live[at], element);
            let written = old_to_live.first_index(at).filter(|index| is_in(old, *index));
            let is_added = found.new.is_some_and(|index| is_in(new, index) || tags::key(&live[at]).is_some());
            if written.is_some() {
                found = indexes(Some(at), None, written);
            } else if !is_added {
                (found.new, found.patched) = (None, None);
            }
        }
        if found.old.or(found.new).is_none() && is_trimmed(at) {
            found.patched = Some(at);
        }
        (at, found)
    });
    let removed =
        (0..stored.len()).filter(|at| stored_to_live.second_of(*at).is_none()).map(|at| (at, read(None, Some(at))));
    let is_long_gone = |at: &usize| old_to_stored.second_of(*at).or(old_to_drifted.second_of(*at)).is_none();
    let removed_earlier = (0..old.len()).filter(is_long_gone).map(|at| (at, indexes(None, None, Some(at))));
    // The program's entry may be one that AWS has, if no read tells it from the removed one.
    let is_restored = |(_, at): &(usize, Indexes)| {
        let partner = at.new.and_then(|index| Some((&new[index], pairing.new_to_live.second_of(index)?)));
        !partner.is_some_and(|(input, live)| satisfies(input, live, element))
    };
    changed.chain(removed.chain(removed_earlier).filter(is_restored)).collect()
}

/// Whether `sent` is `live` without some properties of its objects.
fn loses_only_members(live: &Value, sent: &Value) -> bool {
    match (live.unsecret(), sent.unsecret()) {
        (Value::Object(live), Value::Object(sent)) => {
            sent.iter().all(|(name, sent)| live.get(name).is_some_and(|live| loses_only_members(live, sent)))
        }
        (Value::Array(live), Value::Array(sent)) => {
            live.len() == sent.len() && live.iter().zip(sent).all(|(live, sent)| loses_only_members(live, sent))
        }
        (live, sent) => live == sent,
    }
}

/// The partner of every input, if it takes their property transforms to recognize them all.
fn by_transforms<'a>(inputs: &'a [Value], read: &'a [Value], element: Place, at: InputPath<'_>) -> Option<Pairs<'a>> {
    if Pairs::of(inputs, read, element, By::ContentOrKey).pairs_every_first() {
        return None;
    }
    Some(Pairs::of(inputs, read, (element, at), By::ContentOrKey)).filter(Pairs::pairs_every_first)
}

/// The versions of the entry at these indexes.
pub(super) fn select(lists: Versions<&[Value]>, at: Indexes) -> Versions<Option<&Value>> {
    let old = at.old.map(|at| &lists.old[at]);
    // An entry that a read has is not known to have drifted merely because it has no partner among the drifted inputs.
    let undrifted = old.filter(|_| at.live.or(at.stored).is_some());
    Versions {
        old,
        new: at.new.map(|at| &lists.new[at]),
        stored: at.stored.map(|at| &lists.stored[at]),
        live: at.live.map(|at| &lists.live[at]),
        patched: at.patched.map(|at| &lists.patched[at]),
        drifted: at.drifted.map(|at| &lists.drifted[at]).or(undrifted),
    }
}

/// For each old entry, whether it is unclear if the edit removes it, or which new entry it becomes.
pub(super) fn unclear_edits(old: &[Value], new: &[Value], element: Place) -> Vec<bool> {
    let old_to_new = Pairs::of(old, new, element, By::ContentOrKey);
    let added = old_to_new.unpaired_seconds();
    let is_edited_in_place =
        |index: usize| old.len() == new.len() && added == [index] && !has_another_key(&old[index], &new[index]);

    let entries = old_to_new.iter().enumerate();
    entries.map(|(index, (_, partner))| partner.is_none() && !added.is_empty() && !is_edited_in_place(index)).collect()
}
