//! Messages about the changes that others have made in a list that an update sends.

use std::collections::BTreeSet;

use super::hidden::RefreshStep;
use crate::change::patch::{Conflict, ConflictKind, LiveChange};
use crate::diagnostics::manual::Topic;
use crate::model::ignore_changes::IgnoreChanges;

const ADOPT: &str = "make the same change in the program or undo it in AWS, then run `pulumi up` again.";
const LOOKALIKES: &str =
    "Some items of the list differ only in values that AWS does not return, so it is unclear which item is which.";

/// The error of an update that would undo changes in AWS.
pub(in crate::operations) fn overwrites(changes: &[LiveChange], refresh: RefreshStep<'_>) -> String {
    let paths = BTreeSet::from_iter(changes.iter().filter_map(|change| change.ignorable.as_deref()));
    let ignore = match Vec::from_iter(paths).join("`, `") {
        paths if paths.is_empty() => paths,
        paths => format!("To leave a value to a service that moves it, list it in `ignoreChanges`: `{paths}`.\n  "),
    };
    format!(
        "updating resource: nothing was changed, because the update would overwrite changes that were made outside the \
         program:\n{}\n  \
         The plan did not show this, because an update sends more than your edit, such as the whole list.\n  \
         next step: {ADOPT}\n  \
         {ignore}{}{}",
        listing(changes),
        refresh.after("Or let Pulumi overwrite them"),
        Topic::UNPLANNED_REMOVAL
    )
}

/// The warning before a write that removes values of unknown origin from entries that no read tells apart.
pub(in crate::operations) fn in_lookalikes(values: &[LiveChange]) -> Option<String> {
    let mut lists = Vec::from_iter(values.iter().filter_map(|value| value.path.split('[').next()));
    lists.dedup();
    (!lists.is_empty()).then(|| {
        format!(
            "this update removes values that AWS has in {}:\n{}\n  \
             {LOOKALIKES} The update sends those items as the program has them.\n  \
             next step: to restore them, add each to its item in the program and deploy again. The indexes are AWS's, so \
             they do not show which item had a value.",
            lists.join(", "),
            listing(values)
        )
    })
}

fn listing(values: &[LiveChange]) -> String {
    Vec::from_iter(values.iter().map(describe)).join("\n")
}

fn describe(LiveChange { path, entry, value, .. }: &LiveChange) -> String {
    let entry = entry.as_ref().map(|key| format!(" ({key})")).unwrap_or_default();
    match value {
        Some(value) => format!("    {path}{entry} is {value} in AWS"),
        None => format!("    {path}{entry} was removed in AWS"),
    }
}

/// The error of an update that would have to guess what becomes of such a change.
pub(in crate::operations) fn conflict(
    conflict: &Conflict,
    refresh: RefreshStep<'_>,
    ignore_changes: &IgnoreChanges,
) -> String {
    let Conflict { kind, path } = conflict;
    let cause = match kind {
        ConflictKind::UnmatchedEntry => format!(
            "no list item in AWS clearly matches {path} of the program.\n  The list was changed outside the program. \
             Every update must send the values of that item that AWS does not return, and they could reach the wrong \
             item."
        ),
        ConflictKind::ChangedBesideSecret => format!(
            "{path} was changed outside the program.\n  Every update must send the secret beside it, which AWS does not \
             return. The secret may not be meant for the new value."
        ),
        ConflictKind::ExcludedValue => format!(
            "the update would remove {path}, which was set outside the program.\n  Every update must send the \
             write-only values of that list item, and AWS does not accept them together with this value."
        ),
        ConflictKind::AmbiguousEdit => format!(
            "{path} was set outside the program, and it is unclear which list item should keep it.\n  After your edit, \
             the item that has it in AWS cannot be recognized with certainty."
        ),
        ConflictKind::AmbiguousEditOfPossibleDefault => format!(
            "it is unclear which list item should keep {path}, which the program does not set.\n  It may be AWS's \
             default or someone's setting; after an import or a switch, the state does not show which. After your \
             edit, the item that has it in AWS cannot be recognized with certainty."
        ),
        ConflictKind::IgnoredInLookalike => {
            format!("the update would remove {path}, which is under `ignoreChanges`.\n  {LOOKALIKES}")
        }
        ConflictKind::TooManyEdits => format!(
            "the edit changes too many similar items of {path} to find each one in AWS.\n  An item that is not found \
             would lose the values that the program does not set, and someone may have set one."
        ),
    };

    let step = match kind {
        ConflictKind::AmbiguousEdit | ConflictKind::AmbiguousEditOfPossibleDefault => {
            "deploy the edit in steps that each change, add or remove only one item. Alternatively, first deploy the \
             previous list with that value added to it."
                .to_owned()
        }
        ConflictKind::TooManyEdits => "deploy the edit in steps that each change at most 100 items.".to_owned(),
        ConflictKind::IgnoredInLookalike => {
            "give each of those items a value in the program that only it has in AWS, and deploy once without this \
             list in `ignoreChanges`."
                .to_owned()
        }
        // Under `ignoreChanges`, a refresh would store the change beside the program's write-only values.
        _ if ignore_changes.overlaps(path) => {
            "undo the change in AWS, then run `pulumi up` again. To keep the change instead, make it in \
             the program and deploy once without this property in `ignoreChanges`."
                .to_owned()
        }
        // A refresh adds no property to the inputs, so it would not plan the removal.
        ConflictKind::ExcludedValue => ADOPT.to_owned(),
        ConflictKind::UnmatchedEntry | ConflictKind::ChangedBesideSecret => {
            format!("{ADOPT}\n  {}", refresh.after("Or let Pulumi restore the program's values"))
        }
    };
    format!("updating resource: nothing was changed, because {cause}\n  next step: {step}")
}
