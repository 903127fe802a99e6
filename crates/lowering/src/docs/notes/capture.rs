//! The note on a type that copies another resource when it is created, such as a deployment, a version or a snapshot.

use metadata::model::Resource;

use crate::source::tables::CAPTURES;

const TRIGGER: &str =
    "set the resource option `replacementTrigger` (Pulumi 3.208.0 or later) to a value that changes with it";

const SNAPSHOT: &str = "**This resource captures its source at creation.** For a later state, declare another one: a \
    replacement deletes this one.";

/// Returns how to capture the source again.
pub(super) fn note(resource: &Resource) -> Option<String> {
    let Some(row) = CAPTURES.iter().find(|row| row.cfn_type == resource.cfn_type) else {
        let is_snapshot = ["Snapshot", "Backup"].iter().any(|suffix| resource.cfn_type.ends_with(suffix));
        return is_snapshot.then(|| SNAPSHOT.to_owned());
    };
    // A trigger changes no input, so it needs an id that AWS assigns.
    let has_assigned_id = resource.primary_identifier.iter().any(|path| resource.read_only.contains(path));
    let ways: Vec<_> = has_assigned_id.then_some(TRIGGER).into_iter().chain(row.advice).collect();
    Some(format!(
        "**This resource captures {} at creation**, and later changes do not reach it. To publish a change, {}.",
        row.of,
        ways.join(", or ")
    ))
}
