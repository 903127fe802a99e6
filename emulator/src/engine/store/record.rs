//! Encodes and restores persisted records. Blobs and metadata strings are stored verbatim, other values as JSON.
//!
//! A resource's key is its NUL-terminated account, region and type, followed by an eight-byte sequence number. Requests
//! are keyed by token, and client tokens by account, region and token.

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{ClientToken, Request, Resource, State, TableKey, Token};
use crate::api::name::Name;
use crate::api::scope::Scope;
use crate::engine::persist::{PersistError, Table, Write};
use crate::entropy::Digest;
use crate::faults::RuleId;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Key {
    Meta(Box<str>),
    Resource(TableKey, u64),
    Request(Token),
    ClientToken(Scope, Box<str>),
    Occurrence(Digest),
    Rules,
    /// The counters of a rule.
    RuleCount(RuleId),
    /// A counter in `Rules::seen`.
    Seen(Digest),
    Blob(Table, Box<str>),
}

/// The metadata key of the sequence number, version and time. Written with every version.
pub(super) const COUNTERS: &str = "counters";

/// The key prefix of rule counters.
const COUNT: &str = "count/";

/// The key prefix of the counters in `Rules::seen`.
const SEEN: &str = "seen/";

/// Encodes the current value of a record, or a delete if it no longer exists.
pub(super) fn encode(key: &Key, state: &State) -> Write {
    let (table, key, value) = match key {
        Key::Meta(name) => (Table::Meta, name.as_bytes().to_vec(), meta(state, name)),
        Key::Resource(table_key, sequence) => {
            let value = state.tables.get(table_key).and_then(|table| table.at(*sequence)).map(json);
            (Table::Resources, resource_key(table_key, *sequence), value)
        }
        Key::Request(token) => (Table::Requests, token.to_string().into_bytes(), state.requests.get(token).map(json)),
        Key::ClientToken(scope, token) => {
            let value = state.client_tokens.get(&(scope.clone(), token.clone())).map(json);
            let key = [scope.account.as_bytes(), &[0], scope.region.as_bytes(), &[0], token.as_bytes()].concat();
            (Table::ClientTokens, key, value)
        }
        Key::Occurrence(digest) => {
            (Table::Occurrences, digest.to_string().into_bytes(), state.occurrences.get(digest).map(json))
        }
        Key::Rules => (Table::Rules, b"rules".to_vec(), Some(json(&state.rules))),
        Key::RuleCount(id) => {
            (Table::Rules, format!("{COUNT}{id}").into_bytes(), state.rules.count(id).as_ref().map(json))
        }
        Key::Seen(digest) => {
            (Table::Rules, format!("{SEEN}{digest}").into_bytes(), state.rules.seen.get(digest).map(json))
        }
        Key::Blob(table, key) => {
            let value = state.blobs.get(table).and_then(|blobs| blobs.get(key)).cloned();
            (*table, key.as_bytes().to_vec(), value)
        }
    };

    Write { table, key: key.into(), value: value.map(Vec::into_boxed_slice) }
}

fn meta(state: &State, name: &str) -> Option<Vec<u8>> {
    match name {
        COUNTERS => Some(json(&(state.sequence, state.version, state.time))),
        _ => state.meta.get(name).map(|text| text.clone().into_bytes()),
    }
}

/// Cannot fail: records contain only values that JSON can represent.
fn json(value: &impl Serialize) -> Vec<u8> {
    serde_json::to_vec(value).unwrap_or_default()
}

fn resource_key(table_key: &TableKey, sequence: u64) -> Vec<u8> {
    let parts = [table_key.account.as_bytes(), table_key.region.as_bytes(), table_key.type_name.as_bytes()];
    let mut key: Vec<u8> = parts.into_iter().flat_map(|part| part.iter().copied().chain([0])).collect();
    key.extend(sequence.to_be_bytes());
    key
}

impl State {
    /// Restores one record. `is_globally_unique` identifies types whose names are unique across all scopes.
    pub(crate) fn restore(
        &mut self,
        table: Table,
        key: &[u8],
        value: &[u8],
        is_globally_unique: &dyn Fn(&str) -> bool,
    ) -> Result<(), PersistError> {
        let unreadable = |reason: String| PersistError::Record {
            table: table.name(),
            key: String::from_utf8_lossy(key).replace('\0', "/"),
            reason,
        };
        self.restore_one(table, key, value, is_globally_unique).map_err(unreadable)
    }

    fn restore_one(
        &mut self,
        table: Table,
        key: &[u8],
        value: &[u8],
        is_globally_unique: &dyn Fn(&str) -> bool,
    ) -> Result<(), String> {
        match table {
            Table::Meta if key == COUNTERS.as_bytes() => {
                let (sequence, version, time) = read(value)?;
                self.raise_counters(sequence, version);
                self.time = time;
            }
            Table::Meta => {
                self.meta.insert(text(key)?.into(), text(value)?.to_owned());
            }
            Table::Resources => {
                let table_key = parse_table_key(key)?;
                let resource: Resource = read(value)?;
                self.raise_counters(resource.sequence, resource.version);
                self.insert_resource(&table_key, resource, is_globally_unique(&table_key.type_name));
            }
            Table::Requests => {
                let request: Request = read(value)?;
                self.raise_counters(request.sequence, request.version);
                self.insert_request(request);
            }
            Table::ClientTokens => {
                let parts: Vec<&str> = text(key)?.splitn(3, '\0').collect();
                let [account, region, token] = parts.as_slice() else {
                    return Err("expected a key with three parts".into());
                };
                let known: ClientToken = read(value)?;
                self.insert_client_token(&Scope::new(*account, *region), token, known);
            }
            Table::Occurrences => {
                let digest = Digest::parse(text(key)?).ok_or("the key is not a digest")?;
                self.occurrences.insert(digest, read(value)?);
            }
            Table::Rules => self.restore_rules(text(key)?, value)?,
            Table::Objects
            | Table::Parameters
            | Table::Functions
            | Table::Sessions
            | Table::TypeConfigurations
            | Table::Exports
            | Table::Stacks => {
                self.blobs.entry(table).or_default().insert(text(key)?.into(), value.to_vec());
            }
        }
        Ok(())
    }

    /// Restores the rules or a counter. Rule counters sort before the rules.
    fn restore_rules(&mut self, key: &str, value: &[u8]) -> Result<(), String> {
        if let Some(id) = key.strip_prefix(COUNT) {
            self.rules.restore_count(id, read(value)?);
        } else if let Some(digest) = key.strip_prefix(SEEN) {
            let digest = Digest::parse(digest).ok_or("the key is not a digest")?;
            self.rules.seen.insert(digest, read(value)?);
        } else {
            self.rules.restore(read(value)?);
        }
        Ok(())
    }

    /// Raises the sequence number and version to those of a restored record.
    fn raise_counters(&mut self, sequence: u64, version: u64) {
        self.sequence = self.sequence.max(sequence);
        self.version = self.version.max(version);
        self.loaded = self.version;
    }
}

fn read<T: DeserializeOwned>(value: &[u8]) -> Result<T, String> {
    serde_json::from_slice(value).map_err(|error| error.to_string())
}

fn text(bytes: &[u8]) -> Result<&str, String> {
    std::str::from_utf8(bytes).map_err(|_| "not UTF-8".to_owned())
}

fn parse_table_key(key: &[u8]) -> Result<TableKey, String> {
    let (names, _sequence) = key.split_at_checked(key.len().saturating_sub(8)).ok_or("the key is too short")?;
    let parts: Vec<&str> = text(names)?.split('\0').collect();
    let [account, region, type_name, ""] = parts.as_slice() else {
        return Err("expected a key with four parts".into());
    };
    let name = |text: &str| Name::from(text);
    Ok(TableKey { account: name(account), region: name(region), type_name: name(type_name) })
}
