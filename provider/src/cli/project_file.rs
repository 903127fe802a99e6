//! Adds the `plugins` block to a project file without changing any other byte, or what the rest means.
//!
//! The engine caches a schema only under a version, which a YAML program seldom requests. An entry with a `version` gives
//! it one, but serves no other, so a second entry with the same folder keeps those from the Go provider.

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};
use serde_json::{Value as Json, json};

use super::project::PACKAGE;
use crate::pulumi_files;

/// The entries that select the plugin in one folder.
pub(super) struct Block {
    pub(super) path: String,
    /// The version under which the engine caches the schema.
    pub(super) cache_key: Option<String>,
}

impl Block {
    /// Has no final newline.
    pub(super) fn yaml(&self) -> String {
        let entry = format!("\n    - name: {PACKAGE}\n      path: {}", self.path);
        let cached =
            self.cache_key.as_ref().map(|key| format!("{entry}\n      version: {key} # lets Pulumi cache the schema"));
        format!("plugins:\n  providers:{}{entry}", cached.unwrap_or_default())
    }

    pub(super) fn json(&self) -> Json {
        let cached = self.cache_key.iter().map(|key| json!({"name": PACKAGE, "path": self.path, "version": key}));
        json!({"providers": Vec::from_iter(cached.chain([json!({"name": PACKAGE, "path": self.path})]))})
    }
}

/// Bytes to insert into a file.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Insertion {
    pub(super) offset: usize,
    pub(super) bytes: Vec<u8>,
}

/// Returns what adds the block to the end of the file's first document, in the file's encoding.
pub(super) fn insertion(file: &[u8], block: &Block) -> Option<Insertion> {
    let encoding = Encoding::for_bom(file).map_or(UTF_8, |(encoding, _)| encoding);
    let source = encoding.decode_without_bom_handling_and_without_replacement(file)?;
    // encoding_rs has no encoder for UTF-16.
    let encode = |text: &str| match encoding {
        it if it == UTF_16LE => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        it if it == UTF_16BE => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        _ => Vec::from(text),
    };

    let whole = parse(&source)?;
    // The first marker may open the document.
    let markers = source.match_indices('\n').map(|(at, _)| at + 1).filter(|at| is_document_marker(&source[*at..]));
    let mut documents = markers.take(2).chain([source.len()]).map(|end| &source[..end]);
    let document = documents.find(|document| parse(document).as_ref() == Some(&whole))?;
    Some(Insertion { offset: encode(document).len(), bytes: encode(&appendix(document, block)?) })
}

fn is_document_marker(rest: &str) -> bool {
    let after = rest.strip_prefix("---").or_else(|| rest.strip_prefix("..."));
    after.is_some_and(|after| after.chars().next().is_none_or(char::is_whitespace))
}

/// The text to append to one document, if the result has the old value and the block.
fn appendix(source: &str, block: &Block) -> Option<String> {
    let mut expected = parse(source)?;
    if expected.as_object_mut()?.insert("plugins".to_owned(), block.json()).is_some() {
        return None;
    }

    let newline = if source.contains("\r\n") { "\r\n" } else { "\n" };
    let mut appendix = match source.ends_with('\n') {
        true => String::new(),
        false if ends_in_block_scalar(source) => return None,
        false => newline.to_owned(),
    };
    let indentation = indentation(source);
    for line in block.yaml().lines() {
        appendix.extend([indentation, line, newline]);
    }

    (parse(&[source, &appendix].concat())? == expected).then_some(appendix)
}

fn parse(source: &str) -> Option<Json> {
    pulumi_files::parse_yaml(source).ok()
}

/// Whether a final newline would become a part of the last value. The comparison of values misses that, because our parser
/// assumes the newline and Pulumi's does not. Only in such a scalar is a comment read as text that keeps its newline.
fn ends_in_block_scalar(source: &str) -> bool {
    let count = |source: &str| parse(source).map(|value| value.to_string().matches("#end\\n").count());
    count(&format!("{source} #end\n")) != count(source)
}

/// The indentation of the top-level keys.
fn indentation(source: &str) -> &str {
    let is_key = |line: &&str| !line.trim().is_empty() && !line.trim_start().starts_with(['#', '%', '-']);
    let line = source.trim_start_matches('\u{feff}').lines().find(is_key).unwrap_or_default();
    line.strip_suffix(line.trim_start_matches(' ')).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cached() -> Block {
        Block { path: "p".to_owned(), cache_key: Some("1.85.1010+shop".to_owned()) }
    }

    #[test]
    fn block_follows_the_style_of_the_file() {
        let block = format!("{}\n", cached().yaml());
        let indented = String::from_iter(block.lines().map(|line| format!("  {line}\n")));
        for (source, expected) in [
            ("name: shop # ours\n# the end\n", block.clone()),
            ("name: shop", format!("\n{block}")),
            ("name: 'shop'\n# the end", format!("\n{block}")),
            ("\u{feff}name: shop\r\nruntime: python", format!("\n{block}").replace('\n', "\r\n")),
            ("---\n# ours\n  name: shop\n", indented),
            ("name: shop\ndescription: |+\n  one\n\n", block.clone()),
            ("name: shop\ndescription: |-\n  one", format!("\n{block}")),
            ("base: &base {a: 1}\nconfig:\n  <<: *base\n  1: 2\n", block.clone()),
        ] {
            let expected = Insertion { offset: source.len(), bytes: expected.into() };
            assert_eq!(insertion(source.as_bytes(), &cached()), Some(expected), "{source:?}");
        }
    }

    #[test]
    fn block_ends_the_first_document_in_the_encoding_of_the_file() {
        let encodings: [fn(&str) -> Vec<u8>; 3] = [
            |text| text.into(),
            |text| text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            |text| text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        ];
        for (document, rest) in [
            ("name: café\n", ""),
            ("name: café\n", "..."),
            ("# ours\n---\nname: shop\n", "--- # empty\n"),
            ("name: shop\ntext: |\n  ---\n", "---\nname: other\n---\n"),
        ] {
            for encode in encodings {
                let document = encode(&format!("\u{feff}{document}"));
                let expected = Insertion { offset: document.len(), bytes: encode(&format!("{}\n", cached().yaml())) };
                assert_eq!(insertion(&[document, encode(rest)].concat(), &cached()), Some(expected), "{rest:?}");
            }
        }
        assert_eq!(insertion(b"name: caf\xe9\n", &cached()), None);
    }

    #[test]
    fn file_that_would_change_its_meaning_gets_nothing() {
        for source in [
            "name: shop\ndescription: |\n  one",
            "name: shop\ndescription: >\n  one\n  two",
            "name: shop\nplugins:\n",
            "name: shop\nplugins: {analyzers: []}\n",
            "{name: shop}\n",
            "{\"name\": \"shop\"}",
            "- name\n",
            "",
        ] {
            assert_eq!(insertion(source.as_bytes(), &cached()), None, "{source:?}");
        }
    }
}
