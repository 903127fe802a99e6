//! Rejects a create or update whose unique key (see `data/unique.yaml`) belongs to another resource.
//!
//! Records have a unique key only if the profile has model facts, or if that file lists the type under `always`.

use crate::engine::store::{NewResource, TableKey, Txn};

/// Returns the handler's error message if the key is taken.
pub(super) fn check(txn: &Txn<'_>, table: &TableKey, resource: &NewResource) -> Result<(), String> {
    let Some(schema) = txn.core().library().get(&table.type_name) else { return Ok(()) };
    // `Core::record` indexes the key after the schema's additional identifiers.
    let index = schema.additional_identifiers.len();
    let Some(&Some(key)) = resource.additional.get(index) else { return Ok(()) };
    // Snapshots and drift may introduce duplicates, which must remain updatable.
    let is_unchanged = txn.resource(table, &resource.identifier).is_some_and(|old| old.additional.contains(&Some(key)));
    if is_unchanged || txn.find_additional(table, index, key).is_none() {
        return Ok(());
    }
    let properties = txn.core().service_data.unique_keys.properties(&schema).join(" and ");
    Err(format!("Resource of type '{}' with the same {properties} already exists.", schema.name))
}
