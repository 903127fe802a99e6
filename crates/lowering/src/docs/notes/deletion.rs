//! The note on what a delete through Cloud Control leaves behind.

use metadata::model::Resource;

use crate::source::tables::DELETES;

const MAY_SNAPSHOT: &str =
    "**A delete** may take a final snapshot, since its handler has that permission, but do not rely on one.";

/// Returns the type's row of the table `deletes`, or else what the permissions of its delete handler suggest.
pub(super) fn note(resource: &Resource) -> Option<String> {
    if let Some(row) = DELETES.iter().find(|row| row.cfn_type == resource.cfn_type) {
        return Some(format!("**A delete** {}.", row.effect));
    }
    let mut actions = resource.handlers.delete.as_ref()?.permissions.iter();
    actions.any(|action| action.contains(":Create") && action.ends_with("Snapshot")).then(|| MAY_SNAPSHOT.to_owned())
}
