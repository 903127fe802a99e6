//! The patterns of `data/physical-ids.tsv`, such as `!Cluster?{ref}|{ref/1}`. Its header describes the syntax.

use super::{Account, Part};

/// Text with placeholders, and an optional condition.
#[derive(Debug)]
pub(super) struct Pattern {
    pub(super) condition: Option<Condition>,
    pub(super) pieces: Vec<Piece>,
}

/// The requirement that a template sets or omits a property.
#[derive(Debug, Clone, Copy)]
pub(super) struct Condition {
    pub(super) property: &'static str,
    is_set: bool,
}

#[derive(Debug)]
pub(super) enum Piece {
    Text(&'static str),
    Variable { name: &'static str, filters: Vec<Filter> },
}

#[derive(Debug, Clone, Copy)]
pub(super) enum Filter {
    Select { separator: char, index: usize },
    DomainName,
}

/// The values of the variables in an identifier pattern.
pub(super) struct Values<'a> {
    pub(super) physical_id: &'a str,
    /// Whether the physical id has enough parts to be an identifier.
    pub(super) is_complete: bool,
    pub(super) property: &'a dyn Fn(&str) -> Option<String>,
    pub(super) account: &'a Account,
}

impl Pattern {
    pub(super) fn parse(source: &'static str) -> Option<Self> {
        let (condition, mut rest) = match source.split_once('?') {
            Some((test, rest)) => {
                (Some(Condition { property: test.trim_start_matches('!'), is_set: !test.starts_with('!') }), rest)
            }
            None => (None, source),
        };
        let mut pieces = Vec::new();
        while let Some((text, opened)) = rest.split_once('{') {
            let (variable, after) = opened.split_once('}')?;
            pieces.extend([Piece::Text(text), parse_variable(variable)?]);
            rest = after;
        }
        pieces.push(Piece::Text(rest));
        pieces.retain(|piece| !matches!(piece, Piece::Text("")));
        Some(Self { condition, pieces })
    }

    pub(super) fn applies(&self, is_set: &dyn Fn(&str) -> bool) -> bool {
        self.condition.is_none_or(|condition| is_set(condition.property) == condition.is_set)
    }

    /// Converts a pattern of a physical id, which has no filters.
    pub(super) fn parts(&self) -> Vec<Part> {
        let parts = self.pieces.iter().map(|piece| match *piece {
            Piece::Text(text) => Part::Text(text),
            Piece::Variable { name: "id", .. } => Part::Identifier,
            Piece::Variable { name, .. } => Part::Property(name),
        });
        parts.collect()
    }

    /// Expands a pattern of an identifier. Returns `None` if its condition is false or a value is missing.
    pub(super) fn expand(&self, values: &Values<'_>) -> Option<String> {
        if !self.applies(&|name| values.get(name).is_some()) {
            return None;
        }
        let pieces = self.pieces.iter().map(|piece| match piece {
            Piece::Text(text) => Some((*text).to_owned()),
            Piece::Variable { name, filters } => {
                filters.iter().try_fold(values.get(name)?, |value, filter| filter.apply(&value))
            }
        });
        pieces.collect()
    }
}

impl Filter {
    fn apply(self, value: &str) -> Option<String> {
        match self {
            Self::Select { separator, index } => value.split(separator).nth(index).map(str::to_owned),
            Self::DomainName => Some(value.trim_end_matches('.').to_lowercase()),
        }
    }
}

impl Values<'_> {
    fn get(&self, name: &str) -> Option<String> {
        let value = match name {
            "ref" => Some(self.physical_id.to_owned()),
            "id" => self.is_complete.then(|| self.physical_id.to_owned()),
            "partition" => Some(self.account.partition.clone()),
            "region" => Some(self.account.region.clone()),
            "account" => Some(self.account.id.clone()),
            _ => (self.property)(name),
        };
        value.filter(|value| !value.is_empty())
    }
}

/// Parses the text between braces, such as `ref/1:0`.
fn parse_variable(source: &'static str) -> Option<Piece> {
    let name = source.split(|character: char| !character.is_ascii_alphanumeric() && character != '.').next()?;
    let mut rest = source.strip_prefix(name)?.chars();
    let mut filters = Vec::new();
    while let Some(character) = rest.next() {
        filters.push(match character {
            '~' => Filter::DomainName,
            separator => Filter::Select { separator, index: rest.next()?.to_digit(10)? as usize },
        });
    }
    Some(Piece::Variable { name, filters })
}
