//! Checks the package schema against the accepted digests, so that API changes get reviewed.

use codegen::compat::digest::tokens::{differences, digests, read};
use generated::PACKAGE_SCHEMA_ZST;

const ACCEPTED: &str = include_str!("../../../codegen/compat/digests.tsv");

const MAX_REPORTED: usize = 40;

#[test]
fn tokens_match_accepted_digests() {
    let text = zstd::stream::decode_all(PACKAGE_SCHEMA_ZST).unwrap();
    let package = serde_json::from_slice(&text).unwrap();
    let differences = differences(&read(ACCEPTED), &digests(&package));
    let named = differences.iter().take(MAX_REPORTED).map(|one| format!("\n  {one}")).collect::<String>();
    assert!(
        differences.is_empty(),
        "{} tokens differ from codegen/compat/digests.tsv:{named}\nIf the change is intended, run `make accept` and commit the file.",
        differences.len()
    );
}
