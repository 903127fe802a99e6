//! Writes a resource together with those that share a list with it (see `data/shared-lists.yaml`).
//!
//! Both sides are stored, so reads, snapshots and the admin API need no lookups.

use serde_json::Value;

use crate::codec::json;
use crate::config::service_data::shared_lists::{AttachmentEnd, ChildList};
use crate::engine::store::{Cause, NewResource, TableKey, Txn};
use crate::model::shared_lists::{self as lists, entries};

/// Creates or replaces a resource.
pub(crate) fn put(txn: &mut Txn<'_>, table: &TableKey, resource: NewResource, cause: Cause) {
    if !txn.core().service_data.shared_lists.involve(&table.type_name) {
        return txn.put_resource(table, resource, cause);
    }
    let identifier = resource.identifier.clone();
    let old = txn.resource(table, &identifier).map_or(Value::Null, |old| json::stored(&old.model));
    let new = json::stored(&resource.model);
    txn.put_resource(table, resource, cause.clone());
    Write { txn, table, identifier: &identifier, old: &old, new: &new, cause }.propagate();
}

/// Stores the result of an update whose handler started from the model `before`.
pub(crate) fn update(txn: &mut Txn<'_>, table: &TableKey, mut resource: NewResource, before: &str, cause: Cause) {
    let core = txn.core();
    let current = txn.resource(table, &resource.identifier).filter(|current| *current.model != *before);
    if let Some(current) = current {
        let (before, current) = (json::stored(before), json::stored(&current.model));
        let mut model = json::stored(&resource.model);
        for name in core.service_data.shared_lists.names(&table.type_name) {
            if before.get(name) != current.get(name) {
                let (before, current) = (entries(&before, name), entries(&current, name));
                lists::edit(&mut model, name, |list| lists::rebase(list, before, current));
                resource.model = model.to_string().into();
            }
        }
    }
    put(txn, table, resource, cause);
}

/// Removes a resource. Its children stay, as with any other reference, unless their rule cascades.
pub(crate) fn remove(txn: &mut Txn<'_>, table: &TableKey, identifier: &str, cause: Cause) {
    let removed = txn.remove_resource(table, identifier, cause.clone());
    if let Some(removed) = removed.filter(|_| txn.core().service_data.shared_lists.involve(&table.type_name)) {
        Write { txn, table, identifier, old: &json::stored(&removed.model), new: &Value::Null, cause }.propagate();
    }
}

/// A change to one resource. `old` is null for a create, and `new` for a delete.
struct Write<'w, 't> {
    txn: &'w mut Txn<'t>,
    table: &'w TableKey,
    identifier: &'w str,
    old: &'w Value,
    new: &'w Value,
    cause: Cause,
}

impl Write<'_, '_> {
    fn propagate(mut self) {
        let (shared, type_name) = (&self.txn.core().service_data.shared_lists, &*self.table.type_name);
        for rule in &shared.children {
            if rule.child == type_name {
                self.update_parent(rule);
            } else if rule.parent == type_name && (rule.cascades || !self.new.is_null()) {
                self.update_children(rule);
            }
        }
        shared.attachments(type_name).for_each(|end| self.update_attached(&end));
    }

    fn update_parent(&mut self, rule: &ChildList) {
        let (old, new) = (self.old, self.new);
        // Only drift changes these create-only properties.
        let mut identity = rule.key.iter().chain(rule.references.iter().map(|(own, _)| own));
        if identity.any(|name| old.get(name) != new.get(name)) {
            self.edit_parent(rule, old, |list| _ = lists::position(rule, list, old).map(|index| list.remove(index)));
        }
        self.edit_parent(rule, new, |list| {
            list.retain(|entry| !old.is_null() || Some(entry) != rule.displaces.as_ref());
            lists::put_entry(rule, list, new);
        });
    }

    fn edit_parent(&mut self, rule: &ChildList, child: &Value, change: impl FnOnce(&mut Vec<Value>)) {
        let Some((property, value)) = lists::parent_of(rule, child) else { return };
        let table = self.table_of(&rule.parent);
        let Some(schema) = self.txn.core().library().get(&rule.parent) else { return };
        let identifier = if schema.primary_identifier.iter().any(|path| path.short_name() == property) {
            Some(value.into())
        } else {
            self.mentioning(&table, value).into_iter().find(|(_, model)| model[property] == value).map(|found| found.0)
        };
        if let Some(identifier) = identifier {
            self.edit(&table, &identifier, |parent| lists::edit(parent, &rule.list, change));
        }
    }

    /// Deletes the children whose entries were dropped, and updates those whose entries changed.
    fn update_children(&mut self, rule: &ChildList) {
        let (old, new) = (entries(self.old, &rule.list), entries(self.new, &rule.list));
        let lost: Vec<Value> = lists::difference(old, new).into_iter().cloned().collect();
        if lost.is_empty() {
            return;
        }
        let (table, parent) = (self.table_of(&rule.child), self.old);
        for (_, property) in &rule.references {
            let Some(value) = parent[property].as_str() else { continue };
            for (identifier, child) in self.mentioning(&table, value) {
                let is_own = lists::parent_of(rule, &child) == Some((property, value));
                if !is_own || lists::position(rule, &lost, &child).is_none() {
                    continue;
                }
                match lists::position(rule, new, &child).and_then(|index| new.get(index)) {
                    Some(entry) => self.edit(&table, &identifier, |child| lists::copy_values(rule, entry, child)),
                    None => _ = self.txn.remove_resource(&table, &identifier, self.cause.clone()),
                }
            }
        }
    }

    fn update_attached(&mut self, end: &AttachmentEnd<'_>) {
        let (old, new) = (entries(self.old, end.list), entries(self.new, end.list));
        let (table, own) = (self.table_of(end.other_type), Value::from(self.identifier));
        for (others, is_attached) in [(lists::difference(old, new), false), (lists::difference(new, old), true)] {
            for other in others.into_iter().filter_map(Value::as_str) {
                let change = |list: &mut Vec<Value>| {
                    if list.contains(&own) != is_attached {
                        list.retain(|entry| *entry != own);
                        list.extend(is_attached.then(|| own.clone()));
                    }
                };
                self.edit(&table, other, |model| lists::edit(model, end.other_list, change));
            }
        }
    }

    /// Edits another resource if it exists. The edit does not propagate further.
    fn edit(&mut self, table: &TableKey, identifier: &str, change: impl FnOnce(&mut Value)) {
        let core = self.txn.core();
        let (Some(found), Some(schema)) = (self.txn.resource(table, identifier), core.library().get(&table.type_name))
        else {
            return;
        };
        let mut model = json::stored(&found.model);
        change(&mut model);
        if let Ok(record) = core.record(&schema, &model)
            && record.model != found.model
        {
            let record = NewResource { read_lag: found.read_lag.clone(), ..record };
            self.txn.put_resource(table, record, self.cause.clone());
        }
    }

    /// Returns the resources whose model contains a string. The search spares parsing the others.
    fn mentioning(&self, table: &TableKey, value: &str) -> Vec<(Box<str>, Value)> {
        let quoted = Value::from(value).to_string();
        let found = self.txn.after(table, 0, None).filter(|resource| resource.model.contains(&quoted));
        found.map(|resource| (resource.identifier.clone(), json::stored(&resource.model))).collect()
    }

    /// Types that share a list belong to one service, so both are global or both regional.
    fn table_of(&self, type_name: &str) -> TableKey {
        TableKey { type_name: type_name.into(), ..self.table.clone() }
    }
}
