//! Parses the input `exclude`, whose patterns are the lines of a `.gitignore` file at the root of the zip file.
//!
//! Where Git would silently match nothing, as for `./build` or `build\tmp`, a pattern is an error here, because the
//! files that it was meant for would be uploaded.

use glob::{MatchOptions, Pattern};
use lifecycle::CheckFailure;
use value::{Map, Value};

use crate::resources::inputs::{field, invalid, typed};

pub(super) const EXCLUDE: &str = "exclude";

/// Matching is case-sensitive on every system, so that a checkout has one digest.
const OPTIONS: MatchOptions =
    MatchOptions { case_sensitive: true, require_literal_separator: true, require_literal_leading_dot: false };

#[derive(Debug, Clone, Default)]
pub(super) struct Patterns(Vec<Line>);

#[derive(Debug, Clone)]
struct Line {
    glob: Pattern,
    /// Its position in the input, for messages.
    place: String,
    /// It starts with `!`, and includes a path again.
    is_negated: bool,
    /// It ends with `/`.
    needs_folder: bool,
    /// It has another `/`, and matches the whole path instead of the last name.
    is_anchored: bool,
}

impl Patterns {
    /// Returns `None` if a pattern is unknown. Errors quote no pattern, because it may be secret.
    pub(super) fn parse(inputs: &Map) -> Result<Option<Self>, CheckFailure> {
        if field(inputs, EXCLUDE).is_some_and(Value::contains_unknown) {
            return Ok(None);
        }
        let items = typed(inputs, EXCLUDE, "a list of strings", Value::as_array)?.unwrap_or_default();
        let mut lines = Vec::new();
        for (index, item) in items.iter().enumerate() {
            let place = format!("{EXCLUDE}[{index}]");
            let Some(text) = item.unsecret().as_str() else {
                return Err(invalid(EXCLUDE, format!("{place} must be a string")));
            };
            // An item may be the content of a whole file.
            for (number, line) in (1_usize..).zip(text.trim_start_matches('\u{feff}').split('\n')) {
                let within = if text.contains('\n') { format!(" in line {number}") } else { String::new() };
                let line = Line::parse(line, format!("the pattern of {place}{within}")).map_err(|problem| {
                    invalid(EXCLUDE, format!("{place} has an invalid pattern{within}: {problem}"))
                })?;
                lines.extend(line);
            }
        }
        Ok(Some(Self(lines)))
    }

    /// The provider's own patterns, which are valid.
    pub(super) fn of(lines: &[&str]) -> Self {
        Self(lines.iter().filter_map(|line| Line::parse(line, String::new()).ok().flatten()).collect())
    }

    /// Whether they come from [`Self::of`].
    pub(super) fn are_own(&self) -> bool {
        self.0.iter().all(|line| line.place.is_empty())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether a normalized path in the zip file, or a folder above it, is excluded.
    pub(super) fn excludes(&self, path: &str, is_folder: bool) -> bool {
        !path.is_empty() && (folders(path).any(|folder| self.matches(folder, true)) || self.matches(path, is_folder))
    }

    /// Returns the positions of the patterns that start with the path of this folder.
    pub(super) fn places_below(&self, folder: &str) -> Vec<String> {
        let prefix = format!("{}/", Pattern::escape(folder));
        self.0.iter().filter(|line| line.glob.as_str().starts_with(&prefix)).map(|line| line.place.clone()).collect()
    }

    /// Whether a `!` pattern that spells out `name` matches a file, or a folder above it.
    pub(super) fn includes_by_name(&self, file: &str, name: &str) -> bool {
        let mut lines =
            self.0.iter().filter(|line| line.is_negated && line.glob.as_str().split('/').any(|it| it == name));
        lines.any(|line| line.matches(file, false) || folders(file).any(|folder| line.matches(folder, true)))
    }

    /// The last line that matches decides.
    fn matches(&self, path: &str, is_folder: bool) -> bool {
        self.0.iter().rfind(|line| line.matches(path, is_folder)).is_some_and(|line| !line.is_negated)
    }
}

impl Line {
    fn matches(&self, path: &str, is_folder: bool) -> bool {
        let subject = if self.is_anchored { path } else { path.rsplit('/').next().unwrap_or(path) };
        (is_folder || !self.needs_folder) && self.glob.matches_with(subject, OPTIONS)
    }

    /// Returns `None` for a blank line or a comment.
    fn parse(line: &str, place: String) -> Result<Option<Self>, &'static str> {
        // Only one carriage return ends a line: macOS has files named `Icon\r`, which templates list.
        let line = trim(line.strip_suffix('\r').unwrap_or(line));
        if line.contains('\0') {
            return Err("it contains a NUL character; save the file with the patterns as UTF-8");
        }
        if line.trim_end_matches('\r').replace("[\r]", "").contains('\r') {
            return Err("its lines end with CR alone; save the file with the patterns with LF or CRLF");
        }
        if line.is_empty() || line.starts_with('#') {
            return Ok(None);
        }

        let is_negated = line.starts_with('!');
        let has_marker = is_negated || line.starts_with("\\!");
        let line = if has_marker { &line[1..] } else { line };
        let needs_folder = line.ends_with('/');
        let line = line.strip_suffix('/').unwrap_or(line);
        let is_anchored = line.contains('/');
        let line = line.strip_prefix('/').unwrap_or(line);

        // Any other backslash is more likely a path of Windows than an escape.
        let line = line.replace("\\ ", " ").replace("\\#", "#");
        if line.contains('\\') {
            return Err("separate folders with `/` on every system, and write a literal `*` as `[*]`");
        }
        if line.split('/').any(|name| matches!(name, "" | "." | "..")) {
            return Err(
                "write a path from the root of the zip file, without `./`, `../` or `//`; for `./code/.env` in \
                 the source `./code`, write `/.env`",
            );
        }
        if line.split_once('{').is_some_and(|(_, rest)| rest.contains(',')) || line.contains("[:") {
            return Err("`{a,b}` and `[[:class:]]` are not supported; list each alternative");
        }

        let glob = Pattern::new(&line.replace("[^", "[!"))
            .map_err(|_| "close each `[` with `]`, and use `**` only as a whole name, as in `docs/**/*.md`")?;
        Ok(Some(Self { glob, place, is_negated, needs_folder, is_anchored }))
    }
}

/// Removes the blanks around a line, except a space that a backslash quotes.
fn trim(line: &str) -> &str {
    let line = line.trim_start_matches([' ', '\t']);
    let end = line.trim_end_matches([' ', '\t']).len();
    let is_quoted = line[..end].ends_with('\\') && line[end..].starts_with(' ');
    &line[..end + usize::from(is_quoted)]
}

/// Returns the folders above a path in the zip file, outermost first.
pub(super) fn folders(path: &str) -> impl Iterator<Item = &str> {
    path.match_indices('/').map(|(end, _)| &path[..end])
}

/// Returns the pattern for exactly one path in the zip file.
pub(super) fn pattern_for(path: &str) -> String {
    format!("/{}", Pattern::escape(path))
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    fn parse(items: &[&str]) -> Result<Option<Patterns>, CheckFailure> {
        Patterns::parse(&Map::from([(EXCLUDE.to_owned(), items.iter().map(|item| Value::from(*item)).collect())]))
    }

    pub(in crate::resources::object) fn patterns(items: &[&str]) -> Patterns {
        parse(items).unwrap().unwrap()
    }

    /// The expected files are those that `git check-ignore` reports.
    #[test]
    fn patterns_exclude_what_git_ignores() {
        const FILES: &str = "#a .env a.pyc b/.env b/a.pyc b/c/a.py b/tmp tmp/a.py tmp/b/c";
        for (lines, expected) in [
            (".env", ".env b/.env"),
            ("/.env", ".env"),
            (".ENV", ""),
            ("*.pyc", "a.pyc b/a.pyc"),
            ("*.py[cod]", "a.pyc b/a.pyc"),
            ("[^a.#]*", "b/.env b/a.pyc b/c/a.py b/tmp tmp/a.py tmp/b/c"),
            ("tmp", "b/tmp tmp/a.py tmp/b/c"),
            ("tmp/", "tmp/a.py tmp/b/c"),
            ("b/c", "b/c/a.py"),
            ("**/b/c", "b/c/a.py tmp/b/c"),
            ("b/*.py?", "b/a.pyc"),
            ("b/**/a.*", "b/a.pyc b/c/a.py"),
            ("tmp/**\n!tmp/a.py", "tmp/b/c"),
            ("/tmp\n!tmp/a.py", "tmp/a.py tmp/b/c"),
            ("!a.pyc\n*.pyc", "a.pyc b/a.pyc"),
            ("*\n!*/\n!*.py", "#a .env a.pyc b/.env b/a.pyc b/tmp tmp/b/c"),
            ("/*\n!/b", "#a .env a.pyc tmp/a.py tmp/b/c"),
            ("#a", ""),
            ("tmp\r\r\n", ""),
            ("\\#a", "#a"),
            ("\u{feff}/.env  \r\n\r\n# Python\r\n/a.pyc\r\n", ".env a.pyc"),
        ] {
            for patterns in [patterns(&[lines]), patterns(&Vec::from_iter(lines.split('\n')))] {
                let excluded = Vec::from_iter(FILES.split(' ').filter(|file| patterns.excludes(file, false)));
                assert_eq!(excluded.join(" "), expected, "{lines:?}");
            }
        }
    }

    #[test]
    fn pattern_that_would_miss_its_files_is_an_error_that_does_not_quote_it() {
        for (pattern, expected) in [
            ("./canary", "exclude[1] has an invalid pattern: write a path from the root"),
            ("# local\r.env\rcanary\r", "save the file with the patterns with LF or CRLF"),
            ("../canary", "write a path from the root"),
            ("/", "write a path from the root"),
            ("!", "write a path from the root"),
            ("canary\\*.pyc", "separate folders with `/`"),
            ("canary\\", "separate folders with `/`"),
            ("canary\\\\ a", "separate folders with `/`"),
            ("canary.{js,map}", "list each alternative"),
            ("canary[[:digit:]]", "list each alternative"),
            ("canary\0", "as UTF-8"),
            ("canary**", "only as a whole name"),
            ("a\ncanary[", "exclude[1] has an invalid pattern in line 2: close each"),
        ] {
            let reason = parse(&["a", pattern]).unwrap_err().reason;
            assert!(reason.contains(expected) && !reason.contains("canary"), "{pattern}: {reason}");
        }
    }

    #[test]
    fn backslash_quotes_a_space_or_a_number_sign() {
        for (pattern, excluded, kept) in [
            (r"Generated\ Files/", "a/Generated Files/b", "Generated/ Files/b"),
            (r"\#*\#", "#a#", "#a"),
            (r".\#*", ".#a", ".a"),
            (r"a\   ", "a ", "a"),
        ] {
            assert_eq!([excluded, kept].map(|it| patterns(&[pattern]).excludes(it, false)), [true, false], "{pattern}");
        }
    }

    #[test]
    fn indentation_is_not_part_of_a_pattern() {
        assert!(patterns(&["*.pyc", " \t.env"]).excludes(".env", false));
    }

    #[test]
    fn offered_pattern_excludes_only_its_path() {
        let patterns = patterns(&[&pattern_for("pages/[id]*")]);
        assert!(patterns.excludes("pages/[id]*", false));
        assert!(!patterns.excludes("pages/i", false) && !patterns.excludes("a/pages/[id]*", false));
    }
}
