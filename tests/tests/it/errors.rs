//! Compares docs/user/errors.md with the string literals in the provider's source.

use std::collections::BTreeSet;
use std::path::Path;

use tests::checks::literals;
use tests::harness::binaries::repository;

const PAGE: &str = "docs/user/errors.md";

/// Shorter fragments do not identify a message.
const MIN_FRAGMENT_LENGTH: usize = 12;

/// Sources whose literals are not error messages of the provider.
const EXEMPT_SOURCES: &[&str] = &["aws/cloud_control/message_patterns.rs", "aws/identity/resolve/describe.rs", "cli"];

/// Literals that need no entry.
const EXEMPT: &[&str] = &[
    // Values for the placeholders of other messages.
    "a list of strings",
    "a non-finite number",
    "an object or a list of objects",
    "an unknown location",
    "an unknown time",
    "an unsupported value",
    "no reason given",
    "one of several types",
    "the AWS profile `{name}` (`{setting}`)",
    "the AWS profile `{}`",
    "which may exist",
    "The region where AWS operations will take place. Examples are eu-east-1, eu-west-2, etc.",
    "`pulumi up --replace '{}'`",
    // Patterns for the errors of Cloud Control, the network and the generator.
    " upstream or with an overlay",
    "' failed to satisfy constraint",
    "invalid peer certificate",
    "missing or invalid",
    "no such path",
    "required key [",
    "tcp connect error",
    // A hash input and invariants.
    "the attempt after ",
    "the generator has validated the semantics",
    "ring supports the default TLS versions",
];

#[test]
fn every_documented_message_is_in_the_source() {
    let (page, source) = (page(), literals_in("").join("\n").replace('`', ""));
    let (mut numbers, mut stale) = (Vec::new(), Vec::new());
    for entry in entries(&page) {
        let (heading, body) = entry.split_once('\n').unwrap();
        numbers.push(heading.split_once(": ").unwrap().0.parse::<u32>().unwrap());
        let (messages, advice): (Vec<_>, Vec<_>) = body.trim().lines().partition(|line| line.starts_with("- `"));
        assert!(!messages.is_empty() && !advice.is_empty(), "E{heading} needs a message and advice");
        let fragments = messages.iter().flat_map(|line| line.split(['`', '…'])).map(str::trim);
        stale.extend(fragments.filter(|fragment| fragment.len() >= 5 && !source.contains(fragment)));
    }
    assert!(numbers.len() > 60 && numbers.is_sorted_by(|one, next| one < next), "{numbers:?}");
    assert!(stale.is_empty(), "in {PAGE} but not in the source: {stale:#?}");
}

#[test]
fn every_message_is_documented() {
    let messages = messages();
    assert!(messages.iter().filter_map(|message| key_fragment(message)).count() > 60);
    let missing = undocumented(&page(), &messages);
    assert!(missing.is_empty(), "not in {PAGE}: {missing:#?}");
    let unused: Vec<_> = EXEMPT.iter().filter(|literal| !messages.contains(**literal)).collect();
    assert!(unused.is_empty(), "unused exemptions: {unused:?}");
}

#[test]
fn removing_an_entry_is_detected() {
    let (page, messages) = (page(), messages());
    let is_detected = |entry: &&str| !undocumented(&page.replace(entry, ""), &messages).is_empty();
    // The other entries have only short or shared messages.
    let detected = entries(&page).filter(is_detected).count();
    assert!(detected > 80, "{detected} entries");
}

#[test]
fn every_error_variant_is_documented() {
    let page = page().replace('`', "");
    let mut missing = error_attributes(&repository().join("provider/src"));
    missing.retain(|message| {
        let fixed = fixed_parts(message).collect::<Vec<_>>().join("\n").replace('`', "");
        let fragments = fixed.split([':', ';', '\n', '"', '(', '.']).map(str::trim);
        let mut fragments = fragments.filter(|fragment| fragment.len() >= MIN_FRAGMENT_LENGTH).peekable();
        fragments.peek().is_some() && !fragments.any(|fragment| page.contains(fragment))
    });
    assert!(missing.is_empty(), "not in {PAGE}: {missing:#?}");
}

fn page() -> String {
    std::fs::read_to_string(repository().join(PAGE)).unwrap()
}

/// Returns each `### E…` section, starting at its number.
fn entries(page: &str) -> impl Iterator<Item = &str> {
    page.split("\n##").skip(1).filter_map(|section| section.strip_prefix("# E"))
}

/// Returns the literals in a file or directory of the provider, excluding tests.
fn literals_in(path: &str) -> Vec<String> {
    literals::below(&repository().join("provider/src").join(path)).unwrap()
}

fn messages() -> BTreeSet<String> {
    let exempt: BTreeSet<String> = EXEMPT_SOURCES.iter().flat_map(|path| literals_in(path)).collect();
    literals_in("").into_iter().filter(|literal| !exempt.contains(literal)).collect()
}

/// Splits a format string at its placeholders.
fn fixed_parts(message: &str) -> impl Iterator<Item = &str> {
    message.split('{').filter_map(|part| part.rsplit('}').next())
}

/// Returns the longest fixed fragment of a message, if it has at least three words.
fn key_fragment(message: &str) -> Option<&str> {
    let fragments = fixed_parts(message).flat_map(|part| part.split(['`', '\n']));
    let longest =
        fragments.map(|part| part.trim_matches([' ', ',', ';', ':', '.', '(', ')'])).max_by_key(|part| part.len())?;
    let is_phrase = longest.split_whitespace().count() >= 3 && longest.len() >= MIN_FRAGMENT_LENGTH;
    (is_phrase && !EXEMPT.contains(&message)).then_some(longest)
}

fn undocumented<'a>(page: &str, messages: &'a BTreeSet<String>) -> Vec<&'a str> {
    messages.iter().filter_map(|message| key_fragment(message)).filter(|fragment| !page.contains(fragment)).collect()
}

/// Returns the format strings of the `#[error("…")]` attributes in a directory.
fn error_attributes(directory: &Path) -> Vec<String> {
    let mut found = Vec::new();
    for path in std::fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            found.extend(error_attributes(&path));
        } else {
            let source = std::fs::read_to_string(&path).unwrap();
            let code = source.split("#[cfg(test)]").next().unwrap();
            found.extend(code.split("#[error(").skip(1).filter_map(|error| literals::of(error).into_iter().next()));
        }
    }
    found
}
