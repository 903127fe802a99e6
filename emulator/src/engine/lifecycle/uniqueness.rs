//! Rejects a create or update whose unique key (see [`crate::config::service_data::unique_keys`]) belongs to another resource.

use crate::engine::store::{NewResource, ShelfKey, Txn};

/// Returns the handler's error message if the key is taken.
pub(super) fn check(txn: &Txn<'_>, shelf: &ShelfKey, resource: &NewResource) -> Result<(), String> {
    let Some(schema) = txn.core().library().get(&shelf.type_name) else { return Ok(()) };
    // `Core::record` indexes the key after the schema's additional identifiers.
    let index = schema.additional_identifiers.len();
    let Some(&Some(key)) = resource.additional.get(index) else { return Ok(()) };
    // Snapshots and drift may introduce duplicates, which must remain updatable.
    let is_unchanged = txn.resource(shelf, &resource.identifier).is_some_and(|old| old.additional.contains(&Some(key)));
    if is_unchanged || txn.find_additional(shelf, index, key).is_none() {
        return Ok(());
    }
    let properties = txn.core().knowledge.unique_keys.properties(&schema).join(" and ");
    Err(format!("Resource of type '{}' with the same {properties} already exists.", schema.name))
}
