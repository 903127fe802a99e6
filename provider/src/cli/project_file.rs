//! Appends the `plugins` block to a project file without changing any other byte, or what the rest means.
//!
//! The engine caches a schema only under a version, which a YAML program seldom requests. An entry with a `version` gives
//! it one, but serves no other, so a second entry with the same folder keeps those from the Go provider.

use serde_json::{Value as Json, json};

use super::project::PACKAGE;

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

/// The text to append to `source`, if the result is one document with the old value and the block.
pub(super) fn appendix(source: &str, block: &Block) -> Option<String> {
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
    serde_saphyr::from_str(source).ok()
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
            assert_eq!(appendix(source, &cached()), Some(expected), "{source:?}");
        }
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
            "name: shop\n...\n",
            "name: shop\n---\n",
            "name: shop\n---\nname: other\n",
            "- name\n",
            "",
        ] {
            assert_eq!(appendix(source, &cached()), None, "{source:?}");
        }
    }
}
