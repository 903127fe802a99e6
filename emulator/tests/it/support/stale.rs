//! Keeps a schema refresh from failing the tests that compare data files and vectors with the schemas.

use std::fmt::Debug;
use std::io::Write as _;

/// The cfn-lint version against which the data files and vectors were last reviewed.
const REVIEWED_VERSION: &str = "1.65.0";

/// Asserts that none of `total` entries is stale.
///
/// Between a refresh and its review, a local run tolerates a quarter and says so. CI sets `SCHEMA_REVIEW=required` and
/// tolerates none, so that the review happens before the refresh is merged.
#[track_caller]
#[allow(clippy::disallowed_methods, reason = "CI is recognized through the environment")]
pub fn assert_few_stale(stale: &[impl Debug], total: usize) {
    let is_reviewed = include_str!("../../../../cf-schemas/lock.json").contains(&format!("\"{REVIEWED_VERSION}\""));
    let is_required = std::env::var("SCHEMA_REVIEW").is_ok_and(|setting| setting == "required");
    let allowed = if is_reviewed || is_required { 0 } else { total.div_ceil(4) };
    assert!(total > 0, "nothing was checked");
    let summary = format!("{} of {total} entries do not match the schemas", stale.len());
    assert!(stale.len() <= allowed, "{summary}: {stale:#?}");
    if !stale.is_empty() {
        // Cargo hides `eprintln!` in a passing test.
        let place = std::panic::Location::caller();
        let _ = writeln!(std::io::stderr(), "warning: {place}: {summary}; SCHEMA_REVIEW=required lists them");
    }
}
