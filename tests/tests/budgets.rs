//! Guards the costs that can be counted without a clock. `make bench` measures the others.
//!
//! The provider runs on the test's thread, where this executable's allocator counts. After an intended change, put the
//! number from the failure into the test, and give the reason in the commit.
#![allow(clippy::unwrap_used, reason = "tests panic on failure")]

use std::cell::RefCell;

use bytes::Bytes;
use protocol::engine::EngineClient;
use protocol::pulumirpc as rpc;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::provider::structure;
use tokio_util::sync::CancellationToken;
use tonic::{Request, Response, Status};

const READ: &str = "GetResource";
const POLL: &str = "GetResourceRequestStatus";

thread_local! {
    /// The Pulumi home of this thread's provider, which has its journal.
    static HOME: tempfile::TempDir = tempfile::tempdir().unwrap();
}

/// The cost of one RPC.
struct Cost {
    method: &'static str,
    requests: Vec<String>,
    allocations: u64,
}

struct Meter {
    provider: Provider,
    cloud: Cloud,
    runtime: tokio::runtime::Runtime,
    costs: RefCell<Vec<Cost>>,
}

impl Meter {
    fn start() -> Self {
        let variable = |name: &str| name.ends_with("HOME").then(|| HOME.with(|home| home.path().display().to_string()));
        let provider =
            Provider::new(Catalog::built_in(), EngineClient::detached(), &CancellationToken::new(), variable);
        let cloud = Cloud::start().unwrap();
        let settings = json!({"region": "us-east-1", "accessKey": "test", "secretKey": "test",
            "endpoints": {"cloudcontrol": cloud.url(), "sts": cloud.url()}});
        let request = rpc::ConfigureRequest { args: Some(structure(&settings)), ..Default::default() };
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(provider.configure(Request::new(request))).unwrap();
        Self { provider, cloud, runtime, costs: RefCell::default() }
    }

    fn measure<T>(&self, method: &'static str, call: impl Future<Output = Result<Response<T>, Status>>) -> T {
        self.cloud.clear_log().unwrap();
        let mut response = None;
        let allocations = allocation_counter::measure(|| response = Some(self.runtime.block_on(call))).count_total;
        let requests = self.cloud.requests().unwrap().into_iter().map(|request| request.operation).collect();
        self.costs.borrow_mut().push(Cost { method, requests, allocations });
        response.unwrap().unwrap().into_inner()
    }

    fn check(&self, urn: String, olds: Option<Bytes>, news: &Json) -> Option<Bytes> {
        let request = rpc::CheckRequest { urn, olds, news: Some(structure(news)), ..Default::default() };
        self.measure("Check", self.provider.check(Request::new(request))).inputs
    }

    /// Creates, updates, refreshes and deletes a log group. Without a `physical_name`, it gets a generated one.
    fn lifecycle(&self, name: &str, physical_name: Option<&str>) -> Vec<Cost> {
        let urn = || format!("urn:pulumi:dev::budgets::aws-native:logs:LogGroup::{name}");
        let inputs =
            |tag| json!({"logGroupName": physical_name, "retentionInDays": 7, "tags": [{"key": "a", "value": tag}]});

        let old_inputs = self.check(urn(), None, &inputs("first"));
        let create = rpc::CreateRequest { urn: urn(), properties: old_inputs.clone(), ..Default::default() };
        let created = self.measure("Create", self.provider.create(Request::new(create)));
        let (id, olds) = (|| created.id.clone(), created.properties.clone());

        let news = self.check(urn(), old_inputs.clone(), &inputs("second"));
        let diff = rpc::DiffRequest { id: id(), urn: urn(), olds, old_inputs, news, ..Default::default() };
        self.measure("Diff", self.provider.diff(Request::new(diff.clone())));
        let rpc::DiffRequest { olds, old_inputs, news, .. } = diff;
        let update =
            rpc::UpdateRequest { id: id(), urn: urn(), olds, old_inputs, news: news.clone(), ..Default::default() };
        let properties = self.measure("Update", self.provider.update(Request::new(update))).properties;

        let read = rpc::ReadRequest { id: id(), urn: urn(), properties, inputs: news, ..Default::default() };
        let properties = self.measure("Read", self.provider.read(Request::new(read))).properties;
        let delete = rpc::DeleteRequest { id: id(), urn: urn(), properties, ..Default::default() };
        self.measure("Delete", self.provider.delete(Request::new(delete)));
        self.costs.take()
    }
}

/// The emulator finishes each operation at its second poll.
#[test]
fn lifecycle_sends_only_the_necessary_requests() {
    let meter = Meter::start();
    for (physical_name, name_check) in [(None, &[][..]), (Some("explicit"), &[READ])] {
        for Cost { method, requests, .. } in meter.lifecycle("group", physical_name) {
            let expected = match method {
                "Create" => [name_check, &["CreateResource", POLL, POLL, READ]].concat(),
                "Update" => vec![READ, "UpdateResource", POLL, POLL, READ],
                "Read" => vec![READ],
                "Delete" => vec!["DeleteResource", POLL, POLL],
                _ => Vec::new(),
            };
            assert_eq!(requests, expected, "{method} of {physical_name:?}");
        }
    }
}

#[test]
fn allocations_stay_within_a_tenth_of_their_recorded_numbers() {
    let meter = Meter::start();
    // The cheapest of several calls neither loads a schema nor opens a connection.
    let costs: Vec<_> = ["a", "b", "c", "d"].into_iter().flat_map(|name| meter.lifecycle(name, Some(name))).collect();
    let mut changed = Vec::new();
    for (method, recorded) in
        [("Check", 34), ("Diff", 226), ("Create", 1211), ("Update", 1838), ("Read", 427), ("Delete", 687)]
    {
        let found = costs.iter().filter(|cost| cost.method == method).map(|cost| cost.allocations).min().unwrap();
        if found.abs_diff(recorded) > recorded / 10 {
            changed.push(format!("{method} allocates {found} times instead of {recorded}"));
        }
    }
    assert!(changed.is_empty(), "{changed:#?}");
}

/// The budgets are per type, so that AWS can add types.
#[test]
fn embedded_data_stays_within_its_budget() {
    let records = generated::resources().map(|resource| resource.record());
    let metadata = records.map(|record| record.strings().len() + size_of_val(record.words())).sum();
    for (data, bytes, budget) in [
        ("package schema", generated::PACKAGE_SCHEMA_ZST.len(), 1600),
        ("resource schemas", generated::RESOURCE_SCHEMAS_ZST.len(), 610),
        ("metadata", metadata, 2300),
    ] {
        let per_type = bytes / generated::resources().len();
        assert!(per_type <= budget, "{data}: {per_type} bytes per type exceed the budget of {budget}");
    }
}
