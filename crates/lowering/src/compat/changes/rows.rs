//! Finds the rows of `cf-schemas/semantics/` that a refresh may have outdated.
//!
//! The files have different formats, so a row is found by its layout: a line that names a type, and the more indented
//! lines below it.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

/// Fields that explain a row and name no path.
const PROSE: [&str; 4] = ["source:", "reason:", "link:", "evidence:"];

/// A row to review.
#[derive(Debug, Clone, Serialize)]
pub(super) struct Row {
    /// The file and line.
    pub place: String,
    #[serde(rename = "type")]
    pub cfn_type: String,
    pub changes: BTreeSet<String>,
}

/// A change as a row can see it.
pub(super) struct Affected {
    /// The last name of its path, or `None` if it affects the whole type.
    pub name: Option<String>,
    pub line: String,
}

/// Returns the rows of one file that name a changed type and, unless all of the type is affected, a changed property.
pub(super) fn find(file: &str, text: &str, changes: &BTreeMap<&str, Vec<Affected>>) -> Vec<Row> {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let lines = Vec::from_iter(text.lines());
    let mut rows = Vec::new();
    for (index, line) in lines.iter().enumerate().filter(|(_, line)| !line.trim_start().starts_with('#')) {
        let names = line.split(|c: char| !c.is_ascii_alphanumeric() && c != ':').map(|it| it.trim_end_matches(':'));
        for (cfn_type, affected) in names.filter_map(|name| changes.get_key_value(name)) {
            // The type need not be the first field of a list item.
            let is_item = |at: &usize| lines[*at].trim_start().starts_with("- ");
            let parent = (0..index).rev().find(|at| indent(lines[*at]) < indent(line));
            let start = parent.filter(|at| line.trim_start().starts_with("type:") && is_item(at)).unwrap_or(index);
            let below = lines[start + 1..].iter().take_while(|next| indent(next) > indent(lines[start]));
            let row = [&lines[start]].into_iter().chain(below).map(|line| {
                let end = PROSE.iter().filter_map(|field| line.find(field)).min().unwrap_or(line.len());
                line[..end].replace(cfn_type, "").replace("type:", "")
            });
            let row = row.collect::<Vec<_>>().join(" ").to_lowercase();
            let words = BTreeSet::from_iter(row.split(|c: char| !c.is_ascii_alphanumeric()));
            let is_named =
                |change: &&Affected| change.name.as_ref().is_none_or(|it| words.contains(&*it.to_lowercase()));
            let changes = BTreeSet::from_iter(affected.iter().filter(is_named).map(|change| change.line.clone()));
            if !changes.is_empty() {
                rows.push(Row { place: format!("{file}:{}", index + 1), cfn_type: (*cfn_type).to_owned(), changes });
            }
        }
    }
    rows
}
