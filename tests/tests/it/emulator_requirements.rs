//! Checks that `emulator_requirements.tsv` is complete and names only tests that exist.

use tests::checks::table::known_tests;

/// The directories whose tests the table may name.
const SOURCES: [&str; 5] = ["emulator", "tests", "provider/tests", "docs/emulator", "scripts"];

/// Returns the id, requirement, tests and note of each row.
fn rows() -> Vec<[&'static str; 4]> {
    let lines = include_str!("emulator_requirements.tsv").lines().filter(|line| !line.starts_with('#'));
    let row = |line: &'static str| {
        let cells: Vec<&str> = line.split('\t').collect();
        assert!(matches!(cells.len(), 3 | 4), "expected three or four columns: {line}");
        [cells[0], cells[1], cells[2], cells.get(3).copied().unwrap_or_default()]
    };
    lines.map(row).collect()
}

#[test]
fn every_requirement_has_one_row_in_order() {
    let ids: Vec<&str> = rows().iter().map(|row| row[0]).collect();
    let expected: Vec<String> =
        (1..=119).map(|number| format!("R{number}")).chain((1..=16).map(|number| format!("A{number}"))).collect();
    assert_eq!(ids, expected);
}

#[test]
fn every_requirement_has_existing_tests_or_a_note() {
    let known = known_tests(&SOURCES);
    let mut missing = Vec::new();
    for [id, requirement, tests, note] in rows() {
        assert!(!requirement.is_empty(), "{id} has no description");
        assert!(!tests.is_empty() || !note.is_empty(), "{id} needs a test or a note");
        missing.extend(tests.split_whitespace().filter(|name| !known.contains(*name)).map(|name| (id, name)));
    }
    assert!(missing.is_empty(), "unknown tests: {missing:?}");
}
