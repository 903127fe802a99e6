//! Keeps a schema refresh from failing the tests that compare data files and vectors with the schemas.

use std::fmt::Debug;

/// The cfn-lint version against which the data files and vectors were last reviewed.
const REVIEWED_VERSION: &str = "1.64.0";

/// Asserts that none of `total` entries is stale, or at most a quarter if the schemas have changed since the review.
#[track_caller]
pub fn assert_few_stale(stale: &[impl Debug], total: usize) {
    let is_reviewed = include_str!("../../../../cf-schemas/lock.json").contains(&format!("\"{REVIEWED_VERSION}\""));
    let allowed = if is_reviewed { 0 } else { total.div_ceil(4) };
    assert!(total > 0, "nothing was checked");
    assert!(stale.len() <= allowed, "{} of {total} entries do not match the schemas: {stale:#?}", stale.len());
}
