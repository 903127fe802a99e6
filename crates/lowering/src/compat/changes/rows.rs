//! Finds the rows of `cf-schemas/semantics/` that a refresh may have outdated.

use std::collections::{BTreeMap, BTreeSet};

use semantics::Tables;
use semantics::names::Reference;
use serde::Serialize;

use crate::source::semantics::references;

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
///
/// A malformed file has no rows. The generator or the provider's build reports it.
pub(super) fn find(file: &str, text: &str, changes: &BTreeMap<&str, Vec<Affected>>) -> Vec<Row> {
    let (name, mut tables) = (file.rsplit(['/', '\\']).next().unwrap_or(file), Tables::default());
    let declared = tables.read(name, text).map(|()| tables.paths()).unwrap_or_default();
    let mut rows = BTreeMap::<_, BTreeSet<_>>::new();
    for Reference { line, cfn_type, path, .. } in declared.into_iter().chain(references(name, text)) {
        let Some((cfn_type, affected)) = cfn_type.and_then(|it| changes.get_key_value(it.as_str())) else { continue };
        let is_named = |name: &String| path.split('/').any(|segment| segment.eq_ignore_ascii_case(name));
        for change in affected.iter().filter(|change| change.name.as_ref().is_none_or(is_named)) {
            rows.entry((line, *cfn_type)).or_default().insert(change.line.clone());
        }
    }
    let rows = rows.into_iter();
    rows.map(|((line, cfn_type), changes)| Row {
        place: format!("{file}:{line}"),
        cfn_type: cfn_type.to_owned(),
        changes,
    })
    .collect()
}
