//! Transactional access to resources.

use super::Txn;
use crate::engine::bus::{Change, ResourceChange};
use crate::engine::store::record::Key;
use crate::engine::store::{Cause, NewResource, ReadLag, Resource, TableKey};
use crate::entropy::{Digest, digest};

impl Txn<'_> {
    pub(crate) fn resource(&self, table: &TableKey, identifier: &str) -> Option<&Resource> {
        let table = self.state.tables.get(table)?;
        let found = table.get(identifier);
        self.depend_on(found.map_or(table.last_removal, |resource| resource.version));
        found
    }

    pub(crate) fn find_additional(&self, table: &TableKey, index: usize, digest: Digest) -> Option<&Resource> {
        let table = self.state.tables.get(table)?;
        let found = table.find_additional(index, digest);
        self.depend_on(found.map_or(table.last_removal, |resource| resource.version));
        found
    }

    /// Returns the resources created after `sequence`, oldest first, optionally filtered by `list_key`.
    pub(crate) fn after(
        &self,
        table: &TableKey,
        sequence: u64,
        list_key: Option<Digest>,
    ) -> impl Iterator<Item = &Resource> {
        let table = self.state.tables.get(table);
        self.depend_on(table.map_or(0, |table| table.last_removal));
        let found = table.into_iter().flat_map(move |table| table.after(sequence, list_key));
        found.inspect(|resource| self.depend_on(resource.version))
    }

    /// Finds a resource with a globally unique name in any account and region.
    pub(crate) fn find_in_any_scope(&self, type_name: &str, identifier: &str) -> Option<(&TableKey, &Resource)> {
        let owner = self.state.everywhere.get(&(type_name.into(), digest(&[identifier])))?;
        Some((owner, self.resource(owner, identifier)?))
    }

    /// Returns all resource tables in arbitrary order.
    pub(crate) fn tables(&self) -> impl Iterator<Item = (&TableKey, impl Iterator<Item = &Resource>)> {
        self.depend_on(self.state.version);
        self.state.tables.iter().map(|(key, table)| (key, table.all()))
    }

    /// Returns the identifier of a conflicting resource. `everywhere` also checks the primary identifier in all other
    /// scopes.
    pub(crate) fn find_conflict(&self, table: &TableKey, resource: &NewResource, everywhere: bool) -> Option<Box<str>> {
        let here = self.state.tables.get(table).and_then(|table| table.find_conflict(resource));
        let elsewhere = || {
            let taken = (table.type_name.clone(), digest(&[&resource.identifier]));
            let owner = self.state.everywhere.get(&taken).filter(|_| everywhere)?;
            self.state.tables.get(owner)?.get(&resource.identifier)
        };
        let found = here.or_else(elsewhere)?;
        self.depend_on(found.version);
        Some(found.identifier.clone())
    }

    /// Creates a resource or replaces the one with the same identifier.
    pub(crate) fn put_resource(&mut self, table: &TableKey, resource: NewResource, cause: Cause) {
        let version = self.write();
        let known = self.state.tables.get(table).and_then(|table| table.get(&resource.identifier));
        let known = known.map(|known| (known.created, known.sequence));
        let what = if known.is_some() { ResourceChange::Updated } else { ResourceChange::Created };
        let (created, sequence) = known.unwrap_or_else(|| (self.now, self.next_sequence()));
        let NewResource { identifier, model, additional, list_key, read_lag } = resource;
        let resource = Resource {
            identifier,
            model,
            additional,
            list_key,
            created,
            changed: self.now,
            sequence,
            version,
            read_lag,
        };
        self.publish_resource(table, &resource, what, cause);
        let everywhere = self.core.service_data.is_globally_unique(&table.type_name);
        self.state.insert_resource(table, resource, everywhere);
        self.touch(|| Key::Resource(table.clone(), sequence));
    }

    /// Modifies a resource's read lag without publishing a change.
    pub(crate) fn update_read_lag(&mut self, table: &TableKey, identifier: &str, change: impl FnOnce(&mut ReadLag)) {
        let found = self.state.tables.get(table).and_then(|table| table.get(identifier));
        let Some(mut resource) = found.filter(|resource| resource.read_lag.is_some()).cloned() else { return };
        if let Some(read_lag) = resource.read_lag.as_deref_mut() {
            change(read_lag);
        }
        resource.version = self.write();
        let sequence = resource.sequence;
        let everywhere = self.core.service_data.is_globally_unique(&table.type_name);
        self.state.insert_resource(table, resource, everywhere);
        self.touch(|| Key::Resource(table.clone(), sequence));
    }

    pub(crate) fn remove_resource(&mut self, table: &TableKey, identifier: &str, cause: Cause) -> Option<Resource> {
        let removed = self.state.remove_resource(table, identifier)?;
        let version = self.write();
        if let Some(table) = self.state.tables.get_mut(table) {
            table.last_removal = version;
        }
        self.publish_resource(table, &removed, ResourceChange::Deleted, cause);
        self.touch(|| Key::Resource(table.clone(), removed.sequence));
        Some(removed)
    }

    fn publish_resource(&mut self, table: &TableKey, resource: &Resource, what: ResourceChange, cause: Cause) {
        if self.core.bus.has_listeners() {
            self.changes.push(Change::Resource {
                at: self.now(),
                sequence: resource.sequence,
                cause,
                what,
                account: table.account.to_string(),
                region: table.region.to_string(),
                type_name: table.type_name.to_string(),
                identifier: resource.identifier.to_string(),
                model: resource.model.to_string(),
            });
        }
    }
}
