//! Finds the elements of a list that differ only in write-only values, so that no read tells them apart.
//!
//! For example, two VPN tunnels have only a `preSharedKey`, and AWS returns the ranges that it has assigned in any order.
//! A merge with either live element could put a key beside the other tunnel's range. Such elements are therefore sent as
//! the program has them, and [`crate::change::patch::audit`] names the live values that this omits.
//!
//! A single element that fits several live ones, such as the only tunnel that a program lists, is not a lookalike. It
//! is matched in the order in which AWS returns them. A readable value that only it has, such as a `tunnelInsideCidr`,
//! removes the doubt in both cases.

use std::collections::HashMap;

use value::equality::equal_ignoring_secrets;
use value::{Map, PropertyPath, Segment, Value};

use crate::change::patch::live::LiveValue;
use crate::compare::pairing::three_way::{ListVersions, Partner};
use crate::compare::{matching, satisfies};
use crate::model::marks::Mark;
use crate::model::place::Place;
use crate::state::import::project_value;
use crate::state::masks;

/// For each element of the old and of the new input, whether its live partner is a guess.
pub(crate) struct Lookalikes {
    old: Vec<bool>,
    new: Vec<bool>,
}

impl Lookalikes {
    /// An edit tells former lookalikes apart only if each of them then describes its live partner.
    pub(crate) fn of(versions: ListVersions<'_>, partners: &[Option<Partner>]) -> Self {
        let ListVersions { element, old, new, live, .. } = versions;
        let mut found = Self { old: among(old, element), new: among(new, element) };

        let paired = partners.iter().enumerate().filter_map(|(index, partner)| Some((index, (*partner)?)));
        let successors: Vec<_> = paired.filter(|(_, partner)| found.has(partner.old, None)).collect();
        let is_resolved = successors.len() == found.old.iter().filter(|is_lookalike| **is_lookalike).count()
            && successors.iter().all(|(index, partner)| satisfies(&new[*index], &live[partner.live], element));

        if is_resolved {
            found.old.fill(false);
        } else {
            for (index, _) in successors {
                found.new[index] = true;
            }
        }
        found
    }

    /// Whether the element with these indexes is one.
    pub(crate) fn has(&self, old: Option<usize>, new: Option<usize>) -> bool {
        old.is_some_and(|at| self.old.get(at) == Some(&true)) || new.is_some_and(|at| self.new.get(at) == Some(&true))
    }

    /// Whether an `ignored` path may mean the live value at `path`. The live index, which is the step at `depth`, may stand
    /// for any of the lookalikes.
    pub(crate) fn may_select(&self, ignored: &PropertyPath, path: &PropertyPath, depth: usize) -> bool {
        ignored.segments().iter().zip(path.segments()).enumerate().all(|(at, steps)| match steps {
            (Segment::Index(index), _) if at == depth => self.has(Some(*index), Some(*index)),
            (Segment::Key(key), _) if key == "*" => true,
            (own, other) => own == other,
        })
    }
}

struct Group<'a> {
    first: &'a Value,
    differs: bool,
    has_write_only: bool,
}

/// For each element, whether another one differs from it only in values that no read shows.
pub(crate) fn among(items: &[Value], element: Place) -> Vec<bool> {
    if element.is_write_only() || !element.marks.below(Mark::WriteOnly) {
        return vec![false; items.len()];
    }

    let readable = |item: &Value| matching::hash(&project_value(item, element).unwrap_or_else(|| Map::new().into()));
    let hashes: Vec<u64> = items.iter().map(readable).collect();
    let mut groups = HashMap::new();
    for (item, hash) in items.iter().zip(&hashes) {
        let group = groups.entry(*hash).or_insert(Group { first: item, differs: false, has_write_only: false });
        group.differs |= !equal_ignoring_secrets(group.first, item);
        group.has_write_only |= element.touches(item, Mark::WriteOnly);
    }
    hashes.iter().map(|hash| groups.get(hash).is_some_and(|group| group.differs && group.has_write_only)).collect()
}

/// Whether AWS returns the write-only values of `item` despite the schema, so that its partner is no guess.
pub(crate) fn is_identified(item: &Value, element: Place, actual: LiveValue<'_>) -> bool {
    // Only the model still has the masks.
    element.touches(actual.live, Mark::WriteOnly)
        && !masks::may_have_any(&value::json::from_json(actual.model))
        && satisfies(item, actual.live, element)
}
