//! Compares the times in which ordinary mistakes fail.

use std::path::PathBuf;

use anyhow::{Context as _, Result};
use tests::scenarios::bench::mistakes::{MISTAKES, compare};
use tests::scenarios::bench::report;
use tests::scenarios::bench::table::Row;

use crate::targets::MAX_FAILURE_SECONDS;

/// Returns the worst results, since each mistake must meet the targets, and a table of all.
pub(crate) fn measure(providers: &[PathBuf]) -> Result<(Vec<Row>, String)> {
    crate::progress("mistakes");
    let outcomes = compare(&MISTAKES, providers)?;
    let causes = outcomes.iter().map(|outcome| Row {
        what: "cause shown, worst of the mistakes (s)",
        ours: outcome.providers[0].cause,
        peer: outcome.providers.get(1).map(|go| go.cause),
        target: None,
    });
    let ratio = |row: &Row| row.ours / row.peer.unwrap_or(1.0);
    let cause = causes.max_by(|one, other| ratio(one).total_cmp(&ratio(other))).context("no mistake was measured")?;
    let end = Row {
        what: "run failed, slowest mistake / limit (s)",
        ours: outcomes.iter().map(|outcome| outcome.providers[0].end).fold(0.0, f64::max),
        peer: Some(MAX_FAILURE_SECONDS),
        target: None,
    };
    Ok((vec![cause, end], report::mistakes(&outcomes)))
}
