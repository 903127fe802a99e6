//! Checks that the messages which docs/user/errors.md quotes are in the provider's source.

use crate::checks::literals;
use crate::harness::binaries::repository;

const PAGE: &str = "docs/user/errors.md";

#[test]
fn every_documented_message_is_in_the_source() {
    let (page, source) = (page(), provider_literals().join("\n").replace('`', ""));
    let (mut numbers, mut stale) = (Vec::new(), Vec::new());
    for entry in entries(&page) {
        let (heading, body) = entry.split_once('\n').unwrap();
        let (number, title) = heading.split_once(": ").unwrap();
        numbers.push(number.parse::<u32>().unwrap());
        let (mut messages, advice): (Vec<_>, Vec<_>) = body.trim().lines().partition(|line| line.starts_with("- `"));
        if messages.is_empty() {
            // An entry without a list quotes its message in its title.
            messages.extend(title.strip_prefix('"').and_then(|rest| rest.split('"').next()));
        }
        assert!(!messages.is_empty() && !advice.is_empty(), "E{heading} needs a message and advice");
        let fragments = messages.iter().flat_map(|line| line.split(['`', '…'])).map(str::trim);
        stale.extend(fragments.filter(|fragment| fragment.len() >= 5 && !source.contains(fragment)));
    }
    assert!(numbers.len() > 20 && numbers.is_sorted_by(|one, next| one < next), "{numbers:?}");
    assert!(stale.is_empty(), "in {PAGE} but not in the source: {stale:#?}");
}

#[test]
fn code_table_refers_to_existing_entries() {
    let page = page();
    let mut references = 0;
    for row in page.lines() {
        if let Some((_, number)) = row.strip_suffix(" |").and_then(|row| row.rsplit_once("| E")) {
            assert!(page.contains(&format!("\n### E{number}: ")), "no such entry: {row}");
            references += 1;
        }
    }
    assert!(references > 0);
}

fn page() -> String {
    std::fs::read_to_string(repository().join(PAGE)).unwrap()
}

/// Returns each `### E…` section, starting at its number.
fn entries(page: &str) -> impl Iterator<Item = &str> {
    page.split("\n##").skip(1).filter_map(|section| section.strip_prefix("# E"))
}

/// Returns the provider's string literals, excluding tests.
fn provider_literals() -> Vec<String> {
    literals::of_provider().unwrap()
}
