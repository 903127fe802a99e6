//! Extracts string literals from Rust sources. Skips line comments, and all code after a file's first `#[cfg(test)]`.

use std::path::Path;

use anyhow::{Context as _, Result};

/// The literals in all sources under `path`, in file order. Skips files named `tests.rs`.
pub fn below(path: &Path) -> Result<Vec<String>> {
    if path.is_dir() {
        let entries = std::fs::read_dir(path).with_context(|| format!("reading {}", path.display()))?;
        let mut paths = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
        paths.sort();
        return Ok(paths.iter().map(|path| below(path)).collect::<Result<Vec<_>>>()?.concat());
    }
    if path.extension().is_none_or(|extension| extension != "rs")
        || path.file_name().is_some_and(|name| name == "tests.rs")
    {
        return Ok(Vec::new());
    }
    let text = std::fs::read_to_string(path).with_context(|| format!("reading {}", path.display()))?;
    Ok(of(&text))
}

/// The unescaped literals before the first `#[cfg(test)]`, excluding `#[allow]` reasons.
pub fn of(text: &str) -> Vec<String> {
    let code = text.split("#[cfg(test)]").next().unwrap_or_default();
    let mut found = Vec::new();
    let mut rest = code;
    while let Some(at) = rest.find(['"', '\'', '/', '#']) {
        let (before, start) = rest.split_at(at);
        rest = match start.as_bytes() {
            [b'/', b'/', ..] => after(start, "\n"),
            [b'#', ..] if start.starts_with("#[allow(") || start.starts_with("#![allow(") => after(start, ")]"),
            // A character literal or a lifetime.
            [b'\'', b'\\', ..] => start.get(2..).and_then(|start| start.split_once('\'')).map_or("", |(_, rest)| rest),
            [b'\'', ..] => match start.char_indices().nth(2) {
                Some((end, '\'')) => &start[end + 1..],
                _ => &start[1..],
            },
            [b'"', ..] if before.ends_with('r') => {
                let (literal, rest) = start[1..].split_once('"').unwrap_or((&start[1..], ""));
                found.push(literal.to_owned());
                rest
            }
            [b'"', ..] => {
                let (literal, rest) = literal(&start[1..]);
                found.push(literal);
                rest
            }
            [b'#', b'"', ..] if before.ends_with('r') => {
                let (literal, rest) = start[2..].split_once("\"#").unwrap_or((&start[2..], ""));
                found.push(literal.to_owned());
                rest
            }
            _ => &start[1..],
        };
    }
    found
}

fn after<'t>(text: &'t str, end: &str) -> &'t str {
    text.split_once(end).map_or("", |(_, rest)| rest)
}

/// Parses a literal after its opening quote. Returns it and the remaining input.
fn literal(text: &str) -> (String, &str) {
    let mut found = String::new();
    let mut rest = text;
    while let Some(at) = rest.find(['"', '\\']) {
        found.push_str(&rest[..at]);
        let mut characters = rest[at + 1..].chars();
        if rest[at..].starts_with('"') {
            return (found, characters.as_str());
        }
        rest = match characters.next() {
            Some('\n') => characters.as_str().trim_start(),
            Some('n') => {
                found.push('\n');
                characters.as_str()
            }
            escaped => {
                found.extend(escaped);
                characters.as_str()
            }
        };
    }
    (found + rest, "")
}

#[cfg(test)]
mod tests {
    use super::of;

    #[test]
    fn extracts_only_production_literals() {
        let code = r##"
            //! "Not this."
            #![allow(clippy::x, reason = "nor this")]
            #[error("one {text}, \"quoted\": \
                     on two lines")]
            fn f<'a>(x: &'a str) { g('"', '\'', '\\', "two") } // "nor that"
            const RAW: &str = r"three \n";
            const HASHED: &str = r#"four "quoted""#;
            #[cfg(test)]
            mod tests { const TEXT: &str = "of a test"; }
        "##;
        assert_eq!(of(code), ["one {text}, \"quoted\": on two lines", "two", "three \\n", "four \"quoted\""]);
    }
}
