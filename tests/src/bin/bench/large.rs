//! Compares the CPU time for one large resource of each kind, at a size N and at 10 N.

use std::path::PathBuf;

use ::tests::scenarios::bench::large::{Case, Cost, Providers};
use ::tests::scenarios::bench::table::Row;
use anyhow::Result;

use crate::targets::{COSTLY_KINDS, MAX_COSTLY_RATIO, MAX_LARGE_GROWTH, MAX_LARGE_RATIO};

const HEADER: &str = "| Row | N | CPU at N (ms) | CPU at 10 N (ms) | Growth | Ratio at N | Ratio at 10 N | Missed |\n\
                      |---|--:|--:|--:|--:|--:|--:|---|";

/// Our cost, and its reference if there is one.
type Pair = (f64, Option<f64>);

/// The cases whose names contain one of `filters`, or all without a filter.
pub(crate) fn selected(filters: &[String]) -> Vec<Case> {
    let is_selected = |name: String| filters.is_empty() || filters.iter().any(|filter| name.contains(filter.as_str()));
    Case::all().filter(|case| is_selected(case.to_string())).collect()
}

/// Prints each case when it ends. Returns the worst results, since each case must meet the targets.
pub(crate) async fn measure(binaries: &[PathBuf], cases: &[Case], runs: usize) -> Result<Vec<Row>> {
    let mut providers = Providers::new(binaries);
    let (mut growths, mut failures) = (Vec::new(), String::new());
    let (mut ordinary, mut costly) = (Vec::new(), Vec::new());
    let (has_peer, mut compared) = (binaries.len() > 1, 0_u32);

    println!("{HEADER}");
    for &case in cases {
        let (beside_go, max_ratio) = if COSTLY_KINDS.contains(&kind(case).as_str()) {
            (&mut costly, MAX_COSTLY_RATIO)
        } else {
            (&mut ordinary, MAX_LARGE_RATIO)
        };
        let size = case.size() / 10;
        let [small, large] = providers.measure(case, [size, case.size()], runs).await?;
        let growth = pair(&large[0], small.first()).filter(|(_, reference)| reference.is_some());
        let ratios = [&small, &large].map(|costs| pair(&costs[0], costs.get(1)));

        let [at_small, at_large] = ratios.map(|pair| cell(pair.and_then(ratio), 2));
        let cells = [times(&small), times(&large), cell(growth.and_then(ratio), 1), at_small, at_large];
        let lacks_ratio = has_peer && lacks_ratio(ratios);
        println!("| {case} | {size} | {} | {} |", cells.join(" | "), missed(growth, ratios, max_ratio, lacks_ratio));

        compared += u32::from(!lacks_ratio);
        growths.extend(growth);
        beside_go.extend(ratios.into_iter().flatten());
        for (side, (small, large)) in ["Ours", "Go"].into_iter().zip(small.iter().zip(&large)) {
            let reason = small.as_ref().err().or(large.as_ref().err());
            failures.extend(reason.map(|reason| format!("{side} did not complete {case}: {reason}\n")));
        }
    }
    println!("\n{failures}");

    let (all, completed) = (cases.len() as f64, growths.len() as f64);
    Ok(vec![
        Row { what: "large resources / those completed", ours: all, peer: Some(completed), target: None },
        Row {
            what: "large resources / those compared",
            ours: all,
            peer: has_peer.then_some(compared.into()),
            target: None,
        },
        worst("worst growth, CPU at 10 N / at N (ms)", growths),
        worst("worst large resource, CPU (ms)", ordinary),
        worst("worst of the costly kinds, CPU (ms)", costly),
    ])
}

fn kind(case: Case) -> String {
    case.to_string().chars().take_while(|character| *character != '/').collect()
}

/// A case that the Go provider does not complete would otherwise meet every limit on the ratio.
fn lacks_ratio(beside_go: [Option<Pair>; 2]) -> bool {
    beside_go.into_iter().any(|pair| pair.and_then(ratio).is_none())
}

/// Returns `None` if ours did not complete.
fn pair(ours: &Cost, reference: Option<&Cost>) -> Option<Pair> {
    Some((*ours.as_ref().ok()?, reference.and_then(|cost| cost.as_ref().ok()).copied()))
}

fn ratio((ours, reference): Pair) -> Option<f64> {
    Some(ours / reference?)
}

/// Names the targets that a case misses. It has a growth only if ours completed both sizes.
fn missed(growth: Option<Pair>, beside_go: [Option<Pair>; 2], max_ratio: f64, lacks_ratio: bool) -> String {
    let exceeds = |pair: Option<Pair>, limit: f64| pair.and_then(ratio).is_some_and(|ratio| ratio > limit);
    let targets = [
        ("completion", growth.is_none()),
        ("comparison", lacks_ratio),
        ("growth", exceeds(growth, MAX_LARGE_GROWTH)),
        ("ratio", beside_go.into_iter().any(|pair| exceeds(pair, max_ratio))),
    ];
    targets.into_iter().filter_map(|(name, is_missed)| is_missed.then_some(name)).collect::<Vec<_>>().join(", ")
}

/// Returns the highest ratio, or the highest cost if no pair has a reference.
fn worst(what: &'static str, pairs: Vec<Pair>) -> Row {
    let highest_cost = pairs.iter().map(|(ours, _)| *ours).fold(0.0, f64::max);
    let with_ratios = pairs.into_iter().filter_map(|pair| Some((ratio(pair)?, pair)));
    let worst = with_ratios.max_by(|(one, _), (other, _)| one.total_cmp(other));
    let (ours, peer) = worst.map_or((highest_cost, None), |(_, pair)| pair);
    Row { what, ours, peer, target: None }
}

fn times(costs: &[Cost]) -> String {
    costs.iter().map(|cost| cell(cost.as_ref().ok().copied(), 1)).collect::<Vec<_>>().join(" / ")
}

fn cell(value: Option<f64>, decimals: usize) -> String {
    value.map_or_else(|| "–".to_owned(), |value| format!("{value:.decimals$}"))
}

#[cfg(test)]
mod tests {
    use super::lacks_ratio;

    #[test]
    fn row_needs_a_ratio_at_both_sizes() {
        let (compared, alone) = (Some((1.0, Some(2.0))), Some((1.0, None)));
        assert!(!lacks_ratio([compared, compared]));
        assert!(lacks_ratio([compared, alone]));
    }
}
