//! The INI dialect of the shared AWS files, as the AWS SDK for Go accepts it.

use std::collections::BTreeMap;

/// Values by lower-case key. A nested key is stored as `parent.key`.
pub(super) type Section = BTreeMap<String, String>;

/// A parsed file.
#[derive(Default)]
pub(super) struct Document {
    /// Sections by header, such as `default` or `profile dev`. Repeated sections are merged.
    pub(super) sections: BTreeMap<String, Section>,
    /// The number of the first line that was skipped because it is neither a header nor a property of a section.
    pub(super) skipped_line: Option<usize>,
}

/// Decodes UTF-8, or UTF-16 with a byte order mark. Other bytes are replaced, so a Latin-1 comment stays harmless.
pub(crate) fn decode(bytes: &[u8]) -> String {
    // Concatenated files have byte order marks in the middle, which would hide the header of an appended profile.
    encoding_rs::UTF_8.decode(bytes).0.replace('\u{feff}', "")
}

/// Parses `text`, skipping malformed lines. The properties after a malformed header stay in the previous section.
pub(super) fn parse(text: &str) -> Document {
    let mut document = Document::default();
    let mut section: Option<&mut Section> = None;
    let mut last_key = String::new();
    for (index, line) in text.lines().flat_map(|line| line.split('\r')).enumerate() {
        if line.trim().is_empty() || line.trim_start().starts_with(['#', ';']) {
            continue;
        }
        if let Some(name) = header(line) {
            section = Some(document.sections.entry(name).or_default());
            last_key.clear();
        } else if !section.as_deref_mut().is_some_and(|section| add_line(section, &mut last_key, line)) {
            document.skipped_line.get_or_insert(index + 1);
        }
    }
    document
}

/// Adds a property, a nested property or a continuation line. Returns false if `line` is none of them.
fn add_line(section: &mut Section, last_key: &mut String, line: &str) -> bool {
    let parent = if line.starts_with([' ', '\t']) { section.get_mut(last_key) } else { None };
    match (property(line), parent) {
        (Some((key, value)), Some(parent)) if parent.is_empty() => {
            section.insert(format!("{last_key}.{key}"), value);
        }
        (Some((key, value)), _) => {
            last_key.clone_from(&key);
            section.insert(key, value);
        }
        (None, Some(parent)) if !parent.is_empty() => parent.extend(["\n", line.trim()]),
        (None, _) => return false,
    }
    true
}

fn header(line: &str) -> Option<String> {
    let name = line.split(['#', ';']).next()?.trim().strip_prefix('[')?.strip_suffix(']')?.trim();
    Some(match name.split_once(char::is_whitespace) {
        Some((kind, name)) => format!("{kind} {}", name.trim_start()),
        None => name.to_owned(),
    })
}

fn property(line: &str) -> Option<(String, String)> {
    let comment = [" #", " ;", "\t#", "\t;"].iter().filter_map(|start| line.find(start)).min();
    let (key, value) = line[..comment.unwrap_or(line.len())].split_once(['=', ':'])?;
    Some((key.trim().to_lowercase(), unquote(value.trim()).to_owned()))
}

/// Removes one pair of enclosing quotes. The quotes of a command line such as `"a b" "c"` do not enclose it.
fn unquote(value: &str) -> &str {
    let inner = |quote| value.strip_prefix(quote)?.strip_suffix(quote);
    let encloses = |inner: &str, quote| inner.split_once(quote).is_none_or(|(_, rest)| !rest.starts_with(' '));
    ['"', '\''].into_iter().find_map(|quote| inner(quote).filter(|inner| encloses(inner, quote))).unwrap_or(value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_follow_the_go_dialect() {
        for (lines, key, expected) in [
            ("KEY: a=b", "key", "a=b"),
            ("key = a:b#c ; comment", "key", "a:b#c"),
            ("key = 'a b' # comment", "key", "a b"),
            ("key = \"a b\" \"c\"", "key", "\"a b\" \"c\""),
            ("key = \"\"a b\" c\"", "key", "\"a b\" c"),
            ("key = \"", "key", "\""),
            ("key = a\n  b", "key", "a\nb"),
            ("other = a\n\tkey = b", "key", "b"),
            ("key = a\ns3 =\n  key = b", "key", "a"),
            ("s3 =\n  other = a\n  key = b", "s3.key", "b"),
            ("key = a\n[other]\n[profile p]\nkey = b", "key", "b"),
        ] {
            let document = parse(&format!(" [ profile  p ] ; comment\n{lines}"));
            assert_eq!(document.sections["profile p"][key], expected, "{lines}");
            assert_eq!(document.skipped_line, None, "{lines}");
        }
    }
}
