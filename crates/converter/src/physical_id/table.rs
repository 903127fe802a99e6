//! The rows of `data/physical-ids.tsv`, whose header describes the columns.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::Part;
use super::pattern::Pattern;

const SOURCE: &str = include_str!("../../data/physical-ids.tsv");

static ROWS: LazyLock<BTreeMap<&str, Row>> = LazyLock::new(|| lines().filter_map(parse).collect());

/// The physical id of a resource type.
#[derive(Debug)]
pub(super) struct Row {
    /// Empty if the physical id is not known.
    pub(super) physical_ids: Vec<Pattern>,
    /// Empty if the identifier follows from the schema.
    pub(super) identifiers: Vec<Pattern>,
    pub(super) is_unique: bool,
}

impl Row {
    /// Returns the property that is the whole physical id, if there is one.
    pub(super) fn sole_property(&self) -> Option<&'static str> {
        let [pattern] = self.physical_ids.as_slice() else { return None };
        let [Part::Property(name)] = *pattern.parts() else { return None };
        Some(name)
    }
}

pub(super) fn row(type_name: &str) -> Option<&'static Row> {
    ROWS.get(type_name)
}

pub(super) fn lines() -> impl Iterator<Item = &'static str> {
    SOURCE.lines().filter(|line| !line.starts_with('#'))
}

/// Returns `None` for a malformed line, which a test rules out.
pub(super) fn parse(line: &'static str) -> Option<(&'static str, Row)> {
    let [type_name, physical_ids, identifiers, scope, _evidence] = *line.split('\t').collect::<Vec<_>>() else {
        return None;
    };
    let row = Row {
        physical_ids: patterns(physical_ids, "?")?,
        identifiers: patterns(identifiers, "-")?,
        is_unique: scope == "unique",
    };
    Some((type_name, row))
}

fn patterns(column: &'static str, none: &str) -> Option<Vec<Pattern>> {
    if column == none { Some(Vec::new()) } else { column.split(' ').map(Pattern::parse).collect() }
}
