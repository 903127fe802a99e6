//! Exports, imports and resets the state.
//!
//! A snapshot holds resources, requests, client tokens and occurrence counters. It is sorted, so the same work at the
//! same clock times produces the same bytes regardless of call order.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Admin, AdminError, validate_snapshot};
use crate::api::scope::Scope;
use crate::codec::typed;
use crate::engine::store::txn::bulk::is_within;
use crate::engine::store::{ClientToken, Request, Resource, TableKey};
use crate::entropy::Digest;

/// The version of the snapshot format.
const FORMAT: u32 = 1;

/// The number of records imported from a snapshot.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Imported {
    /// Resources.
    pub resources: usize,
    /// Requests, both finished and in progress.
    pub requests: usize,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Snapshot {
    format: u32,
    pub(super) resources: Vec<ResourceEntry>,
    pub(super) requests: Vec<Request>,
    pub(super) client_tokens: Vec<ClientTokenEntry>,
    occurrences: BTreeMap<String, u64>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct ResourceEntry {
    #[serde(rename = "place")]
    pub(super) location: TableKey,
    pub(super) resource: Resource,
}

#[derive(Serialize, Deserialize)]
pub(super) struct ClientTokenEntry {
    pub(super) scope: Scope,
    token: String,
    #[serde(rename = "stands_for")]
    record: ClientToken,
}

impl Admin {
    /// Exports the state of one account and region, or all state. Occurrence counters are always exported in full.
    pub fn export(&self, scope: Option<(&str, &str)>) -> Value {
        let scope = scope.map(|(account, region)| Scope::new(account, region));
        let scope = scope.as_ref();

        let txn = self.core.txn();
        let tables = txn.tables().filter(|(key, _)| is_within(scope, &key.account, &key.region));
        let mut resources: Vec<ResourceEntry> = tables
            .flat_map(|(key, table)| {
                table.map(move |resource| ResourceEntry { location: key.clone(), resource: resource.clone() })
            })
            .map(|entry| ResourceEntry { resource: Resource { sequence: 0, version: 0, ..entry.resource }, ..entry })
            .collect();

        let requests = txn.requests().filter(|request| is_within(scope, &request.scope.account, &request.scope.region));
        let mut requests: Vec<Request> =
            requests.map(|request| Request { sequence: 0, version: 0, polls: 0, ..request.clone() }).collect();

        let tokens =
            txn.client_tokens().filter(|(token_scope, ..)| is_within(scope, &token_scope.account, &token_scope.region));
        let mut client_tokens: Vec<ClientTokenEntry> = tokens
            .map(|(token_scope, token, known)| ClientTokenEntry {
                scope: token_scope.clone(),
                token: token.to_owned(),
                record: known.clone(),
            })
            .collect();
        let occurrences = txn.occurrences().map(|(key, count)| (key.to_string(), count)).collect();
        drop(txn);

        // Sort by creation time; sequence numbers depend on call order.
        resources.sort_by(|a, b| {
            let key = |entry: &ResourceEntry| (entry.resource.created, entry.resource.identifier.clone());
            a.location.cmp(&b.location).then_with(|| key(a).cmp(&key(b)))
        });
        requests.sort_by_key(|request| (request.accepted, request.token));
        client_tokens.sort_by(|a, b| (&a.scope, &a.token).cmp(&(&b.scope, &b.token)));

        let snapshot = Snapshot { format: FORMAT, resources, requests, client_tokens, occurrences };
        serde_json::to_value(snapshot).unwrap_or_default()
    }

    /// Replaces the state of one account and region, or all state, with the matching part of a snapshot.
    ///
    /// Starts with [`Admin::reset`], which also clears data that snapshots do not hold, such as SSM parameters.
    ///
    /// # Errors
    ///
    /// [`AdminError::Invalid`] for a malformed or inconsistent snapshot; [`AdminError::Taken`] if a globally unique
    /// identifier is in use outside the scope. Nothing is changed in either case.
    pub fn import(&self, document: &Value, scope: Option<(&str, &str)>) -> Result<Imported, AdminError> {
        self.import_snapshot(typed::deserialize(document).map_err(invalid)?, scope)
    }

    /// Like [`Admin::import`], for JSON source, so that errors include the line and column.
    pub(crate) fn import_json(&self, text: &str, scope: Option<(&str, &str)>) -> Result<Imported, AdminError> {
        self.import_snapshot(typed::from_str(text).map_err(invalid)?, scope)
    }

    fn import_snapshot(&self, mut snapshot: Snapshot, scope: Option<(&str, &str)>) -> Result<Imported, AdminError> {
        if snapshot.format != FORMAT {
            return Err(invalid(format!("unsupported format {}; this version reads format {FORMAT}", snapshot.format)));
        }

        let occurrence = |(key, count): (String, u64)| {
            Digest::parse(&key).map(|key| (key, count)).ok_or_else(|| invalid(format!("{key} is not a digest")))
        };
        let occurrences: Vec<_> =
            std::mem::take(&mut snapshot.occurrences).into_iter().map(occurrence).collect::<Result<_, _>>()?;

        let scope = scope.map(|(account, region)| Scope::new(account, region));
        let scope = scope.as_ref();
        snapshot.resources.retain(|entry| is_within(scope, &entry.location.account, &entry.location.region));
        snapshot.requests.retain(|request| is_within(scope, &request.scope.account, &request.scope.region));
        snapshot
            .client_tokens
            .retain(|token_entry| is_within(scope, &token_entry.scope.account, &token_entry.scope.region));
        validate_snapshot::check(&self.core, &mut snapshot).map_err(invalid)?;
        let imported = Imported { resources: snapshot.resources.len(), requests: snapshot.requests.len() };

        let mut txn = self.core.txn();
        for ResourceEntry { location, resource } in &snapshot.resources {
            // Resources inside the scope are about to be removed and cannot conflict.
            let owner = txn.find_in_any_scope(&location.type_name, &resource.identifier).map(|(owner, _)| owner);
            if owner.is_some_and(|owner| !is_within(scope, &owner.account, &owner.region)) {
                let reason = format!(
                    "{} {} already exists in another account or region",
                    location.type_name, resource.identifier
                );
                return Err(AdminError::Taken { reason });
            }
        }

        txn.reset(scope);
        for ResourceEntry { location, resource } in snapshot.resources {
            txn.import_resource(&location, resource);
        }
        for request in snapshot.requests {
            txn.import_request(request);
        }
        for ClientTokenEntry { scope: token_scope, token, record } in snapshot.client_tokens {
            txn.put_client_token(&token_scope, &token, record);
        }
        for (key, count) in occurrences {
            txn.import_occurrence(key, count);
        }
        Ok(imported)
    }

    /// Clears the state of one account and region, including the account's global resources, or of all of them.
    ///
    /// Fault rules, function rules, type configurations and the call log remain. With a scope, so do S3 objects, STS
    /// sessions, and the occurrence and fault rule counters.
    pub fn reset(&self, scope: Option<(&str, &str)>) {
        let scope = scope.map(|(account, region)| Scope::new(account, region));
        self.core.txn().reset(scope.as_ref());
    }
}

fn invalid(reason: String) -> AdminError {
    AdminError::Invalid { reason: format!("invalid snapshot: {reason}") }
}
