//! Encodes the responses of Diff and DiffConfig.
//!
//! The engine requires `diffs` to be exactly the distinct top-level names of the paths in `detailedDiff`.

use std::collections::{BTreeMap, BTreeSet};

use aws::config::ConfigDiff;
use lifecycle::model::{Object, ResourceType};
use lifecycle::state::secret_map_keys;
use lifecycle::{ChangeKind, DiffResult};
use protocol::pulumirpc::diff_response::DiffChanges;
use protocol::pulumirpc::{DiffResponse, PropertyDiff};
use value::{Map, PropertyPath, Segment, Value};

/// Encodes the result of Diff.
pub(super) fn result(result: &DiffResult) -> DiffResponse {
    let is_changed = result.record_only || !result.outputs.is_empty();
    let mut response = response(&result.detailed, &result.replaces, is_changed, result.delete_before_replace);
    for (path, change) in &result.outputs {
        let diff = PropertyDiff { kind: *change as i32, input_diff: false };
        response.detailed_diff.entry(path.clone()).or_insert(diff);
        if let Err(at) = response.diffs.binary_search(&top_level(path)) {
            response.diffs.insert(at, top_level(path));
        }
        response.has_detailed_diff = true;
    }
    DiffResponse { stables: result.stables.clone(), ..response }
}

/// Reports a change under a key of a secret map as a change of the map, because the engine prints every path.
pub(super) fn hide_secret_keys(result: &mut DiffResult, resource_type: ResourceType, sides: [Option<&Map>; 2]) {
    if result.detailed.is_empty() {
        return;
    }
    let found =
        Vec::from_iter(sides.into_iter().flatten().map(|inputs| secret_map_keys(inputs, Object::of(resource_type))));
    let lists = found.iter().flat_map(Map::values).filter_map(Value::as_array);
    let keys = BTreeSet::from_iter(lists.flatten().filter_map(|key| key.unsecret().as_str()));
    if keys.is_empty() {
        return;
    }
    for (path, kind) in std::mem::take(&mut result.detailed) {
        let parsed = PropertyPath::parse(&path).unwrap_or_default();
        let is_secret = |segment: &Segment| matches!(segment, Segment::Key(key) if keys.contains(key.as_str()));
        let Some(last) = parsed.segments().iter().skip(1).position(is_secret) else {
            result.detailed.insert(path, kind);
            continue;
        };
        let map = PropertyPath::from(parsed.segments()[..=last].to_vec()).to_string();
        let shown = result.detailed.entry(map).or_insert(ChangeKind::Update);
        if matches!(kind, ChangeKind::AddReplace | ChangeKind::DeleteReplace | ChangeKind::UpdateReplace) {
            *shown = ChangeKind::UpdateReplace;
        }
    }
}

/// Encodes the result of DiffConfig.
pub(super) fn configuration(diff: &ConfigDiff) -> DiffResponse {
    response(&diff.detailed, &diff.replaces, false, false)
}

fn response(
    detailed: &BTreeMap<String, ChangeKind>,
    replaces: &[String],
    record_only: bool,
    delete_before_replace: bool,
) -> DiffResponse {
    let diffs: BTreeSet<String> = detailed.keys().map(|path| top_level(path)).collect();
    let changed = !detailed.is_empty() || !replaces.is_empty() || record_only;
    let replaces: BTreeSet<&String> = replaces.iter().collect();
    DiffResponse {
        replaces: replaces.into_iter().cloned().collect(),
        stables: Vec::new(),
        delete_before_replace,
        changes: if changed { DiffChanges::DiffSome } else { DiffChanges::DiffNone }.into(),
        diffs: diffs.into_iter().collect(),
        detailed_diff: detailed
            .iter()
            .map(|(path, kind)| (path.clone(), PropertyDiff { kind: *kind as i32, input_diff: true }))
            .collect(),
        has_detailed_diff: !detailed.is_empty(),
    }
}

/// The top-level property of a path; a path that does not parse is one name.
fn top_level(path: &str) -> String {
    match PropertyPath::parse(path).ok().and_then(|path| path.segments().first().cloned()) {
        Some(Segment::Key(key)) => key.to_string(),
        Some(_) | None => path.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use protocol::pulumirpc::property_diff::Kind;

    use super::*;

    fn detailed(paths: &[(&str, ChangeKind)]) -> DiffResult {
        DiffResult {
            detailed: paths.iter().map(|(path, kind)| ((*path).to_owned(), *kind)).collect(),
            ..DiffResult::default()
        }
    }

    #[test]
    fn names_and_paths_agree() {
        let found = result(&detailed(&[
            ("tags[0].value", ChangeKind::Update),
            ("tags[1]", ChangeKind::Add),
            (r#"["a.b"].c"#, ChangeKind::DeleteReplace),
            ("name", ChangeKind::Update),
        ]));
        assert_eq!(found.diffs, ["a.b", "name", "tags"]);
        assert_eq!(found.changes, i32::from(DiffChanges::DiffSome));
        assert!(found.has_detailed_diff && found.detailed_diff.values().all(|diff| diff.input_diff));
        assert_eq!(found.detailed_diff[r#"["a.b"].c"#].kind, i32::from(Kind::DeleteReplace));
    }

    #[test]
    fn kinds_have_the_numbers_of_the_protocol() {
        use ChangeKind::{Add, AddReplace, Delete, DeleteReplace, Update, UpdateReplace};
        for kind in [Add, AddReplace, Delete, DeleteReplace, Update, UpdateReplace] {
            assert_eq!(Kind::try_from(kind as i32).map(|it| format!("{it:?}")), Ok(format!("{kind:?}")));
        }
    }

    #[test]
    fn record_only_diff_reports_changes() {
        assert_eq!(result(&DiffResult::default()).changes, i32::from(DiffChanges::DiffNone));
        let recorded = result(&DiffResult { record_only: true, ..DiffResult::default() });
        assert_eq!(recorded.changes, i32::from(DiffChanges::DiffSome));
        assert!(!recorded.has_detailed_diff && recorded.diffs.is_empty());
    }
}
