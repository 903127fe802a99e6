//! Lists, patches and removes resources out of band.

use serde_json::Value;

use super::{Admin, AdminError, Check, ResourceFilter, ResourceView};
use crate::clock::from_unix_millis;
use crate::codec::json;
use crate::engine::shared_lists;
use crate::engine::store::{Cause, Resource, TableKey, Txn};
use crate::model::patch;
use crate::schema::validate::Validator;

/// Maximum attempts when the resource is modified concurrently.
const MAX_ATTEMPTS: usize = 3;

impl Admin {
    /// Returns the matching resources, sorted by account, region, type and creation order.
    pub fn resources(&self, filter: &ResourceFilter) -> Vec<ResourceView> {
        let mut found: Vec<(TableKey, Resource)> = Vec::new();
        let txn = self.core.txn();
        for (key, table) in txn.tables().filter(|(key, _)| is_selected(filter, key)) {
            let matching = table.filter(|resource| {
                filter.identifier.as_ref().is_none_or(|identifier| **identifier == *resource.identifier)
            });
            found.extend(matching.map(|resource| (key.clone(), resource.clone())));
        }
        drop(txn);
        found.sort_by(|(a, x), (b, y)| (a, x.sequence).cmp(&(b, y.sequence)));
        found.into_iter().map(|(key, resource)| self.view(&key, resource)).collect()
    }

    /// Applies a JSON Patch to the full model of a resource, including write-only values.
    ///
    /// # Errors
    ///
    /// [`AdminError`] if the resource does not exist, or if the patch fails, changes the identifier or, with
    /// [`Check::On`], produces an invalid model.
    pub fn change(&self, filter: &ResourceFilter, document: &Value, check: Check) -> Result<ResourceView, AdminError> {
        let invalid = |reason: String| AdminError::Invalid { reason };
        let core = &self.core;
        for _ in 0..MAX_ATTEMPTS {
            let (key, found) = find(&core.txn(), filter)?;
            let resource = core.library().get(&key.type_name).ok_or_else(|| missing(filter))?;
            let current = json::stored(&found.model);
            let model = patch::apply(&document.to_string(), &current).map_err(invalid)?;
            if check == Check::On {
                Validator::of_requests(&resource, &core.patterns).model(&model).map_err(invalid)?;
            }
            // The new record has no read lag, so the next read sees this change.
            let changed = core.record(&resource, &model).map_err(invalid)?;
            if changed.identifier != found.identifier {
                return Err(invalid(format!("the patch changes the identifier of {}", found.identifier)));
            }

            let mut txn = core.txn();
            let is_unchanged =
                txn.resource(&key, &found.identifier).is_some_and(|resource| resource.version == found.version);
            if is_unchanged {
                shared_lists::put(&mut txn, &key, changed, Cause::Admin);
                let stored = txn.resource(&key, &found.identifier).cloned().ok_or_else(|| missing(filter))?;
                drop(txn);
                return Ok(self.view(&key, stored));
            }
        }
        Err(AdminError::Conflict { what: name(filter) })
    }

    /// Removes a resource and returns its last state.
    ///
    /// # Errors
    ///
    /// [`AdminError::NotFound`] if it does not exist.
    pub fn remove(&self, filter: &ResourceFilter) -> Result<ResourceView, AdminError> {
        let mut txn = self.core.txn();
        let (key, found) = find(&txn, filter)?;
        shared_lists::remove(&mut txn, &key, &found.identifier, Cause::Admin);
        drop(txn);
        Ok(self.view(&key, found))
    }

    pub(super) fn view(&self, key: &TableKey, resource: Resource) -> ResourceView {
        let mut model = json::stored(&resource.model);
        if self.masks_secrets {
            crate::model::mask::model(self.core.library().get(&key.type_name).as_deref(), &mut model);
        }
        ResourceView {
            account: key.account.to_string(),
            region: key.region.to_string(),
            type_name: key.type_name.to_string(),
            identifier: resource.identifier.into(),
            model,
            created: from_unix_millis(resource.created),
            changed: from_unix_millis(resource.changed),
        }
    }
}

fn is_selected(filter: &ResourceFilter, key: &TableKey) -> bool {
    let matches = |expected: &Option<String>, own: &str| expected.as_ref().is_none_or(|expected| expected == own);
    // A global resource matches every region.
    let in_region = key.region.is_empty() || matches(&filter.region, &key.region);
    in_region && matches(&filter.account, &key.account) && matches(&filter.type_name, &key.type_name)
}

/// Finds the first matching resource, ordered by account, region and type. The filter must have an identifier.
fn find(txn: &Txn<'_>, filter: &ResourceFilter) -> Result<(TableKey, Resource), AdminError> {
    let identifier = filter.identifier.as_deref().unwrap_or_default();
    let tables = txn.tables().map(|(key, _)| key).filter(|key| is_selected(filter, key));
    let found = tables.filter_map(|key| Some((key, txn.resource(key, identifier)?)));
    let first = found.min_by_key(|(key, _)| *key);
    first.map(|(key, resource)| (key.clone(), resource.clone())).ok_or_else(|| missing(filter))
}

fn missing(filter: &ResourceFilter) -> AdminError {
    AdminError::NotFound { what: name(filter) }
}

fn name(filter: &ResourceFilter) -> String {
    let type_name = filter.type_name.as_deref().unwrap_or("resource");
    format!("{type_name} with identifier {}", filter.identifier.as_deref().unwrap_or_default())
}
