//! Transactional access to client tokens, occurrence counts, fault rules, metadata and blobs.

use super::Txn;
use crate::api::scope::Scope;
use crate::engine::bus::Change;
use crate::engine::injection::rules::Decision;
use crate::engine::injection::{Rules, Subject};
use crate::engine::persist::Table;
use crate::engine::store::ClientToken;
use crate::engine::store::record::Key;
use crate::entropy::Digest;
use crate::faults::RuleId;

impl Txn<'_> {
    pub(crate) fn client_token(&self, scope: &Scope, token: &str) -> Option<&ClientToken> {
        self.state.client_tokens.get(&(scope.clone(), token.into()))
    }

    pub(crate) fn put_client_token(&mut self, scope: &Scope, token: &str, known: ClientToken) {
        self.write();
        self.state.insert_client_token(scope, token, known);
        self.touch(|| Key::ClientToken(scope.clone(), token.into()));
    }

    /// Returns how often this content digest was counted, usually once per accepted request.
    pub(crate) fn occurrence(&self, key: Digest) -> u64 {
        self.state.occurrences.get(&key).copied().unwrap_or_default()
    }

    /// Increments the count of a content digest.
    pub(crate) fn count_occurrence(&mut self, key: Digest) {
        self.write();
        *self.state.occurrences.entry(key).or_default() += 1;
        self.touch(|| Key::Occurrence(key));
    }

    /// Returns the fault rules. Call [`Txn::persist_rules`] after changing them.
    pub(crate) fn rules(&mut self) -> &mut Rules {
        &mut self.state.rules
    }

    pub(crate) fn persist_rules(&mut self) {
        self.write();
        self.touch(|| Key::Rules);
    }

    /// Increments and returns a counter in `Rules::seen`.
    pub(crate) fn count_subject(&mut self, key: Digest) -> u64 {
        self.write();
        let seen = self.state.rules.seen.entry(key).or_default();
        *seen += 1;
        let seen = *seen;
        self.touch(|| Key::Seen(key));
        seen
    }

    pub(crate) fn subject_count(&self, key: Digest) -> u64 {
        self.state.rules.seen.get(&key).copied().unwrap_or_default()
    }

    pub(crate) fn persist_rule_counters(&mut self, id: &RuleId) {
        self.write();
        self.touch(|| Key::RuleCount(id.clone()));
    }

    /// Returns a blob: data of a companion service, or a type configuration.
    pub(crate) fn blob(&self, table: Table, key: &str) -> Option<&[u8]> {
        self.state.blobs.get(&table)?.get(key).map(Vec::as_slice)
    }

    /// The blobs whose keys begin with `prefix`, in order of key.
    pub(crate) fn blobs<'t>(&'t self, table: Table, prefix: &'t str) -> impl Iterator<Item = (&'t str, &'t [u8])> {
        self.blobs_from(table, prefix).take_while(move |(key, _)| key.starts_with(prefix))
    }

    /// The blobs in key order, starting at the key `first`.
    pub(crate) fn blobs_from<'t>(&'t self, table: Table, first: &'t str) -> impl Iterator<Item = (&'t str, &'t [u8])> {
        let blobs = self.state.blobs.get(&table).into_iter().flat_map(move |blobs| blobs.range(Box::from(first)..));
        blobs.map(|(key, value)| (&**key, value.as_slice()))
    }

    /// Removes the blobs whose keys begin with `prefix`.
    pub(crate) fn remove_blobs(&mut self, table: Table, prefix: &str) {
        let keys: Vec<String> = self.blobs(table, prefix).map(|(key, _)| key.to_owned()).collect();
        keys.iter().for_each(|key| self.put_blob(table, key, None));
    }

    /// Sets a blob, or removes it.
    pub(crate) fn put_blob(&mut self, table: Table, key: &str, value: Option<Vec<u8>>) {
        self.write();
        let blobs = self.state.blobs.entry(table).or_default();
        match value {
            Some(value) => blobs.insert(key.into(), value),
            None => blobs.remove(key),
        };
        self.touch(|| Key::Blob(table, key.into()));
    }

    pub(crate) fn meta(&self, name: &str) -> Option<&str> {
        self.state.meta.get(name).map(String::as_str)
    }

    pub(crate) fn put_meta(&mut self, name: &str, text: String) {
        self.write();
        self.state.meta.insert(name.into(), text);
        self.touch(|| Key::Meta(name.into()));
    }

    /// Records for the call log that a rule affected this call.
    pub(crate) fn fired(&mut self, rule: &RuleId) {
        self.fired.push(rule.clone());
    }

    /// Records that a rule fired, in the call log, metrics and subscriptions.
    pub(crate) fn record_decision(&mut self, decision: Decision, subject: &Subject<'_>) {
        self.core.metrics.count("emulator_rules_fired_total", &[("rule", decision.rule.as_str())]);
        if self.core.bus.has_listeners() {
            let about = [subject.operation, subject.type_name, subject.identifier.unwrap_or_default()];
            let subject = about.join(" ").trim_end().to_owned();
            self.changes.push(Change::Rule { id: decision.rule.clone(), subject });
        }
        self.fired.push(decision.rule.clone());
        self.decisions.push(decision);
    }
}
