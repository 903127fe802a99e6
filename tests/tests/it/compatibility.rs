//! Checks that every known weakness of the Go provider and every field report is covered by a test.

use tests::checks::table::known_tests;

const WEAKNESSES: &str = include_str!("../data/go-provider-weaknesses.tsv");
const REPORTS: &str = include_str!("../data/field-reports.tsv");
const TEST_SOURCES: [&str; 8] =
    ["codegen", "generated/tests", "lowering", "metadata", "protocol", "provider", "tests", "value"];

fn rows<const N: usize>(table: &str) -> impl Iterator<Item = [&str; N]> {
    let lines = table.lines().filter(|line| !line.starts_with('#'));
    lines.map(|line| line.split('\t').collect::<Vec<_>>().try_into().expect("wrong number of columns"))
}

#[test]
fn every_weakness_has_one_row_in_order() {
    let ids: Vec<&str> = rows::<5>(WEAKNESSES).map(|[id, ..]| id).collect();
    let expected: Vec<String> = (1..=85).map(|number| format!("Q{number}")).collect();
    assert_eq!(ids, expected);
}

#[test]
fn every_weakness_has_tests_or_a_reason() {
    let known = known_tests(&TEST_SOURCES);
    let mut missing = Vec::new();
    for [id, weakness, status, tests, note] in rows(WEAKNESSES) {
        assert!(!weakness.is_empty(), "{id} has no description");
        match status {
            "fixed" => missing.extend(tests.split(' ').filter(|name| !known.contains(*name)).map(|name| (id, name))),
            "kept" => assert!(!matches!(note, "" | "-"), "{id} has no reason"),
            other => panic!("{id} has the unknown status {other}"),
        }
    }
    assert!(missing.is_empty(), "go-provider-weaknesses.tsv lists tests that do not exist: {missing:?}");
}

#[test]
fn every_field_report_has_a_test() {
    let known = known_tests(&TEST_SOURCES);
    let is_covered = |id: &str| known.iter().any(|name| name.split('_').any(|word| word == id));
    let uncovered: Vec<&str> = rows::<3>(REPORTS).map(|[id, ..]| id).filter(|id| !is_covered(id)).collect();
    assert!(uncovered.is_empty(), "no test is named after {uncovered:?}");
}
