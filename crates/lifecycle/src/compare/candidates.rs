//! An index of list elements by their scalars, which finds likely partners without comparing all pairs.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use foldhash::{HashMap, HashMapExt};
use value::Value;

use super::matching::hash_of;
use super::{arn, hints};

/// The number of candidates that one element is compared with in each pass.
const MAX_COMPARISONS: usize = 16;

/// Pairs the elements `left` of `first` with the elements `right` of `second` that share their rarest scalar and satisfy
/// `eq`. Paired indexes are removed from `left` and `right`.
pub(super) fn pair(
    (first, left): (&[&Value], &mut Vec<usize>),
    (second, right): (&[&Value], &mut Vec<usize>),
    partners: &mut [Option<usize>],
    eq: impl Fn(usize, usize) -> bool,
) {
    let mut free: HashMap<usize, Vec<u64>> = right.iter().map(|at| (*at, features(second[*at]))).collect();
    let mut by_feature: HashMap<u64, BTreeSet<usize>> = HashMap::new();
    for (at, features) in &free {
        for feature in features {
            by_feature.entry(*feature).or_default().insert(*at);
        }
    }

    let mut pending: Vec<_> = left.iter().map(|at| (*at, features(first[*at]))).collect();
    // An element with few scalars fits many partners, so it chooses last.
    pending.sort_by_key(|(_, features)| Reverse(features.len()));

    // The second pass allows for scalars that the service has rewritten to the value of another element.
    for needs_all in [true, false] {
        pending.retain(|(own, features)| {
            let sets = features.iter().filter_map(|feature| by_feature.get(feature));
            let mut sets: Vec<_> = sets.filter(|set| needs_all || !set.is_empty()).collect();
            sets.sort_by_key(|set| set.len());
            let Some((rarest, others)) = sets.split_first() else { return true };
            let candidates = rarest.iter().filter(|at| !needs_all || others.iter().all(|set| set.contains(at)));
            let Some(found) = candidates.take(MAX_COMPARISONS).copied().find(|at| eq(*own, *at)) else { return true };

            partners[*own] = Some(found);
            for feature in free.remove(&found).unwrap_or_default() {
                by_feature.entry(feature).or_default().remove(&found);
            }
            false
        });
    }

    left.retain(|at| partners[*at].is_none());
    right.retain(|at| free.contains_key(at));
}

/// A hash for each scalar and its path. List positions and the usual differences of spelling do not count.
fn features(value: &Value) -> Vec<u64> {
    let extend = |path: u64, step: &str| hash_of((path, step));
    let (mut pending, mut found) = (vec![(value, 0)], Vec::new());
    while let Some((value, path)) = pending.pop() {
        match value.unsecret() {
            Value::Object(members) => pending.extend(members.iter().map(|(name, member)| (member, extend(path, name)))),
            Value::Array(items) => pending.extend(items.iter().map(|item| (item, extend(path, "*")))),
            scalar => found.extend(hints::as_text(scalar).map(|text| extend(path, &normalized(&text)))),
        }
    }
    found
}

fn normalized(text: &str) -> String {
    if let Some(Ok(address)) = text.split('/').next().map(str::parse::<std::net::Ipv6Addr>) {
        return address.to_string();
    }
    let name = text.rsplit([':', '/']).next().filter(|_| arn::is_arn(text));
    name.unwrap_or(text).trim_end_matches('.').to_lowercase()
}
