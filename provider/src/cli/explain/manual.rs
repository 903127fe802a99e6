//! The manual's entry for an error. It is embedded, because a release archive has only the binary.

use anyhow::{Context, Result};

use super::markdown;

const ERRORS: &str = include_str!("../../../../docs/user/errors.md");
const RULES: &str = include_str!("../../../../docs/user/rules.md");
const TROUBLESHOOTING: &str = include_str!("../../../../docs/user/troubleshooting.md");

/// Returns a whole page, or an entry such as `E34`. `None` if the argument names neither, and so may be a type.
pub(super) fn find(argument: &str) -> Option<Result<String>> {
    match argument {
        "errors" => Some(Ok(printed(ERRORS))),
        "troubleshooting" => Some(Ok(printed(TROUBLESHOOTING))),
        _ if is_rule(argument) => Some(Ok(printed(RULES))),
        _ => argument.strip_prefix(['E', 'e'])?.parse().ok().map(entry),
    }
}

/// The names of cfn-lint's rules look like those of entries, but have four digits.
fn is_rule(argument: &str) -> bool {
    argument.strip_prefix(['E', 'W']).is_some_and(|it| it.len() == 4 && it.bytes().all(|it| it.is_ascii_digit()))
}

/// The entry, followed by the sections of the troubleshooting page that it links to.
fn entry(number: u16) -> Result<String> {
    let prefix = format!("E{number}: ");
    let entry = section(ERRORS, |title| title.starts_with(&prefix))
        .with_context(|| format!("errors.md has no entry E{number}; `explain errors` prints them all"))?;
    let mut text = entry.clone();
    for link in entry.split("](troubleshooting.md#").skip(1).filter_map(|rest| rest.split(')').next()) {
        text.extend(section(TROUBLESHOOTING, |title| anchor(title) == link).filter(|linked| !text.contains(linked)));
    }
    Ok(printed(&text) + "For the other entries and sections, run `explain errors` or `explain troubleshooting`.\n")
}

/// The lines from the first matching heading to the next heading of any level.
fn section(page: &str, is_wanted: impl Fn(&str) -> bool) -> Option<String> {
    let mut lines = page.lines().skip_while(|line| !title(line).is_some_and(&is_wanted));
    let heading = lines.next()?;
    let lines = std::iter::once(heading).chain(lines.take_while(|line| title(line).is_none()));
    Some(lines.flat_map(|line| [line, "\n"]).collect())
}

/// Omits the comments that set up the examples.
fn printed(page: &str) -> String {
    let lines = page.lines().filter(|line| !line.trim_start().starts_with("<!--"));
    let page: String = lines.flat_map(|line| [line, "\n"]).collect();

    let mut out = String::new();
    markdown::push(&mut out, &page, 2, |label, target| Some(reference(label, target)));
    out
}

/// Names the target of a link in words, because a terminal cannot follow a relative one.
fn reference(label: &str, target: &str) -> String {
    if target.starts_with("http") {
        return format!("{label} ({target})");
    }

    let (path, fragment) = target.split_once('#').unwrap_or((target, ""));
    let page = path.rsplit('/').next().unwrap_or_default().trim_end_matches(".md");
    if !matches!(page, "" | "errors" | "rules" | "troubleshooting") {
        return format!("{label} (manual: {page})");
    }

    // The label of a link to an entry is its number.
    match TROUBLESHOOTING.lines().chain(RULES.lines()).filter_map(title).find(|title| anchor(title) == fragment) {
        Some(title) if anchor(label) == fragment => format!("\"{}\"", title.trim_matches('"')),
        Some(title) => format!("{label} (see \"{}\")", title.trim_matches('"')),
        None => label.to_owned(),
    }
}

fn title(line: &str) -> Option<&str> {
    Some(line.strip_prefix("##")?.trim_start_matches(['#', ' ']))
}

fn anchor(title: &str) -> String {
    title.to_lowercase().replace(|it: char| !it.is_alphanumeric() && it != ' ' && it != '-', "").replace(' ', "-")
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests panic on failure")]

    use lifecycle::diagnostics::Topic;

    use super::*;

    #[test]
    fn every_pointer_prints_its_entry_and_the_sections_that_it_links_to() {
        for topic in Topic::ALL {
            let pointer = topic.to_string();
            let argument = pointer.split('`').nth(1).unwrap().rsplit(' ').next().unwrap();
            let text = find(argument).unwrap().unwrap();
            assert!(text.starts_with(&format!("{argument}: ")), "{text}");
            let anchors = Vec::from_iter(text.lines().filter(|line| !line.starts_with(' ')).map(anchor));
            let source = section(ERRORS, |title| title.starts_with(&format!("{argument}: "))).unwrap();
            for link in source.split("](troubleshooting.md#").skip(1).filter_map(|rest| rest.split(')').next()) {
                assert!(anchors.iter().any(|anchor| anchor == link), "{argument} lacks {link}");
            }
        }
    }

    #[test]
    fn pages_have_no_markdown_and_no_relative_link() {
        for name in ["errors", "troubleshooting", "E3510"] {
            for line in find(name).unwrap().unwrap().lines() {
                let is_markup = line.starts_with('#') || line.trim_start().starts_with('|');
                assert!(!is_markup && !["](", "**", "```", ".md#"].iter().any(|it| line.contains(it)), "{line}");
            }
        }
    }

    #[test]
    fn link_names_its_page_or_section() {
        for (label, target, expected) in [
            ("E41", "#e41-change-requires-a-replacement", "E41"),
            ("a locked stack", "troubleshooting.md#a-locked-stack", "\"A locked stack\""),
            ("remove its lock", "#a-locked-stack", "remove its lock (see \"A locked stack\")"),
            ("a known issue", "../known-issues.md#issues-of-single-types", "a known issue (manual: known-issues)"),
            ("cfn-lint", "https://example.com/a", "cfn-lint (https://example.com/a)"),
        ] {
            assert_eq!(reference(label, target), expected);
        }
    }

    #[test]
    fn html_anchors_are_not_printed() {
        for name in ["errors", "E4", "troubleshooting", "E3510"] {
            assert!(!find(name).unwrap().unwrap().contains("<a "), "{name}");
        }
    }

    #[test]
    fn examples_are_printed_without_their_comments() {
        assert!(TROUBLESHOOTING.contains("<!--"));
        assert!(find("troubleshooting").unwrap().unwrap().contains("$ pulumi up"));
        for name in ["errors", "troubleshooting", "E3510"] {
            assert!(!find(name).unwrap().unwrap().contains("-->"), "{name}: a comment must fit on one line");
        }
    }

    #[test]
    fn types_are_not_entries() {
        assert!(["ec2:Vpc", "E", "Eip", ""].into_iter().all(|name| find(name).is_none()));
        assert!(find("E3510").unwrap().unwrap().contains("ignoreRules"));
        assert!(find("E1").unwrap().unwrap_err().to_string().contains("no entry E1"));
    }
}
