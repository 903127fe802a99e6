//! Writes readable YAML with comments. Quoting follows the reader's scalar rules, so strings read back as strings.

use super::{NodeKind, scalar};
use crate::diagnostic::Span;

/// A list of scalars is written on one line up to this width.
const MAX_FLOW_BYTES: usize = 60;

/// YAML requires `?` before a key of more than 1024 characters.
const MAX_IMPLICIT_KEY_BYTES: usize = 1000;

pub(crate) enum Yaml {
    /// A null, boolean or number, written as is.
    Plain(String),
    String(String),
    List(Vec<Item>),
    Mapping(Vec<(String, Item)>),
}

/// An element of a list, or the value of a key.
pub(crate) struct Item {
    pub value: Yaml,
    /// The text of the comment above the item. It may have several lines.
    pub comment: String,
    /// Whether an empty line separates the item from the previous one. Only mappings use it.
    pub spaced: bool,
    /// The input that the item was generated from.
    pub origin: Option<Span>,
}

#[derive(Default)]
pub(crate) struct Document {
    pub text: String,
    /// The offsets of the items that have an origin, in ascending order.
    origins: Vec<(usize, Span)>,
}

impl From<Yaml> for Item {
    fn from(value: Yaml) -> Self {
        Self { value, comment: String::new(), spaced: false, origin: None }
    }
}

impl Yaml {
    pub fn list(items: impl IntoIterator<Item = Self>) -> Self {
        Self::List(items.into_iter().map(Item::from).collect())
    }

    pub fn mapping<'k>(entries: impl IntoIterator<Item = (&'k str, Self)>) -> Self {
        Self::Mapping(entries.into_iter().map(|(key, value)| (key.to_owned(), value.into())).collect())
    }

    /// Returns the value on one line, unless it needs a block.
    fn inline(&self) -> Option<String> {
        match self {
            Self::Plain(text) => Some(text.clone()),
            Self::String(text) => (!fits_block_scalar(text)).then(|| quote(text)),
            Self::Mapping(entries) => entries.is_empty().then(|| "{}".to_owned()),
            Self::List(items) => {
                let items = items.iter().map(flow_item).collect::<Option<Vec<_>>>()?.join(", ");
                (items.len() <= MAX_FLOW_BYTES).then(|| format!("[{items}]"))
            }
        }
    }
}

impl Document {
    pub fn new(root: &Yaml) -> Self {
        let mut document = Self::default();
        match root.inline() {
            Some(line) => document.text = line + "\n",
            None => document.block(root, 0),
        }
        document
    }

    /// Returns the origin of the last item that starts at or before `offset`.
    pub fn origin(&self, offset: usize) -> Option<Span> {
        self.origins[..self.origins.partition_point(|(start, _)| *start <= offset)].last().map(|(_, span)| *span)
    }

    /// Appends comment lines. Characters that could end a comment early become spaces.
    pub fn comment(&mut self, comment: &str, indent: usize) {
        for line in comment.lines() {
            self.indent(indent);
            self.text += format!("# {}", line.replace(needs_escape, " ")).trim_end();
            self.text.push('\n');
        }
    }

    fn block(&mut self, value: &Yaml, indent: usize) {
        match value {
            Yaml::List(items) => {
                for item in items {
                    self.start_item(item, indent);
                    self.text += "- ";
                    self.value(&item.value, indent, false);
                }
            }
            Yaml::Mapping(entries) => {
                for (index, (key, item)) in entries.iter().enumerate() {
                    if item.spaced && index > 0 {
                        self.text.push('\n');
                    }
                    self.start_item(item, indent);
                    self.key(&quote(key), indent);
                    self.value(&item.value, indent, true);
                }
            }
            Yaml::Plain(text) | Yaml::String(text) => {
                for line in text.lines() {
                    self.indent(if line.is_empty() { 0 } else { indent });
                    self.text.extend([line, "\n"]);
                }
            }
        }
    }

    fn start_item(&mut self, item: &Item, indent: usize) {
        self.comment(&item.comment, indent);
        self.indent(indent);
        self.origins.extend(item.origin.map(|origin| (self.text.len(), origin)));
    }

    fn key(&mut self, key: &str, indent: usize) {
        if key.len() > MAX_IMPLICIT_KEY_BYTES {
            self.text.extend(["? ", key, "\n"]);
            self.indent(indent);
        } else {
            self.text += key;
        }
        self.text.push(':');
    }

    /// Writes what follows `key:` or `- `.
    fn value(&mut self, value: &Yaml, indent: usize, after_key: bool) {
        let gap = if after_key { " " } else { "" };
        if let Some(line) = value.inline() {
            return self.text.extend([gap, &line, "\n"]);
        }
        match value {
            Yaml::String(text) => self.text.extend([gap, if text.ends_with('\n') { "|\n" } else { "|-\n" }]),
            _ if after_key => self.text.push('\n'),
            _ => {}
        }
        self.block(value, indent + 2);
    }

    /// Indents a new line. After `- `, the line is already indented.
    fn indent(&mut self, width: usize) {
        if self.text.ends_with('\n') {
            self.text.extend(std::iter::repeat_n(' ', width));
        }
    }
}

fn flow_item(item: &Item) -> Option<String> {
    match &item.value {
        _ if !item.comment.is_empty() => None,
        Yaml::Plain(text) => Some(text.clone()),
        Yaml::String(text) if fits_block_scalar(text) => None,
        Yaml::String(text) if text.contains(|it| " ,:?[]{}".contains(it)) => Some(double_quote(text)),
        Yaml::String(text) => Some(quote(text)),
        Yaml::List(_) | Yaml::Mapping(_) => None,
    }
}

/// Whether `text` has several lines that `|` or `|-` reproduces without further indicators.
pub(crate) fn fits_block_scalar(text: &str) -> bool {
    text.trim_end_matches('\n').contains('\n')
        && !text.starts_with(char::is_whitespace)
        && !text.ends_with("\n\n")
        && text
            .split('\n')
            .all(|line| !line.ends_with([' ', '\t']) && !line.contains(|it| it != '\t' && needs_escape(it)))
}

fn needs_escape(character: char) -> bool {
    character.is_control() || matches!(character, '\u{2028}' | '\u{2029}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}')
}

/// Returns `text` as a YAML scalar, in quotes if necessary.
pub(crate) fn quote(text: &str) -> String {
    let is_plain = text.starts_with(|first: char| first.is_ascii_alphanumeric() || "$/_".contains(first))
        && text.chars().all(|character| character.is_ascii_graphic() || character == ' ')
        && !text.ends_with([':', ' '])
        && !text.contains(": ")
        && !text.contains(" #")
        && matches!(scalar::resolve(text), NodeKind::String(_));
    if is_plain { text.to_owned() } else { double_quote(text) }
}

fn double_quote(text: &str) -> String {
    let mut quoted = String::from('"');
    for character in text.chars() {
        match character {
            '"' | '\\' | '\n' | '\t' => quoted.extend(character.escape_default()),
            _ if needs_escape(character) => quoted += &format!("\\u{:04x}", u32::from(character)),
            _ => quoted.push(character),
        }
    }
    quoted + "\""
}
