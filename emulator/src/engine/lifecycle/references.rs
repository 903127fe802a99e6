//! Implements the `refs` switch, which prevents deleting a resource that another resource references.
//!
//! `model::references` finds the references, as it does for creates and updates.

use std::collections::HashSet;

use serde_json::Value;

use crate::api::handler_error::{HandlerErrorCode, MessageContext};
use crate::api::scope::Scope;
use crate::codec::json;
use crate::config::References;
use crate::engine::core::Core;
use crate::engine::store::{Request, TableKey, Txn};
use crate::model::references::Finder;

/// A stored resource.
#[derive(Clone, Copy)]
struct Node<'t> {
    table: &'t TableKey,
    identifier: &'t str,
    model: &'t str,
}

impl<'t> Node<'t> {
    fn key(self) -> (&'t TableKey, &'t str) {
        (self.table, self.identifier)
    }
}

/// Returns a handler error message if another resource in the account references the one being deleted and is not
/// deleted with it. `refs=warn` only logs.
pub(super) fn check(txn: &Txn<'_>, request: &Request, model: &str) -> Result<(), String> {
    let mode = txn.core().options.switches.refs;
    if mode == References::Off {
        return Ok(());
    }

    let type_name = &*request.table.type_name;
    let identifier = &*request.identifier;
    let deleted = Node { table: &request.table, identifier, model };
    // If a reference within a cycle counted, none of its resources could be deleted.
    let Some(other) = referrers(txn, deleted).into_iter().find(|other| !depends_on(txn, deleted, *other)) else {
        return Ok(());
    };

    if mode == References::Warn {
        tracing::warn!(
            type_name,
            identifier,
            referrer_type = &*other.table.type_name,
            referrer = other.identifier,
            "deleting a resource that another resource references"
        );
        return Ok(());
    }

    let message_context = MessageContext { type_name, identifier, action: request.operation.name() };
    let reason = format!(
        "it is used by the resource of type '{}' with identifier '{}'",
        other.table.type_name, other.identifier
    );
    Err(HandlerErrorCode::ResourceConflict.text(&message_context, &reason))
}

/// Whether a chain of references leads from `source` to `target`.
fn depends_on<'t>(txn: &'t Txn<'_>, source: Node<'t>, target: Node<'t>) -> bool {
    let mut seen = HashSet::from([target.key()]);
    let mut open = vec![target];
    while let Some(node) = open.pop() {
        open.extend(referrers(txn, node).into_iter().filter(|other| seen.insert(other.key())));
        if seen.contains(&source.key()) {
            return true;
        }
    }
    false
}

/// Returns the other resources of the account and region that refer to `target` and are not deleted with it.
fn referrers<'t>(txn: &'t Txn<'_>, target: Node<'t>) -> Vec<Node<'t>> {
    let core = txn.core();
    let facts = core.service_data.for_type(&target.table.type_name);
    let names = names(target);
    // Most models lack these, and so need not be parsed.
    let quoted: Vec<String> = names.iter().map(|name| Value::from(name.as_str()).to_string()).collect();
    let mut found = Vec::new();
    for (table, resources) in txn.tables() {
        let is_global = table.region.is_empty() || target.table.region.is_empty();
        let is_near = table.account == target.table.account && (is_global || table.region == target.table.region);
        if !is_near || facts.deletes_with.iter().any(|type_name| **type_name == *table.type_name) {
            continue;
        }
        let nodes = resources.map(|resource| Node { table, identifier: &resource.identifier, model: &resource.model });
        found.extend(nodes.filter(|node| {
            node.key() != target.key()
                && quoted.iter().any(|name| node.model.contains(name.as_str()))
                && refers_to(core, *node, target.table, &names)
        }));
    }
    found
}

/// Whether an input of `source` has one of `names` as a reference to the type of `target`.
fn refers_to(core: &Core, source: Node<'_>, target: &TableKey, names: &[String]) -> bool {
    let library = core.library();
    let Some(resource) = library.get(&source.table.type_name) else { return false };
    let mut model = json::stored(source.model);
    if let Value::Object(fields) = &mut model {
        // An output may name a part of the resource itself.
        for path in resource.read_only.iter().filter(|path| path.segments().len() == 1) {
            fields.retain(|name, _| path.short_name() != *name);
        }
        // The delete removes an attachment from both of its ends.
        for end in core.service_data.shared_lists.attachments(&source.table.type_name) {
            if end.other_type == &*target.type_name {
                fields.remove(end.list);
            }
        }
    }
    let region = if source.table.region.is_empty() { &target.region } else { &source.table.region };
    let scope = Scope { account: target.account.clone(), region: region.clone() };
    let finder = Finder { library: &library, service_data: &core.service_data, resource: &resource, scope: &scope };
    let references = finder.find(&model);
    references.iter().any(|reference| {
        names.contains(&reference.value) && reference.types.iter().any(|type_name| **type_name == *target.type_name)
    })
}

/// Returns the resource's identifier and ARNs.
fn names(node: Node<'_>) -> Vec<String> {
    let model = json::stored(node.model);
    let fields = model.as_object().into_iter().flatten();
    let arns = fields.filter(|(name, _)| name.ends_with("Arn")).filter_map(|(_, value)| value.as_str());
    // An ARN that does not end with the identifier belongs to another resource.
    let own = arns.filter(|arn| arn.starts_with("arn:") && arn.ends_with(node.identifier));
    std::iter::once(node.identifier).chain(own).map(str::to_owned).collect()
}
