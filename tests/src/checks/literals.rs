//! Extracts string literals from Rust sources. Skips comments, and all code after a file's first `#[cfg(test)]`.

use std::ops::ControlFlow;
use std::path::Path;

use anyhow::{Context as _, Result};
use proc_macro2::{Delimiter, TokenStream, TokenTree};

/// The string literals of the provider's three crates.
///
/// # Errors
///
/// See [`below`].
pub fn of_provider() -> Result<Vec<String>> {
    let literals = super::architecture::PROVIDER
        .map(|folder| below(&crate::harness::binaries::repository().join(folder).join("src")));
    Ok(literals.into_iter().collect::<Result<Vec<_>>>()?.concat())
}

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

/// The unescaped literals before the first `#[cfg(test)]`, excluding `#[allow]` reasons. Invalid Rust has none.
pub fn of(text: &str) -> Vec<String> {
    let mut found = Vec::new();
    _ = collect(text.parse().unwrap_or_default(), &mut found);
    found
}

/// Breaks at `#[cfg(test)]`.
fn collect(stream: TokenStream, found: &mut Vec<String>) -> ControlFlow<()> {
    for token in stream {
        match token {
            TokenTree::Literal(literal) => found.extend(string_value(&literal.to_string())),
            TokenTree::Group(group) if group.delimiter() == Delimiter::Bracket => {
                let text = group.stream().to_string();
                if text == "cfg (test)" {
                    return ControlFlow::Break(());
                }
                if !text.starts_with("doc =") && !text.starts_with("allow (") {
                    collect(group.stream(), found)?;
                }
            }
            TokenTree::Group(group) => collect(group.stream(), found)?,
            TokenTree::Ident(_) | TokenTree::Punct(_) => {}
        }
    }
    ControlFlow::Continue(())
}

/// Returns `None` for a number or a character. Of the escapes that name a character, only `\n` is decoded.
fn string_value(literal: &str) -> Option<String> {
    let (prefix, rest) = literal.split_once('"')?;
    let (mut rest, _) = rest.rsplit_once('"')?;
    if prefix.contains('r') {
        return Some(rest.to_owned());
    }
    let mut value = String::new();
    while let Some((before, after)) = rest.split_once('\\') {
        value.push_str(before);
        let mut characters = after.chars();
        let escaped = characters.next()?;
        rest = characters.as_str();
        match escaped {
            '\n' => rest = rest.trim_start(),
            'n' => value.push('\n'),
            other => value.push(other),
        }
    }
    Some(value + rest)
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
