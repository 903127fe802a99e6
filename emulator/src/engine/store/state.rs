//! The mutable state of an emulator, accessed after start-up only through [`Txn`](super::Txn).

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet, VecDeque};
use std::time::Duration;

use super::resource_table::ResourceTable;
use super::{ClientToken, Request, Resource, TableKey, Token};
use crate::api::name::Name;
use crate::api::scope::Scope;
use crate::clock::ClockState;
use crate::engine::injection::Rules;
use crate::engine::persist::Table;
use crate::entropy::{Digest, digest};

/// All records and their indexes. Indexes are not persisted but rebuilt at start-up.
#[derive(Debug, Default)]
pub(crate) struct State {
    names: HashSet<Name>,
    pub(super) tables: HashMap<TableKey, ResourceTable>,
    /// Identifiers of types whose names are unique over all accounts and regions.
    pub(super) everywhere: HashMap<(Name, Digest), TableKey>,
    /// Boxed to reduce the cost of the map's spare capacity.
    pub(super) requests: HashMap<Token, Box<Request>>,
    /// Requests in the order of acceptance.
    pub(super) order: BTreeMap<u64, Token>,
    /// Unfinished requests by the time of their next transition, if one is scheduled.
    pub(super) due: BTreeSet<(u64, Token)>,
    /// The request that locks each resource.
    pub(super) busy: HashMap<(TableKey, Digest), Token>,
    /// Requests that have not started, in the order in which they were last indexed.
    pub(super) waiting: HashMap<Scope, VecDeque<Token>>,
    /// Running requests by the time at which their work is done.
    pub(super) working: HashMap<Scope, BTreeSet<(u64, Token)>>,
    pub(super) client_tokens: HashMap<(Scope, Box<str>), ClientToken>,
    /// Client tokens by first use, for expiry.
    pub(super) client_token_ages: BTreeSet<(u64, Scope, Box<str>)>,
    /// Counters by content digest: of accepted requests, drift creates, STS sessions and `blocks` references.
    pub(super) occurrences: HashMap<Digest, u64>,
    pub(super) rules: Rules,
    /// The data of companion services, and type configurations.
    pub(super) blobs: HashMap<Table, BTreeMap<Box<str>, Vec<u8>>>,
    /// Metadata such as the seed and clock offset.
    pub(super) meta: BTreeMap<Box<str>, String>,
    /// The last sequence number given to a resource or request.
    pub(super) sequence: u64,
    /// The number of write transactions.
    pub(super) version: u64,
    /// The time of the last version, in milliseconds.
    pub(super) time: u64,
    /// The version restored at start-up, which is already durable.
    pub(super) loaded: u64,
}

/// Metadata keys.
pub(crate) const SEED: &str = "seed";
pub(crate) const CLOCK: &str = "clock";

impl State {
    /// Returns the persisted seed.
    pub(crate) fn seed(&self) -> Option<u64> {
        self.meta.get(SEED)?.parse().ok()
    }

    /// Returns the persisted clock state.
    pub(crate) fn clock(&self) -> Option<ClockState> {
        let offset = self.meta.get(CLOCK).and_then(|millis| millis.parse().ok()).unwrap_or_default();
        (self.time > 0).then(|| ClockState { offset: Duration::from_millis(offset), now: self.time })
    }

    pub(super) fn intern(&mut self, name: &Name) -> Name {
        match self.names.get(name) {
            Some(known) => known.clone(),
            None => {
                self.names.insert(name.clone());
                name.clone()
            }
        }
    }

    pub(super) fn intern_key(&mut self, key: &TableKey) -> TableKey {
        TableKey {
            account: self.intern(&key.account),
            region: self.intern(&key.region),
            type_name: self.intern(&key.type_name),
        }
    }

    pub(super) fn intern_scope(&mut self, scope: &Scope) -> Scope {
        Scope { account: self.intern(&scope.account), region: self.intern(&scope.region) }
    }

    /// Inserts a resource. `everywhere` reserves its identifier in all accounts and regions.
    pub(super) fn insert_resource(&mut self, key: &TableKey, resource: Resource, everywhere: bool) {
        let key = self.intern_key(key);
        if everywhere {
            let identifier = digest(&[&resource.identifier]);
            self.everywhere.insert((key.type_name.clone(), identifier), key.clone());
        }
        self.tables.entry(key).or_default().insert(resource);
    }

    pub(super) fn remove_resource(&mut self, key: &TableKey, identifier: &str) -> Option<Resource> {
        let removed = self.tables.get_mut(key)?.remove(identifier)?;
        let taken = (key.type_name.clone(), digest(&[identifier]));
        if self.everywhere.get(&taken) == Some(key) {
            self.everywhere.remove(&taken);
        }
        Some(removed)
    }

    /// Inserts and indexes a request.
    pub(super) fn insert_request(&mut self, mut request: Request) {
        request.scope = self.intern_scope(&request.scope);
        request.table = self.intern_key(&request.table);
        self.order.insert(request.sequence, request.token);
        self.index_request(&request);
        self.requests.insert(request.token, Box::new(request));
    }

    pub(super) fn remove_request(&mut self, token: Token) -> Option<Box<Request>> {
        let request = self.requests.remove(&token)?;
        self.unindex_request(&request);
        self.order.remove(&request.sequence);
        Some(request)
    }

    pub(super) fn index_request(&mut self, request: &Request) {
        if let Some(at) = request.due() {
            self.due.insert((at, request.token));
        }
        if request.locks_resource() {
            self.busy.insert((request.table.clone(), digest(&[&request.identifier])), request.token);
        }
        if let Some(until) = request.works_until() {
            self.working.entry(request.scope.clone()).or_default().insert((until, request.token));
        }
        if request.status == super::Status::Pending {
            let waiting = self.waiting.entry(request.scope.clone()).or_default();
            if !waiting.contains(&request.token) {
                waiting.push_back(request.token);
            }
        }
    }

    /// Reverses [`State::index_request`]. Must be called before the request is modified.
    pub(super) fn unindex_request(&mut self, request: &Request) {
        if let Some(at) = request.due() {
            self.due.remove(&(at, request.token));
        }
        let slot = (request.table.clone(), digest(&[&request.identifier]));
        if self.busy.get(&slot) == Some(&request.token) {
            self.busy.remove(&slot);
        }

        if let Some(until) = request.works_until()
            && let Some(working) = self.working.get_mut(&request.scope)
        {
            working.remove(&(until, request.token));
            if working.is_empty() {
                self.working.remove(&request.scope);
            }
        }
        if request.status == super::Status::Pending
            && let Some(waiting) = self.waiting.get_mut(&request.scope)
        {
            waiting.retain(|token| *token != request.token);
            if waiting.is_empty() {
                self.waiting.remove(&request.scope);
            }
        }
    }

    pub(super) fn insert_client_token(&mut self, scope: &Scope, token: &str, known: ClientToken) {
        let scope = self.intern_scope(scope);
        self.remove_client_token(&scope, token);
        self.client_token_ages.insert((known.first_used, scope.clone(), token.into()));
        self.client_tokens.insert((scope, token.into()), known);
    }

    pub(super) fn remove_client_token(&mut self, scope: &Scope, token: &str) {
        let key = (scope.clone(), Box::from(token));
        if let Some(known) = self.client_tokens.remove(&key) {
            self.client_token_ages.remove(&(known.first_used, key.0, key.1));
        }
    }
}
