//! Checks that the pages and sections which this build names in its messages and comments exist.
//!
//! Those of earlier releases need not exist, because a binary refers to the checkout from which it was built.

use std::fs;
use std::path::Path;

use super::manual::{anchors, files, prose};
use crate::checks::architecture::crate_of;
use crate::harness::binaries::repository;

/// The pages that `explain` prints.
const EMBEDDED: [&str; 3] = ["docs/user/errors.md", "docs/user/rules.md", "docs/user/troubleshooting.md"];
/// Where a page is looked for, after the folder of the file that names it. Messages give only the file name.
const FOLDERS: [&str; 3] = ["", "docs/user", "docs"];

/// A page that a source names, with the anchor or the title of a section. Either is empty if the source has none.
struct Mention<'a> {
    page: &'a str,
    anchor: &'a str,
    title: &'a str,
}

impl Mention<'_> {
    fn exists(&self, folder: &Path) -> bool {
        let mut folders = vec![folder.to_owned()];
        folders.extend(FOLDERS.map(|it| repository().join(it)));
        let Some(page) = folders.iter().find_map(|it| fs::read_to_string(it.join(self.page)).ok()) else {
            return false;
        };
        let is_title = |line: &str| line.starts_with('#') && line.trim_matches(['#', ' ', '"']) == self.title;
        (self.anchor.is_empty() || anchors(&page).iter().any(|it| it == self.anchor))
            && (self.title.is_empty() || prose(&page).into_iter().any(is_title))
    }
}

/// Whether a file is a script or the code of a program, and not a test.
fn is_shipped(file: &str) -> bool {
    match Vec::from_iter(file.split('/')).as_slice() {
        ["Makefile"] | ["scripts", "make", _] => true,
        ["scripts", ..] => file.ends_with(".sh") || file.ends_with(".py"),
        ["tests", ..] => false,
        steps => {
            crate_of(file).is_some_and(|(_, path)| path.starts_with("src/") && path.ends_with(".rs"))
                && !steps.contains(&"tests")
                && !steps.contains(&"tests.rs")
        }
    }
}

/// Returns a source before its test module as one line, so that wrapped comments and string literals are whole.
fn unwrapped(source: &str) -> String {
    let source = source.split_once("#[cfg(test)]\nmod tests {").map_or(source, |(code, _)| code);
    let mut text = String::new();
    for line in source.lines().map(str::trim) {
        let line = line.strip_prefix("//").map_or(line, |comment| comment.trim_start_matches(['/', '!', ' ']));
        match line.strip_suffix('\\') {
            Some(continued) => text.push_str(continued),
            None => text.extend([line, " "]),
        }
    }
    text.replace("\\\"", "\"").replace("\\n", " ")
}

/// Finds `PAGE.md`, `PAGE.md#ANCHOR`, `"TITLE" in PAGE.md` and `PAGE.md, section "TITLE"`.
fn mentions(text: &str) -> Vec<Mention<'_>> {
    let is_word = |it: char| it.is_ascii_alphanumeric() || it == '-' || it == '_';
    let mut found = Vec::new();
    for (start, extension) in text.match_indices(".md") {
        let before = text[..start].trim_end_matches(|it: char| is_word(it) || it == '.' || it == '/');
        let (page, after) = text[before.len()..].split_at(start - before.len() + extension.len());
        // These are a method such as `.md5()`, an extension by itself, a URL, and a report that a command writes.
        if after.starts_with(is_word) || page == extension || page.starts_with('/') || page.contains("report") {
            continue;
        }

        let anchor = after.strip_prefix('#').and_then(|rest| rest.split(|it: char| !is_word(it)).next());
        let before = before.trim_end_matches('`').trim_end_matches("the manual's ");
        let title_before = before.strip_suffix("\" in ").and_then(|rest| rest.rsplit('"').next());
        let title_after = after.strip_prefix(", section \"").and_then(|rest| rest.split('"').next());
        let title = title_before.or(title_after).unwrap_or_default();
        found.push(Mention { page, anchor: anchor.unwrap_or_default(), title });
    }
    found
}

/// Returns the mentions that lead nowhere in the source of a file in `folder`.
fn broken_mentions(source: &str, folder: &Path) -> Vec<String> {
    let text = unwrapped(source);
    let broken = mentions(&text).into_iter().filter(|mention| !mention.exists(folder));
    broken.map(|it| format!("{} {}{}", it.page, it.anchor, it.title).trim_end().to_owned()).collect()
}

/// Returns the links that `explain` would print as `(manual: PAGE)`, although that names no page under `docs`.
fn unprintable_links(page: &str) -> Vec<&str> {
    let links = prose(page).into_iter().flat_map(|line| line.split("](").skip(1));
    let files = links.filter_map(|rest| rest.split([')', '#']).next());
    let is_in_manual = |file: &str| {
        let is_named = file.ends_with(".md") && !file.ends_with("README.md");
        is_named && !file.starts_with("../../") && repository().join("docs/user").join(file).is_file()
    };
    files.filter(|file| !file.is_empty() && !file.contains("://") && !is_in_manual(file)).collect()
}

#[test]
fn pages_and_sections_that_the_build_names_exist() {
    let mut titles = 0;
    let mut broken = Vec::new();
    for file in files().into_iter().filter(|file| is_shipped(file) || EMBEDDED.contains(&file.as_str())) {
        let path = repository().join(&file);
        let source = fs::read_to_string(&path).unwrap();
        titles += mentions(&unwrapped(&source)).iter().filter(|it| !it.title.is_empty()).count();
        broken.extend(broken_mentions(&source, path.parent().unwrap()).iter().map(|it| format!("{file}: {it}")));
    }
    assert!(titles >= 3, "found only {titles} titles");
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

#[test]
fn explain_names_only_pages_of_the_manual() {
    let source = fs::read_to_string(repository().join("provider/src/cli/explain/manual.rs")).unwrap();
    assert_eq!(source.matches("include_str!").count(), EMBEDDED.len(), "update the list of embedded pages");
    for file in EMBEDDED {
        let page = fs::read_to_string(repository().join(file)).unwrap();
        let links = unprintable_links(&page);
        assert!(links.is_empty(), "{file} must give the path of {links:?} instead of a link");
    }
}

#[test]
fn mention_needs_its_page_and_its_section() {
    for (source, expected) in [
        ("//! See `docs/dev/manual.md#examples-are-tests`, errors.md and known-issues.md.", None),
        (r#"f("see \"Newer types and inputs\" in the manual's generator.md")"#, None),
        (r#"f(hash.md5(), ".md", "https://example.com/absent.md", "report/changes.md")"#, None),
        ("#[cfg(test)]\nmod tests { // absent.md", None),
        ("#[cfg(test)]\nmod tests;\n// See absent.md.", Some("absent.md")),
        ("/// See docs/dev/manual.md#absent.", Some("docs/dev/manual.md absent")),
        ("f(\"see \\\"An absent \\\n    title\\\" in updates.md\")", Some("updates.md An absent title")),
        ("// See \"An absent\n// title\" in `updates.md`.", Some("updates.md An absent title")),
        (r#"f("see migration.md, section \"Absent\"")"#, Some("migration.md Absent")),
    ] {
        assert_eq!(broken_mentions(source, &repository()), Vec::from_iter(expected), "{source}");
    }
}

#[test]
fn link_outside_the_manual_is_unprintable() {
    let page = "[a](#a), [b](ci.md#b), [c](../known-issues.md), [d](https://a.example), [e](../../yaml/README.md)";
    assert_eq!(unprintable_links(page), ["../../yaml/README.md"]);
}
