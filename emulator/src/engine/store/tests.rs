//! Tests durability tracking, persistence and concurrency of transactions.

#![allow(clippy::unwrap_used, reason = "tests may panic")]

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime};

use serde_json::json;
use tokio::sync::watch;

use super::*;
use crate::config::Options;
use crate::engine::core::Core;
use crate::engine::persist::{Backend, Durable, PersistError, RecordVisitor, Table, Write};
use crate::schema::library::SchemaSource;

type Records = BTreeMap<(Table, Box<[u8]>), Box<[u8]>>;

/// An in-memory backend that records writes and counts versions.
#[derive(Clone, Default)]
struct FakeBackend(Arc<Mutex<(u64, Records)>>);

impl Backend for FakeBackend {
    fn load(&self, each: &mut RecordVisitor<'_>) -> Result<(), PersistError> {
        let records = self.0.lock().unwrap().1.clone();
        records.iter().try_for_each(|((table, key), value)| each(*table, key, value))
    }

    fn submit(&self, version: u64, writes: Vec<Write>) {
        let mut backend = self.0.lock().unwrap();
        assert!(version > backend.0, "versions ascend");
        assert!(!writes.is_empty(), "a version without writes");
        backend.0 = version;
        for Write { table, key, value } in writes {
            match value {
                Some(value) => backend.1.insert((table, key), value),
                None => backend.1.remove(&(table, key)),
            };
        }
    }

    fn wants_writes(&self) -> bool {
        true
    }

    fn durable(&self) -> watch::Receiver<Durable> {
        watch::Sender::new(Durable { version: 0, failed: None }).subscribe()
    }

    fn backlog(&self) -> u64 {
        0
    }

    fn close(&self) -> Result<(), PersistError> {
        Ok(())
    }
}

const TYPE: &str = "Test::Store::Thing";

fn core(backend: &FakeBackend) -> Core {
    let schema = json!({
        "typeName": TYPE,
        "properties": {"Name": {"type": "string"}, "Arn": {"type": "string"}, "Secret": {"type": "string"}},
        "primaryIdentifier": ["/properties/Name"],
        "additionalIdentifiers": [["/properties/Arn"]],
        "readOnlyProperties": ["/properties/Arn"],
        "writeOnlyProperties": ["/properties/Secret"],
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}, "list": {}},
    });
    let clock = crate::clock::Clock::manual(SystemTime::UNIX_EPOCH + Duration::from_secs(1_700_000_000));
    let options = Options { clock, ..Options::default() };
    Core::with_backend(&SchemaSource::Texts(vec![schema.to_string()]), options, Box::new(backend.clone())).unwrap()
}

fn scope() -> crate::api::scope::Scope {
    crate::api::scope::Scope::new("123456789012", "eu-west-1")
}

fn thing(core: &Core, name: &str) -> (TableKey, NewResource) {
    let resource = core.library().get(TYPE).unwrap();
    let model = json!({"Name": name, "Arn": format!("arn:{name}"), "Secret": "é\u{0}\"s"});
    (core.table_key(&scope(), TYPE), crate::engine::index_keys::from_model(&resource, &model).unwrap())
}

fn send(core: &Core, operation: &str, body: serde_json::Value) -> (serde_json::Value, RequiredVersion) {
    let (trace, fault, scope) = (CallTrace::default(), std::cell::Cell::new(None), scope());
    let call = crate::operations::Call { core, scope: &scope, operation, principal: "", trace: &trace, fault: &fault };
    let response = crate::operations::call(&call, &body).unwrap_or_else(|error| json!({"error": error.to_string()}));
    (response, trace.required_version())
}

fn poll(core: &Core, token: &str) {
    let _ = send(core, "GetResourceRequestStatus", json!({"RequestToken": token}));
}

fn create(core: &Core, desired: serde_json::Value, client_token: Option<&str>) -> String {
    let body = json!({"TypeName": TYPE, "DesiredState": desired.to_string(), "ClientToken": client_token});
    let (response, _) = send(core, "CreateResource", body);
    response["ProgressEvent"]["RequestToken"].as_str().unwrap_or_else(|| panic!("{response}")).to_owned()
}

#[test]
fn response_waits_only_for_versions_it_read() {
    let core = core(&FakeBackend::default());
    let (table, first) = thing(&core, "first");
    let mut txn = core.txn();
    txn.put_resource(&table, first, Cause::Admin);
    let created = txn.finish();
    let (_, second) = thing(&core, "second");
    let mut txn = core.txn();
    txn.put_resource(&table, second, Cause::Admin);
    let later = txn.finish();
    assert!(later > created);
    let seen = |identifier: &str| {
        let txn = core.txn();
        let found = txn.resource(&table, identifier).is_some();
        (found, txn.finish())
    };
    assert_eq!(seen("first"), (true, created), "unrelated changes do not matter");
    assert_eq!(seen("second"), (true, later));
    assert_eq!(seen("third"), (false, RequiredVersion(0)));
    let mut txn = core.txn();
    txn.remove_resource(&table, "first", Cause::Admin).unwrap();
    let removed = txn.finish();
    assert_eq!(seen("first"), (false, removed), "who misses a resource has seen its removal");
    assert_eq!(core.txn().finish(), RequiredVersion(0), "who sees nothing waits for nothing");
}

#[test]
fn errors_wait_for_versions_they_read() {
    let core = core(&FakeBackend::default());
    let (table, first) = thing(&core, "first");
    core.txn().put_resource(&table, first, Cause::Admin);
    let mut txn = core.txn();
    txn.remove_resource(&table, "first", Cause::Admin).unwrap();
    let removed = txn.finish();
    let (response, required_version) = send(&core, "GetResource", json!({"TypeName": TYPE, "Identifier": "first"}));
    assert!(response["error"].as_str().unwrap().starts_with("ResourceNotFoundException"), "{response}");
    assert_eq!(required_version, removed);
}

#[test]
fn state_is_restored_from_its_records() {
    let backend = FakeBackend::default();
    let first = core(&backend);
    let token = create(&first, json!({"Name": "done", "Secret": "s"}), Some("client-token"));
    for _ in 0..2 {
        poll(&first, &token);
    }
    let open = create(&first, json!({"Name": "open"}), None);
    let (table, gone) = thing(&first, "gone");
    first.txn().put_resource(&table, gone, Cause::Admin);
    first.txn().remove_resource(&table, "gone", Cause::Admin).unwrap();
    first.txn().put_blob(Table::Parameters, "p/ä", Some(vec![0, 255]));
    first.txn().put_meta("format", "1".to_owned());

    let second = core(&backend);
    let view = |core: &Core| {
        let txn = core.txn();
        let mut tables: Vec<(TableKey, Vec<Resource>)> =
            txn.tables().map(|(key, all)| (key.clone(), all.cloned().collect())).collect();
        tables.retain(|(_, all)| !all.is_empty());
        let requests: Vec<Request> = txn.requests().map(|request| Request { polls: 0, ..request.clone() }).collect();
        let known = txn.client_token(&scope(), "client-token").cloned();
        let blob = txn.blob(Table::Parameters, "p/ä").map(<[u8]>::to_vec);
        (tables, requests, known, blob, txn.meta("format").map(str::to_owned), txn.next_due())
    };
    assert_eq!(view(&first), view(&second));
    assert_eq!(second.txn().finish(), RequiredVersion(0), "restored state is already durable");
    let (_, required_version) = send(&second, "GetResource", json!({"TypeName": TYPE, "Identifier": "done"}));
    assert_eq!(required_version, RequiredVersion(0));
    assert!(view(&second).2.is_some() && view(&second).3.is_some());
    let busy = |core: &Core| send(core, "DeleteResource", json!({"TypeName": TYPE, "Identifier": "open"})).0;
    assert!(busy(&second)["error"].as_str().unwrap().starts_with("ConcurrentOperationException"));
    for _ in 0..2 {
        poll(&second, &open);
    }
    let (read, _) = send(&second, "GetResource", json!({"TypeName": TYPE, "Identifier": "open"}));
    assert!(read["ResourceDescription"]["Properties"].as_str().unwrap().contains("open"), "{read}");
    let again = create(&second, json!({"Name": "done", "Secret": "s"}), Some("client-token"));
    assert_eq!(again, token, "a client token stays valid after a restart");
    // Sequence numbers continue after a restart.
    let (_, fresh) = thing(&second, "fresh");
    second.txn().put_resource(&table, fresh, Cause::Admin);
    let sequences: Vec<u64> = second.txn().after(&table, 0, None).map(|resource| resource.sequence).collect();
    assert!(sequences.is_sorted() && sequences.last() > sequences.first());
}

#[test]
fn corrupt_records_are_identified() {
    let backend = FakeBackend::default();
    backend.0.lock().unwrap().1.insert((Table::Requests, (*b"x").into()), (*b"{}").into());
    let clock = crate::clock::Clock::system();
    let schema = json!({"typeName": TYPE}).to_string();
    let source = SchemaSource::Texts(vec![schema]);
    let error = Core::with_backend(&source, Options { clock, ..Options::default() }, Box::new(backend)).err().unwrap();
    let text = error.to_string();
    assert!(text.starts_with("failed to read state: the record x of requests cannot be read: "), "{text}");
    assert_eq!(error.exit_code(), 3);
}

#[test]
fn concurrent_identical_creates_yield_distinct_resources() {
    let backend = FakeBackend::default();
    let core = core(&backend);
    let tokens: Vec<String> = std::thread::scope(|threads| {
        let start = || (0..50).map(|_| create(&core, json!({}), None)).collect::<Vec<_>>();
        let running: Vec<_> = (0..4).map(|_| threads.spawn(start)).collect();
        running.into_iter().flat_map(|thread| thread.join().unwrap()).collect()
    });
    for token in &tokens {
        for _ in 0..2 {
            poll(&core, token);
        }
        let (event, _) = send(&core, "GetResourceRequestStatus", json!({"RequestToken": token}));
        assert_eq!(event["ProgressEvent"]["OperationStatus"], "SUCCESS", "{event}");
    }
    let table = core.table_key(&scope(), TYPE);
    let names: std::collections::BTreeSet<Box<str>> =
        core.txn().after(&table, 0, None).map(|resource| resource.identifier.clone()).collect();
    assert_eq!(names.len(), 200);

    // Sequential calls produce the same set of tokens.
    let alone = self::core(&FakeBackend::default());
    let mut one_by_one: Vec<String> = (0..200).map(|_| create(&alone, json!({}), None)).collect();
    let mut at_once = tokens;
    one_by_one.sort();
    at_once.sort();
    assert_eq!(at_once, one_by_one);
}

#[test]
fn concurrent_calls_with_one_client_token_share_a_request() {
    let core = core(&FakeBackend::default());
    let tokens: std::collections::BTreeSet<String> = std::thread::scope(|threads| {
        let running: Vec<_> =
            (0..8).map(|_| threads.spawn(|| create(&core, json!({"Name": "once"}), Some("token")))).collect();
        running.into_iter().map(|thread| thread.join().unwrap()).collect()
    });
    assert_eq!(tokens.len(), 1);
}

#[test]
fn changes_are_published_in_order() {
    let core = core(&FakeBackend::default());
    let mut subscription = core.bus.subscribe();
    let token = create(&core, json!({"Name": "observed"}), None);
    for _ in 0..2 {
        poll(&core, &token);
    }
    let reported: Vec<String> = std::iter::from_fn(|| subscription.next(Duration::ZERO))
        .map(|change| match change {
            crate::engine::bus::Change::Request { status, .. } => status.to_owned(),
            crate::engine::bus::Change::Resource { what, identifier, .. } => format!("{what:?} {identifier}"),
            other => panic!("{other:?}"),
        })
        .collect();
    assert_eq!(reported, ["IN_PROGRESS", "Created observed", "SUCCESS"]);
}
