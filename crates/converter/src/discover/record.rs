//! All that a discovery knows about one resource.

use super::family::{self, Family};
use super::found::Found;
use super::relations::Relations;
use super::verdicts::Verdict;

/// The longest chain of parents that is followed, such as API, resource, method.
const MAX_DEPTH: usize = 6;

/// Records refer to each other by their positions.
pub(super) struct Record {
    pub found: Found,
    pub family: Family,
    pub verdict: Verdict,
    /// The logical name. It is empty unless the resource is kept.
    pub name: String,
}

/// Returns records that have neither a verdict nor a name yet.
pub(super) fn of(all: Vec<Found>, relations: &Relations) -> Vec<Record> {
    let families = family::of(&all, relations);
    let record = |(found, family)| Record { found, family, verdict: Verdict::default(), name: String::new() };
    all.into_iter().zip(families).map(record).collect()
}

/// Returns all positions, with parents before their parts unless they form a cycle.
pub(super) fn parents_first(records: &[Record]) -> Vec<usize> {
    let mut depths = vec![0; records.len()];
    for _ in 0..MAX_DEPTH {
        let depth = |it: &Record| it.family.parents.iter().map(|parent| depths[*parent] + 1).max().unwrap_or(0);
        depths = records.iter().map(depth).collect();
    }
    let mut order: Vec<_> = (0..records.len()).collect();
    order.sort_by_key(|position| depths[*position]);
    order
}
