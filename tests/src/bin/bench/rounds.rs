//! Combines repeated measurements.
//!
//! The speed of a shared machine can change by a third within a minute. So each round measures both sides within seconds,
//! and is kept or dropped as a whole.

use ::tests::scenarios::bench::table::Row;

/// Averages rounds of our result and its reference, without the quarters that have the lowest and the highest ratios.
pub(crate) fn combine(what: &'static str, rounds: impl IntoIterator<Item = (f64, Option<f64>)>) -> Row {
    let ratio = |(ours, reference): &(f64, Option<f64>)| ours / reference.unwrap_or(1.0);
    let mut rounds = Vec::from_iter(rounds);
    rounds.sort_by(|one, other| ratio(one).total_cmp(&ratio(other)));
    let quarter = rounds.len() / 4;
    let kept = &rounds[quarter..rounds.len() - quarter];
    let mean = |sum: f64| sum / kept.len() as f64;
    let peer = kept.iter().map(|(_, reference)| *reference).sum::<Option<f64>>().map(mean);
    Row { what, ours: mean(kept.iter().map(|(ours, _)| ours).sum()), peer, target: None }
}

#[cfg(test)]
mod tests {
    use super::combine;

    #[test]
    fn round_is_dropped_if_only_one_side_was_slow() {
        let rounds = [(1.0, 4.0), (3.0, 4.0), (4.0, 16.0), (1.0, 12.0), (1.0, 4.0)];
        let row = combine("x", rounds.map(|(ours, reference)| (ours, Some(reference))));
        assert_eq!((row.ours, row.peer), (2.0, Some(8.0)));
        let row = combine("x", rounds.map(|(ours, _)| (ours * 3.0, None)));
        assert_eq!((row.ours, row.peer), (5.0, None));
    }
}
