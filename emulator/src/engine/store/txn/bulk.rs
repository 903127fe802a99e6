//! Bulk operations for snapshots and resets.

use super::Txn;
use crate::api::scope::Scope;
use crate::engine::persist::Table;
use crate::engine::store::record::Key;
use crate::engine::store::{Cause, ClientToken, Request, Resource, TableKey};
use crate::entropy::Digest;

/// Whether a record is in a scope. `None` matches everything, and global resources match every region.
pub(crate) fn is_within(scope: Option<&Scope>, account: &str, region: &str) -> bool {
    scope.is_none_or(|scope| *scope.account == *account && (region.is_empty() || *scope.region == *region))
}

impl Txn<'_> {
    pub(crate) fn client_tokens(&self) -> impl Iterator<Item = (&Scope, &str, &ClientToken)> {
        self.state.client_tokens.iter().map(|((scope, token), known)| (scope, &**token, known))
    }

    pub(crate) fn occurrences(&self) -> impl Iterator<Item = (Digest, u64)> {
        self.state.occurrences.iter().map(|(key, count)| (*key, *count))
    }

    /// Inserts a resource, preserving its timestamps. Subscribers are not notified.
    pub(crate) fn import_resource(&mut self, table: &TableKey, mut resource: Resource) {
        resource.version = self.write();
        resource.sequence = self.next_sequence();
        let sequence = resource.sequence;
        let everywhere = self.core().service_data.is_globally_unique(&table.type_name);
        self.state.insert_resource(table, resource, everywhere);
        self.touch(|| Key::Resource(table.clone(), sequence));
    }

    pub(crate) fn import_request(&mut self, mut request: Request) {
        request.version = self.write();
        request.sequence = self.next_sequence();
        let token = request.token;
        self.state.insert_request(request);
        self.touch(|| Key::Request(token));
    }

    /// Raises an occurrence count to at least `count`.
    pub(crate) fn import_occurrence(&mut self, key: Digest, count: u64) {
        self.write();
        let known = self.state.occurrences.entry(key).or_default();
        *known = (*known).max(count);
        self.touch(|| Key::Occurrence(key));
    }

    /// Resets the counters of all fault rules.
    fn reset_rules(&mut self) {
        let seen: Vec<Digest> = self.state.rules.seen.keys().copied().collect();
        let rules: Vec<_> = self.state.rules.all().iter().map(|active| active.id.clone()).collect();
        if seen.is_empty() && rules.is_empty() {
            return;
        }
        self.write();
        self.state.rules.reset_counts();
        seen.into_iter().for_each(|key| self.touch(|| Key::Seen(key)));
        rules.into_iter().for_each(|id| self.touch(|| Key::RuleCount(id)));
    }

    /// Removes the resources, requests, client tokens, parameters, exports and stacks of a scope.
    ///
    /// Without a scope, clears all scopes and also S3 objects, sessions, occurrence counts and the counters of fault
    /// rules. Fault rules, function rules with their counters, and type configurations remain.
    pub(crate) fn reset(&mut self, scope: Option<&Scope>) {
        let requests = self.state.requests.values();
        let requests = requests.filter(|request| is_within(scope, &request.scope.account, &request.scope.region));
        let requests: Vec<_> = requests.map(|request| request.token).collect();
        for token in requests {
            self.write();
            self.state.remove_request(token);
            self.touch(|| Key::Request(token));
        }

        let tables = self.state.tables.iter().filter(|(key, _)| is_within(scope, &key.account, &key.region));
        let resources: Vec<(TableKey, Box<str>)> = tables
            .flat_map(|(key, table)| table.all().map(|resource| (key.clone(), resource.identifier.clone())))
            .collect();
        for (key, identifier) in resources {
            self.remove_resource(&key, &identifier, Cause::Admin);
        }

        let tokens = self.state.client_tokens.keys();
        let tokens: Vec<_> = tokens.filter(|(of, _)| is_within(scope, &of.account, &of.region)).cloned().collect();
        for (of, token) in tokens {
            self.write();
            self.state.remove_client_token(&of, &token);
            self.touch(|| Key::ClientToken(of.clone(), token.clone()));
        }

        self.clear_companion_data(scope);
        if scope.is_none() {
            let counted: Vec<Digest> = self.state.occurrences.drain().map(|(key, _)| key).collect();
            for key in counted {
                self.write();
                self.touch(|| Key::Occurrence(key));
            }
            self.reset_rules();
        }
    }

    fn clear_companion_data(&mut self, scope: Option<&Scope>) {
        let prefix = scope.map(|scope| format!("{}\0{}\0", scope.account, scope.region));
        let tables: &[Table] = if scope.is_none() {
            &[Table::Parameters, Table::Exports, Table::Stacks, Table::Objects, Table::Sessions]
        } else {
            &[Table::Parameters, Table::Exports, Table::Stacks]
        };
        for table in tables {
            self.remove_blobs(*table, prefix.as_deref().unwrap_or_default());
        }
    }
}
