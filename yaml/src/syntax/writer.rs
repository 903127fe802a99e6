//! Writes block-style YAML. Quoting follows the reader's scalar rules, so strings read back as strings.

use super::{NodeKind, scalar};

pub(crate) enum Yaml {
    /// A null, boolean or number, written as is.
    Plain(String),
    String(String),
    List(Vec<Yaml>),
    Mapping(Vec<(String, Yaml)>),
}

impl Yaml {
    pub fn to_document(&self) -> String {
        self.lines().join("\n") + "\n"
    }

    fn lines(&self) -> Vec<String> {
        match self {
            Self::Plain(text) => vec![text.clone()],
            Self::String(text) => vec![quote(text)],
            Self::List(items) if items.is_empty() => vec!["[]".to_owned()],
            Self::Mapping(entries) if entries.is_empty() => vec!["{}".to_owned()],
            Self::List(items) => items.iter().flat_map(|item| item.indented("- ")).collect(),
            Self::Mapping(entries) => entries.iter().flat_map(|(key, value)| value.under_key(&quote(key))).collect(),
        }
    }

    fn under_key(&self, key: &str) -> Vec<String> {
        let is_block = match self {
            Self::Plain(_) | Self::String(_) => false,
            Self::List(items) => !items.is_empty(),
            Self::Mapping(entries) => !entries.is_empty(),
        };
        if is_block {
            [vec![format!("{key}:")], self.indented("  ")].concat()
        } else {
            self.indented(&format!("{key}: "))
        }
    }

    fn indented(&self, first_prefix: &str) -> Vec<String> {
        let prefixes = [first_prefix].into_iter().chain(std::iter::repeat("  "));
        prefixes.zip(self.lines()).map(|(prefix, line)| format!("{prefix}{line}")).collect()
    }
}

/// Returns `text` as a YAML scalar, in quotes if necessary.
pub(crate) fn quote(text: &str) -> String {
    let is_plain = text.starts_with(|first: char| first.is_ascii_alphanumeric() || "$/_".contains(first))
        && text.chars().all(|character| character.is_ascii_graphic())
        && !text.ends_with(':')
        && matches!(scalar::resolve(text), NodeKind::String(_));
    if is_plain {
        return text.to_owned();
    }
    let escape = |character: char| match character {
        '"' | '\\' | '\n' | '\t' => character.escape_default().to_string(),
        '\0'..='\x1f' | '\x7f'..='\u{9f}' | '\u{2028}' | '\u{2029}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}' => {
            format!("\\u{:04x}", u32::from(character))
        }
        _ => character.to_string(),
    };
    format!("\"{}\"", text.chars().map(escape).collect::<String>())
}
