//! Messages about `ignoreChanges`: misspelled paths, and the ignored values in a list that an update sends.

use metadata::view::Resource;
use value::{PropertyPath, Segment};

use super::hidden::RefreshStep;
use crate::change::patch::Preserved;
use crate::change::plan::Plan;
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::requests::ChangeKind;

/// The warnings for paths that start with another spelling of an input, such as AWS's `RetentionInDays`.
///
/// Other unknown paths get none, because a transform may set one path on resources of every type.
pub(in crate::operations) fn misspelled(resource: Resource, ignore_changes: &IgnoreChanges) -> Vec<String> {
    let folded = |name: &str| name.replace('_', "").to_lowercase();
    let warning = |path: &PropertyPath| {
        let Some(Segment::Key(first)) = path.segments().first() else { return None };
        if resource.properties().get(first).is_some_and(|property| property.input()) {
            return None;
        }

        let mut inputs = resource.properties().iter().filter(|property| property.input());
        let input = inputs.find(|input| folded(input.name()) == folded(first))?.name();
        Some(format!(
            "`{first}` in `ignoreChanges` has no effect, because the input is spelled `{input}`.\n  \
             next step: write `{input}` there, and spell any nested names as the program's inputs do."
        ))
    };

    let mut warnings = Vec::from_iter(ignore_changes.paths().iter().filter_map(warning));
    warnings.sort_unstable();
    warnings.dedup();
    warnings
}

/// The warnings for values that the plan showed and the update does not send.
pub(in crate::operations) fn warnings(preserved: &Preserved, plan: &Plan) -> Vec<String> {
    let parsed = plan.detailed.iter().filter_map(|(path, kind)| Some((PropertyPath::parse(path).ok()?, *kind)));
    let changes: Vec<_> = parsed.collect();
    // A deleted element has its old index, and so is another one.
    let is_shown = |path: &PropertyPath| {
        changes
            .iter()
            .any(|(change, kind)| path.contains(change) || (*kind != ChangeKind::Delete && change.contains(path)))
    };
    let shown = preserved.paths.iter().filter(|kept| kept.is_copied || is_shown(&kept.path));
    let mut shown: Vec<_> = shown.map(|kept| kept.path.to_string()).collect();
    shown.dedup();
    let mut warnings = Vec::new();
    if !shown.is_empty() {
        warnings.push(format!(
            "the update keeps the value that AWS has for {}, although the plan showed another.\n  \
             The value is under `ignoreChanges`, for which the plan copies old values by their position in the \
             list.\n  \
             next step: none, unless you want to change the value. In that case, remove its path from \
             `ignoreChanges`.",
            shown.join(", ")
        ));
    }
    warnings
}

/// The error of an update that might reset an ignored value.
pub(in crate::operations) fn blocking(lists: &[String], refresh: RefreshStep<'_>) -> String {
    format!(
        "updating resource: nothing was changed, because the update could overwrite an ignored value in {}.\n  \
         A value under `ignoreChanges` has changed in AWS, and its list item matches none in the program.\n  \
         next step: {}",
        lists.join(", "),
        refresh.after("deploy with the values that AWS has now")
    )
}

/// The error of an update that would add an entry with a wrong key to these shared lists.
pub(in crate::operations) fn unreliable_keys(lists: &[String]) -> String {
    let lists = lists.join(", ");
    format!(
        "updating resource: nothing was changed, because `ignoreChanges` names a value that identifies an item of \
         {lists}.\n  \
         The update could add that item with an outdated value, or with the value of another item.\n  \
         next step: ignore the whole list ({lists}) instead, or remove the path from `ignoreChanges` to deploy the \
         program's items."
    )
}
