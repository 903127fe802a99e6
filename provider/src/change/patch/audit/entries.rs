//! Follows each entry of a list through the versions that an audit compares.
//!
//! A wrong pair here moves no value, but it is not harmless: it can add or omit a line of a warning, and it can make a
//! dropped value look changed, which stops the update.

use value::Value;

use super::Versions;
use super::copies::loses_only_encodings;
use crate::compare::encodings::has_encoded_property;
use crate::compare::input_context::InputPath;
use crate::compare::pairing::three_way::Pairing;
use crate::compare::pairing::{
    by_content_or_key, by_equality, by_similarity_or_order, has_another_key, inverse, unmatched,
};
use crate::model::place::Place;

/// The indexes of one entry in the versions that have it.
pub(super) type Indexes = Versions<Option<usize>>;

/// The entries that the patch changes, and those that AWS no longer has. Each has its index in the latest read that had
/// it, or else in the old inputs. `transformed` is the position of the old list, if the type has property transforms.
pub(super) fn entry_versions(
    lists: Versions<&[Value]>,
    element: Place,
    pairing: &Pairing,
    transformed: Option<InputPath<'_>>,
) -> Vec<(usize, Indexes)> {
    let Versions { old, new, stored, live, patched, drifted } = lists;
    let pair = |first, second| by_similarity_or_order(first, second, element);
    let (live_of_stored, patched_of_new) = (pair(stored, live), pair(new, patched));
    let stored_of_old =
        transformed.and_then(|at| by_transforms(old, stored, element, at)).unwrap_or_else(|| pair(old, stored));
    let [new_of_old, drifted_of_old] = [new, drifted].map(|other| pair(old, other));
    let (stored_of_live, old_of_stored) = (inverse(&live_of_stored, live.len()), inverse(&stored_of_old, stored.len()));
    let new_of_live = inverse(&pairing.live_of_new(), live.len());

    let indexes = |live: Option<usize>, stored: Option<usize>, old: Option<usize>| {
        let new = live.and_then(|at| new_of_live[at]).or_else(|| new_of_old[old?]);
        let [patched, drifted] = [new.and_then(|at| patched_of_new[at]), old.and_then(|at| drifted_of_old[at])];
        Indexes { old, new, stored, live, patched, drifted }
    };
    let read = |live, stored: Option<usize>| indexes(live, stored, stored.and_then(|at| old_of_stored[at]));

    let kept = by_equality(live, patched);
    let stays = |at: usize| {
        live[at].any(&has_encoded_property) && patched.get(at).is_some_and(|sent| loses_only_encodings(&live[at], sent))
    };
    // Someone else's entry may stay without a value that AWS rejects, such as `values: []`. Only that value is judged.
    let new_of_patched = inverse(&patched_of_new, patched.len());
    let live_of_patched = inverse(&kept, patched.len());
    let is_trimmed = |at: usize| {
        patched.get(at).is_some_and(|sent| {
            new_of_patched[at].or(live_of_patched[at]).is_none() && loses_only_members(&live[at], sent)
        })
    };
    let changed = (0..live.len()).filter(|at| kept[*at].is_none() && !stays(*at)).map(|at| {
        let mut found = read(Some(at), stored_of_live[at]);
        if found.old.or(found.new).is_none() && is_trimmed(at) {
            found.patched = Some(at);
        }
        (at, found)
    });
    let removed = (0..stored.len()).filter(|at| live_of_stored[*at].is_none()).map(|at| (at, read(None, Some(at))));
    let is_long_gone = |at: &usize| stored_of_old[*at].or(drifted_of_old[*at]).is_none();
    let removed_earlier = (0..old.len()).filter(is_long_gone).map(|at| (at, indexes(None, None, Some(at))));
    changed.chain(removed).chain(removed_earlier).collect()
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
fn by_transforms(inputs: &[Value], read: &[Value], element: Place, at: InputPath<'_>) -> Option<Vec<Option<usize>>> {
    if !by_content_or_key(inputs, read, element).contains(&None) {
        return None;
    }
    Some(by_content_or_key(inputs, read, (element, at))).filter(|found| !found.contains(&None))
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
    let new_of_old = by_content_or_key(old, new, element);
    let added = unmatched(&new_of_old, new.len());
    let is_edited_in_place =
        |index: usize| old.len() == new.len() && added == [index] && !has_another_key(&old[index], &new[index]);

    let entries = new_of_old.iter().enumerate();
    entries.map(|(index, partner)| partner.is_none() && !added.is_empty() && !is_edited_in_place(index)).collect()
}
